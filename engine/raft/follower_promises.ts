import type { MonitorFactory } from "../suite.ts";
import type { Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { RAFT_CALLS } from "./awaited_calls.ts";
import { RAFT_ADAPTER } from "./raft_adapter.ts";
import { type Append, type RaftMessage, readRaft } from "./raft_message.ts";
import { RAFT_TIMING } from "./raft_timing.ts";

const CHECK_NAMES = [
  "consistency-check",
  "keeps-what-agrees",
  "keeps-its-log",
  "commits-what-it-knows",
  "rebuilds-what-is-committed",
  "up-to-date",
  "tells-own-log",
] as const;

type CheckName = typeof CHECK_NAMES[number];
type BrokenPromise = readonly [CheckName, Violation];
/** Returns the last index of a snapshot, if the observation shows that a node restores one. */
type RestoreReader = (observation: Observation) => number | undefined;

/**
 * Returns monitors, by the name of their check, that hold every node to what it has confirmed as a
 * follower: it keeps those entries, counts them in elections, and applies committed ones in time.
 * They need no scripted peers, but clocks must be accurate. Don't use them in a search.
 *
 * @param readRestoredIndex required if nodes take snapshots.
 */
export function followerPromises(
  readRestoredIndex?: RestoreReader,
): Record<string, MonitorFactory> {
  // All monitors of a run are created before it starts, so they can share one ledger.
  let ledger = new Ledger(readRestoredIndex);
  return Object.fromEntries(CHECK_NAMES.map((name) => [name, () => {
    if (ledger.observedCount > 0) ledger = new Ledger(readRestoredIndex);
    return new PromiseMonitor(ledger, name);
  }]));
}

class PromiseMonitor implements Monitor {
  readonly observedKinds = selectKinds("start", "send", "deliver", "fire", "apply", "note");
  #observedCount = 0;

  constructor(readonly ledger: Ledger, readonly name: CheckName) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { ledger } = this;
    if (++this.#observedCount > ledger.observedCount) ledger.observe(moment, observation);
    return ledger.broken?.[0] === this.name ? ledger.broken[1] : undefined;
  }

  hasJudged(): boolean {
    return this.ledger.judged.has(this.name);
  }
}

/** An entry that a node has confirmed to the leader of `leaderTerm`. */
interface Confirmed {
  readonly index: number;
  readonly term: number;
  readonly leaderTerm: number;
  readonly step: number;
}

interface Request {
  readonly from: NodeId;
  readonly message: RaftMessage;
  readonly step: number;
  readonly timeMs: number;
  /** The node's `held` entry when the request arrived. */
  readonly held: Confirmed | undefined;
}

class Follower {
  /** The requests that a reply may still answer, oldest first. */
  requests: Request[] = [];
  /** The last entry that it has confirmed, and that no later leader can have replaced. */
  held: Confirmed | undefined;
  /** The last entry that it has confirmed as committed. No leader may replace it. */
  committed: Confirmed | undefined;
  /** The highest term of a message that may have changed its log. */
  leaderTerm = 0;
  /** Step of the last AppendEntries that ended before `held`. */
  shorterStep = 0;
  startStep = 0;
  appliedIndex = 0;
  /** The highest index that it has ever applied, or received a snapshot of. */
  coveredIndex = 0;
  /** The newest commit, until the node has applied it. */
  due: { readonly index: number; readonly step: number; readonly timeMs: number } | undefined;
  /** The network decides how long a node takes that sends messages to itself. */
  isExempt = false;
}

/** Finds the first broken promise of a run. */
class Ledger {
  observedCount = 0;
  broken: BrokenPromise | undefined;
  /** The checks whose promise a node has had to keep. */
  readonly judged = new Set<CheckName>();
  readonly #followers = new Map<NodeId, Follower>();
  /** Indices at which some node has applied a command. A node may skip the others. */
  readonly #commandIndices = new Set<number>();

  constructor(readonly readRestoredIndex?: RestoreReader) {}

  observe(moment: Moment, observation: Observation): void {
    this.observedCount++;
    let follower = this.#followers.get(moment.node);
    if (follower === undefined) this.#followers.set(moment.node, follower = new Follower());
    if (!follower.isExempt) this.broken ??= this.#judge(follower, moment, observation);
  }

  #judge(follower: Follower, moment: Moment, seen: Observation): BrokenPromise | undefined {
    if (seen.kind === "send") {
      follower.isExempt = seen.to === moment.node;
      const message = readRaft(RAFT_ADAPTER, seen.message);
      return message && this.#checkSend(follower, moment, seen.to, message);
    }
    if (seen.kind === "deliver") receive(follower, moment, seen.from, seen.message);
    if (seen.kind === "deliver" || seen.kind === "fire") return this.#checkDue(follower, moment);
    if (seen.kind === "start") {
      const startStep = moment.step;
      Object.assign(follower, { requests: [], appliedIndex: 0, due: undefined, startStep });
    }
    if (seen.kind === "apply" && (seen.command ?? null) !== null) {
      this.#commandIndices.add(seen.index);
    }
    const index = seen.kind === "apply" ? seen.index : this.readRestoredIndex?.(seen) ?? 0;
    follower.appliedIndex = Math.max(follower.appliedIndex, index);
    follower.coveredIndex = Math.max(follower.coveredIndex, index);
    if (index >= (follower.due?.index ?? 0)) follower.due = undefined;
  }

  /** A node may reply late, so a reply shows only what is true of each request that it may answer. */
  #checkSend(
    follower: Follower,
    moment: Moment,
    to: NodeId,
    message: RaftMessage,
  ): BrokenPromise | undefined {
    if (message.kind === "append") return;
    const { held, startStep } = follower;
    if (message.kind === "vote request") {
      if (held === undefined) return;
      const name = startStep > held.step ? "keeps-its-log" : "tells-own-log";
      this.judged.add(name);
      if (!isBehind(message, held)) return;
      const action = `asked for votes with ${formatLogEnd(message)}`;
      return [name, describe(follower, moment, to, action, held)];
    }
    const open = takeRequests(follower, moment, to, message);
    if (open.length === 0) return;
    if (message.kind === "vote") {
      if (held !== undefined) this.judged.add("up-to-date");
      if (!message.granted || !open.every((each) => held && isBehind(each.message, held))) return;
      const action = `voted for ${to}, which had asked with ${formatLogEnd(open[0].message)}`;
      return ["up-to-date", describe(follower, moment, to, action, held!)];
    }
    // A node may refuse entries that begin inside its snapshot.
    const indexMin = this.readRestoredIndex === undefined ? 0 : follower.coveredIndex;
    const isBound = open.every((each) => mustAccept(each, message.term, indexMin));
    const name = isBound ? blameRefusal(follower, open[0]) : undefined;
    if (name !== undefined) this.judged.add(name);
    if (message.success) {
      confirm(follower, moment, open);
      if (follower.committed === undefined) return;
      this.judged.add("commits-what-it-knows");
      if (startStep > 0) this.judged.add("rebuilds-what-is-committed");
      return;
    }
    if (name === undefined) return;
    const { previousIndex, previousTerm } = open[0].message as Append;
    const action = `refused ${to}'s AppendEntries after entry ${previousIndex} of term ` +
      previousTerm;
    return [name, describe(follower, moment, to, action, open[0].held!)];
  }

  #checkDue(follower: Follower, moment: Moment): BrokenPromise | undefined {
    const { due, appliedIndex, coveredIndex, startStep } = follower;
    if (due === undefined || !isOverdue(due, moment)) return;
    follower.due = undefined;
    if (!this.#commandIndices.has(due.index)) return;
    const { node, step } = moment;
    const isRebuilding = startStep > 0 && appliedIndex < coveredIndex;
    return [isRebuilding ? "rebuilds-what-is-committed" : "commits-what-it-knows", {
      message:
        `At step ${due.step}, ${node} confirmed a message that commits entry ${due.index}. ` +
        `More than ${RAFT_TIMING.answerMsMax} ms later, at step ${step}, it had not applied it.`,
      steps: [due.step, step],
      nodes: [node],
      label: "entry not applied in time",
      idleNodes: [node],
      awaited: { ...RAFT_CALLS.apply(due.index), nodes: [node], sinceStep: due.step },
    }];
  }
}

