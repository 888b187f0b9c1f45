import type { AwaitedCall, NodeId, Observation } from "../types.ts";
import { RAFT_CALLS } from "./awaited_calls.ts";
import { mapOfTerm, placeOf, type RaftAdapter, readRaft } from "./raft_message.ts";

/**
 * Number of refusals after which a leader counts as stuck. After each refusal it must try an
 * earlier index. Heartbeats alone never reach this number within a run.
 */
export const REFUSALS_MAX = 500;

/** Finds a leader and a follower that repeat the same request and refusal forever. */
export class EndlessRefusal {
  /** By follower: the AppendEntries it received last, and its sender. */
  readonly lastAppends = new Map<
    NodeId,
    { from: NodeId; term: number; index: number; place: number }
  >();
  /** Number of refusals by term and follower, then by log position. */
  readonly refusals = new Map<number, Map<NodeId, Map<number, number>>>();

  constructor(readonly adapter: RaftAdapter) {}

  /** Returns a clause that describes the problem, once there have been `REFUSALS_MAX` refusals. */
  observe(node: NodeId, observation: Observation): string | undefined {
    const { kind } = observation;
    if (kind !== "send" && kind !== "deliver") return;
    const message = readRaft(this.adapter, observation.message);
    if (kind === "deliver" && message?.kind === "append") {
      const { term, previousIndex: index, previousTerm } = message;
      const place = placeOf(index, previousTerm);
      this.lastAppends.set(node, { from: observation.from, term, index, place });
    }
    if (kind === "send" && message?.kind === "append reply" && !message.success) {
      return this.countRefusal(node);
    }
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

  private countRefusal(node: NodeId): string | undefined {
    const lastAppend = this.lastAppends.get(node);
    if (lastAppend === undefined) return;
    const { from, term, index, place } = lastAppend;
    const countsByNode = mapOfTerm(this.refusals, term);
    const countByPosition = countsByNode.get(node) ?? new Map<number, number>();
    countsByNode.set(node, countByPosition);
    const count = (countByPosition.get(place) ?? 0) + 1;
    countByPosition.set(place, count);
    if (count < REFUSALS_MAX) return;
    return `in term ${term}, ${from} sent ${node} ${count} AppendEntries with prevLogIndex ${index}, ` +
      `and ${node} refused them all`;
  }
}
