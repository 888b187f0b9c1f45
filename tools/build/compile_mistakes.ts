import { parse } from "yaml";
import type { Suite } from "@/engine/suite.ts";
import { listFiles } from "@/files/hash_files.ts";
import { readLeftOutExercises } from "@/files/left_out_exercises.ts";
import { locatePublicSuite } from "@/files/locate_suites.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import type { Exercise } from "@/engine/exercise_files.ts";
import type { Puzzle, TranslatedMistakes } from "@/puzzles/puzzle_files.ts";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import type { MistakeGroup, MistakeProgram } from "@/server/practice/mistake_task.ts";
import type { BuildStep } from "./build.ts";
import { importChanged, importDefault } from "./mistakes/import_changed.ts";
import { locateMistake } from "./mistakes/locate_mistake.ts";
import { readSolutionAndMutants } from "./mistakes/read_solution_and_mutants.ts";
import { readRaftMistakes } from "./mistakes/read_raft_mistakes.ts";

const CHOSEN_MISTAKES_FILE = "puzzles/find_it.yaml";

/**
 * Writes programs with mistakes to `_fresh/mistakes/`, which only the server reads.
 *
 * - `groups.json` has the tasks of "Find it": the puzzles with their mistakes, and the mutants that
 *   `puzzles/find_it.yaml` chooses.
 * - `raft.json` has the tasks of the day, which `puzzles/task_of_the_day.yaml` lists.
 */
export const compileMistakes: BuildStep = {
  name: "mistakes",
  sources: [
    "engine",
    "exercises",
    "lib",
    "puzzles",
    "server/exercises",
    "solutions",
    "tools/mutants",
  ],

  async run(root) {
    const write = (name: string, data: unknown) =>
      Deno.writeTextFile(`${root}/_fresh/mistakes/${name}.json`, JSON.stringify(data));
    await write("groups", await readMistakeGroups(root));
    await write("raft", await readRaftMistakes(root));
    return {};
  },
};

/** Reads the puzzles, and then the exercises with chosen mutants. */
export async function readMistakeGroups(root: string): Promise<MistakeGroup[]> {
  const paths = (await listFiles(root, ["puzzles"])).filter((path) => /\/puzzle\.ts$/.test(path));
  const puzzles = await Promise.all(paths.map((path) => readPuzzle(root, path.split("/")[1])));
  puzzles.sort((one, other) => one.order - other.order);
  const chosenMutants = parse(
    await Deno.readTextFile(`${root}/${CHOSEN_MISTAKES_FILE}`),
  ) as ChosenMutants;
  const exercises = Object.entries(chosenMutants)
    .filter(([slug]) => !readLeftOutExercises(root).has(slug))
    .map(([slug, explanations]) => readExercise(root, slug, explanations));
  const groups = [...puzzles.map(({ group }) => group), ...await Promise.all(exercises)];
  return groups.filter(({ tasks }) => tasks.length > 0);
}

/**
 * The mutants chosen for "Find it", by exercise, each with an explanation for learners. With null,
 * learners read the mutant's own explanation.
 */
type ChosenMutants = Readonly<Record<string, Readonly<Record<string, string | null>>>>;

async function readPuzzle(
  root: string,
  slug: string,
): Promise<{ readonly order: number; readonly group: MistakeGroup }> {
  const folder = `${root}/puzzles/${slug}`;
  const { title, about, order, mistakes } = await importDefault<Puzzle>(`${folder}/puzzle.ts`);
  const correct = await Deno.readTextFile(`${folder}/program.ts`);
  const translated = await readTranslatedPuzzles(folder);
  const tasks = Object.entries(mistakes).map(([mutant, { why, edits }]) => {
    const translations = translated.filter(({ mistakes }) => Object.hasOwn(mistakes, mutant))
      .map((
        { name, correct, mistakes },
      ) => [name, createProgram(applyEdits(correct, mistakes[mutant]), correct)]);
    const program = createProgram(applyEdits(correct, edits), correct);
    return { mutant, why, ...program, translations: Object.fromEntries(translations) };
  });
  const apis = Object.fromEntries(translated.map(({ name, api }) => [name, api]));
  const properties = await readProperties(`${folder}/examples.ts`);
  return { order, group: { slug, kind: "puzzle", title, about, properties, apis, tasks } };
}

/** A puzzle's files in another language. */
interface TranslatedPuzzle {
  /** Name of the language. */
  readonly name: string;
  readonly api: string;
  readonly correct: string;
  readonly mistakes: TranslatedMistakes;
}

async function readTranslatedPuzzles(folder: string): Promise<TranslatedPuzzle[]> {
  const puzzles: TranslatedPuzzle[] = [];
  for (const { name, subfolder, extension } of LANGUAGES) {
    if (subfolder === "" || (await listFiles(folder, [subfolder])).length === 0) continue;
    puzzles.push({
      name,
      api: await Deno.readTextFile(`${folder}/${subfolder}api${extension}`),
      correct: await Deno.readTextFile(`${folder}/${subfolder}program${extension}`),
      mistakes: await importDefault(`${folder}/${subfolder}mistakes.ts`),
    });
  }
  return puzzles;
}

async function readExercise(
  root: string,
  slug: string,
  explanations: ChosenMutants[string],
): Promise<MistakeGroup> {
  const folder = `${root}/exercises/${slug}`;
  const { title, summary } = await importDefault<Exercise>(`${folder}/exercise.ts`);
  const { correct, mutate } = await readSolutionAndMutants(root, slug);
  const tasks = Object.entries(explanations).flatMap(([mutant, text]) => {
    const mutated = mutate(mutant);
    if (mutated === undefined) return [];
    return [{
      mutant,
      why: text ?? mutated.why,
      ...createProgram(mutated.source, correct),
      translations: {},
    }];
  });
  const properties = await readProperties(`${root}/${locatePublicSuite(root, slug)}`);
  return { slug, kind: "exercise", title, about: summary, properties, tasks };
}

async function readProperties(path: string): Promise<MistakeGroup["properties"]> {
  const { suite } = await importChanged<{ suite: Suite }>(path);
  return suite.checks.map(({ name, promise }) => ({ name, promise }));
}

function createProgram(wrong: string, correct: string): MistakeProgram {
  const [source, corrected] = [wrong, correct].map(removeTypeImports);
  return { source, corrected, ...locateMistake(source, corrected) };
}

/** Removes imports of types, which readers do not need. */
function removeTypeImports(source: string): string {
  return source.replace(/^(?:import type [^;]*;|from api import .*)\n+/gm, "");
}