/** The time for which a node was paused does not count. */
function isOverdue(since: { timeMs: number }, { timeMs, overdueMs = 0 }: Moment): boolean {
  return timeMs - Math.max(since.timeMs, overdueMs) > RAFT_TIMING.answerMsMax;
}

function receive(follower: Follower, moment: Moment, from: NodeId, data: unknown): void {
  const message = readRaft(RAFT_ADAPTER, data);
  if (message?.kind === "vote" || message?.kind === "append reply") return;
  const { held, requests } = follower;
  // A snapshot, or a message of the program's own, may replace entries too.
  if (message?.kind !== "vote request") {
    const term = readNumber(data, "term");
    follower.leaderTerm = Math.max(follower.leaderTerm, term);
    follower.coveredIndex = Math.max(follower.coveredIndex, readNumber(data, "lastIncludedIndex"));
    const followsHeld = message?.previousIndex === held?.index &&
      message?.previousTerm === held?.term;
    if (held && !followsHeld && term > held.leaderTerm) follower.held = follower.committed;
    if (held && message && endOf(message) < held.index) follower.shorterStep = moment.step;
  }
  if (message === undefined) return;
  while (requests.length > 0 && isOverdue(requests[0], moment)) requests.shift();
  requests.push({ from, message, step: moment.step, timeMs: moment.timeMs, held: follower.held });
}

