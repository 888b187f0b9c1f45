/** Takes one leased job to its verdict, or back to its queue. */
import { type Attributes, type Span, SpanStatusCode, trace } from "@opentelemetry/api";
import type { Database } from "@/server/db/schema.ts";
import { type GradeOptions, type Grader, GradingAbortedError } from "../grader/grader.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";
import type { GradingCpuMs } from "../grader/verify_verdict.ts";
import { repeatDeepCheck } from "../regrades/count_findings.ts";
import { hasFirstFailure, storeFirstFailure } from "./first_failures.ts";
import { LEASE_MS, recordCrash, releaseLease, renewLease } from "./leases.ts";
import { SUBMISSION_QUEUE, type WorkerJob } from "./queues.ts";
import type { SubmissionProgressHub } from "./submission_progress_hub.ts";
import type { VerdictStore } from "./verdict_store.ts";

const HEARTBEAT_MS = 2_000;
/**
 * Maximum number of child processes that a submission may crash. After that, it gets a verdict
 * without grading.
 */
const CRASHES_MAX = 3;

export interface JobServices {
  readonly db: Database;
  readonly grader: Grader;
  /** Notified when the state of a submission changes. */
  readonly hub: Pick<SubmissionProgressHub, "report" | "forget" | "reportChange">;
  readonly verdicts: VerdictStore;
  readonly log: (line: Record<string, unknown>) => void;
}

export type Grading = (
  hooks: Pick<GradeOptions, "signals" | "onChild" | "firstLook">,
) => Promise<SubmissionVerdict>;

/** The worker that has leased a job. */
export interface JobOwner {
  readonly isStopping: boolean;
  /** Runs a grading, and makes it give way if it is slow. */
  supervise(job: WorkerJob, grading: Grading): Promise<SubmissionVerdict>;
  /** Abandons the job if it is paused. Call this when no worker could continue it. */
  dropIfPaused(job: WorkerJob): void;
  gradeWaitingSubmissions(): Promise<void>;
  /** Waits a moment, or until there is new work. */
  wait(): Promise<void>;
}

export async function gradeJob(
  services: JobServices,
  job: WorkerJob,
  owner: JobOwner,
): Promise<void> {
  const { db, grader, hub, verdicts, log } = services;
  const { id, slug, source, language, queue, workerId } = job;
  hub.reportChange();
  const heartbeat = setInterval(() => {
    renewLease(db, queue.table, id, { workerId, untilMs: Date.now() + LEASE_MS })
      .then((isHeld) => isHeld || owner.dropIfPaused(job))
      .catch((error) => log({ level: "warn", event: "heartbeat-failed", error: String(error) }));
  }, HEARTBEAT_MS);
  try {
    const attributes = { "truthlab.exercise": slug, "truthlab.submission": id };
    await withSpan("grade", attributes, async (span) => {
      let cpuMs: GradingCpuMs | undefined;
      const options: GradeOptions = {
        language,
        onProgress: (progress) => hub.report(id, progress),
        onCpu: (times) => cpuMs = times,
        ...await planFirstFailure(services, job),
      };
      const grading: Grading = (hooks) => grader.grade(slug, source, { ...options, ...hooks });
      const verdict = await owner.supervise(job, grading);
      span.setAttributes(createSpanAttributes(verdict));
      const finding = job.countsDeepCheck && verdict.verdict === "passed"
        ? await repeatDeepCheck(grader, job, verdict, () => owner.gradeWaitingSubmissions())
        : undefined;
      await verdicts.store(job, finding ?? verdict, cpuMs);
    });
  } catch (error) {
    if (!(error instanceof GradingAbortedError)) throw error;
    await handleAbortedGrading(services, job, owner, error);
  } finally {
    clearInterval(heartbeat);
    hub.forget(id);
  }
}

/** Returns the options that show a learner's first failure early. Nobody waits for a regrade's. */
async function planFirstFailure(
  { db, hub, log }: JobServices,
  { id, slug, queue, workerId }: WorkerJob,
): Promise<GradeOptions> {
  if (queue !== SUBMISSION_QUEUE || await hasFirstFailure(db, id)) return {};
  return {
    onFirstFailure: (failure, cpuMs) =>
      storeFirstFailure(db, id, workerId, failure).then(
        () => {
          hub.reportChange();
          log({ level: "info", event: "first-failure", submission: id, slug, cpuMs });
        },
        (error) => log({ level: "warn", event: "first-failure-lost", error: String(error) }),
      ),
  };
}

async function handleAbortedGrading(
  { db, grader, verdicts, log }: JobServices,
  job: WorkerJob,
  owner: JobOwner,
  { kind, message }: GradingAbortedError,
): Promise<void> {
  const { id, slug, source, language, queue, workerId } = job;
  const release = () => releaseLease(db, queue.table, id, workerId);
  if (owner.isStopping || kind === "abandoned") return await release();
  log({ level: "error", event: `child ${kind}`, submission: id, reason: message });
  if (kind === "not started") {
    // The submission is not at fault. It waits until this machine can start processes again.
    await release();
    return await owner.wait();
  }
  await recordCrash(db, queue.table, id);
  if (job.deaths + 1 < CRASHES_MAX) return await release();
  const verdict = await grader.createUngradedVerdict(slug, source, GAVE_UP_MESSAGE, language);
  await verdicts.store(job, verdict);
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
