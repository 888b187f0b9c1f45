import { CORE_ID, type LearnerStop, type Stop, type StopId } from "@/lib/path.ts";
import { type Assignment, listAssignments } from "@/server/classes/assignments.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import { countOpenMistakes, mistakeResultName } from "@/server/practice/mistake_access.ts";
import { listMistakeGroups } from "@/server/practice/mistakes.ts";
import { listTaskRuns } from "@/server/practice/task_runs.ts";
import {
  type ExerciseProgress,
  listExerciseProgress,
  readLatestWork,
} from "@/server/submissions/exercise_progress.ts";
import type { GradingService } from "@/server/submissions/grading_service.ts";
import type { Database } from "@/server/db/schema.ts";
import { listStops } from "./stops.ts";

export type PathContext = RequestContext<{ readonly grading: GradingService }>;

export interface LearnerPath {
  readonly stops: LearnerStop[];
  readonly assignments: readonly Assignment[];
}

/**
 * Lists the path with the games and exercises that the visitor has done. Only the browser knows
 * about the other stops: `usePath` adds them.
 */
export async function listLearnerStops(state: PathContext["state"]): Promise<LearnerStop[]> {
  return (await loadLearnerPath(state)).stops;
}

/** Like `listLearnerStops`, with what the visitor's classes have assigned. */
export async function loadLearnerPath(state: PathContext["state"]): Promise<LearnerPath> {
  const { learner, services: { db, grading } } = state;
  const exercises = await grading.exercises();
  const stops = await listStops(exercises);
  if (learner === undefined) {
    return { stops: stops.map((stop) => ({ ...stop, isDone: false })), assignments: [] };
  }
  const progress = await listExerciseProgress(db, learner.id);
  const doneTimes = await readDoneTimes(db, learner.id, progress);
  const results = exercises
    .map(({ slug }) => ({ slug, isPassed: doneTimes.has(`exercise/${slug}`) }));
  const assignments = await listAssignments(db, learner.id, results);
  const passedSlugs = results.filter(({ isPassed }) => isPassed).map(({ slug }) => slug);
  const puzzleCounts = await countOpenMistakes(state, passedSlugs);
  const latestWork = await readLatestWork(db, learner.id);
  return {
    assignments,
    stops: stops.map((stop) => ({
      ...stop,
      isDone: doneTimes.has(stop.id),
      doneAt: doneTimes.get(stop.id),
      ...latestWork.get(stop.id.replace("exercise/", "")),
      passedIn: progress.get(stop.id.replace("exercise/", ""))?.passedIn,
      puzzleCount: puzzleCounts.get(stop.id.replace("exercise/", "")),
      ...markAssigned(
        stop,
        assignments.filter(({ slug }) => stop.id === `exercise/${slug}`),
        progress.get(stop.id.replace("exercise/", "")),
      ),
    })),
  };
}

/** @param assignments those of one exercise, in each of the learner's classes. */
function markAssigned(
  { track, isOptional }: Stop,
  assignments: readonly Assignment[],
  progress: ExerciseProgress | undefined,
): Partial<LearnerStop> {
  if (assignments.length === 0) return {};
  const required = assignments.filter(({ urgency }) => urgency !== "excused");
  if (required.length === 0) return { isExcused: true };
  const isClosed = required.every(({ urgency }) => urgency === "closed" || urgency === "not open");
  const isPending = required.some(({ urgency }) => ["due", "overdue", "open"].includes(urgency));
  // A pass that a class does not count, such as last term's, leaves the work to be done.
  const undone = isPending ? { isDone: false, doneAt: undefined } : {};
  // A class can require a track's practice. The core has the same steps for everybody.
  return {
    ...undone,
    isClosed: isClosed || undefined,
    needsSubmission: isPending && !progress?.attempts || undefined,
    isOptional: track === CORE_ID ? isOptional : undefined,
  };
}

/** A mistake to find is done once its answer is known, whether found or shown. */
async function readDoneTimes(
  db: Database,
  learnerId: string,
  progress: ReadonlyMap<string, ExerciseProgress>,
): Promise<Map<StopId, string | undefined>> {
  const times = new Map<StopId, string | undefined>();
  const mistakeIds = new Map(
    (await listMistakeGroups()).flatMap((group) =>
      group.tasks.map(({ mutant }, index) =>
        [mistakeResultName(group, mutant), `find/${group.slug}/${index + 1}`] as const
      )
    ),
  );
  for (const { task, created_at } of await listTaskRuns(db, learnerId)) {
    times.set(mistakeIds.get(task) ?? `break/${task}`, created_at);
  }
  for (const [slug, { state, passedAt }] of progress) {
    if (state === "passed") times.set(`exercise/${slug}`, passedAt);
  }
  return times;
}
