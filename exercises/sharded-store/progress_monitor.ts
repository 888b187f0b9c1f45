import {
  CalmPeriod,
  formatMs,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type Observation,
  type Progress,
  selectKinds,
  sendLast,
  type Violation,
} from "@/engine/mod.ts";
import type { Command, Config, GroupId } from "./api.ts";
import { ANSWERED_WITHIN_MS, ARRIVED_WITHIN_MS, type Cluster, createGet } from "./cluster.ts";
import { describeCommand, readClientCommand, sortSteps } from "./commands.ts";
import { readPublishedConfig } from "./controller.ts";
import { SHUT_DOWN } from "./group_server.ts";

/** Checks that owners answer when all groups run, and all shards have had time to arrive. */
export const ownersAnswer: MonitorFactory = (_, scenario) =>
  new ProgressMonitor(scenario as Cluster, "at rest");

/** Checks that owners serve the shards that stay, while others move or a group is shut down. */
export const ownersKeepServing: MonitorFactory = (_, scenario) =>
  new ProgressMonitor(scenario as Cluster, "in motion");

/**
 * "at rest" if all shards have had time to arrive, and all groups run. After a shutdown, that includes
 * a shard that its new owner has never served, since it may never have arrived.
 */
type Phase = "at rest" | "in motion";

/** A command that its group must answer, unless a fault or a move comes first. */
interface Request {
  readonly command: Command;
  readonly group: GroupId;
  readonly step: number;
  readonly sentMs: number;
  readonly phase: Phase;
}

class ProgressMonitor implements Monitor {
  /** The first observation of every step, and two kinds of effects. */
  readonly observedKinds = selectKinds(
    "start",
    "crash",
    "skew",
    "settle",
    "deliver",
    "fire",
    "command",
    "reply",
    "save",
  );
  /** In the order in which they were sent. */
  requests: Request[] = [];
  calm = CalmPeriod.NONE;
  /** The newest configuration whose shards have had time to arrive. */
  arrivedNumber = 0;
  publishedMs = 0;
  readonly shutDownSteps = new Map<GroupId, number>();
  lastStep = 0;
  /** True once a command was not answered at rest. Its shard may never have arrived. */
  isStuck = false;
  /** The shards that have moved, and have not been served since. */
  readonly unservedShards = new Set<number>();
  hasSeenAnswer = false;

  readonly configs: Config[];
  readonly groups: readonly GroupId[];

