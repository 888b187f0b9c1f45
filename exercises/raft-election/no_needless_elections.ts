import type { Moment, Monitor, NodeId, Observation, Violation } from "@/engine/mod.ts";
import { RAFT_TIMING } from "@/engine/raft/mod.ts";
import { type ElectionProperty, readMessage } from "./cluster.ts";

/**
 * Checks that a node with a working leader starts no election. A pre-vote does not count as one. A
 * leader that has stepped down must wait before it starts one, too. A node may take up to
 * `answerMsMax` to handle a heartbeat. Until then, the heartbeat counts only if the node has
 * answered it.
 */
export const NO_NEEDLESS_ELECTIONS = {
  name: "waits-for-leader",
  promise: "A node that has just heard from the leader of its term, or has just led itself, does " +
    "not start an election.",
  watch: (): Monitor => new NoNeedlessElections(),
} satisfies ElectionProperty;

const { answerMsMax, electionMsMin } = RAFT_TIMING;

/** The last time that a node heard from a leader. `from` is the node itself while it leads. */
interface LeaderContact {
  readonly from: NodeId;
  readonly term: number;
  readonly step: number;
  readonly ms: number;
}

class NoNeedlessElections implements Monitor {
  /** By node: the highest term that it has sent or received. */
  readonly terms = new Map<NodeId, number>();
  readonly lastContacts = new Map<NodeId, LeaderContact>();
  /** By node: the term of its last election. */
  readonly electionTerms = new Map<NodeId, number>();
  /** By node: AppendEntries that it has received but not answered yet, oldest first. */
  readonly unansweredHeartbeats = new Map<NodeId, LeaderContact[]>();
  hasHadLeader = false;

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step, timeMs: ms } = moment;
    if (observation.kind === "crash") this.forgetLeader(node);
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readMessage(observation.message);
    if (message === undefined) {
      // A message of a type that the learner has added may ask the node to start an election.
      if (observation.kind === "deliver") this.forgetLeader(node);
      return;
    }
    const { kind, term } = message;
    const previousTerm = this.terms.get(node) ?? 0;
    if (term > previousTerm) this.terms.set(node, term);
    if (kind === "append" && term >= previousTerm) {
      if (observation.kind === "send") this.lastContacts.set(node, { from: node, term, step, ms });
      else this.findUnansweredHeartbeats(node).push({ from: observation.from, term, step, ms });
    } else if (kind === "append reply" && observation.kind === "send") {
      this.recordContact(node, this.findUnansweredHeartbeats(node).shift());
    } else if (kind === "vote request" && observation.kind === "send") {
      if (term <= (this.electionTerms.get(node) ?? 0)) return;
      this.electionTerms.set(node, term);
      return this.checkElection(moment, term);
    }
  }

  hasJudged(): boolean {
    return this.hasHadLeader;
  }

  private findUnansweredHeartbeats(node: NodeId): LeaderContact[] {
    const messages = this.unansweredHeartbeats.get(node) ?? [];
    this.unansweredHeartbeats.set(node, messages);
    return messages;
  }

  private recordContact(node: NodeId, contact: LeaderContact | undefined): void {
    if (contact === undefined) return;
    this.lastContacts.set(node, contact);
    this.hasHadLeader = true;
  }

  private forgetLeader(node: NodeId): void {
    this.lastContacts.delete(node);
    this.unansweredHeartbeats.delete(node);
  }

  private checkElection(moment: Moment, term: number): Violation | undefined {
    const { node, step, timeMs, overdueMs = 0 } = moment;
    const unanswered = this.findUnansweredHeartbeats(node);
    while (unanswered.length > 0 && timeMs - Math.max(unanswered[0].ms, overdueMs) > answerMsMax) {
      this.recordContact(node, unanswered.shift());
    }
    const lastContact = this.lastContacts.get(node);
    // If the term has increased by more than one, the node knew of a later term, so the leader's
    // was over. If it has not increased, the node has ignored the leader's term.
    if (lastContact === undefined || lastContact.term < term - 1 || lastContact.term > term) return;
    if (timeMs - lastContact.ms >= electionMsMin) return;
    const electionText = `At step ${step}, only ${timeMs - lastContact.ms} ms later, it started ` +
      `an election in term ${term}`;
    return {
      message: lastContact.from === node
        ? `At step ${lastContact.step}, ${node} was the leader of term ${lastContact.term}, and ` +
          `sent AppendEntries. ${electionText}. A leader's election timer must not fire.`
        : `At step ${lastContact.step}, ${node} heard from ${lastContact.from}, the leader of ` +
          `term ${lastContact.term}. ${electionText}. It must wait at least ${electionMsMin} ms.`,
      steps: [lastContact.step, step],
      nodes: [node, lastContact.from],
    };
  }
}
