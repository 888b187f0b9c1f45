// hidden: truthlab-hidden-7f3a
import type { Moment, Monitor, NodeId, Observation, Violation } from "@/engine/mod.ts";
import type { InstallSnapshot, Message, RequestVote } from "@/exercises/raft-snapshots/api.ts";
import { readRestoredIndex } from "@/exercises/raft-snapshots/state_machine.ts";

/**
 * Checks that n1 takes the end of a snapshot that it has restored for the end of its log. The other
 * nodes follow a script with one snapshot, and send no entries after its end.
 */
export class SnapshotCountsInElections implements Monitor {
  snapshot: InstallSnapshot | undefined;
  /** Step at which n1 restored the snapshot, or 0 if it has not since its last start. */
  restoredStep = 0;
  /** By candidate: its last request. */
  readonly requests = new Map<NodeId, RequestVote>();
  hasSeenElection = false;

  /** @param judged the type of n1's messages that the check is about. */
  constructor(readonly judged: "RequestVote" | "RequestVoteReply") {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (node !== "n1") return;
    if (observation.kind === "crash") this.restoredStep = 0;
    if (readRestoredIndex(observation) !== undefined) this.restoredStep = step;
    if (observation.kind !== "deliver" && observation.kind !== "send") return;
    const message = Object(observation.message) as Message;
    this.hasSeenElection ||= observation.kind === "send" && message.type === this.judged &&
      this.restoredStep > 0;
    if (observation.kind === "deliver") {
      if (message.type === "InstallSnapshot") this.snapshot = message;
      if (message.type === "RequestVote") this.requests.set(observation.from, message);
    } else if (message.type !== this.judged) return;
    else if (message.type === "RequestVote") {
      return this.checkLog(message, step, "asked for votes with a log that");
    } else if (message.type === "RequestVoteReply" && message.voteGranted) {
      const { to } = observation;
      return this.checkLog(this.requests.get(to), step, `voted for ${to}, whose log`);
    }
  }

  hasJudged(): boolean {
    return this.hasSeenElection;
  }

  private checkLog(
    request: RequestVote | undefined,
    step: number,
    action: string,
  ): Violation | undefined {
    const { snapshot, restoredStep } = this;
    if (request === undefined || snapshot === undefined || restoredStep === 0) return;
    if (request.lastLogTerm >= snapshot.lastIncludedTerm) return;
    return {
      message: `At step ${step}, n1 ${action} ends in term ${request.lastLogTerm}. But at step ` +
        `${restoredStep}, it had restored a snapshot that ends in term ${snapshot.lastIncludedTerm}.`,
      steps: [restoredStep, step],
      nodes: ["n1"],
    };
  }
}
