import type { StageTitles } from "@/islands/map/describe_progress.ts";
import type { LearnerStop, StopId } from "@/lib/path.ts";
import { ROOT } from "@/lib/root.ts";
import type { Database } from "@/server/db/schema.ts";
import { readStages } from "@/server/exercises/read_stages.ts";
import { listTaskRuns } from "@/server/practice/task_runs.ts";
import {
  type ExerciseProgress,
  formatDuration,
  listExerciseProgress,
} from "@/server/submissions/exercise_progress.ts";
import { listExercisesWithFinding } from "@/server/submissions/deep_checks/read_deep_check.ts";
import { formatCount } from "@/lib/format_count.ts";

const STATE_TEXTS: Readonly<Record<ExerciseProgress["state"], string>> = {
  "not begun": "Not begun",
  "draft": "Draft saved",
  "waiting": "Being graded",
  "failed": "Not yet",
  "passed": "Passed",
};

/** Describes a learner's results in the exercises and in "Break it", by stop. */
export async function readStopNotes(
  db: Database,
  learnerId: string,
  showsPoints: boolean,
): Promise<Partial<Record<StopId, string>>> {
  const broken = await listExercisesWithFinding(db, learnerId);
  const exercises = [...await listExerciseProgress(db, learnerId)].map(([slug, progress]) => {
    const finding = broken.includes(slug) ? ". The deep check found a run that breaks it" : "";
    return [`exercise/${slug}`, describeExercise(progress, showsPoints) + finding];
  });
  const runs = (await listTaskRuns(db, learnerId))
    .map(({ task, steps }) => [`break/${task}`, describeBreak(steps)]);
  return Object.fromEntries([...exercises, ...runs]);
}

/** Returns the stages of the exercises that have some, and that the learner has yet to pass. */
export async function readStageTitles(stops: readonly LearnerStop[]): Promise<StageTitles> {
  const slugs = stops.filter(({ kind, isDone }) => kind === "exercise" && !isDone)
    .map(({ id }) => id.slice("exercise/".length));
  const entries = await Promise.all(slugs.map(async (slug) => {
    const stages = await readStages(ROOT, slug);
    return [slug, stages.map(({ title }) => title)] as const;
  }));
  return Object.fromEntries(entries.filter(([, titles]) => titles.length > 0));
}

export function describeBreak(steps: number): string {
  return `Broken in ${formatCount(steps, "step")}`;
}

function describeExercise(
  { state, attempts, best, toPassMs }: ExerciseProgress,
  showsPoints: boolean,
): string {
  const parts = [STATE_TEXTS[state]];
  if (attempts > 0) parts.push(formatCount(attempts, "attempt"));
  if (showsPoints && best !== null) parts.push(`best score ${best} of 100`);
  if (toPassMs !== null) parts.push(`${formatDuration(toPassMs)} from start to pass`);
  return parts.join(", ");
}
