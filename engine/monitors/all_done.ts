import type {
  AwaitedCallOptions,
  Moment,
  Monitor,
  NodeId,
  Observation,
  Violation,
} from "../types.ts";
import { assertCallbacks, assertDuration } from "./assert_options.ts";
import { nameAwaitedNodes } from "./name_awaited_nodes.ts";
import type { SettleMonitor } from "./needs_settle.ts";

/** Something that the nodes had to do and have not done. */
export interface OpenTask {
  /** Beginning of a sentence that says what is missing: "n2 never answered c1 (step 3)". */
  readonly words: string;
  /** The step at which it was requested. */
  readonly step: number;
  /** The nodes that `words` names: see `Violation.nodes`. */
  readonly nodes?: readonly NodeId[];
  /** A short phrase for what is missing: "command never answered". */
  readonly label?: string;
  /** The node that should have done it. Default: the first one that `words` names. */
  readonly node?: NodeId;
  /** The call that would have done it. Default: at `node`, from `step` on. */
  readonly awaited?: AwaitedCallOptions;
  /** The step that made it impossible, if `words` names one: see `Violation.harmStep`. */
  readonly harmStep?: number;
}

/** Records what the nodes have to do, and what they have done. */
export interface TaskLog {
  observe(moment: Moment, observation: Observation): void;
  /** Returns the oldest task that is not done. */
  findOpenTask(): OpenTask | undefined;
  /** Returns the time that `allDoneWithin` adds for the current backlog. Default: 0. */
  countExtraMs?(): number;
  /**
   * True if a task keeps its deadline while further commands arrive. Default: each command starts
   * the time of all open tasks again.
   */
  readonly keepsDeadlines?: boolean;
}

/**
 * Checks that everything is done at the end of a run, if its last part was fair (see
 * `World.settle`). `condition` says what was fair about it. Default: "there were no faults".
 */
export function allDone(log: TaskLog, condition = "there were no faults"): Monitor {
  return new AllDone(log, condition);
}

class AllDone implements SettleMonitor {
  readonly needsSettle = true;
  /** The step at which the last fair part of the run began; -1 if there was none. */
  settledStep = -1;
  fairFromMs = 0;
  fairUntilMs = -1;

  constructor(readonly log: TaskLog, readonly condition: string) {}

  observe(moment: Moment, observation: Observation): undefined {
    if (observation.kind === "crash") {
      this.settledStep = -1;
      this.fairUntilMs = -1;
    } else if (observation.kind === "settle") {
      // A client's command splits a fair part in two, which count as one.
      if (moment.timeMs !== this.fairUntilMs) {
        this.settledStep = moment.step;
        this.fairFromMs = moment.timeMs;
      }
      this.fairUntilMs = moment.timeMs + observation.forMs;
    }
    this.log.observe(moment, observation);
  }

  finish(): Violation | undefined {
    const openTask = this.settledStep < 0 ? undefined : this.log.findOpenTask();
    if (openTask === undefined) return;
    const { words, step } = openTask;
    return {
      message: `${words}, although ${this.condition} for ` +
        `${this.fairUntilMs - this.fairFromMs} ms after step ${this.settledStep}.`,
      steps: [step, this.settledStep],
      ...readDetails(openTask),
    };
  }
}

/**
 * Checks that each task is done `withinMs` after the faults have ended, or after its command if that
 * came later. Further commands postpone the deadline, unless the log has `keepsDeadlines`. Unlike
 * `allDone`, it gives a slow program no extra time in a longer run.
 */
export function allDoneWithin(
  log: TaskLog,
  withinMs: number,
  condition = "there were no faults",
): Monitor {
  assertCallbacks("allDoneWithin", log, ["observe", "findOpenTask"]);
  assertDuration("allDoneWithin", "withinMs", withinMs);
  return new AllDoneWithin(log, withinMs, condition);
}

