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
 * Checks that a node without a leader starts an election, in runs of one node among scripted peers.
 * Any message that the node sends without being asked counts as the start of an election, since a
 * pre-vote may come first. A leader's heartbeats also count, since they show that its timers work.
 */
export const ELECTION_AFTER_SILENCE: ElectionProperty = {
  name: "stands-in-silence",
  promise:
    "A node that hears from no leader of its term starts an election, whatever else it receives.",
  watch: () => new ElectionAfterSilence(),
};

const { answerMsMax, candidateMsMax, electionMsMax, loyaltyMsMax } = RAFT_TIMING;

class ElectionAfterSilence implements Monitor {
  term = 0;
  /** Term of the node's last election; -1 before the first. */
  electionTerm = -1;
  isRunning = false;
  isInTimerHandler = false;
  silentSinceMs = 0;
  silentSinceStep = 0;
  isCandidate = false;
  /** Time at which the node last started, or heard from a leader. */
  leaderContactMs = 0;
  /** Step at which the node last set a timer; -1 if it has since woken itself up. */
  timerStep = -1;
  calm = CalmPeriod.NONE;
  /** The last AppendEntries that the node sent, if it has learned of no other leader since. */
  lastHeartbeat: { readonly term: number; readonly step: number } | undefined;
  /**
   * By type and term: messages received since the node last had a reason to postpone its election.
   * None of them is such a reason.
   */
  readonly ignorableMessages = new Map<string, { from: NodeId; times: number }>();
  hasEndedSilence = false;

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (this.isLate(moment.timeMs)) return this.createViolation();
    this.calm = moment.calm;
    if (observation.kind === "start" || observation.kind === "crash") {
      this.isRunning = observation.kind === "start";
      this.isInTimerHandler = false;
      this.leaderContactMs = moment.timeMs;
      this.restartSilence(moment);
    } else if (observation.kind === "fire") {
      this.isInTimerHandler = true;
      this.timerStep = -1;
    } else if (observation.kind === "setTimer") this.timerStep = moment.step;
    else if (observation.kind === "deliver") this.recordReceipt(moment, observation);
    else if (observation.kind === "send") this.recordSend(moment, observation.message);
  }

  finish(): Violation | undefined {
    if (this.isLate()) return this.createViolation();
  }

  hasJudged(): boolean {
    return this.hasEndedSilence;
  }

  private recordReceipt(
    moment: Moment,
    { from, message: data }: { from: NodeId; message: unknown },
  ): void {
    this.isInTimerHandler = false;
    if (from === moment.node) this.timerStep = -1;
    const message = readMessage(data);
    if (message === undefined) return;
    const isFromLeader = message.kind === "append" && message.term >= this.term;
    if (isFromLeader) this.leaderContactMs = moment.timeMs;
    const mayRestartTimer = isFromLeader || message.term > this.term;
    // If the node ignores this request, a later one brings the term, and may restart the timer.
    const mayIgnore = message.kind === "vote request" &&
      moment.timeMs - this.leaderContactMs <= loyaltyMsMax;
    if (!mayIgnore) this.term = Math.max(this.term, message.term);
    if (mayRestartTimer) return this.restartSilence(moment);
    const messageText = `${(data as { type: string }).type} of term ${message.term}`;
    this.ignorableMessages.set(messageText, {
      from,
      times: (this.ignorableMessages.get(messageText)?.times ?? 0) + 1,
    });
  }

  private recordSend(moment: Moment, data: unknown): void {
    const message = readMessage(data);
    const isRequest = message?.kind === "vote request";
    // Asking again in the same term is no new election.
    if (isRequest && message.term === this.electionTerm) return;
    if (isRequest) this.electionTerm = message.term;
    if (message !== undefined) this.term = Math.max(this.term, message.term);
    const isGrant = message?.kind === "vote" && message.granted;
    const isHeartbeat = message?.kind === "append";
    // A reply that waited for a timer is still only a reply.
    const isUnasked = message === undefined ? this.isInTimerHandler : isHeartbeat || isRequest;
    this.hasEndedSilence ||= isUnasked && moment.timeMs <= this.calm.endMs;
    if (isGrant || isUnasked) this.restartSilence(moment, isUnasked);
    if (isHeartbeat) this.lastHeartbeat = { term: message.term, step: moment.step };
  }

  private restartSilence({ step, timeMs }: Moment, isCandidate = false): void {
    this.isCandidate = isCandidate;
    this.silentSinceMs = timeMs;
    this.silentSinceStep = step;
    this.lastHeartbeat = undefined;
    this.ignorableMessages.clear();
  }

  /**
   * A follower that works in batches sets its timer, or sends its requests, up to `answerMsMax`
   * late. One that set a timer at once and has slept ever since needs no such allowance.
   */
  private get silenceMsMax(): number {
    if (this.isCandidate) return candidateMsMax;
    return electionMsMax + (this.timerStep === this.silentSinceStep ? 0 : answerMsMax);
  }

  private isLate(timeMs?: number): boolean {
    return this.isRunning &&
      this.calm.countMs(this.silentSinceMs, timeMs) > this.silenceMsMax;
  }

  private createViolation(): Violation {
    const receivedTexts = [...this.ignorableMessages].map(([messageText, { from, times }]) =>
      `${from}'s ${messageText}${times === 1 ? "" : ` (${times} times)`}`
    );
    const { lastHeartbeat } = this;
    const step = lastHeartbeat?.step ?? Math.max(this.silentSinceStep, this.calm.startStep);
    const receivedText = receivedTexts.length === 0
      ? "no message"
      : `only ${receivedTexts.join(" and ")}`;
    const rule = this.isCandidate
      ? "the time within which a candidate must try again"
      : `and must start one after ${electionMsMax} ms at the latest`;
    const message = lastHeartbeat === undefined
      ? `After step ${step}, n1 knew of term ${this.term} and received ${receivedText}. It started no election ` +
        `in a new term for ${this.silenceMsMax} ms, ${rule}.`
      : `At step ${step}, n1 sent AppendEntries for term ${lastHeartbeat.term}, as only its leader does. Then it received ${receivedText}. ` +
        `For ${this.silenceMsMax} ms, it sent neither a vote request nor a heartbeat.`;
    const call = lastHeartbeat === undefined ? RAFT_CALLS.election : RAFT_CALLS.heartbeat;
    return {
      message,
      steps: [step],
      nodes: ["n1", ...[...this.ignorableMessages.values()].map(({ from }) => from)],
      label: "no election follows",
      idleNodes: ["n1"],
      awaited: { ...call, what: `${call.what} in time`, nodes: ["n1"], sinceStep: step + 1 },
    };
  }
}
