import type { Entry } from "@/lib/contents_data.ts";
import { type ChapterReadingProgress, loadProgress } from "../chapter/progress.ts";
import { readStageProgress } from "../workspace/stored_stages.ts";

/** Adds the results that only the browser has: answered questions and passed stages. */
export function addBrowserResults(entries: readonly Entry[]): Entry[] {
  const { answers } = loadProgress();
  return entries.map((entry) => {
    const count = countPassedStages(entry);
    const texts = [describeAnswers(entry, answers), describeStages(entry, count), entry.result];
    const result = texts.filter((text) => text !== undefined).join(". ");
    return { ...entry, result, hasPassedStages: count > 0 && count === entry.stageTitles?.length };
  });
}

function describeAnswers(
  { questionKeys = [] }: Entry,
  answers: ChapterReadingProgress["answers"],
): string | undefined {
  const given = questionKeys.flatMap((key) => answers[key] ?? []);
  if (given.length === 0) return undefined;
  const rightCount = given.filter(({ isRight }) => isRight).length;
  return `${given.length} of ${questionKeys.length} questions answered, ${rightCount} correctly`;
}

/** Counts the stages in the language in which the learner is furthest. */
function countPassedStages({ id, stageTitles = [] }: Entry): number {
  if (stageTitles.length === 0) return 0;
  const counts = Object.values(readStageProgress(id.slice("exercise/".length)))
    .map(({ passedCount }) => passedCount);
  return Math.min(Math.max(0, ...counts), stageTitles.length);
}

function describeStages({ isDone, stageTitles = [] }: Entry, count: number): string | undefined {
  if (isDone || stageTitles.length === 0) return undefined;
  if (count === 0) return `In ${stageTitles.length} stages`;
  return `${count} of ${stageTitles.length} stages passed. Next: ${stageTitles[count] ?? "Submit"}`;
}
