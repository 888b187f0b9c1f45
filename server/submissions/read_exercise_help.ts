import type { ExerciseHelp } from "@/components/failure/FailureHelp.tsx";
import type { LanguageName } from "@/languages/languages.ts";
import type { ExercisePage } from "@/server/exercises/exercises.ts";
import { readTaskRules } from "@/server/exercises/read_task_rules.ts";
import { readExerciseIn } from "./read_exercise_in.ts";

/** Reads the rules and hints for a submission. There are none if its exercise no longer exists. */
export async function readExerciseHelp(
  exercise: ExercisePage | undefined,
  language: LanguageName,
): Promise<ExerciseHelp> {
  if (exercise === undefined) return { taskRules: [], checkHints: {}, language };
  const { checkHints = {} } = await readExerciseIn(exercise, language);
  return { taskRules: await readTaskRules(exercise.slug, language), checkHints, language };
}
