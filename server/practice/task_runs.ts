import type { RateLimiter } from "@/server/http/rate_limiter.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database, TaskRunTable } from "@/server/db/schema.ts";
import { formatRetryDelay } from "@/lib/format_retry_delay.ts";
import { RequestError } from "@/server/http/request_error.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";

export type PracticeContext = RequestContext<{ readonly taskRuns: TaskRunService }>;

/** Rate limit for submitted runs, which nobody reaches by hand. */
const TASK_RUN_RATE = { name: "task runs", burst: 30, perMinute: 20 };

/**
 * Rate limit for the task of the day, whose program runs on the server. The lab sends one request
 * for each action, and one for each second that passes there.
 */
const STEP_RATE = { name: "task steps", burst: 90, perMinute: 60 };

/** Stores learners' runs in the tasks of "Break it", and their answers to those of "Find it". */
export interface TaskRunService {
  /**
   * Counts a request against the learner's rate limit, before the run is judged.
   *
   * @throws RequestError if there are too many.
   */
  countRequest(learnerId: string): Promise<void>;
  /** Like `countRequest`, but with a higher limit, for requests that only show the next step of a run. */
  countStepRequest(learnerId: string): Promise<void>;
  /** Stores a run, unless the learner already has one with as few steps. */
  add(
    learner: { readonly id: string; readonly name: string },
    run: Pick<TaskRunTable, "task" | "steps" | "actions">,
  ): Promise<void>;
  /** Returns the learner's best run of each task. */
  list(learnerId: string): Promise<readonly TaskRunTable[]>;
  /** Returns the results of each task: the fewest steps, and how many learners have solved it. */
  records(): Promise<readonly TaskRecord[]>;
}

export function createTaskRunService(db: Database, limits: RateLimiter): TaskRunService {
  const countAgainstLimit = async (limit: typeof TASK_RUN_RATE, learnerId: string) => {
    const retryAfterSeconds = await limits.take(limit, learnerId);
    if (retryAfterSeconds === 0) return;
    const message = `Too many runs at once. Try again ${formatRetryDelay(retryAfterSeconds)}.`;
    throw new RequestError(429, "too-many", message, retryAfterSeconds);
  };
  return {
    countRequest: (learnerId) => countAgainstLimit(TASK_RUN_RATE, learnerId),
    countStepRequest: (learnerId) => countAgainstLimit(STEP_RATE, learnerId),
    async add({ id, name }, run) {
      const created_at = new Date().toISOString();
      await insertLearnerIfMissing(db, { id, name, createdAt: created_at });
      await storeTaskRun(db, { learner_id: id, created_at, ...run });
    },
    list: (learnerId) => listTaskRuns(db, learnerId),
    records: () => listTaskRecords(db),
  };
}

/**
 * Stores a learner's run in a task of "Break it", or their answer in "Find it". Keeps an earlier
 * run unless the new one has fewer steps.
 */
export async function storeTaskRun(db: Database, run: TaskRunTable): Promise<void> {
  const { steps, actions, created_at } = run;
  await db.insertInto("task_runs").values(run)
    .onConflict((conflict) =>
      conflict.columns(["task", "learner_id"])
        .doUpdateSet({ steps, actions, created_at })
        .where("task_runs.steps", ">", steps)
    )
    .execute();
}

/** Results of all learners in a task of "Break it" or "Find it". */
export interface TaskRecord {
  readonly task: string;
  /** Fewest steps of all learners. */
  readonly fewest: number;
  /** Number of learners who have solved it. */
  readonly learners: number;
}

/** Returns the results of all tasks that somebody has solved. */
export async function listTaskRecords(db: Database): Promise<TaskRecord[]> {
  const rows = await db.selectFrom("task_runs")
    .groupBy("task")
    .orderBy("task")
    .select((each) => [
      "task",
      each.fn.min("steps").as("fewest"),
      each.fn.countAll().as("learners"),
    ])
    .execute();
  return rows.map(({ task, fewest, learners }) => ({
    task,
    fewest: Number(fewest),
    learners: Number(learners),
  }));
}

/** Returns a learner's best run of each task. */
export async function listTaskRuns(db: Database, learnerId: string): Promise<TaskRunTable[]> {
  return await db.selectFrom("task_runs").where("learner_id", "=", learnerId)
    .orderBy("task").selectAll().execute();
}
