import type { LanguageName } from "@/languages/languages.ts";
import type { StageProgress } from "@/lib/stages/stage_progress.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";

const STORAGE_KEY = "truthlab:stages";

export type ProgressByLanguage = Readonly<Partial<Record<LanguageName, StageProgress>>>;
/** By the exercise's slug. */
export type AllStageProgress = Readonly<Record<string, ProgressByLanguage>>;

/** Returns how far the learner's programs for an exercise have got in this browser. */
export function readStageProgress(slug: string): ProgressByLanguage {
  return readAllStages()[slug] ?? {};
}

export function writeStageProgress(
  slug: string,
  language: LanguageName,
  progress: StageProgress,
): void {
  const all = readAllStages();
  writeAllStages({ ...all, [slug]: { ...all[slug], [language]: progress } });
}

export function writeAllStages(all: AllStageProgress): void {
  try {
    getLearnerStorage().setItem(STORAGE_KEY, JSON.stringify(all));
  } catch {
    // Without storage, the next Run finds the stage again.
  }
}

export function readAllStages(): AllStageProgress {
  try {
    return JSON.parse(getLearnerStorage().getItem(STORAGE_KEY) ?? "{}") ?? {};
  } catch {
    return {};
  }
}
