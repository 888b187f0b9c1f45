import type { Moment, Monitor, NodeId, Observation, Violation } from "@/engine/mod.ts";
import type { Message, RequestVote } from "./api.ts";

/** Catches election code that has not kept up with the log. For runs without crashes. */
export const ELECTIONS_USE_LOG = {
  name: "elections-use-log",
  promise:
    "When a node asks for votes or grants one, it counts all the entries that it has applied.",
  watch: (): Monitor => new ElectionsUseLog(),
};

/** Watches n1, in runs with at most one other candidate. */
class ElectionsUseLog implements Monitor {
  applied: { index: number; step: number } | undefined;
  received: { from: NodeId; request: RequestVote } | undefined;
  hasSeenElection = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (node !== "n1") return;
    if (observation.kind === "apply") this.applied = { index: observation.index, step };
    if (observation.kind !== "deliver" && observation.kind !== "send") return;
    const message = Object(observation.message) as Message;
    if (message.type === "RequestVote") {
      if (observation.kind === "send") {
        return this.check(message, step, "asked for votes with a log that");
      }
      this.received = { from: observation.from, request: message };
    }
    const isVote = observation.kind === "send" && message.type === "RequestVoteReply" &&
      message.voteGranted;
    if (!isVote || this.received === undefined) return;
    return this.check(this.received.request, step, `voted for ${this.received.from}, whose log`);
  }

  hasJudged(): boolean {
    return this.hasSeenElection;
  }

  private check(
    { lastLogIndex, lastLogTerm }: RequestVote,
    step: number,
    action: string,
  ): Violation | undefined {
    const { applied } = this;
    this.hasSeenElection ||= applied !== undefined;
    if (applied === undefined || lastLogIndex >= applied.index && lastLogTerm > 0) return;
    return {
      message:
        `At step ${step}, n1 ${action} ends at index ${lastLogIndex} in term ${lastLogTerm}. ` +
        `But n1 had applied entry ${applied.index} at step ${applied.step}.`,
      steps: [applied.step, step],
      nodes: ["n1"],
    };
  }
}
