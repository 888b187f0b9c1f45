import {
  CalmPeriod,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Violation,
} from "@/engine/mod.ts";
import { majorityOf, RAFT_CALLS, RAFT_TIMING } from "@/engine/raft/mod.ts";
import { type ElectionProperty, type ElectionScenario, readMessage } from "./cluster.ts";

/**
 * Checks that a leader keeps sending heartbeats after all faults have ended. A leader that has
 * received no replies from a majority for a while may step down, which messages do not show. So a
 * missing heartbeat is a mistake only if a majority has replied or voted since the previous one.
 */
export const CONTINUED_HEARTBEATS: ElectionProperty = {
  name: "heartbeats-go-on",
  promise:
    "A leader sends AppendEntries to every other node at least every 100 ms, whether it replies or not.",
  watch: (scenario) => new ContinuedHeartbeats(scenario),
};

const { answerMsMax, heartbeatMsMax } = RAFT_TIMING;
/** Time without replies from a majority after which a leader may step down. */
const SILENCE_MS_MAX = 1.5 * heartbeatMsMax;

interface Heartbeat {
  readonly step: number;
  readonly ms: number;
}

interface Leadership {
  readonly term: number;
  /** By node: the last AppendEntries sent to it. */
  readonly lastHeartbeats: Map<NodeId, Heartbeat>;
}

class ContinuedHeartbeats implements Monitor {
  readonly leaderships = new Map<NodeId, Leadership>();
  /** By leader and follower: time and term of the last reply. */
  readonly lastReplies = new Map<
    NodeId,
    Map<NodeId, { readonly term: number; readonly ms: number }>
  >();
  /** By node: the time by which it has read the last message that may depose it. */
  readonly readByMs = new Map<NodeId, number>();
  /** No heartbeat in `leaderships` is older, so most observations need not look at them. */
  oldestHeartbeatMs = Infinity;
  calm = CalmPeriod.NONE;
  hasSeenNextHeartbeat = false;

  constructor(readonly scenario: ElectionScenario) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const violation = this.findMissingHeartbeat(moment.timeMs);
    if (violation !== undefined) return violation;
    this.calm = moment.calm;
    if (observation.kind === "crash") this.forgetLeader(moment.node);
    else if (observation.kind === "send") {
      this.recordSend(moment, observation.to, observation.message);
    } else if (observation.kind === "deliver") {
      this.recordReceipt(moment, observation.from, observation.message);
    }
  }

  finish(): Violation | undefined {
    return this.findMissingHeartbeat();
  }

  hasJudged(): boolean {
    return this.hasSeenNextHeartbeat;
  }

  private recordSend({ node, step, timeMs: ms }: Moment, to: NodeId, data: unknown): void {
    const message = readMessage(data);
    if (message?.kind === "vote request") this.leaderships.delete(node);
    if (message?.kind !== "append" || ms <= (this.readByMs.get(node) ?? -1)) return;
    const { term } = message;
    let leadership = this.leaderships.get(node);
    if (leadership?.term !== term) {
      this.leaderships.set(node, leadership = { term, lastHeartbeats: new Map() });
    }
    this.hasSeenNextHeartbeat ||= ms <= this.calm.endMs && leadership.lastHeartbeats.has(to);
    leadership.lastHeartbeats.set(to, { step, ms });
    this.oldestHeartbeatMs = Math.min(this.oldestHeartbeatMs, ms);
  }

  private recordReceipt({ node, timeMs: ms }: Moment, from: NodeId, data: unknown): void {
    const message = readMessage(data);
    const leadership = this.leaderships.get(node);
    // A message of a type that the learner has added may ask the leader to step down.
    if (message === undefined || leadership !== undefined && message.term > leadership.term) {
      this.leaderships.delete(node);
      this.readByMs.set(node, ms + answerMsMax);
    } else if (message.kind === "vote" || message.kind === "append reply") {
      // The leader may have stepped down before this reply arrived.
      const hadMajority = ms - this.lastMajorityMs(node, message.term) <= SILENCE_MS_MAX;
      if (!hadMajority) this.leaderships.delete(node);
      let replies = this.lastReplies.get(node);
      if (replies === undefined) this.lastReplies.set(node, replies = new Map());
      replies.set(from, { term: message.term, ms });
    }
  }

  private forgetLeader(node: NodeId): void {
    this.leaderships.delete(node);
    this.lastReplies.delete(node);
  }

  private findMissingHeartbeat(timeMs?: number): Violation | undefined {
    if (this.calm.countMs(this.oldestHeartbeatMs, timeMs) <= heartbeatMsMax) return;
    this.oldestHeartbeatMs = Infinity;
    for (const [node, { term, lastHeartbeats }] of this.leaderships) {
      for (const [peer, { step, ms }] of lastHeartbeats) {
        this.oldestHeartbeatMs = Math.min(this.oldestHeartbeatMs, ms);
        if (
          this.calm.countMs(ms, timeMs) <= heartbeatMsMax ||
          this.lastMajorityMs(node, term) < ms
        ) continue;
        const heartbeat = RAFT_CALLS.send(peer, "AppendEntries", "another AppendEntries in time");
        return {
          message: `${node} led term ${term}, but after step ${step} it sent ${peer} no ` +
            `AppendEntries for more than ${heartbeatMsMax} ms.`,
          steps: [step],
          nodes: [node, peer],
          label: "heartbeats stop",
          idleNodes: [node],
          awaited: { ...heartbeat, nodes: [node], sinceStep: step + 1 },
        };
      }
    }
  }

  /**
   * Returns the latest time t such that a majority of the cluster, including the leader itself, has
   * replied to the leader since t. Returns -1 if there was no majority.
   */
  private lastMajorityMs(node: NodeId, term: number): number {
    const times = [...this.lastReplies.get(node)?.values() ?? []]
      .filter((answer) => answer.term === term)
      .map(({ ms }) => ms)
      .sort((one, other) => other - one);
    return times[majorityOf(this.scenario.nodes.length) - 2] ?? -1;
  }
}
