import {
  CalmPeriod,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Violation,
} from "@/engine/mod.ts";
import { judgeEachCalm } from "@/engine/raft/mod.ts";
import { type ElectionProperty, type ElectionScenario, readMessage } from "./cluster.ts";

/**
 * Checks that late votes do not make a leader start a second heartbeat timer, in runs of one node
 * among scripted peers. The votes of these peers arrive in two groups, each followed by some time
 * without faults.
 */
export const LATE_VOTES_IGNORED: ElectionProperty = {
  name: "leads-once",
  promise: "A node becomes the leader once per term: later votes change nothing.",
  watch: (scenario) => judgeEachCalm(new LateVotesIgnored(scenario)),
};

class LateVotesIgnored implements Monitor {
  /** Times of the heartbeats to n2, in the term that the node leads. */
  readonly heartbeatsMs: number[] = [];
  term = -1;
  /** Arrival time of the last vote that the leader no longer needed; -1 if there was none. */
  lateVoteMs = -1;
  lateVoteStep = 0;
  lateVoter = "";
  calm = CalmPeriod.NONE;
  /** Names of the timers that are running. */
  readonly timers = new Set<string>();
  /** Number of timers that were running when the first late vote arrived. */
  earlierTimerCount = 0;

  constructor(readonly scenario: ElectionScenario) {}

  observe({ step, timeMs, calm }: Moment, observation: Observation): undefined {
    this.calm = calm;
    if (observation.kind === "crash") this.forgetLeadership();
    else if (observation.kind === "setTimer") this.timers.add(observation.name);
    else if (observation.kind === "clearTimer") this.timers.delete(observation.name);
    else if (observation.kind === "fire") this.timers.delete(observation.timer);
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readMessage(observation.message);
    if (observation.kind === "send" && message?.kind === "append" && observation.to === "n2") {
      if (message.term !== this.term) this.startTerm(message.term);
      this.heartbeatsMs.push(timeMs);
    } else if (observation.kind === "deliver" && message?.kind === "vote" && message.granted) {
      if (message.term === this.term) this.recordLateVote(observation.from, step, timeMs);
    }
  }

  finish(): Violation | undefined {
    const { heartbeatsMs, lateVoteMs: lateMs, lateVoteStep: lateStep, lateVoter, calm } = this;
    // More heartbeats alone prove nothing, since a leader may vary the time between them.
    if (lateMs < 0 || this.timers.size <= this.earlierTimerCount) return;
    const spanMs = Math.min(lateMs - heartbeatsMs[0], calm.endMs - lateMs);
    const countBefore = heartbeatsMs.filter((ms) => ms < lateMs && ms >= lateMs - spanMs).length;
    const countAfter = heartbeatsMs.filter((ms) => ms > lateMs && ms <= lateMs + spanMs).length;
    // Tolerate one additional round of heartbeats, but not twice as many: those come from a second
    // timer.
    if (countBefore < 2 || countAfter <= 1.5 * countBefore + 1) return;
    return {
      message: `n1 led term ${this.term} already when ${lateVoter}'s vote arrived at step ` +
        `${lateStep}. In the ${spanMs} ms after that, it sent n2 ${countAfter} heartbeats, but only ` +
        `${countBefore} in the ${spanMs} ms before.`,
      steps: [lateStep],
      nodes: ["n1", lateVoter, "n2"],
      label: "too many heartbeats follow",
    };
  }

  hasJudged(): boolean {
    return this.lateVoteMs >= 0 && this.calm.endMs > this.lateVoteMs;
  }

  private forgetLeadership(): void {
    this.startTerm(-1);
    this.timers.clear();
  }

  private startTerm(term: number): void {
    this.term = term;
    this.heartbeatsMs.length = 0;
    this.lateVoteMs = -1;
  }

  private recordLateVote(voter: NodeId, step: number, ms: number): void {
    if (this.lateVoteMs < 0) this.earlierTimerCount = this.timers.size;
    this.lateVoteMs = ms;
    this.lateVoteStep = step;
    this.lateVoter = voter;
  }
}
