// hidden: truthlab-hidden-7f3a
import {
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import {
  type ElectionProperty,
  type ElectionScenario,
  readMessage,
} from "@/exercises/raft-election/cluster.ts";
import { describeLog, findLogEnd } from "@/exercises/raft-election/compare_logs.ts";

/** Checks that vote requests describe the last entry of the candidate's own log. */
export const ACCURATE_VOTE_REQUESTS: ElectionProperty = {
  name: "tells-own-log",
  promise: "A vote request has the index and the term of the candidate's last log entry.",
  watch: (scenario) => new AccurateVoteRequests(scenario),
};

class AccurateVoteRequests implements Monitor {
  readonly observedKinds = selectKinds("send", "deliver");
  /**
   * Nodes that have received entries or votes. A program that implements more than the exercise may
   * have changed their logs.
   */
  readonly nodesWithChangedLog = new Set<NodeId>();
  readonly logOf: (node: NodeId) => readonly number[];
  hasSeenRequest = false;

  constructor({ logs }: ElectionScenario) {
    this.logOf = (node) => logs.get(node)!;
  }

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readMessage(observation.message);
    if (observation.kind === "deliver") {
      const isChange = message?.kind === "append" && message.entries.length > 0 ||
        message?.kind === "vote" && message.granted;
      if (isChange) this.nodesWithChangedLog.add(node);
      return;
    }
    if (message?.kind !== "vote request" || this.nodesWithChangedLog.has(node)) return;
    const { lastIndex: index, lastTerm: term } = message;
    const ownEnd = findLogEnd(this.logOf(node));
    if (index === undefined || term === undefined) return;
    this.hasSeenRequest = true;
    if (index === ownEnd.index && term === ownEnd.term) return;
    return {
      message:
        `At step ${step}, ${node} asked for votes with lastLogIndex ${index} and lastLogTerm ` +
        `${term}, but its log ${describeLog(ownEnd)}.`,
      steps: [step],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenRequest;
  }
}
