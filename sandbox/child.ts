import type { CheckResult } from "@/engine/types.ts";
import { DEFAULT_LIMITS, type ProcessLimits } from "./limits.ts";
import { measureCpuMs } from "./measure_cpu.ts";
import {
  type ChildLaunch,
  createChildCommand,
  createChildEnv,
  type OsSandbox,
} from "./os_sandbox.ts";
import type { ChildJob, ChildMessage, RanOut } from "./protocol.ts";
import { parseChildMessage } from "./parse_child_message.ts";
import { pauseSandbox, resumeSandbox } from "./pause_sandbox.ts";
import { probeTool } from "./probe_os_sandbox.ts";
import { ShapeError, TooLongError } from "./parse_shape.ts";
import { createLowerPriorityCommand } from "./wrap_command.ts";

/** Outcome of a child process's job: its result, or the reason why there is none. */
export type JobOutcome =
  | Exclude<ChildMessage, { kind: "accepted" | "check" | "plan" }>
  /** The process exceeded one of its limits. */
  | RanOut
  /** The process crashed or stalled, and no limit explains it. */
  | { readonly kind: "died"; readonly reason: string }
  /** The process could not start or accept the job. The learner's program is not to blame. */
  | { readonly kind: "not started"; readonly reason: string }
  /** The parent killed the process, because its result was no longer needed. */
  | { readonly kind: "abandoned" };

export interface ChildOptions extends ChildLaunch {
  readonly osSandbox: OsSandbox;
  /** Default: `DEFAULT_LIMITS`. */
  readonly limits?: ProcessLimits;
}

/** Signals that make a job give way to others. They may be set before it starts. */
export interface JobSignals {
  /** The job goes on at the lowest priority. */
  readonly lowerPriority?: AbortSignal;
  /** The job ends as "abandoned". */
  readonly abandon: AbortSignal;
}

/** Returns the CPU time of a child process so far. Undefined if this machine cannot measure it. */
export type CpuMeter = () => Promise<number | undefined>;

/**
 * Stops a child process, calls `wait` with its memory in MB, and continues it once that has settled.
 * Does nothing if the process has ended.
 */
export type PauseChild = (wait: (memoryMb: number) => Promise<void>) => Promise<void>;

/** The means to follow and control a child process's job. */
export interface ChildHooks {
  readonly signals?: JobSignals;
  /** Called before the child process gets its job. */
  readonly onChild?: (meter: CpuMeter) => void;
  /** Called when the child process has read its job. */
  readonly onAccepted?: () => void;
  /**
   * Called between two plans.
   *
   * @param cpuMs the CPU time of the checks so far.
   * @param pause undefined if this machine cannot pause a process.
   */
  readonly onPlan?: (cpuMs: number, pause?: PauseChild) => void;
  /** @param cpuMs the CPU time of the process so far. */
  readonly onCheck?: (check: CheckResult, cpuMs: number) => void;
}

/** Maximum length of the stored stderr output, which is only logged. */
const STDERR_BYTES_MAX = 4_000;
/** Maximum time for a child process to start. Generous, since the machine may be busy. */
const START_MS_MAX = 300_000;
/** Extends `wallMs` at the lowest priority, where a process may get only 1.5% of a busy core. */
const LOW_PRIORITY_WALL_FACTOR = 24;

/**
 * A child process that grades one submission. It can be started in advance, handles one job, and
 * has exited when `run` returns.
 */
export class ChildProcess {
  readonly #process: Deno.ChildProcess;
  readonly #limits: ProcessLimits;
  readonly #osSandbox: OsSandbox;
  readonly #hasCpuLimit: boolean;
  readonly #stderrText: Promise<string>;
  #alarm: ReturnType<typeof setTimeout> | undefined;
  #hasAcceptedJob = false;
  #hasEnded = false;
  /** The highest CPU time that was reported or measured. */
  #cpuMs = 0;
  #wallMs: number;
  #priorityChange: Promise<unknown> | undefined;
  /**
   * Why the parent killed the process, if it did: its time was up, or its result was no longer
   * needed.
   */
  #killReason: "late" | "abandoned" | undefined;

