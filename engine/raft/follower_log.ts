import type { Command, Data, Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { RAFT_CALLS } from "./awaited_calls.ts";
import { formatCommand, observedText } from "../monitors/canonical_text.ts";
import { type FollowerRule, FollowerRules, type ReceivedAppend } from "./follower_rules.ts";
import { judgeEachCalm } from "./judge_each_calm.ts";
import { LastCrashes } from "./last_crashes.ts";
import { type Append, type RaftAdapter, type RaftEntry, readRaft } from "./raft_message.ts";
import { RAFT_TIMING } from "./raft_timing.ts";

/** A requirement for followers. Each has its own check. */
export type FollowerAspect =
  /**
   * The follower accepts entries exactly if its log has the entry before them and the leader's term
   * is current.
   */
  | "answers"
  /** A part of "answers". After a wrong answer that breaks another rule, the run proves nothing. */
  | FollowerRule
  /** The follower applies exactly the entries that leaders have announced as committed. */
  | "applies";

/**
 * Checks one follower among scripted peers, which send only messages that a real cluster could
 * send. Its log is then known exactly, and can be compared with its replies and the entries it
 * applies (Raft, figure 2, "AppendEntries RPC", receiver's steps 1 to 5).
 *
 * Correct programs differ, so these cases are left open. A conflicting entry may be deleted at
 * once, or only when it is overwritten. If a crash interrupts a handler, its changes may be lost or
 * kept. A follower may know of more committed entries than the last message says, from earlier
 * messages of the same leader. And it may reply late, within `answerMsMax`: if another message
 * arrives in between, the reply may belong to either, and the follower may have read only one.
 */
export function followerLog(
  adapter: RaftAdapter,
  node: NodeId,
  aspect: FollowerAspect,
): Monitor {
  const monitor = new FollowerLog(adapter, node, aspect);
  return aspect === "applies" ? judgeEachCalm(monitor) : monitor;
}

interface KnownEntry {
  readonly term: number;
  /** The entry's command as text. Undefined if only its term is known. */
  readonly command: string | undefined;
  /** Body of the client's command, if the entry holds a whole command. */
  readonly body: string | undefined;
  readonly step: number;
  /** False if the log may have lost the entry, or may not have it yet. */
  readonly isSure: boolean;
}

interface Receipt {
  /** A follower confirms an entry by accepting a message that begins after it. */
  readonly verb: "received" | "accepted" | "confirmed";
  readonly step: number;
}

interface UnansweredAppend {
  readonly from: NodeId;
  readonly append: Append;
  readonly step: number;
  readonly timeMs: number;
  /**
   * True if the follower must accept the message, false if it must refuse it. Undefined if both are
   * correct.
   */
  readonly expected: boolean | undefined;
  readonly isFromOldLeader: boolean;
  /** Why the other answer would be wrong, as a clause for the violation's message. */
  readonly because: string;
  /** The step to which that clause refers. */
  readonly becauseStep: number;
  /** State of the log before the request. */
  readonly before: Pick<FollowerLog, "log" | "mustCommit" | "deletedEntries">;
}

/** The highest commit index that the follower has received. */
interface Commitment {
  readonly index: number;
  readonly from: NodeId;
  readonly step: number;
  readonly timeMs: number;
}

const NOTHING_COMMITTED: Commitment = { index: 0, from: "", step: 0, timeMs: 0 };
const NO_MISTAKE: Violation = { message: "", steps: [] };

class FollowerLog implements Monitor {
  /** Entries by index; index 1 comes first. */
  log: readonly KnownEntry[] = [];
  /**
   * Highest term that the follower has received. It may have ignored that message, or lost the term
   * in a crash.
   */
  receivedTerm = 0;
  /** The highest term that the follower has sent, and the step at which it first did. */
  sent = { term: 0, step: 0 };
  /** The part of the follower's log that is known to match the log of a term's leader. */
  verifiedPrefix = { term: 0, index: 0 };
  /** The highest index that the follower may apply. */
  applyIndexMax = 0;
  /**
   * The highest commit index up to which the follower must apply entries, and the message that
   * announced it.
   */
  mustCommit = NOTHING_COMMITTED;
  /**
   * The committed entries as of the last crash inside a handler. The follower may have lost some of
   * them, but must not apply others in their place.
   */
  committedBeforeCrash: readonly KnownEntry[] = [];
  /** Index of the last entry that the follower has applied. */
  lastApplied = 0;
  /** The last AppendEntries that the follower has not answered yet. */
  unansweredAppend: UnansweredAppend | undefined;
  /**
   * True after the follower had several unanswered messages: replies can then no longer be matched
   * with certainty.
   */
  hasAmbiguousReplies = false;
  calm = CalmPeriod.NONE;
  /** True after a mistake for another check to report, which leaves the follower's log unknown. */
  hasOtherMistake = false;
  readonly rules = new FollowerRules();
  readonly crashes = new LastCrashes();
  /**
   * True once the follower has applied an entry, or given an answer, that `aspect` is about. Stays
   * false in a search, where it would multiply the states.
   */
  hasSeenAspect = false;
  // The next fields are only used in the messages of violations. They do not change in a search,
  // which has no step numbers.
  /** The entries that the follower last had to delete, and the step. */
  deletedEntries = { from: 0, to: 0, step: 0 };
  /** The highest commit index that the follower has received, in any message. */
  receivedCommitIndex = 0;
  /** The messages that the follower has answered with success. */
  readonly acceptedAppends: ReceivedAppend[] = [];
  /** The last message that the follower refused by mistake: when it arrived, and what was wrong. */
  wrongRefusal = { step: 0, mistake: NO_MISTAKE };
  /** The last message with entries that the follower accepted by mistake. */
  wrongAcceptance = { step: 0, lastIndex: 0, mistake: NO_MISTAKE };

  constructor(
    readonly adapter: RaftAdapter,
    readonly node: NodeId,
    readonly aspect: FollowerAspect,
  ) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    this.calm = moment.calm;
    if (moment.node !== this.node || this.hasOtherMistake) return;
    this.crashes.observe(moment, observation);
    switch (observation.kind) {
      case "deliver":
        return this.receive(moment, observation.from, observation.message);
      case "send":
        return this.checkAnswer(moment.step, observation.to, observation.message);
      case "apply":
        return this.checkApply(moment.step, observation.index, observation.command);
      case "crash":
        return this.recordCrash();
    }
  }

  finish(): Violation | undefined {
    const { index, from, step, timeMs } = this.unansweredAppend?.before.mustCommit ??
      this.mustCommit;
    if (this.aspect !== "applies" || this.hasOtherMistake || this.lastApplied >= index) return;
    if (this.calm.countMs(timeMs) < RAFT_TIMING.answerMsMax) return;
    if (step > 0 && this.wrongRefusal.step === step) {
      const { mistake } = this.wrongRefusal;
      const message = `${mistake.message} So it never applied entry ${index}, which that ` +
        "message commits.";
      return { message, steps: [step], ...listMentions(mistake), label: "wrongly refused" };
    }
    return {
      message: `${from} told ${this.node} at step ${step} that entry ${index} is committed, but ` +
        `${this.node} never applied it.`,
      steps: [step],
      nodes: [from, this.node],
      label: "entry never applied",
      idleNodes: [this.node],
      awaited: { ...RAFT_CALLS.apply(index), nodes: [this.node], sinceStep: step },
    };
  }

  hasJudged(): boolean {
    return this.hasSeenAspect;
  }

  private receive(moment: Moment, from: NodeId, data: unknown): undefined {
    if (this.unansweredAppend !== undefined) this.stopWaiting(this.unansweredAppend, moment.timeMs);
    const message = readRaft(this.adapter, data);
    if (message === undefined) return;
    const mayBeStale = message.term < this.receivedTerm;
    this.receivedTerm = Math.max(this.receivedTerm, message.term);
    if (message.kind !== "append") return;
    if (moment.step > 0) {
      this.receivedCommitIndex = Math.max(this.receivedCommitIndex, message.leaderCommit ?? 0);
    }
    const { sent } = this;
    if (message.term < sent.term) {
      const because = `but it was in term ${sent.term} at step ${sent.step}${
        this.crashSince(sent.step)
      }`;
      const { step, timeMs } = moment;
      const before = this.captureState();
      this.unansweredAppend = {
        from,
        append: message,
        step,
        timeMs,
        expected: false,
        isFromOldLeader: true,
        because,
        becauseStep: sent.step,
        before,
      };
    } else this.predictAnswer(moment, from, message, mayBeStale);
    const received = this.unansweredAppend!;
    this.rules.record(toReceivedAppend(received), received.before.log.length);
  }

  /**
   * Stops waiting for the answer to a message, since a newer one has arrived. The follower may or
   * may not have read the older one, and may still answer it.
   */
  private stopWaiting({ before, timeMs }: UnansweredAppend, nowMs: number): undefined {
    this.log = mergeUncertainLogs(before.log, this.log);
    this.mustCommit = before.mustCommit;
    this.unansweredAppend = undefined;
    if (nowMs - timeMs < RAFT_TIMING.answerMsMax) this.hasAmbiguousReplies = true;
  }

  private predictAnswer(
    { step, timeMs }: Moment,
    from: NodeId,
    append: Append,
    mayBeStale: boolean,
  ): void {
    const { previousIndex, previousTerm } = append;
    const before = this.log[previousIndex - 1];
    const hasPreviousEntry = previousIndex === 0 || before?.term === previousTerm;
    const isSure = before === undefined
      ? previousIndex > 0 || !mayBeStale
      : before.isSure && !mayBeStale;
    const receipt = before && this.findReceipt(previousIndex, before);
    const because = receipt === undefined
      ? this.explainMissing(previousIndex)
      : `but the entry ${previousIndex} that it ${receipt.verb} at step ${receipt.step} has term ${before.term}`;
    const expected = isSure ? hasPreviousEntry : undefined;
    this.unansweredAppend = {
      from,
      append,
      step,
      timeMs,
      expected,
      isFromOldLeader: false,
      because,
      becauseStep: (receipt ?? this.deletedEntries).step,
      before: this.captureState(),
    };
    if (expected) this.storeEntries(this.unansweredAppend);
    else if (isSure) this.markUncertain(previousIndex);
    else this.expectEither(append);
  }

  /** Returns how the follower first showed that it has an entry. It may not have done so. */
  private findReceipt(index: number, entry: KnownEntry): Receipt {
    const accepted = this.acceptedAppends.find(({ step, lastIndex }) =>
      step >= entry.step && lastIndex >= index
    );
    if (accepted === undefined) return { verb: "received", step: entry.step };
    return { verb: accepted.previousIndex < index ? "accepted" : "confirmed", step: accepted.step };
  }

  private explainMissing(index: number): string {
    const { from, to, step } = this.deletedEntries;
    return index >= from && index <= to
      ? `but it had to delete entry ${index} at step ${step}${this.crashSince(step)}`
      : `but its log should not have an entry ${index}`;
  }

  /** Returns " and crashed at step 3", or nothing. */
  private crashSince(step: number): string {
    const crash = this.crashes.describeCrashSince(this.node, step);
    return crash === undefined ? "" : ` and ${crash}`;
  }

  private captureState(): UnansweredAppend["before"] {
    return { log: this.log, mustCommit: this.mustCommit, deletedEntries: this.deletedEntries };
  }

  /** Allows both answers to a message: the follower may or may not store its entries. */
  private expectEither({ previousIndex, entries, leaderCommit = 0 }: Append): void {
    this.markUncertain(previousIndex);
    const log = [...this.log];
    entries.forEach((entry, place) => {
      log[previousIndex + place] ??= { ...toKnownEntry(entry, 0), isSure: false };
    });
    this.log = log;
    const end = previousIndex + entries.length;
    this.applyIndexMax = Math.max(this.applyIndexMax, Math.min(leaderCommit, end));
  }

  private storeEntries({ step, timeMs, from, append }: UnansweredAppend): void {
    const { term, previousIndex, previousTerm, entries, leaderCommit = 0 } = append;
    const log = [...this.log];
    if (previousIndex > 0) learnTerm(log, previousIndex, { term: previousTerm }, step);
    entries.forEach((entry, place) => learnTerm(log, previousIndex + place + 1, entry, step));
    const firstConflict = this.log.findIndex(({ term }, place) => log[place]?.term !== term);
    if (firstConflict >= 0 && step > 0) {
      this.deletedEntries = { from: firstConflict + 1, to: this.log.length, step };
    }
    this.log = log;
    const end = previousIndex + entries.length;
    const known = this.verifiedPrefix.term === term ? this.verifiedPrefix.index : 0;
    this.verifiedPrefix = { term, index: Math.max(known, end) };
    this.applyIndexMax = Math.max(
      this.applyIndexMax,
      Math.min(leaderCommit, this.verifiedPrefix.index),
    );
    const index = Math.min(leaderCommit, end);
    if (index > this.mustCommit.index) this.mustCommit = { index, from, step, timeMs };
  }

  /**
   * Marks entries as uncertain: those that conflict with the leader's log may be removed at once.
   */
  private markUncertain(fromIndex: number): void {
    this.log = this.log.map((held, place) =>
      place < fromIndex - 1 ? held : { ...held, isSure: false }
    );
  }

  private checkAnswer(step: number, to: NodeId, data: unknown): Violation | undefined {
    const message = readRaft(this.adapter, data);
    if (message === undefined) return;
    if (message.term > this.sent.term) this.sent = { term: message.term, step };
    const { unansweredAppend } = this;
    if (message.kind !== "append reply" || unansweredAppend?.from !== to) return;
    if (this.hasAmbiguousReplies) {
      return this.stopWaiting(unansweredAppend, unansweredAppend.timeMs);
    }
    this.unansweredAppend = undefined;
    const { expected, append, because } = unansweredAppend;
    if (message.success && step > 0) this.acceptedAppends.push(toReceivedAppend(unansweredAppend));
    if (expected === undefined && message.success) this.storeEntries(unansweredAppend);
    const hasLaterTerm = !message.success && message.term > append.term;
    if (hasLaterTerm && expected !== false) return this.forgetAppend(unansweredAppend);
    if (expected === undefined) return;
    this.hasSeenAspect ||= step > 0 && this.isOwnAspect(unansweredAppend);
    if (expected === message.success) return;
    const position = append.previousIndex === 0
      ? "from the beginning of the log"
      : `after entry ${append.previousIndex} of term ${append.previousTerm}`;
    const appendText = `${to}'s AppendEntries ${position}`;
    const mistake = expected ? this.reportRefusal(step, appendText, unansweredAppend) : {
      message: `At step ${step}, ${this.node} accepted ${appendText}, ${because}.`,
      steps: [step],
      nodes: [this.node, to],
      otherSteps: [unansweredAppend.becauseStep, ...this.crashes.listLastStep(this.node)],
    };
    return this.judgeMistake(mistake, step, unansweredAppend);
  }

  /** Returns a wrong answer if it belongs to this monitor's aspect. */
  private judgeMistake(
    mistake: Violation,
    step: number,
    answered: UnansweredAppend,
  ): Violation | undefined {
    if (this.isOwnAspect(answered)) return mistake;
    const { expected, append: { previousIndex, entries }, isFromOldLeader } = answered;
    this.hasOtherMistake = this.aspect !== "applies" || isFromOldLeader;
    if (step === 0) return;
    if (expected) this.wrongRefusal = { step: answered.step, mistake };
    else if (entries.length > 0) {
      this.wrongAcceptance = { step, lastIndex: previousIndex + entries.length, mistake };
    }
  }

  private isOwnAspect(answered: UnansweredAppend): boolean {
    return this.aspect === "answers" || this.aspect === this.blame(answered);
  }

  private blame(answered: UnansweredAppend): FollowerRule {
    const { expected, append: { previousIndex }, before } = answered;
    const received = toReceivedAppend(answered);
    if (!expected) return this.rules.blameAcceptance(received, before.deletedEntries);
    const storedStep = before.log[previousIndex - 1]?.step;
    return this.rules.blameRefusal(received, storedStep, before.deletedEntries);
  }

  /**
   * Reports that the follower refused a message although it had the preceding entry, or needed
   * none.
   */
  private reportRefusal(
    step: number,
    what: string,
    { from, append, before }: UnansweredAppend,
  ): Violation {
    const refusalText = `At step ${step}, ${this.node} refused ${what}`;
    const held = before.log[append.previousIndex - 1];
    if (held === undefined) {
      return {
        message: `${refusalText}, which every log can accept.`,
        steps: [step],
        nodes: [this.node, from],
      };
    }
    const receipt = this.findReceipt(append.previousIndex, held);
    const receiptText = `had ${receipt.verb} that entry at step ${receipt.step}`;
    const mentions = { steps: [receipt.step, step], nodes: [this.node, from] };
    if (receipt.verb === "received") {
      const message =
        `${refusalText}. It ${receiptText}, in a message that it should have accepted.`;
      return { message, ...mentions };
    }
    const crash = this.crashSince(receipt.step);
    const shorter = this.rules.findShorterAppend(append.previousIndex, receipt.step);
    const shorterText = shorter && `shorter AppendEntries at step ${shorter.step}`;
    const otherSteps = shorter ? [shorter.step] : [];
    if (crash === "") {
      const rule = shorter ? ` The ${shorterText} must not remove it.` : "";
      return {
        message: `${refusalText}, although it ${receiptText}.${rule}`,
        ...mentions,
        otherSteps,
      };
    }
    const rule = shorter
      ? `neither the crash nor the ${shorterText} may remove it.`
      : this.describeCrashRule(receipt.step);
    return {
      message: `${refusalText}. It ${receiptText}${crash}: ${rule}`,
      ...mentions,
      otherSteps: [...this.crashes.listLastStep(this.node), ...otherSteps],
    };
  }

  private describeCrashRule(acceptedStep: number): string {
    return this.crashes.crashes.get(this.node)?.step === acceptedStep
      ? "a follower saves an entry before it accepts it."
      : "after a crash, a follower must still have it, with its term.";
  }

  /**
   * Restores the expected log from before a message that the follower refused with a later term.
   * That is a correct refusal: the follower may know this term without having sent it, for example
   * from before a crash.
   */
  private forgetAppend({ append, before }: UnansweredAppend): undefined {
    this.mustCommit = before.mustCommit;
    this.log = before.log;
    this.markUncertain(append.previousIndex + 1);
  }

  private checkApply(step: number, index: number, command: unknown): Violation | undefined {
    this.lastApplied = Math.max(this.lastApplied, index);
    if (this.aspect !== "applies") return;
    this.hasSeenAspect ||= step > 0;
    // An old leader's commits are real. The mistake is to listen to that leader.
    const { isFromOldLeader, append } = this.unansweredAppend ?? {};
    this.hasOtherMistake = isFromOldLeader === true && index <= (append?.leaderCommit ?? 0);
    if (this.hasOtherMistake) return;
    const applied = `${this.node} applied entry ${index} at step ${step}`;
    const { wrongAcceptance: acceptance } = this;
    if (index > this.applyIndexMax && this.log.length < index && index <= acceptance.lastIndex) {
      return {
        message:
          `${acceptance.mistake.message} So at step ${step}, it applied entry ${index}, which it ` +
          "should not have had.",
        steps: [acceptance.step, step],
        ...listMentions(acceptance.mistake),
      };
    }
    if (index > this.applyIndexMax) {
      const because = index > this.receivedCommitIndex
        ? "no leader had told it that this entry is committed"
        : "could not know that it was committed: leaderCommit counts only in a message that " +
          "the follower must accept, and up to the last entry that it contains or checks (prevLogIndex)";
      return { message: `${applied}, but ${because}.`, steps: [step], nodes: [this.node] };
    }
    const isAccepted = this.log[index - 1]?.isSure;
    const held = (isAccepted ? this.log : this.committedBeforeCrash)[index - 1];
    const text = observedText(command);
    if (held?.command === undefined || !held.isSure) return;
    if (text === held.command || text === held.body) return;
    const entry = isAccepted ? "entry" : "committed entry";
    return {
      message: `${applied} as ${formatCommand(text)}, but the ${entry} that it received there ` +
        `at step ${held.step} is ${formatCommand(held.command)}.`,
      steps: [held.step, step],
      nodes: [this.node],
    };
  }

  private recordCrash(): undefined {
    // Keep `applyIndexMax`: committed entries stay committed, and the node may have saved its commit
    // index.
    this.rules.hasCrashed = true;
    this.lastApplied = 0;
    this.mustCommit = NOTHING_COMMITTED;
    this.hasAmbiguousReplies = false;
    this.verifiedPrefix = { term: 0, index: 0 };
    if (this.unansweredAppend !== undefined) {
      this.committedBeforeCrash = this.log.slice(0, this.applyIndexMax);
      this.log = mergeUncertainLogs(this.unansweredAppend.before.log, this.log);
    }
    this.unansweredAppend = undefined;
  }
}