  constructor({ firstConfig, nodes }: Cluster, readonly judgedPhase: Phase) {
    this.configs = [firstConfig];
    this.groups = nodes.slice(1);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step, timeMs } = moment;
    const { kind } = observation;
    const isNewCalm = moment.calm.startStep !== this.calm.startStep;
    // Commands and faults come after a `settle`, when even its last millisecond is over.
    const isAfterSettle = kind === "command" || kind === "crash" || isNewCalm;
    const violation = this.passTime(isAfterSettle ? Infinity : timeMs);
    // A command directly before a calm period counts, unless a fault leaves a gap in the steps.
    if (kind === "crash" || step > this.lastStep + 1) this.requests = [];
    else if (isNewCalm || timeMs > this.calm.endMs) this.dismiss(({ sentMs }) => sentMs < timeMs);
    this.lastStep = step;
    this.calm = moment.calm;
    if (kind === "command") this.recordCommand(moment, observation);
    else if (kind === "reply") this.recordAnswer(node, observation.id);
    else if (kind === "save" && observation.key === SHUT_DOWN.op) {
      this.shutDownSteps.set(node, step);
      this.dismiss(({ group }) => group === node);
    }
    const config = readPublishedConfig(node, observation);
    if (config !== undefined) this.recordConfig(config, timeMs);
    return violation;
  }

  finish(): Violation | undefined {
    return this.passTime(Infinity);
  }

  hasJudged(): boolean {
    return this.hasSeenAnswer && this.calm.countMs(0) > 0;
  }

  /** Each group gets a read of the first shard, since any of them may own it by then. */
  describeProgress(): Progress | undefined {
    if (this.judgedPhase === "in motion") return undefined;
    const reads = this.groups.map((node, index) => {
      const body = createGet(`c${901 + index}`);
      return { node, id: body.id, body };
    });
    return {
      recoveryMs: ARRIVED_WITHIN_MS,
      commandMs: ANSWERED_WITHIN_MS,
      createClients: () => sendLast(...reads),
    };
  }

  /** Draws the conclusions from the calm time before `nowMs`. */
  private passTime(nowMs: number): Violation | undefined {
    const restedMs = this.calm.countMs(this.publishedMs, nowMs);
    if (restedMs >= ARRIVED_WITHIN_MS && this.shutDownSteps.size === 0) {
      this.arrivedNumber = this.configs.length - 1;
    }
    const oldest = this.requests.at(0);
    if (oldest === undefined) return;
    const dueMs = oldest.sentMs + ANSWERED_WITHIN_MS;
    if (dueMs >= nowMs || dueMs > this.calm.endMs) return;
    if (oldest.phase === this.judgedPhase) return this.report(oldest);
    this.isStuck = true;
    this.requests = [];
  }

  private recordCommand({ node, step, timeMs }: Moment, observation: Observation): void {
    const command = readClientCommand(observation);
    if (command === undefined || this.shutDownSteps.has(node) || this.isStuck) return;
    const configs = this.configs.slice(this.arrivedNumber);
    if (configs.some(({ owners }) => owners[command.shard] !== node)) return;
    const isUnserved = this.unservedShards.has(command.shard);
    if (isUnserved && configs.length > 1) return;
    const isAtRest = configs.length === 1 && (this.shutDownSteps.size === 0 || isUnserved);
    if (!isAtRest && this.judgedPhase === "at rest") return;
    const phase = isAtRest ? "at rest" : "in motion";
    this.requests.push({ command, group: node, step, sentMs: timeMs, phase });
  }

  private recordAnswer(node: GroupId, id: string): void {
    const request = this.requests.find(({ command }) => command.id === id);
    if (request === undefined) return;
    this.hasSeenAnswer ||= request.phase === this.judgedPhase;
    if (request.group === node) this.unservedShards.delete(request.command.shard);
    this.dismiss(({ command }) => command.id === id);
  }

  private recordConfig(config: Config, timeMs: number): void {
    for (const [shard, owner] of this.configs.at(-1)!.owners.entries()) {
      if (config.owners[shard] !== owner) this.unservedShards.add(shard);
    }
    this.configs.push(config);
    this.publishedMs = timeMs;
    this.dismiss(({ command, group }) => config.owners[command.shard] !== group);
  }

  private dismiss(isOver: (request: Request) => boolean): void {
    this.requests = this.requests.filter((request) => !isOver(request));
  }

  private report({ command, group, step }: Request): Violation {
    const [shutDown] = this.shutDownSteps;
    const ownership = this.arrivedNumber === 0
      ? `has owned shard ${command.shard} from the start`
      : `owns shard ${command.shard} in configuration ${this.arrivedNumber}, whose shards had ` +
        `${formatMs(ARRIVED_WITHIN_MS)} without faults to arrive`;
    const shutDownText = shutDown === undefined
      ? ""
      : ` ${shutDown[0]} was shut down at step ${shutDown[1]}, but the shard has not moved since.`;
    const call = { what: `answer "${command.id}"`, name: "reply", target: command.id };
    return {
      message:
        `At step ${step}, a client sent ${describeCommand(command)} to ${group}, and got no ` +
        `answer within ${formatMs(ANSWERED_WITHIN_MS)} without faults. ${group} ${ownership}.` +
        shutDownText,
      steps: sortSteps(shutDown?.[1] ?? step, step),
      nodes: [group, shutDown?.[0] ?? group],
      label: "command never answered",
      idleNodes: [group],
      awaited: { ...call, nodes: [group], sinceStep: step },
    };
  }
}
