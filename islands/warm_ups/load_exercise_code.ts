import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { loadModule } from "../lazy/load_module.ts";
import { nameDraft } from "@/lib/draft_name.ts";
import { readDraftText } from "../drafts/page_draft.ts";
import { loadExerciseFiles } from "../run/load_exercise_files.ts";
import type { LearnerCode, WarmUpExercise } from "./warm_up.ts";

/**
 * Returns the learner's program for an exercise: this browser's draft in the chosen language, or
 * else the latest submission that passed. That may be in another language, if none is in this one.
 *
 * @throws Error with a message for the learner.
 */
export async function loadExerciseCode(
  { slug, exports }: WarmUpExercise,
  chosenLanguage: LanguageName,
): Promise<LearnerCode> {
  const { source, language } = await findProgram(slug, chosenLanguage);
  const needsApi = language.imagePackages !== undefined;
  const api = needsApi ? (await loadExerciseFiles(slug, language.name)).api : "";
  return { source, exports, language, api };
}

async function findProgram(
  slug: string,
  chosenLanguage: LanguageName,
): Promise<Pick<LearnerCode, "source" | "language">> {
  const draft = readDraftText(nameDraft(slug, chosenLanguage));
  if (draft !== undefined) return { source: draft, language: getLanguage(chosenLanguage) };
  const { findPassedAttempt, readAttempt } = await loadModule(() =>
    import("../workspace/api_client.ts")
  );
  const pass = await findPassedAttempt(slug, chosenLanguage);
  if (pass !== undefined) {
    return { source: await readAttempt(pass.id), language: getLanguage(pass.language) };
  }
  throw new Error("Your program was not found. Open the exercise, and submit it again.");
}
