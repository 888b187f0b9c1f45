import { listFiles } from "@/files/hash_files.ts";
import type { Passage } from "@/lib/search.ts";
import type { Puzzle } from "@/puzzles/puzzle_files.ts";
import { importChanged, importDefault } from "../mistakes/import_changed.ts";

const BREAK_TASKS_FILE = "lib/raft_lab/break_tasks.ts";

/** Files and folders that `listPracticePassages` reads. */
export const PRACTICE_PASSAGE_SOURCES = [BREAK_TASKS_FILE, "puzzles"];

/**
 * Lists the Raft lab and the ways to practice. Tasks are found by name, but have no passages of their
 * own: the names use words such as "leader" and "log", for which the chapter should come first.
 */
export async function listPracticePassages(root: string): Promise<Passage[]> {
  return [
    {
      id: "/lab",
      title: "Raft lab",
      heading: "Tours",
      text: "A Raft cluster in your hands: calm start, leader crash, two leaders, split vote, " +
        "lost write, log repair, and the commit rule of figure 8. Run Raft, a program with a bug, " +
        "or your own.",
    },
    {
      id: "/break",
      title: "Break a cluster",
      heading: "Break a cluster",
      text: "Crash servers and cut links until a Raft with a mistake fails. " +
        joinTitles(await listBreakTasks(root)),
    },
    {
      id: "/find",
      title: "Break a program",
      heading: "Break a program",
      text:
        "Find the one mistake, a bug, in a program. Mark the line, and predict what goes wrong. " +
        joinTitles(await listPuzzles(root)),
    },
  ];
}

interface Titled {
  readonly title: string;
}

function joinTitles(tasks: readonly Titled[]): string {
  return tasks.map(({ title }) => `${title}.`).join(" ");
}

async function listBreakTasks(root: string): Promise<Titled[]> {
  const { BREAK_TASKS } = await importChanged<{ BREAK_TASKS: Readonly<Record<string, Titled>> }>(
    `${root}/${BREAK_TASKS_FILE}`,
  );
  return Object.values(BREAK_TASKS);
}

async function listPuzzles(root: string): Promise<Titled[]> {
  const paths = (await listFiles(root, ["puzzles"])).filter((path) => path.endsWith("/puzzle.ts"));
  return await Promise.all(paths.map((path) => importDefault<Puzzle>(`${root}/${path}`)));
}
