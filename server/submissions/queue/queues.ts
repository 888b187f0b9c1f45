import {
  finishRegradeJob,
  leaseRegradeJob,
  recordRegradeCrash,
  releaseRegradeJob,
  renewRegradeLease,
} from "../regrades/regrade_queue.ts";
import {
  type LeasedSubmission,
  leaseSubmission,
  recordSubmissionCrash,
  releaseSubmission,
  renewSubmissionLease,
  storeVerdict,
} from "./queue.ts";

/** A queue of jobs, each leased to one worker. */
export interface JobQueue {
  /** Name of the log event for a stored verdict. */
  readonly event: "graded" | "tried";
  readonly claim: typeof leaseSubmission;
  readonly renew: typeof renewSubmissionLease;
  readonly release: typeof releaseSubmission;
  readonly recordCrash: typeof recordSubmissionCrash;
  readonly finish: typeof storeVerdict;
}

/** A program that a worker has leased from a queue. */
export interface WorkerJob extends LeasedSubmission {
  readonly queue: JobQueue;
  readonly workerId: string;
}

/** Queue of learners' submissions. `enqueueSubmission` decides in which order they are graded. */
export const SUBMISSION_QUEUE: JobQueue = {
  event: "graded",
  claim: leaseSubmission,
  renew: renewSubmissionLease,
  release: releaseSubmission,
  recordCrash: recordSubmissionCrash,
  finish: storeVerdict,
};

/** Queue of submissions that dry runs of regrades grade again. */
export const REGRADE_QUEUE: JobQueue = {
  event: "tried",
  claim: leaseRegradeJob,
  renew: renewRegradeLease,
  release: releaseRegradeJob,
  recordCrash: recordRegradeCrash,
  finish: finishRegradeJob,
};
