import { finishRegradeJob, leaseRegradeJob } from "../regrades/regrade_queue.ts";
import type { LeasedTable } from "./leases.ts";
import { type LeasedSubmission, leaseSubmission, storeVerdict } from "./queue.ts";

/** A queue of jobs, each leased to one worker. */
export interface JobQueue {
  /** Name of the log event for a stored verdict. */
  readonly event: "graded" | "tried";
  readonly table: LeasedTable;
  readonly claim: typeof leaseSubmission;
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
  table: "submissions",
  claim: leaseSubmission,
  finish: storeVerdict,
};

/** Queue of submissions that dry runs of regrades grade again. */
export const REGRADE_QUEUE: JobQueue = {
  event: "tried",
  table: "regrade_jobs",
  claim: leaseRegradeJob,
  finish: finishRegradeJob,
};
