import { joinNames } from "../counterexamples/name_node.ts";
import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { type Append, majorityOf, type RaftAdapter, readRaft } from "./raft_message.ts";
import { UnansweredAppends } from "./unanswered_appends.ts";

/**
 * Checks that no node applies an entry before it is committed: a majority has accepted it, together
 * with an entry of the leader's own term (Raft, sections 5.3 and 5.4.2; figure 8 shows why the
 * second condition is needed).
 *
 * Records which entries each follower has accepted from the leader of each term, judging by its
 * replies. The leader of a term may commit up to the highest index that a majority has, if the log
 * up to there contains an entry of that term.
 */
export function commitByMajority(adapter: RaftAdapter, nodeCount: number): Monitor {
  return new CommitByMajority(adapter, nodeCount);
}

interface Leadership {
  readonly leader: string;
  /** Index of the leader's first entry of its own term. Infinity until it has sent one. */
  firstOwnIndex: number;
  /** Highest index of the leader's log that each follower has accepted. */
  readonly acceptedIndices: Map<string, number>;
}

class CommitByMajority implements Monitor {
  readonly observedKinds = selectKinds("apply", "crash", "send", "deliver");
  readonly leaderships = new Map<number, Leadership>();
  readonly unanswered = new UnansweredAppends();
  committedIndex = 0;
  hasSeenEntry = false;

  constructor(readonly adapter: RaftAdapter, readonly nodeCount: number) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { kind } = observation;
    if (kind === "apply") return this.checkApply(moment, observation.index);
    if (kind === "crash") this.unanswered.forgetFollower(moment.node);
    if (kind !== "send" && kind !== "deliver") return;
    const message = readRaft(this.adapter, observation.message);
    if (message?.kind === "append") {
      if (kind === "deliver") this.unanswered.receive(moment.node, message);
      else this.recordLeadership(moment.node, message);
    } else if (kind === "send" && message?.kind === "append reply") {
      if (message.success) this.recordAcceptance(moment.node, message.term);
      else this.unanswered.removeRefused(moment.node, message.term);
    }
  }

  hasJudged(): boolean {
    return this.hasSeenEntry && this.nodeCount > 1;
  }

  private recordLeadership(leader: string, append: Append): void {
    let leadership = this.leaderships.get(append.term);
    if (leadership === undefined) {
      leadership = { leader, firstOwnIndex: Infinity, acceptedIndices: new Map() };
      this.leaderships.set(append.term, leadership);
    }
    const { previousIndex, entries } = append;
    for (let place = 0; place < entries.length; place++) {
      if (entries[place].term !== append.term) continue;
      leadership.firstOwnIndex = Math.min(leadership.firstOwnIndex, previousIndex + 1 + place);
      return;
    }
  }

  private recordAcceptance(follower: string, term: number): void {
    const acceptedAppends = this.unanswered.removeAccepted(follower, term);
    const leadership = this.leaderships.get(term);
    if (leadership === undefined) return;
    const acceptedIndex = Math.max(0, ...acceptedAppends.map(({ endIndex }) => endIndex));
    if (acceptedIndex <= (leadership.acceptedIndices.get(follower) ?? 0)) return;
    leadership.acceptedIndices.set(follower, acceptedIndex);
    const index = this.findMajorityIndex(leadership);
    if (index >= leadership.firstOwnIndex && index > this.committedIndex) {
      this.committedIndex = index;
    }
  }

  /**
   * Returns the last index that a majority has. The leader has all entries that its followers
   * accepted.
   */
  private findMajorityIndex(leadership: Leadership): number {
    const sortedIndices = [...leadership.acceptedIndices.values()].sort((one, other) =>
      other - one
    );
    return sortedIndices[majorityOf(this.nodeCount) - 2] ?? 0;
  }

  private checkApply({ node, step }: Moment, index: number): Violation | undefined {
    this.hasSeenEntry = true;
    // In a cluster of one, the node is a majority by itself and sends no messages.
    if (index <= this.committedIndex || this.nodeCount === 1) return;
    const term = Math.max(0, ...this.leaderships.keys());
    const leadership = this.leaderships.get(term);
    const applied = `${node} applied entry ${index} at step ${step}`;
    if (leadership === undefined) {
      return {
        message: `${applied}, before any leader had sent it.`,
        steps: [step],
        nodes: [node],
      };
    }
    if (this.findMajorityIndex(leadership) >= index) {
      return {
        message:
          `${applied}, but no entry of the leader's own term ${term} was on a majority yet: ` +
          "a later leader could still overwrite it.",
        steps: [step],
        nodes: [node],
      };
    }
    const acceptedIndices = [...leadership.acceptedIndices];
    const holders = acceptedIndices.filter(([, end]) => end >= index).map(([id]) => id);
    const acceptedBy = holders.length === 0 ? "no follower" : `only ${joinNames(holders.sort())}`;
    return {
      message: `${applied}, but in term ${term}, ${acceptedBy} had accepted it from ` +
        `${leadership.leader}. It takes ${majorityOf(this.nodeCount)} of the ${this.nodeCount} ` +
        "nodes, counting the leader, or a later leader could overwrite it.",
      steps: [step],
      nodes: [node, ...holders, leadership.leader],
    };
  }
}
