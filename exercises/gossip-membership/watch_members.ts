import {
  type AwaitedCall,
  CalmPeriod,
  formatMs,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type Observation,
  type Violation,
} from "@/engine/mod.ts";
import { judgeEachCalm } from "@/engine/raft/mod.ts";
import type { Message, News, NodeId } from "./api.ts";
import { type Cluster, OPINION_LABEL } from "./cluster.ts";
import { includesNews } from "./news.ts";

export type Instant = Pick<Moment, "step" | "timeMs">;

/** A point in a run, as one node experiences it. */
export interface Now extends Instant {
  /** Last time at which one of the node's timers was late. Deadlines start again from there. */
  readonly overdueMs: number;
  /** The calm period, if this point is inside one. */
  readonly calm?: CalmPeriod;
  /** True at the end of the run. `step` is then the last one that concerned the node. */
  readonly isEnd?: true;
}

/** An opinion, and when the node reported it. */
export interface Opinion extends News, Instant {}

/** Everything that a node did in one handler. Rules don't depend on the order of its calls. */
export interface Turn extends Now {
  readonly received?: { readonly from: NodeId; readonly message: Message };
  readonly sends: { readonly to: NodeId; readonly message: Message }[];
  readonly changes: { readonly before: Opinion; readonly after: Opinion }[];
}

/** The opinions that a node has reported since its last start. */
export interface MemberView {
  readonly id: NodeId;
  readonly start: Instant;
  /** By peer. */
  readonly opinions: Map<NodeId, Opinion>;
}

/** A rule for one node, from its start to its crash. */
export interface Rule {
  /** Called after each handler, when the view has its reports. */
  judge?(turn: Turn): Violation | undefined;
  /** Called before each handler, and at the end of a run without faults. */
  checkDeadlines?(now: Now): Violation | undefined;
  /** Returns whether a turn that has been judged had the situation that the rule is about. */
  appliesTo(turn: Turn): boolean;
}

type RuleClass = new (view: MemberView) => Rule;

/** Creates a monitor that holds each of the learner's nodes to some rules. */
export function watchMembers(...rules: readonly RuleClass[]): MonitorFactory {
  return (_, scenario) => judgeEachCalm(new MemberMonitor(scenario as Cluster, rules));
}

/**
 * Returns how long a node has run since an instant, with all its timers on time. Deadlines count
 * only this time, so they hold in any schedule, however it was shrunk.
 */
export function countOnTimeMs(since: Instant, now: Now): number {
  return now.timeMs - Math.max(since.timeMs, now.overdueMs);
}

/** The call that a node has left out. */
type Call = Omit<AwaitedCall, "nodes" | "sinceStep">;

export function awaitSend(to: NodeId, messageType: "ping" | "ack", what: string): Call {
  return { what, name: "send", target: to, messageType };
}

export function awaitReport(peer: NodeId, status: News["status"]): Call {
  return { what: `report ${peer} as ${status}`, name: "report", subject: peer };
}

interface BrokenRule {
  /** Follows "At step 3, n1". */
  readonly what: string;
  readonly peers: readonly NodeId[];
  readonly cause?: Instant;
  readonly call?: Call;
}

/** Returns the violation of a rule in a handler. */
export function reportTurn(
  { id }: MemberView,
  { step }: Instant,
  { what, peers, cause, call }: BrokenRule,
): Violation {
  return {
    message: `At step ${step}, ${id} ${what}.`,
    steps: cause === undefined || cause.step === step ? [step] : [cause.step, step],
    nodes: [...new Set([id, ...peers])],
    ...call && { awaited: { ...call, nodes: [id], sinceStep: step } },
  };
}

interface MissedDeadline {
  readonly peer: NodeId;
  readonly since: Instant;
  readonly limitMs: number;
  /** The action at `since`: "suspected n2". */
  readonly did: string;
  /** The action that should have followed: "declared it dead". */
  readonly missing: string;
  readonly call: Call;
}

/** Returns the violation of a deadline. */
export function reportDeadline({ id }: MemberView, now: Now, missed: MissedDeadline): Violation {
  const { peer, since, limitMs, did, missing, call } = missed;
  const cause = since.step === 0 ? `${id} ${did}` : `At step ${since.step}, ${id} ${did}`;
  const limit = formatMs(limitMs);
  const delay = now.isEnd
    ? `The run went on for more than ${limit} after step ${now.step}, but it never`
    : `At step ${now.step}, more than ${limit} later, it still had not`;
  return {
    message: `${cause}. ${delay} ${missing}.`,
    steps: [...new Set([since.step, now.step])].filter((step) => step > 0),
    nodes: [id, peer],
    label: "deadline missed",
    ...now.isEnd && { idleNodes: [id] },
    awaited: { ...call, nodes: [id], sinceStep: since.step + 1 },
  };
}

