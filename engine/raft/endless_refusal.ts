import type { AwaitedCall, NodeId, Observation, Violation } from "../types.ts";
import { RAFT_CALLS } from "./awaited_calls.ts";
import { REFUSAL_LABEL, withBrokenLink } from "./broken_link.ts";
import { mapOfTerm, placeOf, type RaftAdapter, readRaft } from "./raft_message.ts";
import { RAFT_TIMING } from "./raft_timing.ts";

/** Number of refusals of one log position after which a leader can count as stuck. */
export const REFUSALS_MAX = 500;

/**
 * Time for which refusals do not count after a follower's answer to a new position. Held and
 * duplicated messages arrive in this time, however many, and the leader can go back at a heartbeat.
 */
const GRACE_MS = 3 * RAFT_TIMING.heartbeatMsMax;

/** The shortest round trip. A higher pace of refusals takes several exchanges side by side. */
const ROUND_TRIP_MS_MIN = 2;

/** The answers of one follower in one term, from its first refusal on. */
class Answers {
  readonly accepted = new Set<number>();
  readonly refused = new Set<number>();
  /** By log position: the refusals since `countsFromMs`. */
  readonly counts = new Map<number, number>();
  total = 0;
  countsFromMs = 0;

  /** Starts counting again if the answer is a new one, since the repair is making progress. */
  record(place: number, isAccepted: boolean, fairMs: number): void {
    const known = isAccepted ? this.accepted : this.refused;
    if (!known.has(place)) {
      known.add(place);
      this.counts.clear();
      this.total = 0;
      this.countsFromMs = fairMs + GRACE_MS;
    }
    if (isAccepted || fairMs < this.countsFromMs) return;
    this.counts.set(place, (this.counts.get(place) ?? 0) + 1);
    this.total++;
  }
}

/**
 * Finds a leader and a follower that repeat the same request and refusal forever. If the leader
 * sends again after each refusal, each heartbeat starts one more exchange, and the run uses up its
 * steps before the time to recover is over. Only such a flood is reported early.
 */
export class EndlessRefusal {
  /** By follower: the AppendEntries it received last, and its sender. */
  readonly lastAppends = new Map<
    NodeId,
    { from: NodeId; term: number; index: number; place: number }
  >();
  /** By term and follower. */
  readonly answers = new Map<number, Map<NodeId, Answers>>();

  constructor(readonly adapter: RaftAdapter) {}

  /**
   * Returns a clause that describes the problem, once there is one.
   *
   * @param fairMs time since the faults ended. Default: the time to recover is over.
   */
  observe(node: NodeId, observation: Observation, fairMs: number = Infinity): string | undefined {
    const { kind } = observation;
    if (kind !== "send" && kind !== "deliver") return;
    const message = readRaft(this.adapter, observation.message);
    if (kind === "deliver" && message?.kind === "append") {
      const { term, previousIndex: index, previousTerm } = message;
      const place = placeOf(index, previousTerm);
      this.lastAppends.set(node, { from: observation.from, term, index, place });
    }
    if (kind === "send" && message?.kind === "append reply") {
      return this.judgeAnswer(node, message.success, fairMs);
    }
  }

  /** Turns a clause about a follower into a violation. */
  report(follower: NodeId, clause: string, healedStep: number): Violation {
    const calmText = `There were no faults after step ${healedStep}.`;
    return withBrokenLink({
      message: `${calmText} But ${clause}.`,
      steps: [healedStep],
      nodes: this.listNodes(follower),
      label: REFUSAL_LABEL,
      idleNodes: [follower],
      awaited: this.describeAwaited(follower, healedStep),
    }, calmText);
  }

  /** Returns the nodes that the clause about a follower names. */
  listNodes(follower: NodeId): NodeId[] {
    return [this.lastAppends.get(follower)!.from, follower];
  }

  /** Returns the answer that a follower did not give. */
  describeAwaited(follower: NodeId, sinceStep: number): AwaitedCall {
    const { from } = this.lastAppends.get(follower)!;
    const reply = RAFT_CALLS.send(from, "AppendEntriesReply");
    const what = `accept ${from}'s repeated AppendEntries`;
    return { ...reply, what, flags: { success: true }, nodes: [follower], sinceStep };
  }

  private judgeAnswer(node: NodeId, isAccepted: boolean, fairMs: number): string | undefined {
    const lastAppend = this.lastAppends.get(node);
    if (lastAppend === undefined) return;
    const { from, term, index, place } = lastAppend;
    const byFollower = mapOfTerm(this.answers, term);
    if (!isAccepted && !byFollower.has(node)) byFollower.set(node, new Answers());
    const answers = byFollower.get(node);
    answers?.record(place, isAccepted, fairMs);
    if (answers === undefined || isAccepted) return;
    const count = answers.counts.get(place) ?? 0;
    const isFlood = answers.total * ROUND_TRIP_MS_MIN > fairMs - answers.countsFromMs;
    if (count < REFUSALS_MAX || !(isFlood || fairMs > RAFT_TIMING.progressMsMax)) return;
    return `in term ${term}, ${from} sent ${node} ${count} AppendEntries with prevLogIndex ${index}, ` +
      `and ${node} refused them all`;
  }
}
