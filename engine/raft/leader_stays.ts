import type { AwaitedCall, Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { RAFT_CALLS } from "./awaited_calls.ts";
import { formatMs } from "../monitors/format_ms.ts";
import { judgeEachCalm } from "./judge_each_calm.ts";
import { type RaftAdapter, readRaft } from "./raft_message.ts";

/**
 * Checks that without faults, a leader's heartbeats keep the other nodes from starting an election
 * (Raft, section 5.2). The nodes have `afterMs` after the last fault to elect a leader.
 */
export function leaderStays(adapter: RaftAdapter, afterMs: number): Monitor {
  return judgeEachCalm(new LeaderStays(adapter, afterMs));
}

class LeaderStays implements Monitor {
  calm = CalmPeriod.NONE;
  /** By term: the node that started an election more than `afterMs` after the last fault. */
  readonly lateElections = new Map<number, NodeId>();
  /** The term of the latest election. Asking again in that term is no new election. */
  electionTerm = 0;
  /** By node: the sender and the step of the last AppendEntries to it. */
  readonly lastHeartbeats = new Map<NodeId, Pick<Moment, "node" | "step">>();
  /** The heartbeat that did not come before the last of the late elections. */
  awaited: AwaitedCall | undefined;

  constructor(readonly adapter: RaftAdapter, readonly afterMs: number) {}

  observe(moment: Moment, observation: Observation): undefined {
    this.calm = moment.calm;
    if (observation.kind !== "send") return;
    const message = readRaft(this.adapter, observation.message);
    const { node, step, timeMs } = moment;
    if (message?.kind === "append") this.lastHeartbeats.set(observation.to, { node, step });
    if (message?.kind !== "vote request" || message.term === this.electionTerm) return;
    this.electionTerm = message.term;
    if (timeMs > this.calm.endMs || this.calm.countMs(0, timeMs) < this.afterMs) return;
    this.lateElections.set(message.term, node);
    const last = this.lastHeartbeats.get(node);
    this.awaited = {
      ...RAFT_CALLS.send(node, "AppendEntries", "a heartbeat before its election"),
      nodes: last ? [last.node] : [],
      sinceStep: (last?.step ?? 0) + 1,
    };
  }

  finish(): Violation | undefined {
    const { lateElections: late, calm: { startStep } } = this;
    const lastElection = [...late].at(-1);
    if (lastElection === undefined) return;
    const [term, node] = lastElection;
    const electionsText = late.size === 1
      ? `was another election. ${node} started it in term ${term}`
      : `were ${late.size} more elections. ${node} started the last one in term ${term}`;
    const time = formatMs(this.afterMs);
    return {
      message:
        `There were no faults after step ${startStep}, but more than ${time} later there ${electionsText}.`,
      steps: [startStep],
      nodes: [node],
      label: "elections go on",
      idleNodes: [node],
      awaited: this.awaited,
    };
  }

  hasJudged(): boolean {
    return this.lastHeartbeats.size > 0 && this.calm.countMs(0) > this.afterMs;
  }
}
