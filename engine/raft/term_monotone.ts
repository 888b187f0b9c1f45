import type { Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { LastCrashes } from "./last_crashes.ts";
import { type RaftAdapter, type RaftMessage, readRaft } from "./raft_message.ts";
import { RAFT_TIMING } from "./raft_timing.ts";

export interface TermOptions {
  /**
   * True: nodes must also adopt the term of a vote request, whether or not they grant the vote.
   * Only for runs in which every timer fires on time. Default: false.
   */
  readonly countsRequests?: boolean;
}

/**
 * Checks that a node's term never decreases, not even in a crash, and that a node that receives a
 * higher term adopts it before it acts again (Raft, figure 2, "Rules for servers", and section
 * 5.1).
 *
 * Exceptions: a node that has heard from a leader within an election timeout may ignore a vote
 * request (Ongaro's dissertation, section 4.2.3). So may a node that has just started, since it may
 * have heard from a leader before. A crash may lose a term that the node has received but not used.
 *
 * A node may read its messages in batches: it has `answerMsMax` to read one, unless it answers at
 * once, and longer if its timers are overdue. A reply may leave that much later than it was
 * decided, with the term that the node had when it received the request. A search has neither time nor
 * step numbers, so there the monitor checks only that terms never decrease.
 */
export function termMonotone(adapter: RaftAdapter, options: TermOptions = {}): Monitor {
  return new TermMonotone(adapter, options.countsRequests ?? false);
}

const { answerMsMax, loyaltyMsMax } = RAFT_TIMING;

interface SentTerm {
  readonly term: number;
  readonly step: number;
}

interface ReceivedTerm extends SentTerm {
  readonly from: NodeId;
  readonly timeMs: number;
  readonly isRequest: boolean;
}

/** A request that the node may still answer. */
interface OpenRequest {
  readonly from: NodeId;
  readonly answer: RaftMessage["kind"];
  /** The highest term that the node had sent when it received the request. */
  readonly ownTerm: number;
  readonly step: number;
  readonly timeMs: number;
}

class TermMonotone implements Monitor {
  readonly observedKinds = selectKinds("start", "crash", "write", "send", "deliver");
  /** The highest term that each node has sent. */
  readonly sent = new Map<NodeId, SentTerm>();
  /** The highest term that each node has received since it started. */
  readonly received = new Map<NodeId, ReceivedTerm>();
  /** By node: the last time at which it received or sent AppendEntries, or started. */
  readonly leaderContactMs = new Map<NodeId, number>();
  readonly crashes = new LastCrashes();
  /** By node: requests that it may still answer. */
  readonly requests = new Map<NodeId, OpenRequest[]>();
  /** True once a node has answered a request. Scripted peers send terms whatever the program does. */
  hasSeenAnswer = false;

  constructor(readonly adapter: RaftAdapter, readonly countsRequests: boolean) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, timeMs } = moment;
    this.crashes.observe(moment, observation);
    if (observation.kind === "crash") {
      this.received.delete(node);
      this.requests.delete(node);
    } else if (observation.kind === "start") this.leaderContactMs.set(node, timeMs);
    if (observation.kind !== "deliver" && observation.kind !== "send") return;
    const message = readRaft(this.adapter, observation.message);
    if (message === undefined) return;
    if (observation.kind === "deliver") this.receive(moment, observation.from, message);
    const violation = observation.kind === "send"
      ? this.checkTerm(moment, observation.to, message)
      : undefined;
    if (message.kind === "append") this.leaderContactMs.set(node, timeMs);
    return violation;
  }

  hasJudged(): boolean {
    return this.hasSeenAnswer;
  }

  private receive(moment: Moment, from: NodeId, { kind, term }: RaftMessage): void {
    const { node, step, timeMs, overdueMs = 0 } = moment;
    this.recordRequest(node, { from, kind, step, timeMs });
    if (step === 0) return;
    const mayIgnore = !this.countsRequests ||
      timeMs - Math.max(this.leaderContactMs.get(node) ?? 0, overdueMs) <= loyaltyMsMax;
    if (kind === "vote request" && mayIgnore) return;
    const received = this.received.get(node);
    if (received !== undefined && received.term >= term) return;
    this.received.set(node, { term, from, step, timeMs, isRequest: kind === "vote request" });
  }

  private recordRequest(
    node: NodeId,
    { from, kind, step, timeMs }:
      & Pick<RaftMessage, "kind">
      & Pick<OpenRequest, "from" | "step" | "timeMs">,
  ): void {
    if (kind !== "vote request" && kind !== "append") return;
    const answer = kind === "append" ? "append reply" : "vote";
    const ownTerm = this.sent.get(node)?.term ?? 0;
    const request = { from, answer, step, timeMs, ownTerm } as const;
    if (!this.requests.has(node)) this.requests.set(node, []);
    this.requests.get(node)!.push(request);
  }

  /**
   * Returns the requests that a reply may answer: the node had the reply's term when they arrived.
   * Removes the last of them.
   */
  private takeRequests(moment: Moment, to: NodeId, { kind, term }: RaftMessage): OpenRequest[] {
    const { node, timeMs, overdueMs = 0 } = moment;
    const openRequests = (this.requests.get(node) ?? [])
      .filter((request) => timeMs - Math.max(request.timeMs, overdueMs) <= answerMsMax);
    const fitting = openRequests.filter(({ from, answer, ownTerm }) =>
      from === to && answer === kind && ownTerm <= term
    );
    this.requests.set(node, openRequests.filter((request) => request !== fitting.at(-1)));
    return fitting;
  }

  private checkTerm(moment: Moment, to: NodeId, message: RaftMessage): Violation | undefined {
    const { kind, term } = message;
    const { node, step, timeMs, overdueMs = 0 } = moment;
    const isReply = kind === "vote" || kind === "append reply";
    const requests = isReply ? this.takeRequests(moment, to, message) : [];
    const isLate = requests.length > 0;
    this.hasSeenAnswer ||= isLate;
    const sent = this.sent.get(node);
    if (sent !== undefined && sent.term > term && !isLate) {
      const crash = this.crashes.describeCrashSince(node, sent.step);
      return {
        message: describeDecrease({ node, to, term, step, isReply }, sent, crash),
        steps: [sent.step, step],
        nodes: [node, to],
        otherSteps: this.crashes.listLastStep(node),
      };
    }
    const received = this.received.get(node);
    if (received !== undefined && received.term > term) {
      // A node may send its queued replies before it adopts the new term.
      const repliesAtOnce = received.step === step && received.from === to &&
        requests.every((request) => request.step === step);
      if (repliesAtOnce || timeMs - Math.max(received.timeMs, overdueMs) > answerMsMax) {
        return {
          message: describeIgnoredTerm({ node, to, term, step, isReply }, received),
          steps: received.step === step ? [step] : [received.step, step],
          nodes: [node, to, received.from],
        };
      }
    }
    // The term has survived the crash, so that cannot explain a lower one later.
    if (sent?.term === term) this.crashes.crashes.delete(node);
    if (sent === undefined || sent.term < term) this.sent.set(node, { term, step });
  }
}

