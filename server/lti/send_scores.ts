import type { PlatformTable } from "@/server/db/platform_tables.ts";
import type { ExerciseCatalog } from "@/server/exercises/exercises.ts";
import type { CommonServices } from "@/server/learners/request_context.ts";
import type { Course } from "./courses.ts";
import { notifyStaff } from "./gradebook_report.ts";
import {
  changeColumns,
  compareNextColumn,
  deliverScore,
  followEnrollments,
  type TaskContext,
} from "./gradebook_tasks.ts";
import { endOutage, pausePlatform } from "./outages.ts";
import { type PlatformError, toPlatformError } from "./platform_client.ts";
import type { PlatformIntegration } from "./platform_integration.ts";
import { listPlatforms } from "./platforms.ts";
import { listWatchedCourses, mayMissChange, refreshQueue, type ScoreQueue } from "./score_queue.ts";
import { updateColumns } from "./update_columns.ts";

/**
 * Sends every score that a gradebook has not accepted and may get: see `planCell`. So no score is
 * lost if the site or a platform is down, whatever changed it.
 */
export interface ScoreSender {
  /** Runs one round: sends until nothing more is due now. It never waits for a later time. */
  sendDueScores(): Promise<void>;
  /** Ends the current round after its current requests. */
  close(): Promise<void>;
}

type SenderOptions = Pick<CommonServices, "db" | "log"> & {
  readonly grading: ExerciseCatalog;
  readonly platforms: Pick<PlatformIntegration, "send">;
};

/** The sender's memory of a platform's courses. Losing it loses no score. */
interface PlatformState {
  /** Queues by course id. The course that has waited longest for its turn is first. */
  readonly queues: Map<string, ScoreQueue>;
  /** Time of the next check of enrollments, by course id. */
  readonly studentsDueAtMs: Map<string, number>;
  round?: Promise<void>;
}

interface Task {
  readonly course: Course;
  run(context: TaskContext): Promise<void>;
}

/** Interval between two rounds. */
export const POLL_MS = 2_000;
const STUDENTS_INTERVAL_MS = 30 * 60_000;

/** Starts a round every two seconds, until it is closed. */
export function startScoreSender(options: SenderOptions): Pick<ScoreSender, "close"> {
  const sender = createScoreSender(options);
  const timer = setInterval(() => {
    sender.sendDueScores()
      .catch((error) => options.log({ level: "error", event: "scores", error: String(error) }));
  }, POLL_MS);
  return {
    close() {
      clearInterval(timer);
      return sender.close();
    },
  };
}

/** Creates a sender without a timer. Platforms are served side by side, each one request at a time. */
export function createScoreSender(options: SenderOptions): ScoreSender {
  const states = new Map<string, PlatformState>();
  let isOpen = true;
  const startRound = (platform: PlatformTable) => {
    const state: PlatformState = states.get(platform.id) ??
      { queues: new Map(), studentsDueAtMs: new Map() };
    states.set(platform.id, state);
    return state.round ??= servePlatform(options, platform, state, () => isOpen)
      .catch((error) => {
        state.queues.clear();
        throw error;
      })
      .finally(() => state.round = undefined);
  };
  return {
    async sendDueScores() {
      await Promise.all((await listPlatforms(options.db)).map(startRound));
    },
    async close() {
      isOpen = false;
      await Promise.allSettled([...states.values()].map(({ round }) => round));
    },
  };
}

/** Runs a platform's tasks. Looks for changes before each, so that a new score never waits long. */
async function servePlatform(
  { db, log, grading, platforms: { send } }: SenderOptions,
  platform: PlatformTable,
  state: PlatformState,
  isOpen: () => boolean,
): Promise<void> {
  const [addedColumnIds, readColumnIds] = [new Set<string>(), new Set<string>()];
  const context = { db, grading, send, platform, addedColumnIds, readColumnIds };
  const { queues } = state;
  const loggedErrors = new Set<string>();
  while (isOpen()) {
    const courses = await listWatchedCourses(db, platform.id);
    const ids = new Set(courses.map(({ id }) => id));
    for (const id of queues.keys()) if (!ids.has(id)) queues.delete(id);
    for (const course of courses) {
      const earlier = queues.get(course.id);
      const queue = await refreshQueue(db, course, earlier);
      if (queue.missingCount > (earlier?.missingCount ?? 0)) {
        state.studentsDueAtMs.delete(course.id);
      }
      queues.set(course.id, queue);
    }
    const task = takeNextTask(state);
    if (task === undefined) break;
    const error = await runTask(context, task);
    if (error === undefined) continue;
    if (!loggedErrors.has(error.message)) {
      log({ level: "warn", event: "platform", error: error.message });
    }
    loggedErrors.add(error.message);
    if (error.isOutage) break;
  }
  for (const [id, queue] of queues) {
    // This waits for the end of the round, which settles some things by itself.
    if (queue.notices !== undefined) await notifyStaff(db, queue.course, queue.notices);
    if (mayMissChange(queue)) queues.delete(id);
    else queues.set(id, { ...queue, notices: undefined });
  }
}

/** Takes new scores first, then checks and comparisons, then refused scores. Courses take turns. */
function takeNextTask({ queues, studentsDueAtMs }: PlatformState): Task | undefined {
  const nowMs = Date.now();
  const takeScore = (queue: ScoreQueue, list: "fresh" | "waiting"): Task => {
    const { course } = queue;
    const score = queue[list].pop()!;
    queues.delete(course.id);
    queues.set(course.id, queue);
    return { course, run: (context) => deliverScore(context, course, score) };
  };
  const withFresh = queues.values().find(({ fresh }) => fresh.length > 0);
  if (withFresh !== undefined) return takeScore(withFresh, "fresh");
  for (const { course } of queues.values()) {
    if (course.line_items_url !== null && course.columns_due_at_ms <= nowMs) {
      return { course, run: (context) => changeColumns(context, course, updateColumns) };
    }
  }
  const [course] = [...queues.values()].map((queue) => queue.course)
    .filter(({ compareAtMs }) => compareAtMs !== null && compareAtMs <= nowMs)
    .sort((one, other) => one.compareAtMs! - other.compareAtMs!);
  if (course !== undefined) return { course, run: (context) => compareNextColumn(context, course) };
  const withDue = queues.values().find(({ waiting }) =>
    waiting.length > 0 && waiting.at(-1)!.sent.next_try_at_ms <= nowMs
  );
  if (withDue !== undefined) return takeScore(withDue, "waiting");
  for (const { course } of queues.values()) {
    if ((studentsDueAtMs.get(course.id) ?? 0) > nowMs) continue;
    studentsDueAtMs.set(course.id, nowMs + STUDENTS_INTERVAL_MS);
    return { course, run: (context) => followEnrollments(context, course) };
  }
  return undefined;
}

/** Runs a task, and pauses the platform after an outage. Returns the platform's error, if any. */
async function runTask(context: TaskContext, task: Task): Promise<PlatformError | undefined> {
  const { course } = task;
  const failure = await task.run(context).then(() => undefined, toPlatformError);
  if (failure?.isOutage) await pausePlatform(context.db, course, failure);
  else if (course.outages > 0) await endOutage(context.db, course);
  return failure;
}
