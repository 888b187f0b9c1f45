import type { StopId } from "@/lib/path.ts";
import type { Database } from "@/server/db/schema.ts";
import { listTaskRuns } from "@/server/practice/task_runs.ts";
import {
  type ExerciseProgress,
  formatDuration,
  listExerciseProgress,
} from "@/server/submissions/exercise_progress.ts";
import { listExercisesWithFinding } from "@/server/submissions/deep_checks/read_deep_check.ts";
import { formatCount } from "@/lib/format_count.ts";
import {
  type ClassScore,
  describeClassScore,
  listClassScores,
} from "@/server/classes/grades/class_scores.ts";

const STATE_TEXTS: Readonly<Record<ExerciseProgress["state"], string>> = {
  "not begun": "Not begun",
  "draft": "Draft saved",
  "waiting": "Being graded",
  "failed": "Not yet",
  "passed": "Passed",
};

const NOT_BEGUN: ExerciseProgress = { state: "not begun", attempts: 0, best: null, toPassMs: null };

/** Describes a learner's results in exercises and games, by stop. */
export async function readStopNotes(
  db: Database,
  learnerId: string,
  showsPoints: boolean,
): Promise<Partial<Record<StopId, string>>> {
  const broken = await listExercisesWithFinding(db, learnerId);
  const scores = Map.groupBy(await listClassScores(db, learnerId), ({ slug }) => slug);
  const progressBySlug = await listExerciseProgress(db, learnerId);
  for (const [slug, grades] of scores) {
    if (!progressBySlug.has(slug) && grades.some(hasOwnNote)) progressBySlug.set(slug, NOT_BEGUN);
  }
  const exercises = [...progressBySlug].map(([slug, progress]) => {
    const finding = broken.includes(slug) ? ". The deep check found a run that breaks it" : "";
    return [
      `exercise/${slug}`,
      describeExercise(progress, showsPoints, scores.get(slug)) + finding,
    ];
  });
  const runs = (await listTaskRuns(db, learnerId))
    .map(({ task, steps }) => [`break/${task}`, describeBreak(steps)]);
  return Object.fromEntries([...exercises, ...runs]);
}

export function describeBreak(steps: number): string {
  return `Broken in ${formatCount(steps, "step")}`;
}

function describeExercise(
  { state, attempts, best, toPassMs }: ExerciseProgress,
  showsPoints: boolean,
  scores: readonly ClassScore[] = [],
): string {
  const parts = state === "not begun" ? [] : [STATE_TEXTS[state]];
  if (attempts > 0) parts.push(formatCount(attempts, "attempt"));
  const { excused = [], counted = [] } = Object.groupBy(
    scores,
    (each) => each.state === "excused" ? "excused" : "counted",
  );
  const needsClassNames = excused.length > 0 ||
    counted.some((each) => each.score !== (best ?? 0) || each.isKept);
  if (needsClassNames && counted.length > 0) {
    parts.push(`counts ${counted.map(describeClassScore).join(" and ")}`);
  } else if (showsPoints && best !== null && !needsClassNames) {
    parts.push(`best score ${best} of 100`);
  }
  parts.push(...excused.filter(hasOwnNote).map(({ cohortName }) => `Excused in ${cohortName}`));
  if (toPassMs !== null) parts.push(`${formatDuration(toPassMs)} from start to pass`);
  const text = parts.join(", ");
  return text[0].toUpperCase() + text.slice(1);
}

/** Returns whether neither the learner's own work nor an assignment tells of a grade. */
function hasOwnNote({ state, isArchived, isKept }: ClassScore): boolean {
  return state === "excused" ? isArchived : isKept;
}