/** A message with a term that is too low. */
interface LowTermMessage extends SentTerm {
  readonly node: NodeId;
  readonly to: NodeId;
  readonly isReply: boolean;
}

function describeDecrease(
  { node, to, term, step, isReply }: LowTermMessage,
  sent: SentTerm,
  crash: string | undefined,
): string {
  const before = `${node} was in term ${sent.term} at step ${sent.step}`;
  if (crash !== undefined) {
    return `${before} and ${crash}. At step ${step}, it was back in term ${term}: a node must ` +
      "remember its term after a crash.";
  }
  return isReply
    ? `${before}, but its reply to ${to} at step ${step} has term ${term}: a reply carries the ` +
      "sender's own term."
    : `${before}, and went back to term ${term} at step ${step}.`;
}

function describeIgnoredTerm(
  { node, to, term, step, isReply }: LowTermMessage,
  received: ReceivedTerm,
): string {
  const { from, isRequest } = received;
  const isSameStep = received.step === step;
  const actionText = isReply ? `replied to ${to} with term ${term}` : `acted in term ${term}`;
  const reactionText = isSameStep
    ? `and ${node} ${actionText}`
    : `and at step ${step}, ${node} still ${actionText}`;
  return isRequest
    ? `At step ${received.step}, ${from} asked ${node} for its vote in term ${received.term}, ` +
      `${reactionText}: a node adopts a higher term whether or not it grants its vote.`
    : `At step ${received.step}, ${node} received term ${received.term} from ${from}, ${reactionText}.`;
}
