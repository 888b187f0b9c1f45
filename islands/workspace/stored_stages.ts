import { NO_PROGRESS, type StageProgress } from "@/explanations/stages/stage_progress.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import type { BrowserStorage } from "../owner/storage_keys.ts";

const STORAGE_KEY = "truthlab:stages";

export type ProgressByLanguage = Readonly<Partial<Record<LanguageName, StageProgress>>>;
/** By the exercise's slug. */
export type AllStageProgress = Readonly<Record<string, ProgressByLanguage>>;

/** Returns how far the learner's programs for an exercise have got in this browser. */
export function readStageProgress(slug: string): ProgressByLanguage {
  // A sign-out leaves only the counts that were unsent.
  const entries = Object.entries(readAllStages()[slug] ?? {})
    .map(([language, counts]) => [language, { ...NO_PROGRESS, ...counts }]);
  return Object.fromEntries(entries);
}

export function writeStageProgress(
  slug: string,
  language: LanguageName,
  progress: StageProgress,
): void {
  const all = readAllStages();
  writeAllStages({ ...all, [slug]: { ...all[slug], [language]: progress } });
}

export function writeAllStages(
  all: AllStageProgress,
  storage: BrowserStorage = getLearnerStorage(),
): void {
  try {
    storage.setItem(STORAGE_KEY, JSON.stringify(all));
  } catch {
    // Without storage, the next Run finds the stage again.
  }
}

export function readAllStages(storage: BrowserStorage = getLearnerStorage()): AllStageProgress {
  try {
    return JSON.parse(storage.getItem(STORAGE_KEY) ?? "{}") ?? {};
  } catch {
    return {};
  }
}
