import {
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import { type ElectionProperty, readMessage } from "./cluster.ts";

/**
 * Figure 2 of the Raft paper: a node answers RequestVote and AppendEntries with false if the
 * message's term is lower than its own.
 */
export const OLD_TERMS_REFUSED: ElectionProperty = {
  name: "old-terms-refused",
  promise: "A node refuses requests from a term that is older than its own.",
  watch: () => new OldTermsRefused(),
};

interface OpenRequest {
  readonly term: number;
  readonly kind: "vote request" | "append";
}

/**
 * Observations with which a new handler begins, or the node stops. What a node sends afterwards
 * does not answer its previous message.
 */
const HANDLER_STARTS: readonly Observation["kind"][] = ["deliver", "fire", "start", "crash"];

class OldTermsRefused implements Monitor {
  readonly observedKinds = selectKinds("send", ...HANDLER_STARTS);
  /** By node: the highest term that it has sent, or must have adopted. */
  readonly terms = new Map<NodeId, number>();
  /** By node: the message that it is currently answering. */
  readonly openRequests = new Map<NodeId, OpenRequest>();
  hasSent = false;
  /** Stays false in a search, where it would multiply the states. */
  hasSeenOldRequest = false;

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node } = moment;
    if (observation.kind === "crash") this.terms.delete(node);
    if (HANDLER_STARTS.includes(observation.kind)) this.openRequests.delete(node);
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readMessage(observation.message);
    if (message === undefined) return;
    if (observation.kind === "send") {
      this.hasSent = true;
      const isAcceptance = message.kind === "vote" && message.granted ||
        message.kind === "append reply" && message.success;
      if (isAcceptance) return this.checkAcceptance(moment, message.kind, observation.to);
      this.raiseTerm(node, message.term);
    } else {
      const { kind, term } = message;
      if (kind === "vote request" || kind === "append") {
        this.openRequests.set(node, { term, kind });
        this.hasSeenOldRequest ||= moment.step > 0 && term < (this.terms.get(node) ?? 0);
      }
      // A node that has just heard from a leader may ignore a vote request, and its term.
      if (kind !== "vote request") this.raiseTerm(node, term);
    }
  }

  hasJudged(): boolean {
    return this.hasSent && this.hasSeenOldRequest;
  }

  private raiseTerm(node: NodeId, term: number): void {
    if (term > (this.terms.get(node) ?? 0)) this.terms.set(node, term);
  }

  private checkAcceptance(
    { node, step }: Moment,
    kind: "vote" | "append reply",
    to: NodeId,
  ): Violation | undefined {
    const request = this.openRequests.get(node);
    const term = this.terms.get(node) ?? 0;
    if (request === undefined || request.term >= term) return;
    if ((request.kind === "append") !== (kind === "append reply")) return;
    const action = kind === "vote"
      ? `voted for ${to}, which had asked in term ${request.term}`
      : `accepted ${to}'s AppendEntries of term ${request.term}`;
    return {
      message: `At step ${step}, ${node} ${action}, although it knew of term ${term}.`,
      steps: [step],
      nodes: [node, to],
    };
  }
}
