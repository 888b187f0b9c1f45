/** Draws one-line mistakes in correct programs whose first failure is a stall. */
import { type Counterexample, digest, Random, runSuite, type Suite } from "@/engine/mod.ts";
import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import { Changes } from "@/languages/changes.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import type { DebugOptions } from "@/debugger/debug_run.ts";
import { type ExerciseFolders, readExerciseFolders } from "../../check/exercise_folders.ts";
import { listCorrectPrograms } from "../../mutants/correct_programs.ts";

export interface Slip {
  readonly slug: string;
  /** The program with the slip. */
  readonly source: string;
  /** A deleted line lies between two others, such as 7.5. */
  readonly line: number;
  readonly before: string;
  /** Empty if the line is deleted. */
  readonly after: string;
}

export interface StalledSlip extends Slip {
  readonly suite: "public" | "hidden";
  readonly run: Counterexample;
}

/** Study only the tuning half, so that the other one stays a fair test. */
export type Half = "tuning" | "held out";

const SLUGS = [
  "raft-election",
  "raft-replication",
  "paxos",
  "primary-backup",
  "two-phase-commit",
  "retry-once",
];
const SEED = 1;

/** Slips that `Changes` does not make: a condition with the wrong sense, and a misspelled name. */
const TYPOS: readonly (readonly [RegExp, string])[] = [
  [/ === /, " !== "],
  [/ !== /, " === "],
  [/ > /, " < "],
  [/ && /, " || "],
  [/ \|\| /, " && "],
  [/\(!/, "("],
  [/((?:setTimer|load|save)\(|name === )"(\w+)"/, '$1"$2s"'],
];

/** Takes one slip from each exercise in turn, until there are `count` or none is left. */
export async function* drawSlips(half: Half, count: number): AsyncGenerator<StalledSlip> {
  const queue = (await readExerciseFolders(SLUGS, "typescript")).map((folders) =>
    findStalls(folders, half)
  );
  for (let drawn = 0; drawn < count && queue.length > 0;) {
    const stalls = queue.shift()!;
    const { done, value } = await stalls.next();
    if (done) continue;
    yield value;
    drawn++;
    queue.push(stalls);
  }
}

/** Prepares to run a slip in this process, after lockdown. */
export async function openSlip(
  { slug, source }: Slip,
  kind: StalledSlip["suite"],
): Promise<DebugOptions> {
  const suite: Suite = kind === "public"
    ? (await import(`@/exercises/${slug}/examples.ts`)).suite
    : await loadHiddenSuite(slug);
  const seed = kind === "public" ? PUBLIC_CHECK_SEED : HIDDEN_SUITE_SEED;
  const program = { source, api: "", exports: suite.exports };
  return { suite, seed, load: (listeners) => RUNTIMES.typescript()(program, listeners) };
}

async function* findStalls(folders: ExerciseFolders, half: Half): AsyncGenerator<StalledSlip> {
  const slips = listCorrectPrograms(folders)
    .flatMap(({ text }) => listSlips(folders.slug, removeTopComments(text)))
    .filter(({ before }) => half === (digest(before) % 2 === 0 ? "tuning" : "held out"));
  // Variants share many lines. Each edit counts once, in one of the programs that have its line.
  const edits = Map.groupBy(slips, ({ before, after }) => `${before}\n${after}`);
  const random = new Random(SEED, folders.slug);
  for (const copies of random.shuffle([...edits.values()])) {
    const stalled = await findFirstStall(random.pick(copies));
    if (stalled !== undefined) yield stalled;
  }
}

/** Returns the first failure that Run shows, or else Submit, if it is a stall. */
async function findFirstStall(slip: Slip): Promise<StalledSlip | undefined> {
  for (const kind of ["public", "hidden"] as const) {
    const { suite, seed, load } = await openSlip(slip, kind);
    const result = runSuite(suite, load(), { seed, stopsWhenSettled: kind === "hidden" });
    if (result.verdict === "passed") continue;
    const [{ counterexample: run }] = sortChecks(result.checks);
    return run?.stall && { ...slip, suite: kind, run };
  }
}

function listSlips(slug: string, program: string): Slip[] {
  const lines = program.split("\n");
  const changes = new Changes(program, "typescript").all.filter(({ line, lastLine }) =>
    line === lastLine
  );
  const typos = lines.flatMap((text, index) =>
    TYPOS.filter(([pattern]) => pattern.test(text) && !/^\s*(?:\/\/|\/?\*)/.test(text))
      .map(([pattern, typo]) => ({ line: index + 1, replacement: text.replace(pattern, typo) }))
  );
  return [...changes, ...typos].map(({ line, replacement }) => ({
    slug,
    source: lines.toSpliced(line - 1, 1, ...replacement ? [replacement] : []).join("\n"),
    line: replacement ? line : line - 0.5,
    before: lines[line - 1].trim(),
    after: replacement?.trim() ?? "",
  }));
}