/**
 * Records the term of the entry at an index. If the term differs from the known one, that entry and
 * all after it are gone. Terms in a log never decrease, so uncertain later entries of a lower term
 * are gone, too.
 */
function learnTerm(
  log: KnownEntry[],
  index: number,
  entry: { readonly term: number; readonly command?: Data },
  step: number,
): void {
  const known = log[index - 1];
  if (known?.term === entry.term) {
    const held = "command" in entry && !known.isSure
      ? toKnownEntry(entry as RaftEntry, step)
      : known;
    let end = index;
    while (end < log.length && (log[end].isSure || !(log[end].term < entry.term))) end++;
    log.splice(end);
    log.splice(index - 1, 1, { ...held, isSure: true });
    return;
  }
  const held = "command" in entry
    ? toKnownEntry(entry as RaftEntry, step)
    : { term: entry.term, command: undefined, body: undefined, step, isSure: true };
  log.splice(index - 1, Infinity, held);
}

/** Combines the logs before and after a handler that may not have run completely. */
function mergeUncertainLogs(
  before: readonly KnownEntry[],
  after: readonly KnownEntry[],
): KnownEntry[] {
  const longer = before.length > after.length ? before : after;
  return longer.map((held, place) => {
    const isSame = before[place]?.term === after[place]?.term;
    return { ...held, isSure: isSame && before[place].isSure && after[place].isSure };
  });
}

function toReceivedAppend(
  { step, append, isFromOldLeader, expected }: UnansweredAppend,
): ReceivedAppend {
  const { previousIndex, entries } = append;
  const lastIndex = previousIndex + entries.length;
  return { step, previousIndex, lastIndex, isFromOldLeader, expected };
}

function toKnownEntry({ term, command }: RaftEntry, step: number): KnownEntry {
  const body = observedText((command as Partial<Command> | null | undefined)?.body);
  return { term, command: observedText(command), body, step, isSure: true };
}

/** Returns what an earlier mistake names, for a violation that quotes its message. */
function listMentions(
  { nodes, steps, otherSteps = [] }: Violation,
): Pick<Violation, "nodes" | "otherSteps"> {
  return { nodes, otherSteps: [...steps, ...otherSteps] };
}
