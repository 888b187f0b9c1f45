import { type Attributes, type Span, SpanStatusCode, trace } from "@opentelemetry/api";
import type { Database } from "@/server/db/schema.ts";
import { type GradeOptions, type Grader, GradingAbortedError } from "../grader/grader.ts";
import {
  chooseStage,
  FIRST_LOOK_MS,
  postponeSubmission,
  storeFirstFailure,
} from "./first_failures.ts";
import { LEASE_MS } from "./leases.ts";
import { type JobQueue, REGRADE_QUEUE, SUBMISSION_QUEUE, type WorkerJob } from "./queues.ts";
import { VerdictStore } from "./verdict_store.ts";
import type { SubmissionProgressHub } from "./submission_progress_hub.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";
import type { GradingCpuMs } from "../grader/verify_verdict.ts";
import { repeatDeepCheck } from "../regrades/count_findings.ts";

const HEARTBEAT_MS = 2_000;
/** Polling interval of an idle worker, for submissions whose lease has expired. */
const POLL_MS = 1_000;
/**
 * Maximum number of child processes that a submission may crash. After that, it gets a verdict
 * without grading.
 */
const CRASHES_MAX = 3;

export interface WorkerOptions {
  readonly db: Database;
  readonly grader: Grader;
  /** Notified when the state of a submission changes. */
  readonly hub: Pick<SubmissionProgressHub, "report" | "forget" | "reportChange">;
  readonly workerCount: number;
  readonly log: (line: Record<string, unknown>) => void;
}

export interface GradingWorkers {
  /** Call this after something was submitted. */
  wake(): void;
  /** Returns why a finished verdict waits to be stored, if one does. */
  findVerdictFault(): string | undefined;
  /** Stops all workers. Running submissions return to the queue. */
  stop(): Promise<void>;
}

/**
 * Starts workers that grade the queue until they are stopped. When no learner is waiting, all but
 * one worker grade dry runs of regrades; that one stays free for the next submission.
 */
export function startGradingWorkers(options: WorkerOptions): GradingWorkers {
  const { workerCount, hub } = options;
  const verdicts = new VerdictStore({ ...options, onStoredLate: () => hub.reportChange() });
  const team = { verdicts, busyIds: new Set<string>() };
  const workers = Array.from({ length: workerCount }, (_, index) => {
    const isForLearners = index === 0 && workerCount > 1;
    return new Worker(
      options,
      team,
      isForLearners ? [SUBMISSION_QUEUE] : [SUBMISSION_QUEUE, REGRADE_QUEUE],
    );
  });
  const loops = workers.map((worker) => worker.loop());
  return {
    wake: () => workers.forEach((worker) => worker.wake()),
    findVerdictFault: () => verdicts.fault,
    async stop() {
      workers.forEach((worker) => worker.stop());
      await options.grader.close();
      await Promise.all(loops);
      await verdicts.stop();
    },
  };
}

/** The state that the workers of one process share. */
interface WorkerTeam {
  readonly verdicts: VerdictStore;
  /** Ids of the workers that are claiming or grading a job. */
  readonly busyIds: Set<string>;
}

class Worker {
  readonly #options: WorkerOptions;
  readonly #verdicts: VerdictStore;
  readonly #busyIds: Set<string>;
  /** Queues in order of priority. */
  readonly #queues: readonly JobQueue[];
  readonly #workerId = crypto.randomUUID();
  #isStopping = false;
  #hasWork = false;
  #endWait: () => void = () => {};

  constructor(options: WorkerOptions, team: WorkerTeam, queues: readonly JobQueue[]) {
    this.#options = options;
    this.#verdicts = team.verdicts;
    this.#busyIds = team.busyIds;
    this.#queues = queues;
  }

  wake(): void {
    this.#hasWork = true;
    this.#endWait();
  }

  stop(): void {
    this.#isStopping = true;
    this.wake();
  }

  async loop(): Promise<void> {
    const { log } = this.#options;
    // The last error, to log a repeated one only once.
    let lastError = "";
    while (!this.#isStopping) {
      this.#hasWork = false;
      try {
        const job = await this.#claim();
        if (job === undefined) await this.#wait();
        else await this.#grade(job);
        lastError = "";
      } catch (error) {
        // The database did not answer. Log it and try again.
        if (String(error) !== lastError) {
          lastError = String(error);
          log({ level: "error", event: "worker-failed", error: lastError });
        }
        await this.#wait();
      }
    }
  }

