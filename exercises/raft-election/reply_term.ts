import type { Moment, Monitor, Observation, Violation } from "@/engine/mod.ts";
import { type ElectionProperty, readMessage } from "./cluster.ts";

/** Checks that a reply's term is not too high, in runs of one node that does not crash. */
export const REPLY_TERM: ElectionProperty = {
  name: "reply-term",
  promise: "A node that adopts a term replies with exactly that term.",
  watch: () => new ReplyTerm(),
};

class ReplyTerm implements Monitor {
  /** The highest term that the node has received, or has asked for votes in. */
  term = 0;
  hasSeenReply = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readMessage(observation.message);
    const isReply = message?.kind === "vote" || message?.kind === "append reply";
    this.hasSeenReply ||= isReply && observation.kind === "send";
    if (message === undefined || message.term <= this.term) return;
    if (observation.kind === "deliver" || message.kind === "vote request") {
      this.term = message.term;
    } else if (message.kind !== "append") {
      return {
        message: `At step ${step}, ${node} replied to ${observation.to} with term ` +
          `${message.term}, but the highest term that it had seen was ${this.term}.`,
        steps: [step],
        nodes: [node, observation.to],
      };
    }
  }

  hasJudged(): boolean {
    return this.hasSeenReply;
  }
}
