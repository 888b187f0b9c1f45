import type {
  AwaitedCallOptions,
  Clients,
  EndingContext,
  Moment,
  Monitor,
  NodeId,
  Observation,
  Progress,
  Violation,
} from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { assertCallbacks, assertDuration } from "./assert_options.ts";
import { nameAwaitedNodes } from "./name_awaited_nodes.ts";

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
  /**
   * Returns whether the nodes have a task at the moment. Needed if `findOpenTask` reports only tasks
   * with a certain cause. Default: whether it finds one.
   */
  hasTask?(): boolean;
  /** Returns the time that `allDoneWithin` adds for the current backlog. Default: 0. */
  countExtraMs?(): number;
  /** Creates the clients that send a new command at the end of a run: see `Progress`. */
  createClients?(context: EndingContext): Clients;
  /** Has no effect: a task always keeps its deadline while further commands arrive. */
  readonly keepsDeadlines?: boolean;
}

/**
 * Checks that each task is done `withinMs` after the faults have ended, or after its command if that
 * came later. Further commands don't postpone that deadline. `condition` says what was fair about the
 * time that the nodes had.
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

class AllDoneWithin implements Monitor {
  readonly cluster = new Set<NodeId>();
  countdowns: Countdown[] = [];
  /** The earliest deadline of the countdowns. */
  deadlineMs = Infinity;
  calm = CalmPeriod.NONE;
  hasNewCommand = false;
  hasHadTask = false;
  hasMetDeadline = false;

  constructor(readonly log: TaskLog, readonly withinMs: number, readonly condition: string) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { timeMs } = moment;
    const { kind } = observation;
    const isNewCalm = moment.calm.startStep !== this.calm.startStep;
    const interrupts = kind === "command" || kind === "crash" || isNewCalm;
    while (timeMs > this.deadlineMs || (interrupts && timeMs === this.deadlineMs)) {
      const violation = this.endCountdown();
      if (violation !== undefined) return violation;
    }
    if (kind === "settle") this.settle(moment, isNewCalm);
    else if (kind === "start") this.cluster.add(moment.node);
    else if (kind === "command") this.hasNewCommand = true;
    else if (kind === "crash") this.setCountdowns([]);
    this.log.observe(moment, observation);
    this.hasHadTask ||= this.log.hasTask?.() ?? this.log.findOpenTask() !== undefined;
  }

  finish(): Violation | undefined {
    while (this.deadlineMs <= this.calm.endMs) {
      const violation = this.endCountdown();
      if (violation !== undefined) return violation;
    }
  }

  hasJudged(): boolean {
    return this.hasHadTask && this.hasMetDeadline;
  }

  describeProgress(): Progress {
    const { withinMs, log } = this;
    return {
      recoveryMs: withinMs,
      commandMs: withinMs,
      createClients: log.createClients?.bind(log),
    };
  }

  private settle({ step, timeMs, calm }: Moment, isNewCalm: boolean): void {
    this.calm = calm;
    if (!isNewCalm && !this.hasNewCommand) return;
    this.hasNewCommand = false;
    const extraMs = this.log.countExtraMs?.() ?? 0;
    assertDuration("allDoneWithin", "the result of countExtraMs", extraMs);
    const running = isNewCalm ? [] : this.countdowns;
    for (const countdown of running) countdown.extraMs = Math.max(countdown.extraMs, extraMs);
    this.setCountdowns([...running, { step, fromMs: timeMs, extraMs }]);
  }

  /** Ends the countdown with the earliest deadline, and reports a task that has missed it. */
  private endCountdown(): Violation | undefined {
    const { countdowns, deadlineMs } = this;
    const ended = countdowns.find((countdown) => this.findDeadlineMs(countdown) === deadlineMs)!;
    this.setCountdowns(countdowns.filter((countdown) => countdown !== ended));
    if (this.calm.endMs < deadlineMs) return;
    const openTask = this.log.findOpenTask();
    if (openTask === undefined || openTask.step > ended.step) {
      this.hasMetDeadline = true;
      return;
    }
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
