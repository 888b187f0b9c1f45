import { sha256 } from "@/files/hash_files.ts";
import type { Database } from "@/server/db/schema.ts";
import { DEEP_SLICE_COUNT, type DeepSlice } from "../grader/deep_check.ts";
import type { Grader } from "../grader/grader.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";
import { isCrash, releaseBackgroundJob, releaseIfRejected } from "../queue/background_jobs.ts";
import { countUngradedSubmissions } from "../queue/queue.ts";
import { hasRegradeJobs } from "../regrades/regrade_queue.ts";
import type { GraderVersion } from "../regrades/stale_verdicts.ts";
import {
  type DeepCheckJob,
  type DeepCheckKey,
  type DeepCheckProgress,
  findEqualDeepCheck,
  leaseDeepCheck,
  requeueOutdatedFindings,
  storeDeepCheck,
} from "./deep_check_queue.ts";

/** Never renewed: if a slice takes longer, another process may repeat it, and only that one counts. */
const LEASE_MS = 12 * 60_000;
/** Number of crashes in a row after which a deep check ends with the runs that it has. */
const CRASHES_MAX = 2;
const NO_FINDING = { finding: null, finding_score: null } as const;

export interface DeepCheckOptions {
  readonly db: Database;
  readonly grader: Pick<Grader, "slugs" | "hashesOf" | "checkSlice">;
  readonly versions: readonly GraderVersion[];
  /** Returns whether somebody waits for a replay or for questions in this process. */
  readonly isReplaying: () => boolean;
  readonly log: (line: Record<string, unknown>) => void;
}

/** Runs the deep check for the programs in its queue. */
export class DeepCheckWorker {
  readonly #options: DeepCheckOptions;
  readonly #workerId = crypto.randomUUID();
  #hasRequeued = false;

  constructor(options: DeepCheckOptions) {
    this.#options = options;
  }

  /** Runs one slice, unless other work waits. Returns whether to go on at once. */
  async checkNext(nowMs: number): Promise<boolean> {
    const { db, grader, isReplaying } = this.#options;
    if (isReplaying() || await countUngradedSubmissions(db, grader.slugs) > 0) return false;
    if (await hasRegradeJobs(db, grader.slugs)) return false;
    await this.#requeueOnce();
    const workerId = this.#workerId;
    const lease = { workerId, nowMs, untilMs: nowMs + LEASE_MS };
    const job = await leaseDeepCheck(db, lease, grader.slugs);
    if (job === undefined) return false;
    const { engine, graders } = grader.hashesOf(job.language);
    const key = {
      program_hash: await sha256(`${job.slug}\n${job.language}\n${job.source}`),
      grader_hash: graders.get(job.slug) ?? "",
      engine_hash: engine,
    };
    const progress = await findEqualDeepCheck(db, key) ?? await this.#advance(job, key);
    if (progress === undefined) return false;
    const stored = storeDeepCheck(db, { id: job.submission_id, workerId }, progress);
    const hasRun = job.deaths < CRASHES_MAX;
    await (hasRun
      ? releaseIfRejected(stored, { db, table: "deep_checks", job, workerId })
      : stored);
    return true;
  }

  /** During an upgrade, processes of two versions would otherwise keep undoing each other's work. */
  async #requeueOnce(): Promise<void> {
    if (this.#hasRequeued) return;
    const { db, versions } = this.#options;
    for (const version of versions) await requeueOutdatedFindings(db, version);
    this.#hasRequeued = true;
  }

  /** Returns the progress after the next slice, or undefined if the job is back in the queue. */
  async #advance(job: DeepCheckJob, key: DeepCheckKey): Promise<DeepCheckProgress | undefined> {
    const isSameGrader = job.grader_hash === key.grader_hash && job.engine_hash === key.engine_hash;
    const { slices, runs } = isSameGrader ? job : { slices: 0, runs: 0 };
    // An upgrade may have removed the exercise's files for the program's language.
    const canRun = job.deaths < CRASHES_MAX && key.grader_hash !== "";
    if (!canRun || slices >= DEEP_SLICE_COUNT) return { ...key, slices, runs, result: NO_FINDING };
    const slice = await this.#runSlice(job, slices);
    if (slice === undefined) return undefined;
    const progress = { ...key, slices: slices + 1, runs: runs + slice.runs };
    const { finding } = slice;
    if (finding === undefined) {
      return progress.slices < DEEP_SLICE_COUNT ? progress : { ...progress, result: NO_FINDING };
    }
    const result = { finding: JSON.stringify(finding), finding_score: finding.score };
    return { ...progress, result };
  }

  async #runSlice(job: DeepCheckJob, slice: number): Promise<DeepSlice | undefined> {
    const { db, grader, log } = this.#options;
    const { submission_id: submission, slug, source, language } = job;
    const { checks }: SubmissionVerdict = JSON.parse(job.verdictJson);
    try {
      return await grader.checkSlice(slug, source, { slice, checks, language, givesWay: true });
    } catch (error) {
      const hasCrashed = isCrash(error);
      if (hasCrashed) {
        log({ level: "error", event: "deep-check-crashed", submission, reason: String(error) });
      }
      await releaseBackgroundJob(db, "deep_checks", job, { workerId: this.#workerId, hasCrashed });
      return undefined;
    }
  }
}
