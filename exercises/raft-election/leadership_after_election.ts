import {
  CalmPeriod,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Violation,
} from "@/engine/mod.ts";
import { joinNames, majorityOf, RAFT_CALLS, RAFT_TIMING } from "@/engine/raft/mod.ts";
import { type ElectionProperty, type ElectionScenario, readMessage } from "./cluster.ts";

/**
 * Checks that a node that has won an election acts as the leader, in runs of one node among
 * scripted peers. Its first heartbeat may wait for a timer, like all others.
 */
export const LEADERSHIP_AFTER_ELECTION: ElectionProperty = {
  name: "leads-when-elected",
  promise:
    "A candidate with votes from a majority becomes the leader and sends AppendEntries to all others.",
  watch: (scenario) => new LeadershipAfterElection(scenario),
};

const { answerMsMax, heartbeatMsMax } = RAFT_TIMING;

/**
 * Time from the start of an election in which a vote must count. Later, the candidate may have given
 * up on the request or on the election, and its messages do not show that.
 */
const VOTE_DELAY_MS_MAX = 10;

class LeadershipAfterElection implements Monitor {
  /** Term of the node's current election; 0 if there is none. */
  term = 0;
  startMs = 0;
  /** Step of the node's last vote request. */
  requestStep = 0;
  /** Peers that voted for the node in this election. */
  readonly voters = new Set<NodeId>();
  elected: { readonly step: number; readonly ms: number; readonly silent: Set<NodeId> } | undefined;
  /** Step at which the node last handled a timer, or a message from itself. */
  wakeStep = 0;
  calm = CalmPeriod.NONE;
  hasLed = false;

  constructor(readonly scenario: ElectionScenario) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { step, timeMs } = moment;
    if (this.isLate(timeMs)) return this.createViolation();
    this.calm = moment.calm;
    if (observation.kind === "crash") this.endElection();
    const isFromItself = observation.kind === "deliver" && observation.from === moment.node;
    if (observation.kind === "fire" || isFromItself) this.wakeStep = step;
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readMessage(observation.message);
    if (message === undefined) {
      // A pre-vote for the next term may end the election.
      const mayGiveUp = observation.kind === "send" && step > this.requestStep;
      if (mayGiveUp && this.elected === undefined) this.endElection();
    } else if (
      observation.kind === "send" && message.kind === "append" && message.term === this.term
    ) {
      if (this.elected?.silent.delete(observation.to)) this.hasLed = true;
    } else if (observation.kind === "send" && message.kind === "vote request") {
      this.requestStep = step;
      // Asking again in the same term is no new election.
      if (message.term !== this.term) return this.startElection(moment, message.term);
    } else if (observation.kind === "deliver" && message.term > this.term) this.endElection();
    else if (observation.kind === "deliver" && message.kind === "vote" && message.granted) {
      if (message.term === this.term) this.countVote(observation.from, step, timeMs);
    }
  }

  finish(): Violation | undefined {
    if (this.isLate()) return this.createViolation();
  }

  hasJudged(): boolean {
    return this.hasLed;
  }

  private startElection({ step, timeMs }: Moment, term: number): Violation | undefined {
    if (this.elected !== undefined && this.elected.silent.size > 0) {
      return this.createViolation({ term, step });
    }
    this.endElection();
    this.term = term;
    this.startMs = timeMs;
  }

  private countVote(voter: NodeId, step: number, ms: number): void {
    if (ms - this.startMs > VOTE_DELAY_MS_MAX) return;
    const { nodes, scriptedPeers } = this.scenario;
    // Ignore the node's vote for itself, which is always counted, even if it is sent as a message.
    if (scriptedPeers.includes(voter)) this.voters.add(voter);
    if (this.elected !== undefined || this.voters.size + 1 < majorityOf(nodes.length)) return;
    this.elected = { step, ms, silent: new Set(scriptedPeers) };
  }

  private endElection(): void {
    this.term = 0;
    this.voters.clear();
    this.elected = undefined;
  }

  /** A node that works in batches may count the decisive vote up to `answerMsMax` late. */
  private get waitMsMax(): number {
    return heartbeatMsMax + (this.wakeStep > this.elected!.step ? answerMsMax : 0);
  }

  private isLate(timeMs?: number): boolean {
    const { elected } = this;
    return elected !== undefined && elected.silent.size > 0 &&
      this.calm.countMs(elected.ms, timeMs) > this.waitMsMax;
  }

  /**
   * Creates the violation. `nextElection` is the election that the node started instead of leading,
   * if any.
   */
  private createViolation(
    nextElection?: { readonly term: number; readonly step: number },
  ): Violation {
    const { step, silent } = this.elected!;
    const votes = joinNames(["n1", ...[...this.voters].sort()]);
    const electedText =
      `At step ${step}, n1 had the votes of ${votes} in term ${this.term}, a majority of ` +
      `${this.scenario.nodes.length} nodes`;
    const nodes = ["n1", ...this.voters, ...silent];
    const missingText = `no valid AppendEntries to ${joinNames([...silent])}`;
    const heartbeat = RAFT_CALLS.send([...silent][0], "AppendEntries", "a valid AppendEntries");
    const awaited = { ...heartbeat, nodes: ["n1"], sinceStep: step };
    if (nextElection === undefined) {
      const message = `${electedText}. In the next ${this.waitMsMax} ms, it sent ${missingText}.`;
      const label = "no heartbeat follows";
      return { message, steps: [step], nodes, label, idleNodes: ["n1"], awaited };
    }
    return {
      message:
        `${electedText}. It sent ${missingText}, and started another election in term ${nextElection.term} at ` +
        `step ${nextElection.step}.`,
      steps: [step, nextElection.step],
      nodes,
      awaited,
    };
  }
}
