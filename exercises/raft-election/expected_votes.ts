import {
  CalmPeriod,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Violation,
} from "@/engine/mod.ts";
import { RAFT_CALLS, RAFT_TIMING, type RaftMessage } from "@/engine/raft/mod.ts";
import { type ElectionProperty, type ElectionScenario, readMessage } from "./cluster.ts";
import { describeComparison, findLogEnd, isUpToDate } from "./compare_logs.ts";

/**
 * Checks that a node grants its vote when it should, in runs of one node among scripted peers. It
 * may refuse if it has just heard from a leader, or has just started and may have heard from one
 * before.
 */
export const EXPECTED_VOTES: ElectionProperty = {
  name: "votes-when-asked",
  promise: "A node that hears from no leader votes for the first candidate of a new term whose " +
    "log is at least as up to date as its own.",
  watch: (scenario) => new ExpectedVotes(scenario),
};

type VoteRequest = Extract<RaftMessage, { kind: "vote request" }>;

const { answerMsMax, loyaltyMsMax } = RAFT_TIMING;

interface ExpectedVote {
  readonly to: NodeId;
  readonly term: number;
  readonly step: number;
  readonly ms: number;
  /** Compares the candidate's log with the voter's. */
  readonly logsText: string;
}

class ExpectedVotes implements Monitor {
  term = 0;
  lastHeartbeatMs = 0;
  calm = CalmPeriod.NONE;
  expected: ExpectedVote | undefined;
  /** A term known only from a refusal or from outdated candidates, so the vote is still free. */
  freeTerm: number | undefined;
  /** The last term in which the node voted, for another node or for itself. */
  votedInTerm: number | undefined;
  /** A vote that the node granted in a reply with the wrong term, so it does not count. */
  voteInOtherTerm: { readonly term: number; readonly step: number } | undefined;
  hasSeenExpectedVote = false;