/** Returns 0 for anything but a number, since a program may send any data. */
function readNumber(data: unknown, field: string): number {
  const value = Object(data)[field];
  return Number.isFinite(value) ? value : 0;
}

function endOf({ previousIndex, entries }: Append): number {
  return previousIndex + entries.length;
}

/** Returns the requests that a reply may answer. Forgets one that it answers for certain. */
function takeRequests(
  { requests }: Follower,
  { step }: Moment,
  to: NodeId,
  reply: Extract<RaftMessage, { kind: "vote" | "append reply" }>,
): Request[] {
  const kind = reply.kind === "vote" ? "vote request" : "append";
  const open = requests.filter(({ from, message }) => from === to && message.kind === kind);
  if (open.length === 1 && open[0].step === step) requests.pop();
  // Only a refusal can answer a request of an older term.
  const isRefusal = reply.kind === "vote" ? !reply.granted : !reply.success;
  return isRefusal ? open : open.filter(({ message }) => message.term === reply.term);
}

/** An entry counts only in the elections after the term in which it was confirmed. */
function isBehind(request: RaftMessage, held: Confirmed): boolean {
  return request.kind === "vote request" && request.term > held.leaderTerm &&
    (request.lastTerm! - held.term || request.lastIndex! - held.index) < 0;
}

function mustAccept({ message, held }: Request, replyTerm: number, indexMin: number): boolean {
  const { term, previousIndex, previousTerm } = message as Append;
  if (held === undefined || term !== replyTerm || previousIndex < indexMin) return false;
  if (previousIndex === held.index) return previousTerm === held.term;
  return term === held.leaderTerm && previousIndex < held.index;
}

/** Returns the check that fails if a node refuses a request that it must accept. */
function blameRefusal({ startStep, shorterStep }: Follower, { held, step }: Request): CheckName {
  if (startStep > held!.step) return "keeps-its-log";
  const mayHaveCut = shorterStep > held!.step && shorterStep < step;
  return mayHaveCut ? "keeps-what-agrees" : "consistency-check";
}

function confirm(follower: Follower, { step, timeMs }: Moment, open: readonly Request[]): void {
  let shortest = open[0].message as Append;
  let commitIndex = Infinity;
  for (const request of open) {
    const append = request.message as Append;
    if (endOf(append) < endOf(shortest)) shortest = append;
    commitIndex = Math.min(commitIndex, readNumber(append, "leaderCommit"), endOf(append));
  }
  const { term: leaderTerm, previousIndex, previousTerm, entries } = shortest;
  const entryAt = (index: number): Confirmed => {
    const term = index === previousIndex ? previousTerm : entries[index - previousIndex - 1]?.term;
    return { index, term, leaderTerm, step };
  };
  if (commitIndex >= previousIndex && commitIndex > (follower.committed?.index ?? 0)) {
    follower.committed = entryAt(commitIndex);
  }
  if (leaderTerm === follower.leaderTerm && endOf(shortest) >= (follower.held?.index ?? 1)) {
    follower.held = entryAt(endOf(shortest));
  }
  // A program that sets its timer again at each commit applies only after the last one.
  if (commitIndex > Math.max(follower.appliedIndex, follower.due?.index ?? 0)) {
    follower.due = { index: commitIndex, step, timeMs };
  }
}

function formatLogEnd(request: RaftMessage): string {
  const { lastIndex, lastTerm } = request as Extract<RaftMessage, { kind: "vote request" }>;
  return `lastLogIndex ${lastIndex} and lastLogTerm ${lastTerm}`;
}

function describe(
  { startStep }: Follower,
  { node, step }: Moment,
  peer: NodeId,
  action: string,
  held: Confirmed,
): Violation {
  const hasRestarted = startStep > held.step;
  return {
    message:
      `At step ${step}, ${node} ${action}. But at step ${held.step}, ${node} had confirmed ` +
      `entry ${held.index} of term ${held.term}, which no leader has replaced.` +
      (hasRestarted ? ` ${node} restarted at step ${startStep}.` : ""),
    steps: [held.step, ...hasRestarted && startStep < step ? [startStep] : [], step],
    nodes: [node, peer],
  };
}
