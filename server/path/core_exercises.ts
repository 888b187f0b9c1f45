import { CORE_TASKS } from "./path_plan.ts";

/** Returns those of the exercises that are in the core, in the order in which learners meet them. */
export function listCoreExercises<Exercise extends { readonly slug: string }>(
  exercises: readonly Exercise[],
): Exercise[] {
  return CORE_TASKS.flatMap((id) => exercises.filter(({ slug }) => id === `exercise/${slug}`));
}