  constructor(readonly scenario: ElectionScenario) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { timeMs } = moment;
    // A vote may leave in the last millisecond, but a script's next message comes only after that.
    const isFromPeer = observation.kind === "deliver" && observation.from !== moment.node;
    const violation = this.findMissingVote(isFromPeer ? timeMs : timeMs - 1);
    if (violation !== undefined) return violation;
    this.calm = moment.calm;
    if (observation.kind === "start") {
      this.lastHeartbeatMs = timeMs;
      this.expected = this.freeTerm = undefined;
    }
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readMessage(observation.message);
    if (message === undefined) return;
    if (observation.kind === "send") {
      if (message.kind === "vote" && observation.to === this.expected?.to) {
        const isInTerm = message.term === this.expected.term;
        if (isInTerm && !message.granted) return this.reportRefusal(this.expected, moment.step);
        this.hasSeenExpectedVote ||= isInTerm;
        if (isInTerm) this.expected = undefined;
        else if (message.granted) this.voteInOtherTerm = { term: message.term, step: moment.step };
      }
      const isVote = message.kind === "vote" ? message.granted : message.kind === "vote request";
      if (isVote) {
        this.votedInTerm = message.term;
        this.freeTerm = undefined;
      }
    } else if (message.kind === "append") {
      this.lastHeartbeatMs = timeMs;
      this.freeTerm = undefined;
    }
    // In a later term, the earlier vote is no longer expected.
    if (message.term > this.term) {
      this.expected = undefined;
      const isReply = observation.kind === "deliver" && message.kind === "vote";
      this.freeTerm = isReply ? message.term : undefined;
    }
    if (observation.kind === "deliver" && message.kind === "vote request") {
      const isFree = message.term > this.term || message.term === this.freeTerm;
      if (isFree) this.expectVote(moment, observation.from, message);
    }
    this.term = Math.max(this.term, message.term);
  }

  finish(): Violation | undefined {
    return this.findMissingVote(this.calm.endMs);
  }

  hasJudged(): boolean {
    return this.hasSeenExpectedVote;
  }

  private expectVote({ node, step, timeMs: ms }: Moment, to: NodeId, request: VoteRequest): void {
    const { term, lastIndex = 0, lastTerm = 0 } = request;
    const ownEnd = findLogEnd(this.scenario.logs.get(node)!);
    const hasNoLeader = ms - this.lastHeartbeatMs > loyaltyMsMax;
    const candidateEnd = { index: lastIndex, term: lastTerm };
    this.freeTerm = isUpToDate(candidateEnd, ownEnd) ? undefined : term;
    if (!hasNoLeader || this.freeTerm !== undefined) return;
    const logsText = describeComparison([to, candidateEnd], [node, ownEnd]);
    this.expected = { to, term, step, ms, logsText };
    this.voteInOtherTerm = undefined;
  }

  private reportRefusal(expectedVote: ExpectedVote, step: number): Violation {
    const { votedInTerm } = this;
    const oldVoteText = votedInTerm === undefined
      ? ""
      : ` It had voted in term ${votedInTerm}, but each term has a vote of its own.`;
    return {
      message: `${describeVoteRequest(expectedVote)} n1 refused${
        describeReplyStep(expectedVote, step)
      }.${oldVoteText}`,
      steps: [...new Set([expectedVote.step, step])],
      nodes: [expectedVote.to, "n1"],
    };
  }

  private findMissingVote(timeMs: number): Violation | undefined {
    if (this.expected === undefined || timeMs - this.expected.ms < answerMsMax) return;
    const { expected: expectedVote, voteInOtherTerm } = this;
    const { term, step } = expectedVote;
    if (voteInOtherTerm === undefined) {
      const message = `${
        describeVoteRequest(expectedVote)
      } Within ${answerMsMax} ms, n1 sent no valid vote.`;
      const vote = RAFT_CALLS.send(expectedVote.to, "RequestVoteReply", "a valid vote");
      return {
        message,
        steps: [step],
        nodes: [expectedVote.to, "n1"],
        label: "no vote follows",
        idleNodes: ["n1"],
        awaited: { ...vote, flags: { voteGranted: true }, nodes: ["n1"], sinceStep: step },
      };
    }
    return {
      message:
        `${describeVoteRequest(expectedVote)} n1 granted it${
          describeReplyStep(expectedVote, voteInOtherTerm.step)
        }, but its reply has term ` +
        `${voteInOtherTerm.term}, so the vote does not count in term ${term}.`,
      steps: [...new Set([step, voteInOtherTerm.step])],
      nodes: [expectedVote.to, "n1"],
    };
  }
}

/** Returns " at step 7", or nothing if n1 replied in the same step. */
function describeReplyStep(expectedVote: ExpectedVote, step: number): string {
  return step === expectedVote.step ? "" : ` at step ${step}`;
}

function describeVoteRequest({ to, term, step, logsText }: ExpectedVote): string {
  return `At step ${step}, ${to} asked n1 for its vote in term ${term}. n1 heard from no leader, and ` +
    `${to}'s log is at least as up to date as n1's: ${logsText}`;
}

/** Checks only that a node grants some vote, so that a mistake in choosing one fails a later stage. */
export const FIRST_VOTE: ElectionProperty = {
  name: "grants-votes",
  promise: "A node that hears from no leader grants its vote in a new term.",
  watch: (scenario) => new FirstVote(scenario),
};

class FirstVote extends ExpectedVotes {
  hasGranted = false;

  override observe(moment: Moment, observation: Observation): Violation | undefined {
    const sent = observation.kind === "send" ? readMessage(observation.message) : undefined;
    this.hasGranted ||= sent?.kind === "vote" && sent.granted;
    return this.hasGranted ? undefined : super.observe(moment, observation);
  }

  override finish(): Violation | undefined {
    return this.hasGranted ? undefined : super.finish();
  }

  override hasJudged(): boolean {
    return this.hasGranted;
  }
}
