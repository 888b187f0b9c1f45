import type { Exercise } from "@/engine/exercise_files.ts";
import { isAvailable, type LearnerStop } from "../path.ts";
import { canRunInLab, locateOwnProgram } from "../raft_lab/runs_in_lab.ts";

type NamedExercise = Exercise & { readonly slug: string };

/** What a learner can do with a program that has passed. */
export interface AfterPass {
  /** The exercise that continues this one, unless it is closed or excused. */
  readonly nextPart?: LearnerStop;
  readonly labPath?: string;
}

export function planAfterPass(
  exercise: NamedExercise,
  exercises: readonly NamedExercise[],
  stops: readonly LearnerStop[],
): AfterPass {
  const { slug } = exercise;
  const next = exercises.find(({ continues }) => continues === slug);
  const nextPart = next && stops.find(({ id }) => id === `exercise/${next.slug}`);
  return {
    nextPart: nextPart && isAvailable(nextPart) ? nextPart : undefined,
    labPath: canRunInLab(exercise) ? locateOwnProgram(slug) : undefined,
  };
}
