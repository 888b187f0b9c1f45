/** The queue of replays and questions, in which people take turns. */
import PQueue from "p-queue";
import { KeyedQueues, runInQueue } from "@/server/http/keyed_queues.ts";
import { RequestError } from "@/server/http/request_error.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";

/** Maximum number of concurrent replays. They are short, and grading has priority. */
const CONCURRENT_REPLAYS_MAX = 2;
/** Maximum number of learners who wait. At two seconds each, the last waits less than proxies do. */
const WAITING_LEARNERS_MAX = 50;
/** Maximum number of one person's requests. A page sends a few at once. */
const REQUESTS_PER_ASKER_MAX = 5;
/** Maximum number of different requests of a crowd. */
const REQUESTS_PER_CROWD_MAX = 50;
const RETRY_AFTER_SECONDS = 5;

/** A person who waits for a replay or for questions. */
export interface Asker {
  readonly id: string;
  readonly isStaff?: boolean;
  /** True for visitors who cannot be told apart. They take turns as one, without a rate limit. */
  readonly isCrowd?: boolean;
  /** Aborts when they no longer wait, as after a reload. */
  readonly signal?: AbortSignal;
}

export function askerOf({ req, state }: Pick<RequestContext, "req" | "state">): Asker {
  return { id: state.learner?.id ?? "", isStaff: state.isStaff, signal: req.signal };
}

/**
 * Creates a queue in which each person has one place, so nobody can take both processes. Staff go
 * first, since a student or a class is waiting with them. Its function throws RequestError.
 */
export function createReplayQueue(): <Result>(
  asker: Asker,
  work: () => Promise<Result>,
) => Promise<Result> {
  const shared = new PQueue({ concurrency: CONCURRENT_REPLAYS_MAX });
  const ownQueues = new KeyedQueues(1);
  return async ({ id, isStaff, isCrowd, signal }, work) => {
    const requestsMax = isCrowd ? REQUESTS_PER_CROWD_MAX : REQUESTS_PER_ASKER_MAX;
    if (ownQueues.count(id) >= requestsMax) throw createReplayError();
    try {
      return await ownQueues.run(id, async () => {
        if (!isStaff && shared.size >= WAITING_LEARNERS_MAX) throw createReplayError();
        return await runInQueue(shared, work, { signal, priority: isStaff ? 1 : 0 });
      }, signal);
    } catch (error) {
      if (!signal?.aborted || error !== signal.reason) throw error;
      throw new RequestError(400, "abandoned", "The request was closed before its turn.");
    }
  };
}

export function createReplayError(): RequestError {
  const message = "This run cannot be played at the moment: try again in a few seconds.";
  return new RequestError(503, "not-played", message, RETRY_AFTER_SECONDS);
}
