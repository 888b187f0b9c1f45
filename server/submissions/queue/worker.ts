/**
 * Decides which programs are graded when. Each lane has a fixed number of workers, which
 * bounds memory. Each job starts in the fast lane. If it uses much CPU time, it is marked as slow, and
 * its worker trades places with an idle one of the slow lane, where it goes on at the lowest priority.
 * If that lane is full and others wait, the job returns to the queue, to start over in the slow lane.
 * Nothing interrupts a job there, so each gets its verdict.
 *
 * A job that is postponed after its first look is paused. Its worker trades places with an idle one
 * in the parking lane, and later with the worker that finds it at the head of the queue. If it cannot
 * be parked, it starts over when its turn comes.
 */
import { totalmem } from "node:os";
import { constrainedMemory } from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { getLanguage } from "@/languages/languages.ts";
import type { CpuMeter, PauseChild } from "@/sandbox/child.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";
import { FIRST_LOOK_MS, postponeSubmission, shouldPostpone } from "./first_failures.ts";
import { gradeJob, type Grading, type JobOwner, type JobServices } from "./grade_job.ts";
import { LEASE_MS, markSlow } from "./leases.ts";
import { isAuthorWaiting } from "./queue.ts";
import { type JobQueue, REGRADE_QUEUE, SUBMISSION_QUEUE, type WorkerJob } from "./queues.ts";
import { VerdictStore } from "./verdict_store.ts";

/** Polling interval of an idle worker, for slow jobs and those whose lease has expired. */
const POLL_MS = 1_000;
/** CPU time after which a grading is slow. Half of it would catch most correct Rafts in Python. */
export const SLOW_AFTER_MS = 30_000;
/** Number of times within that period that a worker checks whether its job should give way. */
const CHECKS_UNTIL_SLOW = 30;
/** Maximum number of paused gradings. `deploy/count_graders.sh` allows for their threads and memory. */
export const PAUSED_MAX = 64;
/** Share of the memory that paused gradings may hold together. */
const PAUSED_MEMORY_SHARE = 0.2;

export interface WorkerOptions extends Omit<JobServices, "verdicts"> {
  /** Number of workers in the fast lane, and in the slow one. */
  readonly workerCount: number;
  /** Default: `SLOW_AFTER_MS`. Tests and benchmarks change it. */
  readonly slowAfterMs?: number;
  /** Maximum memory of all paused gradings. Default: `PAUSED_MEMORY_SHARE`. Tests change it. */
  readonly pausedMbMax?: number;
  /** Returns false while all jobs must stay in their queues. Default: always true. */
  readonly mayRun?: () => Promise<boolean>;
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
 * one worker in each lane grade dry runs of regrades; that one stays free for the next submission.
 */
export function startGradingWorkers(options: WorkerOptions): GradingWorkers {
  const { workerCount, hub, slowAfterMs = SLOW_AFTER_MS } = options;
  const { pausedMbMax = readMemoryMb() * PAUSED_MEMORY_SHARE } = options;
  const verdicts = new VerdictStore({ ...options, onStoredLate: () => hub.reportChange() });
  const workers: Worker[] = [];
  const team = { ...options, slowAfterMs, pausedMbMax, verdicts, workers };
  for (let index = 0; index < workerCount; index++) {
    const isForLearners = index === 0 && workerCount > 1;
    const queues = isForLearners ? [SUBMISSION_QUEUE] : [SUBMISSION_QUEUE, REGRADE_QUEUE];
    for (const lane of ["fast", "slow"] as const) workers.push(new Worker(team, { lane, queues }));
  }
  for (let index = 0; index < PAUSED_MAX; index++) {
    workers.push(new Worker(team, { lane: "parking", queues: [] }));
  }
  const loops = workers.map((worker) => worker.loop());
  return {
    wake: () => workers.filter(({ lane }) => lane === "fast").forEach((worker) => worker.wake()),
    findVerdictFault: () => verdicts.fault,
    async stop() {
      workers.forEach((worker) => worker.stop());
      await options.grader.close();
      await Promise.all(loops);
      await verdicts.stop();
    },
  };
}

/** Returns the memory of this machine, or the lower limit of this container or service. */
function readMemoryMb(): number {
  return Math.min(totalmem(), constrainedMemory() || Infinity) / 2 ** 20;
}

/** The state that the workers of one process share. */
interface WorkerTeam extends WorkerOptions, JobServices {
  readonly slowAfterMs: number;
  readonly pausedMbMax: number;
  readonly workers: readonly Worker[];
}

type Lane = "fast" | "slow" | "parking";

interface Place {
  readonly lane: Lane;
  /** Queues in order of priority. */
  readonly queues: readonly JobQueue[];
}

interface RunningJob {
  readonly job: WorkerJob;
  readonly startMs: number;
  /** One for each of its child processes. */
  readonly meters: CpuMeter[];
  /** Its CPU time at the last measurement. */
  cpuMs: number;
  readonly lowerPriority: AbortController;
  readonly abandon: AbortController;
  isMarkedSlow: boolean;
}

interface Pause {
  readonly running: RunningJob;
  readonly memoryMb: number;
  readonly end: () => void;
}

class Worker implements JobOwner {
  readonly #team: WorkerTeam;
  readonly #workerId = crypto.randomUUID();
  #place: Place;
  /** "overdue": it grades a slow job in the fast lane, and will drop it for any submission. */
  #state: "idle" | "claiming" | "grading" | "overdue" = "idle";
  /** The submission for which it has dropped a job. */
  #nextJob: WorkerJob | undefined;
  #pause: Pause | undefined;
  /** True if no other worker has graded since this one began its job. */
  #isAlone = false;
  #hasWork = false;
  #endWait: () => void = () => {};
  /** The last error, to log a repeated one only once. */
  #lastError = "";
  isStopping = false;

