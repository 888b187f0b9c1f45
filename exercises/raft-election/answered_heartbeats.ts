import {
  CalmPeriod,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Violation,
} from "@/engine/mod.ts";
import { RAFT_CALLS, RAFT_TIMING } from "@/engine/raft/mod.ts";
import { type ElectionProperty, readMessage } from "./cluster.ts";

/**
 * Checks that a node answers the leader of its term in time, in runs of one node among scripted
 * peers. One reply may answer several heartbeats. The node may refuse only after a heartbeat from
 * an old term, or after one that describes a log, which a complete Raft compares with its own.
 */
export const ANSWERED_HEARTBEATS: ElectionProperty = {
  name: "answers-heartbeats",
  promise: "A node answers the AppendEntries of its leader, and refuses none without a reason.",
  watch: () => new AnsweredHeartbeats(),
};

const { answerMsMax } = RAFT_TIMING;

interface Heartbeat {
  readonly from: NodeId;
  readonly step: number;
  readonly ms: number;
}

class AnsweredHeartbeats implements Monitor {
  /** The highest term in any message. Infinity after a crash, since a restart may begin a term. */
  term = 0;
  unanswered: Heartbeat | undefined;
  mayRefuse = false;
  calm = CalmPeriod.NONE;
  hasSeenReply = false;

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { step, timeMs: ms } = moment;
    const violation = this.findLateReply(ms);
    if (violation !== undefined) return violation;
    this.calm = moment.calm;
    if (observation.kind === "crash") this.enterTerm(Infinity);
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readMessage(observation.message);
    if (message === undefined) return;
    if (message.term > this.term) this.enterTerm(message.term);
    if (observation.kind === "send") {
      if (message.kind === "append reply") return this.checkReply(message.success, step);
    } else if (message.kind === "append") {
      this.mayRefuse ||= message.term < this.term || message.previousIndex > 0;
      if (message.term === this.term) this.unanswered ??= { from: observation.from, step, ms };
    }
  }

  finish(): Violation | undefined {
    return this.findLateReply();
  }

  hasJudged(): boolean {
    return this.hasSeenReply;
  }

  private checkReply(success: boolean, step: number): Violation | undefined {
    const { unanswered } = this;
    this.unanswered = undefined;
    this.hasSeenReply ||= unanswered !== undefined;
    if (success || this.mayRefuse || unanswered === undefined) return;
    return {
      message: `At step ${step}, n1 answered ${unanswered.from}'s AppendEntries of term ` +
        `${this.term} with success false, although it knew of no later term.`,
      steps: [step],
      nodes: ["n1", unanswered.from],
    };
  }

  private enterTerm(term: number): void {
    this.term = term;
    this.unanswered = undefined;
  }

  private findLateReply(timeMs?: number): Violation | undefined {
    if (this.unanswered === undefined) return;
    const { from, step, ms } = this.unanswered;
    if (this.calm.countMs(ms, timeMs) <= answerMsMax) return;
    const reply = RAFT_CALLS.send(from, "AppendEntriesReply", "a valid reply");
    return {
      message: `At step ${step}, n1 received AppendEntries from ${from}, the leader of term ` +
        `${this.term}. Within ${answerMsMax} ms, it sent no valid AppendEntriesReply.`,
      steps: [step],
      nodes: ["n1", from],
      label: "no reply follows",
      idleNodes: ["n1"],
      awaited: { ...reply, nodes: ["n1"], sinceStep: step },
    };
  }
}