  constructor(options: ChildOptions) {
    this.#limits = options.limits ?? DEFAULT_LIMITS;
    this.#wallMs = this.#limits.wallMs;
    this.#osSandbox = options.osSandbox;
    this.#hasCpuLimit = options.osSandbox.hasCpuLimit ?? options.osSandbox.hasLimits;
    const [command, args] = createChildCommand(options.osSandbox, this.#limits, options);
    this.#process = new Deno.Command(command, {
      args,
      clearEnv: true,
      env: createChildEnv(options),
      stdin: "piped",
      stdout: "piped",
      stderr: "piped",
    }).spawn();
    this.#stderrText = readText(this.#process.stderr, STDERR_BYTES_MAX);
  }

  /** Resolves when the process has exited. */
  get exitStatus(): Promise<Deno.CommandStatus> {
    return this.#process.status;
  }

  /** Sends the job and reads the results. Never rejects. */
  async run(job: ChildJob, hooks: ChildHooks = {}): Promise<JobOutcome> {
    this.#setAlarm(START_MS_MAX);
    const signals: AbortSignal[] = Object.values(hooks.signals ?? {});
    const obey = () => this.#obeySignals(hooks.signals);
    for (const signal of signals) signal.addEventListener("abort", obey);
    hooks.onChild?.(() => this.#measureCpuMs());
    try {
      await this.#sendJob(job);
      const outcome = await this.#readResults(job, hooks);
      if (outcome === undefined) return await this.#explainDeath();
      // After its last message, the process exits by itself, and its wrappers (`unshare`, `bwrap`)
      // clean up each other's exited processes. If we killed the outermost wrapper, the others would
      // become orphans, and remain as zombies unless process 1 cleans them up.
      if ("nonce" in outcome) await this.#process.status;
      return outcome;
    } finally {
      for (const signal of signals) signal.removeEventListener("abort", obey);
      clearTimeout(this.#alarm);
      this.#hasEnded = true;
      this.kill();
      await this.#process.status;
      await this.#stderrText;
      await this.#priorityChange;
    }
  }

  async #measureCpuMs(): Promise<number | undefined> {
    const measuredMs = this.#hasEnded ? 0 : await measureCpuMs(this.#process.pid, this.#osSandbox);
    return measuredMs === undefined ? undefined : this.#cpuMs = Math.max(this.#cpuMs, measuredMs);
  }

  async #pause(wait: Parameters<PauseChild>[0]): Promise<void> {
    if (this.#hasEnded) return;
    const { pid } = this.#process;
    clearTimeout(this.#alarm);
    try {
      const memoryMb = await pauseSandbox(pid);
      if (memoryMb !== undefined) await wait(memoryMb);
    } finally {
      if (!this.#hasEnded) this.#setAlarm(this.#wallMs);
      if (!this.#hasEnded && !await resumeSandbox(pid)) this.abandon();
    }
  }

  /** A process obeys once it has accepted its job. Before that, it may not have its own session. */
  #obeySignals(signals: JobSignals | undefined): void {
    if (signals === undefined || !this.#hasAcceptedJob) return;
    if (signals.abandon.aborted) return this.abandon();
    if (!signals.lowerPriority?.aborted || !this.#hasCpuLimit || this.#priorityChange) return;
    // If this fails, the process gets an equal share of the cores.
    this.#priorityChange = probeTool(
      createLowerPriorityCommand(this.#process.pid, this.#osSandbox),
    );
    this.#wallMs *= LOW_PRIORITY_WALL_FACTOR;
    this.#setAlarm(this.#wallMs);
  }

  /** Kills the process after some time, instead of at the time that was set before. */
  #setAlarm(delayMs: number): void {
    clearTimeout(this.#alarm);
    this.#alarm = setTimeout(() => {
      this.#killReason ??= "late";
      this.kill();
    }, delayMs);
  }

  /** Kills the process immediately. */
  kill(): void {
    try {
      this.#process.kill("SIGKILL");
    } catch {
      // The process has already exited.
    }
  }

  /** Kills the process because its result is no longer needed. */
  abandon(): void {
    this.#killReason = "abandoned";
    // A process that is still starting must not be killed: see `discard`. It stops when it gets its
    // job.
    if (this.#hasAcceptedJob) this.kill();
  }

  /**
   * Ends a process that has no job, and waits until it has exited: it does so by itself when its
   * input ends. It must not be killed while bubblewrap is starting. Bubblewrap's own child would
   * wait forever for its parent and keep our pipes open.
   *
   * @returns why the process could not start, if so.
   */
  async discard(): Promise<string | undefined> {
    this.#setAlarm(START_MS_MAX);
    await this.#process.stdin.close().catch(() => {});
    await this.#process.stdout.cancel();
    const status = await this.#process.status;
    const stderrText = await this.#stderrText;
    clearTimeout(this.#alarm);
    return status.success ? undefined : explainStartFailure(status, stderrText, this.#limits);
  }

  async #sendJob(job: ChildJob): Promise<void> {
    const writer = this.#process.stdin.getWriter();
    try {
      const line = JSON.stringify({ ...job, image: job.image?.length });
      await writer.write(new TextEncoder().encode(line + "\n"));
      if (job.image !== undefined) await writer.write(job.image);
      await writer.close();
    } catch {
      // The process died before it read its job. Its exit code explains why.
    }
  }

  async #readResults(job: ChildJob, hooks: ChildHooks): Promise<JobOutcome | undefined> {
    const { outputBytes, playedBytes } = this.#limits;
    const bytesMax = job.play && !job.play.debug ? playedBytes : outputBytes;
    let bytes = 0;
    let unfinishedLine = "";
    const decoder = new TextDecoder();
    for await (const chunk of this.#process.stdout) {
      bytes += chunk.length;
      if (bytes > bytesMax) return OUTPUT_LIMIT_OUTCOME;
      // Search only new data for line ends. A long line arrives in thousands of chunks, and
      // searching all of it each time would be slow.
      const [restOfLine, ...startedLines] = decoder.decode(chunk, { stream: true }).split("\n");
      unfinishedLine += restOfLine;
      for (const next of startedLines) {
        const outcome = this.#handleLine(unfinishedLine, job, hooks);
        if (outcome !== undefined) return outcome;
        unfinishedLine = next;
      }
    }
    return undefined;
  }

  /** Handles one line of output. Returns the job's outcome if the line contains it. */
  #handleLine(
    line: string,
    job: ChildJob,
    { onAccepted, onCheck, onPlan, signals }: ChildHooks,
  ): JobOutcome | undefined {
    let message: ChildMessage | undefined;
    try {
      // Ignore lines without the nonce: the learner's program may have written them.
      message = parseChildMessage(line, job.nonce);
    } catch (error) {
      if (error instanceof TooLongError) return OUTPUT_LIMIT_OUTCOME;
      if (!(error instanceof ShapeError)) throw error;
      return { nonce: job.nonce, kind: "our fault", reason: `An answer's ${error.message}` };
    }
    if (message && "cpuMs" in message) this.#cpuMs = Math.max(this.#cpuMs, message.cpuMs ?? 0);
    if (message?.kind === "check") onCheck?.(message.check, message.cpuMs ?? 0);
    else if (message?.kind === "plan") {
      // A stopped process that outlived the site would never end.
      const pause = this.#osSandbox.diesWithParent ? this.#pause.bind(this) : undefined;
      onPlan?.(message.checksCpuMs, pause);
    } else if (message?.kind !== "accepted") return message;
    else {
      // Only the first message counts: a program that took over the process could repeat it.
      if (!this.#hasAcceptedJob) this.#setAlarm(this.#wallMs);
      this.#hasAcceptedJob = true;
      onAccepted?.();
      this.#obeySignals(signals);
      if (this.#killReason === "abandoned") return { kind: "abandoned" };
    }
    return undefined;
  }

  async #explainDeath(): Promise<JobOutcome> {
    const status = await this.#process.status;
    const { code, signal } = status;
    const stderrText = await this.#stderrText;
    if (this.#killReason === "abandoned") return { kind: "abandoned" };
    if (!this.#hasAcceptedJob) {
      return { kind: "not started", reason: explainStartFailure(status, stderrText, this.#limits) };
    }
    if (this.#killReason === "late") return this.#explainLateness();
    // Wrappers report a signal as 128 plus its number: 24 is XCPU, 5 TRAP, 6 ABRT.
    if (signal === "SIGXCPU" || code === 152) {
      const reason = `Your program ran for more than ${this.#limits.cpuSeconds} seconds of CPU ` +
        `time. ${TIME_HINT}`;
      return { kind: "ran out", limit: "time", reason };
    }
    // TypeScript's `describeLimit` has the message for a single value that grows too large.
    const isOutOfHeap = signal === "SIGTRAP" || code === 133 || signal === "SIGABRT" ||
      code === 134;
    if (isOutOfHeap || /out of memory|allocation failed/i.test(stderrText)) {
      const reason = `Your program used more than ${this.#limits.heapMb} MB of memory. Look for ` +
        "an array, a Map or a text that only grows.";
      return { kind: "ran out", limit: "memory", reason };
    }
    return { kind: "died", reason: describeExit(status, stderrText) };
  }

  /**
   * Programs cannot sleep. So a process that is late but within its CPU limit has waited for a core,
   * which is not the program's fault.
   */
  #explainLateness(): JobOutcome {
    const seconds = this.#wallMs / 1_000;
    if (this.#hasCpuLimit) {
      const reason = `No result after ${seconds} seconds, with CPU time left: ` +
        "the machine may be overloaded";
      return { kind: "died", reason };
    }
    const reason = `Your program ran for more than ${seconds} seconds. ${TIME_HINT}`;
    return { kind: "ran out", limit: "time", reason };
  }
}

function describeExit({ code, signal }: Deno.CommandStatus, stderrText: string): string {
  return `exit code ${code}, signal ${signal}: ${stderrText.slice(0, 400)}`;
}

/**
 * Explains in one line why a process ended before it had a job. No process may exceed the hard limits
 * that it inherits, and less memory would change verdicts.
 */
function explainStartFailure(
  status: Deno.CommandStatus,
  stderrText: string,
  { dataMb }: ProcessLimits,
): string {
  if (!stderrText.includes("failed to set the DATA resource limit")) {
    return describeExit(status, stderrText.trim().replace(/\s+/g, " "));
  }
  return `the sandbox needs ${dataMb * 1024} KB of data memory (ulimit -d), which is more than ` +
    "this shell or service allows: raise the limit, or ask your administrator to";
}

const TIME_HINT =
  "Look for a slow regular expression, or another built-in that works on very large data.";

const OUTPUT_LIMIT_OUTCOME: JobOutcome = {
  kind: "ran out",
  limit: "output",
  reason:
    "What there is to show of your program is too large: a name, a text or a counterexample " +
    "is longer than anybody could read.",
};

async function readText(stream: ReadableStream<Uint8Array>, bytesMax: number): Promise<string> {
  const decoder = new TextDecoder();
  let text = "";
  for await (const chunk of stream) {
    if (text.length < bytesMax) text += decoder.decode(chunk, { stream: true });
  }
  return text.slice(0, bytesMax);
}