/** The time for all tasks that were open when a `settle` began. */
interface Countdown {
  readonly step: number;
  readonly fromMs: number;
  /** The extra time for the largest backlog since then. */
  extraMs: number;
}

class AllDoneWithin implements SettleMonitor {
  readonly needsSettle = true;
  readonly cluster = new Set<NodeId>();
  countdowns: Countdown[] = [];
  /** The earliest deadline of the countdowns. */
  deadlineMs = Infinity;
  fairUntilMs = -1;
  hasNewCommand = false;

  constructor(readonly log: TaskLog, readonly withinMs: number, readonly condition: string) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { timeMs } = moment;
    const { kind } = observation;
    const interrupts = kind === "command" || kind === "crash";
    while (timeMs > this.deadlineMs || (interrupts && timeMs === this.deadlineMs)) {
      const violation = this.endCountdown();
      if (violation !== undefined) return violation;
    }
    if (kind === "settle") this.settle(moment, observation.forMs);
    else if (kind === "start") this.cluster.add(moment.node);
    else if (kind === "command" && this.log.keepsDeadlines) this.hasNewCommand = true;
    else if (interrupts) {
      this.setCountdowns([]);
      this.fairUntilMs = -1;
    }
    this.log.observe(moment, observation);
  }

  finish(): Violation | undefined {
    while (this.deadlineMs <= this.fairUntilMs) {
      const violation = this.endCountdown();
      if (violation !== undefined) return violation;
    }
  }

  private settle({ step, timeMs }: Moment, forMs: number): void {
    // Time between two settles is not fair. Shrinking leaves such gaps when it removes one.
    const continues = timeMs === this.fairUntilMs;
    this.fairUntilMs = timeMs + forMs;
    if (continues && !this.hasNewCommand) return;
    this.hasNewCommand = false;
    const extraMs = this.log.countExtraMs?.() ?? 0;
    assertDuration("allDoneWithin", "the result of countExtraMs", extraMs);
    const running = continues ? this.countdowns : [];
    for (const countdown of running) countdown.extraMs = Math.max(countdown.extraMs, extraMs);
    this.setCountdowns([...running, { step, fromMs: timeMs, extraMs }]);
  }

  /** Ends the countdown with the earliest deadline, and reports a task that has missed it. */
  private endCountdown(): Violation | undefined {
    const { countdowns, deadlineMs } = this;
    const ended = countdowns.find((countdown) => this.findDeadlineMs(countdown) === deadlineMs)!;
    this.setCountdowns(countdowns.filter((countdown) => countdown !== ended));
    const openTask = this.fairUntilMs < deadlineMs ? undefined : this.log.findOpenTask();
    if (openTask === undefined || (this.log.keepsDeadlines && openTask.step > ended.step)) return;
    const violation = {
      message: `${openTask.words}, although ${this.condition} for ` +
        `${this.withinMs + ended.extraMs} ms after step ${ended.step}.`,
      steps: [openTask.step, ended.step],
      ...readDetails(openTask),
    };
    return nameAwaitedNodes(violation, this.cluster, openTask.node);
  }

  private setCountdowns(countdowns: Countdown[]): void {
    this.countdowns = countdowns;
    this.deadlineMs = Math.min(...countdowns.map((countdown) => this.findDeadlineMs(countdown)));
  }

  private findDeadlineMs({ fromMs, extraMs }: Countdown): number {
    return fromMs + this.withinMs + extraMs;
  }
}

function readDetails(
  { nodes, label, node, step, awaited, harmStep }: OpenTask,
): Omit<Violation, "message" | "steps"> {
  const idleNodes = node === undefined ? [] : [node];
  return {
    ...nodes && { nodes },
    ...label !== undefined && { label },
    idleNodes,
    ...harmStep !== undefined && { harmStep, otherSteps: [harmStep] },
    ...awaited && { awaited: { nodes: idleNodes, sinceStep: step, ...awaited } },
  };
}
