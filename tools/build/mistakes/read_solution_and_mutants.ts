import type { Mutants } from "@/engine/exercise_files.ts";
import { readLeftOutExercises } from "@/files/left_out_exercises.ts";
import { applyEdits, occursOnce } from "@/server/exercises/apply_edits.ts";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import { importDefault } from "./import_changed.ts";

/** The solution of an exercise, and its mutants. */
export interface ExercisePrograms {
  readonly correct: string;
  /**
   * Returns a mutant's source and explanation. Undefined if no such mutant applies to the solution,
   * since a host can replace an exercise with another one of the same name.
   */
  readonly mutate: (
    name: string,
  ) => { readonly source: string; readonly why: string } | undefined;
}

/**
 * Reads an exercise's mutants, and the solution that they change.
 *
 * @param base slug of the exercise with that solution. Default: `slug`.
 */
export async function readSolutionAndMutants(
  root: string,
  slug: string,
  base: string = slug,
): Promise<ExercisePrograms> {
  const leftOut = readLeftOutExercises(root);
  if (leftOut.has(slug) || leftOut.has(base)) return { correct: "", mutate: () => undefined };
  const correct = removeTopComments(
    await Deno.readTextFile(`${root}/solutions/${base}/solution.ts`),
  );
  const mutants = await importDefault<Mutants>(`${root}/solutions/${slug}/mutants.ts`)
    .catch(defaultToNoMutants);
  return {
    correct,
    mutate(name) {
      const mutant = mutants[name];
      if (mutant === undefined || mutant.of !== undefined) return undefined;
      const { edits, why } = mutant;
      const isPossible = edits.every(([search]) => occursOnce(correct, search));
      return isPossible ? { source: applyEdits(correct, edits), why } : undefined;
    },
  };
}

function defaultToNoMutants(error: unknown): Mutants {
  if (error instanceof Deno.errors.NotFound) return {};
  throw error;
}
