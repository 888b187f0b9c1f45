import {
  CalmPeriod,
  formatMs,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type NodeId,
  type Observation,
  type Progress,
  sendLast,
  type Violation,
} from "@/engine/mod.ts";
import type { Command } from "./api.ts";
import { ANSWERED_WITHIN_MS, RECOVERED_WITHIN_MS } from "./cluster.ts";
import { describeCommand } from "./describe_command.ts";
import { ViewLog } from "./view_log.ts";

/** Checks that the primary has acknowledged its view when the time for recovery is over. */
export const viewAcknowledged: MonitorFactory = (_, { nodes }) =>
  new ViewAcknowledged(new ViewLog(nodes));

/** Checks that the primary answers the commands that reach it after the time for recovery. */
export const everyCommandAnswered: MonitorFactory = (_, { nodes }) =>
  new EveryCommandAnswered(new ViewLog(nodes));

/** Reports a missed deadline as soon as it has passed without faults. */
abstract class DeadlineMonitor implements Monitor {
  calm = CalmPeriod.NONE;

  constructor(readonly views: ViewLog) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { endMs } = this.calm;
    // Before a fault, even the last millisecond of the calm period is over.
    const isOver = observation.kind === "crash" || moment.calm.startStep !== this.calm.startStep;
    const violation = this.findMissed(isOver ? endMs : Math.min(moment.timeMs - 1, endMs));
    this.calm = moment.calm;
    this.views.observe(moment, observation);
    return violation;
  }

  finish(): Violation | undefined {
    return this.findMissed(this.calm.endMs);
  }

  /** Looks for a deadline up to `untilMs` that was missed. */
  protected abstract findMissed(untilMs: number): Violation | undefined;
}

class ViewAcknowledged extends DeadlineMonitor {
  /** First step of the last time without faults that was judged. */
  judgedStep = -1;
  hasSeenBackup = false;

  hasJudged(): boolean {
    return this.hasSeenBackup;
  }

  describeProgress(): Progress {
    return { recoveryMs: RECOVERED_WITHIN_MS };
  }

  protected findMissed(untilMs: number): Violation | undefined {
    const { startMs, startStep } = this.calm;
    if (untilMs < startMs + RECOVERED_WITHIN_MS || this.judgedStep === startStep) return;
    this.judgedStep = startStep;
    const { view: { number, backup }, isAcknowledged } = this.views.record;
    const primary = this.views.findPrimary();
    if (primary === undefined || backup === null) return;
    this.hasSeenBackup = true;
    if (isAcknowledged) return;
    const call = { what: `acknowledge view ${number}`, name: "acknowledge", target: number };
    return {
      message: `There were no faults after step ${startStep}. But ` +
        `${formatMs(RECOVERED_WITHIN_MS)} later, the primary ${primary} had still not ` +
        `acknowledged view ${number}, so its backup ${backup} could not take over.`,
      steps: [startStep],
      nodes: [primary, backup],
      label: "view never acknowledged",
      idleNodes: [primary, backup],
      awaited: { ...call, nodes: [primary], sinceStep: this.views.viewStep },
    };
  }
}

interface Request {
  readonly command: Command;
  readonly primary: NodeId;
  readonly step: number;
  readonly timeMs: number;
}

class EveryCommandAnswered extends DeadlineMonitor {
  /** By id, oldest first. A retry needs a new answer, since the client missed the earlier one. */
  readonly requests = new Map<string, Request>();
  hasMetDeadline = false;

  override observe(moment: Moment, observation: Observation): Violation | undefined {
    const violation = super.observe(moment, observation);
    const { node, step, timeMs } = moment;
    if (observation.kind === "reply") {
      if (this.requests.delete(observation.id)) this.hasMetDeadline = true;
    } else if (this.calm.startStep === step) this.requests.clear();
    else if (observation.kind === "command" && node === this.views.findPrimary()) {
      const command = observation.command.body as Command;
      const { startMs, endMs } = this.calm;
      const isRecovered = timeMs >= startMs + RECOVERED_WITHIN_MS && timeMs <= endMs;
      if (isRecovered && !this.requests.has(command.id)) {
        this.requests.set(command.id, { command, primary: node, step, timeMs });
      }
    }
    return violation;
  }

  hasJudged(): boolean {
    return this.hasMetDeadline;
  }

  /** Each server gets a read, since any of them may be the primary by then. */
  describeProgress(): Progress {
    const reads = this.views.nodes.slice(1).map((node, index) => {
      const body: Command = { id: `c${901 + index}`, op: "get", key: "cart" };
      return { node, id: body.id, body };
    });
    return {
      recoveryMs: RECOVERED_WITHIN_MS,
      commandMs: ANSWERED_WITHIN_MS,
      createClients: () => sendLast(...reads),
    };
  }

  protected findMissed(untilMs: number): Violation | undefined {
    if (this.requests.size === 0) return;
    const [{ command, primary, step, timeMs }] = this.requests.values();
    if (untilMs < timeMs + ANSWERED_WITHIN_MS) return;
    const { startStep, startMs } = this.calm;
    const call = { what: "answer its client", name: "reply", target: command.id };
    return {
      message: `There were no faults after step ${startStep}. After ` +
        `${formatMs(timeMs - startMs)}, a client sent ${describeCommand(command)} to the ` +
        `primary ${primary}, and got no answer within ${formatMs(ANSWERED_WITHIN_MS)}.`,
      steps: [startStep],
      nodes: [primary],
      label: "command never answered",
      idleNodes: [primary],
      awaited: { ...call, nodes: [primary], sinceStep: step },
    };
  }
}
