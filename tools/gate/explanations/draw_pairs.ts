/** Makes programs with two mistakes, since one mistake can mislead the check of another. */
import { Random } from "@/engine/world/random.ts";
import { applyEdits, ProgramError } from "@/server/exercises/apply_edits.ts";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import { type ExerciseFolders, readExerciseFolders } from "../../check/exercise_folders.ts";
import type { TestProgram } from "../../check/grade_programs.ts";
import { locateMutant } from "../../mutants/build_mutants.ts";
import { listCorrectPrograms } from "../../mutants/correct_programs.ts";

/** Number of pairs of each exercise, if it has that many. */
const PAIR_COUNTS = [["typescript", 11], ["python", 1]] as const;

/** Returns programs of all exercises, each with the edits of two mutants. */
export async function drawPairs(seed: number): Promise<TestProgram[]> {
  const pairs: TestProgram[] = [];
  for (const [language, count] of PAIR_COUNTS) {
    for (const folders of await readExerciseFolders(undefined, language)) {
      pairs.push(...generatePairs(folders, new Random(seed, folders.slug)).take(count));
    }
  }
  return pairs;
}

function* generatePairs(folders: ExerciseFolders, random: Random): Generator<TestProgram> {
  const { slug, language, mutants } = folders;
  const bases = new Map(listCorrectPrograms(folders).map(({ name, text }) => [name, text]));
  const names = Object.keys(mutants);
  const namePairs = names.flatMap((one, index) =>
    names.slice(index + 1).map((other) => [one, other])
  );
  for (const pair of random.shuffle(namePairs)) {
    const [one, other] = pair.map((name) => mutants[name]);
    if (one.of !== other.of) continue;
    try {
      const base = removeTopComments(bases.get(one.of ?? "solution")!);
      const source = applyEdits(base, [...one.edits, ...other.edits]);
      const path = locateMutant(slug, pair.join(" + "), language);
      yield { path, slug, language, source, kind: "wrong" };
    } catch (error) {
      // Both mutants edit the same place.
      if (!(error instanceof ProgramError)) throw error;
    }
  }
}