  constructor(team: WorkerTeam, place: Place) {
    this.#team = team;
    this.#place = place;
  }

  get lane(): Lane {
    return this.#place.lane;
  }

  wake(): void {
    this.#hasWork = true;
    this.#endWait();
  }

  stop(): void {
    this.isStopping = true;
    if (this.#pause !== undefined) this.dropIfPaused(this.#pause.running.job);
    this.wake();
  }

  dropIfPaused(job: WorkerJob): void {
    if (this.#pause?.running.job !== job) return;
    this.#pause.running.abandon.abort();
    this.#endPause();
  }

  async loop(): Promise<void> {
    while (!this.isStopping) {
      this.#hasWork = false;
      try {
        const hasJob = this.lane !== "parking" && await this.#gradeNext(this.#place.queues);
        if (!hasJob) await this.wait();
        this.#lastError = "";
      } catch (error) {
        // The database did not answer. Log it and try again.
        this.#logError(error);
        await this.wait();
      }
    }
  }

  async wait(): Promise<void> {
    this.#state = "idle";
    if (this.#hasWork) return;
    await new Promise<void>((resolve) => {
      const timer = this.lane === "parking" ? undefined : setTimeout(resolve, POLL_MS);
      this.#endWait = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  async gradeWaitingSubmissions(): Promise<void> {
    while (!this.isStopping && this.lane !== "parking") {
      // This worker has a job to finish, so it cannot give its place to a paused one.
      if (!await this.#gradeNext([SUBMISSION_QUEUE], [])) break;
    }
    this.#state = "grading";
  }

  async supervise(job: WorkerJob, grading: Grading): Promise<SubmissionVerdict> {
    const lowerPriority = new AbortController();
    const abandon = new AbortController();
    const ended = new AbortController();
    const isMarkedSlow = this.lane === "slow";
    if (isMarkedSlow) lowerPriority.abort();
    const others = this.#team.workers.filter((other) => other !== this);
    this.#isAlone = !others.some((other) => ["grading", "overdue"].includes(other.#state));
    for (const other of others) other.#isAlone = false;
    const meters: CpuMeter[] = [];
    const startMs = performance.now();
    const running = { job, startMs, meters, cpuMs: 0, lowerPriority, abandon, isMarkedSlow };
    const watching = this.#watch(running, ended.signal);
    try {
      const signals = { lowerPriority: lowerPriority.signal, abandon: abandon.signal };
      const onEnd = (pause?: PauseChild) =>
        this.#postponeIfDue(running, pause).catch((error) => this.#logError(error));
      const firstLook = job.queue === SUBMISSION_QUEUE
        ? { cpuMs: FIRST_LOOK_MS, onEnd }
        : undefined;
      return await grading({ signals, firstLook, onChild: (meter) => meters.push(meter) });
    } finally {
      ended.abort();
      await watching;
    }
  }

  /** Returns false if there was no job. */
  async #gradeNext(queues: readonly JobQueue[], paused = this.#listPaused()): Promise<boolean> {
    this.#state = "claiming";
    const job = this.#nextJob ?? await this.#claim(queues, paused);
    this.#nextJob = undefined;
    if (job === undefined) return false;
    if (job.workerId !== this.#workerId) {
      this.#makeWayForPaused(job);
      return true;
    }
    this.#state = "grading";
    await gradeJob(this.#team, job, this);
    return true;
  }

  /** Leases a job. It belongs to another worker if that one has paused it. */
  async #claim(
    queues: readonly JobQueue[],
    paused = this.#listPaused(),
  ): Promise<WorkerJob | undefined> {
    const { db, grader: { slugs }, verdicts, mayRun } = this.#team;
    if (verdicts.isFull || await mayRun?.() === false) return undefined;
    const isSlow = this.lane === "slow";
    // The last free worker skips the learners that the others are grading, so no learner takes all.
    const others = this.#listOthers("fast");
    const isLastFree = others.every((other) => ["claiming", "grading"].includes(other.#state));
    const busyWorkerIds = isLastFree && !isSlow ? others.map((other) => other.#workerId) : [];
    const pausedWorkerIds = isSlow ? [] : paused.map((other) => other.#workerId);
    const choice = { slugs, busyWorkerIds, pausedWorkerIds, isSlow };
    for (const queue of queues) {
      const nowMs = Date.now();
      const lease = { workerId: this.#workerId, nowMs, untilMs: nowMs + LEASE_MS };
      const leased = await queue.claim(db, { ...lease, ...choice });
      if (leased === undefined) continue;
      return { ...leased, queue, workerId: leased.lease_owner ?? this.#workerId };
    }
  }

  async #postponeIfDue(running: RunningJob, pause?: PauseChild): Promise<void> {
    const { db, hub } = this.#team;
    const { id } = running.job;
    if (this.lane !== "fast" || !await shouldPostpone(db, id, Date.now())) return;
    const postpone = async (memoryMb?: number) => {
      await postponeSubmission(db, id, this.#workerId);
      hub.reportChange();
      await this.#parkOrDrop(running, memoryMb);
    };
    await (pause === undefined ? postpone() : pause(postpone));
  }

  /**
   * Resolves when a postponed job may go on, or has been abandoned.
   *
   * @param memoryMb the memory of its child process, if that is paused.
   */
  async #parkOrDrop(running: RunningJob, memoryMb = Infinity): Promise<void> {
    const usedMb = this.#listPaused().reduce(
      (sum, other) => sum + other.#pause!.memoryMb,
      memoryMb,
    );
    const idle = this.#listOthers("parking").find((other) => other.#state === "idle");
    // Only the fast lane continues paused jobs.
    const canGoOn = this.lane === "fast" && !running.isMarkedSlow && !this.isStopping;
    if (usedMb > this.#team.pausedMbMax || idle === undefined || !canGoOn) {
      return running.abandon.abort();
    }
    this.#tradePlaces(idle);
    await new Promise<void>((end) => this.#pause = { running, memoryMb, end });
  }

  #makeWayForPaused({ workerId }: WorkerJob): void {
    // It may have been dropped in the meantime, and then releases its lease.
    const paused = this.#listPaused().find((other) => other.#workerId === workerId);
    if (paused === undefined) return;
    this.#tradePlaces(paused);
    paused.#endPause();
    this.#team.hub.reportChange();
  }

  #endPause(): void {
    this.#pause?.end();
    this.#pause = undefined;
  }

  async #watch(running: RunningJob, signal: AbortSignal): Promise<void> {
    const intervalMs = this.#team.slowAfterMs / CHECKS_UNTIL_SLOW;
    while (this.#nextJob === undefined) {
      await sleep(intervalMs, undefined, { signal }).catch(() => {});
      if (signal.aborted || this.isStopping) return;
      if (this.lane === "parking") continue;
      await this.#giveWayIfDue(running).catch((error) => this.#logError(error));
    }
  }

  async #giveWayIfDue(running: RunningJob): Promise<void> {
    const { db, hub, log, slowAfterMs } = this.#team;
    const { job, lowerPriority, abandon } = running;
    if (!running.isMarkedSlow && await hasUsedCpu(running, slowAfterMs)) {
      await markSlow(db, job.queue.table, job.id);
      running.isMarkedSlow = true;
      this.dropIfPaused(job);
      hub.reportChange();
      log({ level: "info", event: "slow", submission: job.id, slug: job.slug });
    }
    if (this.lane === "fast" && (running.isMarkedSlow || await this.#holdsUpAuthor(job))) {
      this.#moveToSlowLane(job);
    }
    // At the lowest priority, a lone job would only give way to the machine's other programs.
    if (!running.isMarkedSlow || this.lane === "slow" && this.#isAlone) return;
    if (this.lane === "slow") return lowerPriority.abort();
    // Dropping a job wastes its work, so a program must not get this far just for its language.
    if (!await hasUsedCpu(running, slowAfterMs * getLanguage(job.language).cpuFactor)) return;
    this.#state = "overdue";
    const mayBeFree = (other: Worker) =>
      other.#state === "claiming" || other.#state === "idle" && other.lane === "fast";
    if (this.#team.workers.some(mayBeFree)) return;
    // Claiming first means that one job is dropped for each that waits, in all processes together.
    this.#nextJob = await this.#claim([SUBMISSION_QUEUE]);
    if (this.#nextJob === undefined) return;
    log({ level: "info", event: "set-aside", submission: job.id, slug: job.slug });
    abandon.abort();
  }

  /** Returns whether the last free worker is skipping the author's next program because of this one. */
  async #holdsUpAuthor({ id, queue }: WorkerJob): Promise<boolean> {
    const hasIdleWorker = this.#listOthers("fast").some((other) => other.#state === "idle");
    return hasIdleWorker && queue === SUBMISSION_QUEUE && await isAuthorWaiting(this.#team.db, id);
  }

  /** Trades places with an idle worker, if there is one. */
  #moveToSlowLane({ queue }: WorkerJob): void {
    const other = this.#listOthers("slow")
      .find((other) => other.#state === "idle" && other.#place.queues.includes(queue));
    if (other !== undefined && this.lane === "fast") this.#tradePlaces(other);
  }

  #tradePlaces(other: Worker): void {
    [this.#place, other.#place] = [other.#place, this.#place];
    other.wake();
  }

  #listPaused(): Worker[] {
    return this.#team.workers.filter((other) => other.#pause !== undefined);
  }

  #listOthers(lane: Lane): Worker[] {
    return this.#team.workers.filter((other) => other !== this && other.lane === lane);
  }

  #logError(cause: unknown): void {
    const error = String(cause);
    if (error !== this.#lastError) {
      this.#team.log({ level: "error", event: "worker-failed", error });
    }
    this.#lastError = error;
  }
}

/** Returns whether a job has used some CPU time. Where that is unknown, elapsed time counts. */
async function hasUsedCpu(running: RunningJob, limitMs: number): Promise<boolean> {
  const elapsedMs = performance.now() - running.startMs;
  // Measuring starts a process, which most jobs never need.
  if (elapsedMs >= limitMs && running.cpuMs < limitMs) {
    const timesMs = await Promise.all(running.meters.map((measure) => measure()));
    running.cpuMs = timesMs.reduce((sum: number, ms) => sum + (ms ?? elapsedMs), 0);
  }
  return running.cpuMs >= limitMs;
}
