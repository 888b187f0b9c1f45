import {
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import { type ElectionProperty, type ElectionScenario, readMessage } from "./cluster.ts";
import { describeComparison, findLogEnd, isUpToDate, type LogEnd } from "./compare_logs.ts";

/**
 * Checks the election restriction (Raft, section 5.4.1): nobody votes for a candidate whose log is
 * behind the voter's own.
 */
export const ELECTION_RESTRICTION: ElectionProperty = {
  name: "up-to-date",
  promise: "A node votes only for a candidate whose log is at least as up to date as its own.",
  watch: (scenario) => new ElectionRestriction(scenario),
};

/** The last vote request of a candidate. */
interface CandidateRequest {
  /** The end of the candidate's log. */
  readonly end: LogEnd;
  readonly term: number;
  /** Term of the first vote request that this candidate sent to this voter. */
  readonly firstTerm: number;
}

class ElectionRestriction implements Monitor {
  readonly observedKinds = selectKinds("send", "deliver");
  /** By voter and candidate: the last vote request. */
  readonly requests = new Map<NodeId, Map<NodeId, CandidateRequest>>();
  /**
   * True after a message with entries. The program then implements more than this exercise asks
   * for, and its logs are unknown.
   */
  hasSeenEntries = false;
  /**
   * Nodes that got a vote in a term below that of their last entry. If such a program leads, it may
   * append an entry that makes its log less up to date, and crash before it sends it.
   */
  readonly earlyCandidates = new Set<NodeId>();
  /** A function, since a search would treat any other field as part of the monitor's state. */
  readonly logOf: (node: NodeId) => readonly number[];
  hasComparedLogs = false;

  constructor({ logs }: ElectionScenario) {
    this.logOf = (node) => logs.get(node)!;
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "deliver") this.recordReceipt(moment.node, observation);
    else if (observation.kind === "send") {
      const message = readMessage(observation.message);
      if (message?.kind === "append" && message.entries.length > 0) this.hasSeenEntries = true;
      if (message?.kind !== "vote" || !message.granted) return;
      return this.checkVote(moment, observation.to, message.term);
    }
  }

  hasJudged(): boolean {
    return this.hasComparedLogs;
  }

  private recordReceipt(
    node: NodeId,
    { from, message: data }: { from: NodeId; message: unknown },
  ): void {
    const message = readMessage(data);
    const isVote = message?.kind === "vote" && message.granted;
    if (isVote && message.term < findLogEnd(this.logOf(node)).term) this.earlyCandidates.add(node);
    if (message?.kind !== "vote request") return;
    const { term, lastIndex, lastTerm } = message;
    if (lastIndex === undefined || lastTerm === undefined) return;
    let requests = this.requests.get(node);
    if (requests === undefined) this.requests.set(node, requests = new Map());
    const firstTerm = requests.get(from)?.firstTerm ?? term;
    requests.set(from, { end: { index: lastIndex, term: lastTerm }, term, firstTerm });
  }

  private checkVote(
    { node, step }: Moment,
    candidate: NodeId,
    term: number,
  ): Violation | undefined {
    const request = this.requests.get(node)?.get(candidate);
    const ownEnd = findLogEnd(this.logOf(node));
    const isLogKnown = !this.hasSeenEntries && !this.earlyCandidates.has(node);
    if (request === undefined || !isLogKnown) return;
    this.hasComparedLogs = true;
    if (isUpToDate(request.end, ownEnd)) return;
    // A vote in another term may answer an earlier request. If its term is lower than that of all
    // requests, it answers the last one, but has the wrong term.
    if (term !== request.term && term >= request.firstTerm) return;
    return {
      message:
        `At step ${step}, ${node} voted for ${candidate} in term ${request.term}, although ` +
        `its own log is more up to date: ` +
        describeComparison([node, ownEnd], [candidate, request.end]) +
        ` ${candidate} could become a leader that lacks committed entries.`,
      steps: [step],
      nodes: [node, candidate],
    };
  }
}