  async #claim(queues = this.#queues): Promise<WorkerJob | undefined> {
    const { db, grader: { slugs }, workerCount } = this.#options;
    if (this.#verdicts.isFull) return undefined;
    this.#busyIds.add(this.#workerId);
    // The last free worker skips the learners that the others are grading, so no learner takes all.
    const isLastFree = this.#busyIds.size === workerCount;
    const busyWorkerIds = [...this.#busyIds].filter((id) => isLastFree && id !== this.#workerId);
    for (const queue of queues) {
      const nowMs = Date.now();
      const lease = { workerId: this.#workerId, nowMs, untilMs: nowMs + LEASE_MS };
      const leasedSubmission = await queue.claim(db, { ...lease, slugs, busyWorkerIds });
      if (leasedSubmission !== undefined) {
        return { ...leasedSubmission, queue, workerId: this.#workerId };
      }
    }
  }

  async #wait(): Promise<void> {
    this.#busyIds.delete(this.#workerId);
    if (this.#hasWork) return;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, POLL_MS);
      this.#endWait = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  async #grade(claimed: WorkerJob): Promise<void> {
    const { db, grader, hub, log } = this.#options;
    hub.reportChange();
    const heartbeat = setInterval(() => {
      const lease = { workerId: this.#workerId, untilMs: Date.now() + LEASE_MS };
      claimed.queue.renew(db, claimed.id, lease).catch((error) =>
        log({ level: "warn", event: "heartbeat-failed", error: String(error) })
      );
    }, HEARTBEAT_MS);
    try {
      const attributes = { "truthlab.exercise": claimed.slug, "truthlab.submission": claimed.id };
      await withSpan("grade", attributes, async (span) => {
        let cpuMs: GradingCpuMs | undefined;
        const verdict = await grader.grade(claimed.slug, claimed.source, {
          language: claimed.language,
          onProgress: (progress) => hub.report(claimed.id, progress),
          onCpu: (times) => cpuMs = times,
          ...await this.#planFirstFailure(claimed),
        });
        span.setAttributes(createSpanAttributes(verdict));
        const finding = claimed.countsDeepCheck && verdict.verdict === "passed"
          ? await repeatDeepCheck(grader, claimed, () => this.#gradeWaitingSubmissions())
          : undefined;
        await this.#verdicts.store(claimed, finding ?? verdict, cpuMs);
      });
    } catch (error) {
      if (!(error instanceof GradingAbortedError)) throw error;
      await this.#handleAbortedGrading(claimed, error);
    } finally {
      clearInterval(heartbeat);
      hub.forget(claimed.id);
    }
  }

  async #gradeWaitingSubmissions(): Promise<void> {
    while (!this.#isStopping) {
      const job = await this.#claim([SUBMISSION_QUEUE]);
      if (job === undefined) return;
      await this.#grade(job);
    }
  }

  /** Returns the options that show a learner's first failure early. Nobody waits for a regrade's. */
  async #planFirstFailure({ id, slug, queue }: WorkerJob): Promise<GradeOptions> {
    const { db, hub, log } = this.#options;
    if (queue !== SUBMISSION_QUEUE) return {};
    const { isFirstLook, needsFirstFailure } = await chooseStage(db, id, Date.now());
    if (!needsFirstFailure) return {};
    return {
      firstLookMs: isFirstLook ? FIRST_LOOK_MS : undefined,
      onFirstFailure: (failure, cpuMs) =>
        storeFirstFailure(db, id, this.#workerId, failure).then(
          () => {
            hub.reportChange();
            log({ level: "info", event: "first-failure", submission: id, slug, cpuMs });
          },
          (error) => log({ level: "warn", event: "first-failure-lost", error: String(error) }),
        ),
    };
  }

  async #handleAbortedGrading(claimed: WorkerJob, reason: GradingAbortedError): Promise<void> {
    const { db, grader, log } = this.#options;
    const { kind, message } = reason;
    const { queue } = claimed;
    if (kind === "postponed") return await postponeSubmission(db, claimed.id, this.#workerId);
    if (this.#isStopping || kind === "abandoned") {
      return await queue.release(db, claimed.id, this.#workerId);
    }
    log({ level: "error", event: `child ${kind}`, submission: claimed.id, reason: message });
    if (kind === "not started") {
      // Release the submission, which is not at fault. It waits until this machine can start
      // processes again.
      await queue.release(db, claimed.id, this.#workerId);
      return await this.#wait();
    }
    await queue.recordCrash(db, claimed.id);
    if (claimed.deaths + 1 < CRASHES_MAX) {
      return await queue.release(db, claimed.id, this.#workerId);
    }
    const { slug, source, language } = claimed;
    const verdict = await grader.createUngradedVerdict(slug, source, GAVE_UP_MESSAGE, language);
    await this.#verdicts.store(claimed, verdict);
  }
}

/** Returns a span's attributes: the outcome, and the duration of each phase in milliseconds. */
function createSpanAttributes(
  { verdict, stats }: SubmissionVerdict,
): Record<string, string | number> {
  const phaseTimes = Object.entries(stats.times ?? {});
  return {
    "truthlab.verdict": verdict,
    ...Object.fromEntries(phaseTimes.map(([part, ms]) => [`truthlab.${part}_ms`, ms])),
  };
}

/**
 * Reason that learners read after several crashes. If the grader itself fails, they read
 * `GRADER_ERROR_MESSAGE` in `server/submissions/grader/grader.ts`.
 */
const GAVE_UP_MESSAGE =
  `The grader crashed ${CRASHES_MAX} times on this program, for an unknown reason. ` +
  "The instructors can see it.";

/**
 * Records duration and result of some work as an OpenTelemetry span. Deno exports spans if it runs
 * with OTEL_DENO=true; otherwise this records nothing.
 */
async function withSpan<Result>(
  name: string,
  attributes: Attributes,
  work: (span: Span) => Promise<Result>,
): Promise<Result> {
  return await trace.getTracer("truthlab").startActiveSpan(name, { attributes }, async (span) => {
    try {
      return await work(span);
    } catch (error) {
      span.setStatus({ code: SpanStatusCode.ERROR, message: String(error) });
      throw error;
    } finally {
      span.end();
    }
  });
}