interface WatchedMember {
  readonly view: MemberView;
  readonly rules: readonly Rule[];
  lastTurn: Turn;
}

class MemberMonitor implements Monitor {
  /** The learner's nodes that are running. */
  readonly members = new Map<NodeId, WatchedMember>();
  /** The node whose last turn has not been judged yet. */
  active: WatchedMember | undefined;
  calm = CalmPeriod.NONE;
  hasSeenSituation = false;

  constructor(readonly cluster: Cluster, readonly ruleClasses: readonly RuleClass[]) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    switch (observation.kind) {
      case "send": {
        const message = observation.message as Message;
        return void this.active?.lastTurn.sends.push({ to: observation.to, message });
      }
      case "note":
        if (observation.label === OPINION_LABEL) this.recordReport(observation.data as News);
        return;
      case "setTimer":
      case "clearTimer":
        return;
      default:
        return this.endTurn() ?? this.beginStep(moment, observation);
    }
  }

  finish(): Violation | undefined {
    return this.endTurn() ?? this.checkSilentMembers();
  }

  hasJudged(): boolean {
    return this.hasSeenSituation;
  }

  private beginStep(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step, timeMs, overdueMs = -Infinity } = moment;
    const { kind } = observation;
    this.calm = moment.calm;
    if (kind === "crash") this.members.delete(node);
    if (kind !== "start" && kind !== "deliver" && kind !== "fire") return;
    const turn: Turn = {
      step,
      timeMs,
      overdueMs,
      calm: timeMs < this.calm.endMs ? this.calm : undefined,
      received: kind === "deliver" ? observation as Turn["received"] : undefined,
      sends: [],
      changes: [],
    };
    if (kind === "start") this.addMember(node, turn);
    this.active = this.members.get(node);
    if (this.active === undefined) return;
    this.active.lastTurn = turn;
    return checkDeadlines(this.active, turn);
  }

  private addMember(id: NodeId, lastTurn: Turn): void {
    if (this.cluster.scriptedNodes.includes(id)) return;
    const start = { step: lastTurn.step, timeMs: lastTurn.timeMs };
    const opinions = new Map<NodeId, Opinion>();
    for (const node of this.cluster.nodes) {
      if (node !== id) opinions.set(node, { node, status: "alive", incarnation: 0, ...start });
    }
    const view = { id, start, opinions };
    this.members.set(id, { view, rules: this.ruleClasses.map((Rule) => new Rule(view)), lastTurn });
  }

  private recordReport(news: News): void {
    const { view: { opinions }, lastTurn: { step, timeMs, changes } } = this.active!;
    const before = opinions.get(news.node);
    if (before === undefined || includesNews([before], news)) return;
    const after = { ...news, step, timeMs };
    opinions.set(news.node, after);
    changes.push({ before, after });
  }

  private endTurn(): Violation | undefined {
    const { active } = this;
    if (active === undefined) return;
    this.active = undefined;
    for (const rule of active.rules) {
      const violation = rule.judge?.(active.lastTurn);
      if (violation !== undefined) return violation;
      this.hasSeenSituation ||= rule.appliesTo(active.lastTurn);
    }
  }

  /** Checks the deadlines of nodes that have no timers left, and so never run again. */
  private checkSilentMembers(): Violation | undefined {
    const { calm } = this;
    if (calm.countMs(0) < 0) return;
    for (const member of this.members.values()) {
      const { lastTurn } = member;
      const violation = checkDeadlines(member, {
        step: Math.max(calm.startStep, lastTurn.step),
        timeMs: calm.endMs,
        overdueMs: Math.max(calm.startMs, lastTurn.overdueMs),
        isEnd: true,
      });
      if (violation !== undefined) return violation;
    }
  }
}

function checkDeadlines({ rules }: WatchedMember, now: Now): Violation | undefined {
  for (const rule of rules) {
    const violation = rule.checkDeadlines?.(now);
    if (violation !== undefined) return violation;
  }
}
