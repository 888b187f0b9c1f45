/**
 * Finds where a stalled log is stuck, from messages alone. Each fact holds until the end of the run,
 * so it also fits a leader that acts late: in a batch, or with its next heartbeat.
 */
import { formatValue, observedText } from "../monitors/canonical_text.ts";
import { formatMs } from "../monitors/format_ms.ts";
import type { Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { isDone } from "./answer_after_apply.ts";
import { RAFT_ADAPTER } from "./raft_adapter.ts";
import { readRaft } from "./raft_message.ts";
import { RAFT_TIMING } from "./raft_timing.ts";
import { isSentSnapshot, type Reign, ReignLog, type Request, type Transfer } from "./reign_log.ts";
import {
  formatSubmitted,
  recordCommand,
  type SubmittedCommands,
  submittedIds,
} from "./submitted_commands.ts";

export const REFUSAL_LABEL = "refused again and again";
/** A vote that only comes after this many requests is no part of the usual election. */
const FIRST_BALLOTS_COUNT = 20;

/** The first sentence of a finding, and what it changes about the stall. */
type BrokenLink = Omit<Violation, "steps">;

interface Apply extends Moment {
  readonly index: number;
  readonly text: string;
  /** The clients' commands that it can be. */
  readonly ids: readonly string[];
}

/**
 * Lets a stall begin with its broken link, if it has one. The stall must have `nodes` and `awaited`.
 *
 * @param waitText the rest of the finding in that case: how long the check has waited.
 */
export function withBrokenLink(stall: Violation, waitText: string): Violation {
  const linked: LinkedStall = { ...stall, waitText, investigate };
  return linked;
}

interface LinkedStall extends Violation {
  readonly waitText: string;
}

/** This is no closure, so that equal runs have equal violations. */
function investigate(stall: Violation): Monitor {
  return new LinkFinder(stall as LinkedStall);
}

/** Returns the `waitText` of a check that sends its commands after a recovery. */
export function describeRecovery(healedStep: number, afterMs: number, withinMs: number): string {
  return `There were no faults after step ${healedStep}. The cluster had ${formatMs(afterMs)} to ` +
    `recover, and then ${formatMs(withinMs)} for a new command.`;
}

class LinkFinder implements Monitor {
  readonly #reigns = new ReignLog();
  readonly #submitted: SubmittedCommands = new Map();
  readonly #commands: Moment[] = [];
  readonly #applies: Apply[] = [];
  readonly #doneIds = new Set<unknown>();
  /** The votes, and the requests for them, that arrive while the check waits. */
  readonly #ballots: (Moment & { from: NodeId; noun: string; term: number })[] = [];
  /** The last AppendEntries that any node has sent, even a malformed one. */
  #lastAppend = { step: 0, term: 0 };
  #endMs = 0;

  constructor(readonly stall: LinkedStall) {}

  observe(moment: Moment, observation: Observation): undefined {
    this.#reigns.observe(moment, observation);
    this.#endMs = moment.timeMs;
    if (observation.kind === "reply" && isDone(observation.result)) {
      this.#doneIds.add(observation.id);
    } else if (observation.kind === "command") {
      recordCommand(this.#submitted, observation.command);
      this.#commands.push({ ...moment });
    } else if (observation.kind === "send") {
      const { type, term } = Object(observation.message);
      if (type === "AppendEntries") this.#lastAppend = { step: moment.step, term };
    } else if (observation.kind === "deliver" && moment.step > this.stall.awaited!.sinceStep) {
      const message = readRaft(RAFT_ADAPTER, observation.message);
      if (message?.kind === "vote request" || (message?.kind === "vote" && message.granted)) {
        const { kind: noun, term } = message;
        this.#ballots.push({ ...moment, from: observation.from, noun, term });
      }
    } else if (observation.kind === "apply") {
      const { index, command } = observation;
      const ids = submittedIds(this.#submitted, command);
      this.#applies.push({ ...moment, index, text: observedText(command), ids });
    }
  }

  finish(): Violation | undefined {
    const link = this.#findLink();
    if (link === undefined) return undefined;
    return {
      ...this.stall,
      ...link,
      message: `${link.message} ${this.stall.waitText}`,
      nodes: [...this.stall.nodes!, ...link.nodes!],
      otherSteps: link.otherSteps ?? link.stuckSteps,
    };
  }

  #findLink(): BrokenLink | undefined {
    const { flags, messageType } = this.stall.awaited!;
    if (flags?.ok) return this.#findUnanswered();
    const reign = this.#reigns.findLastReign();
    const isLeading = reign !== undefined && this.stall.nodes!.includes(reign.leader) &&
      [...reign.requests, ...reign.transfers.filter(isSentSnapshot)].some((sent) =>
        this.#isRecent(sent)
      );
    const repeated = isLeading ? this.#findRepeatedSnapshot(reign) : undefined;
    if (messageType === "AppendEntries") return repeated ?? this.#findUnelected();
    // A flood of refusals ends its run early, before the leader's time for anything else is up.
    if (this.stall.label === REFUSAL_LABEL) return isLeading ? this.#findRefused(reign) : undefined;
    const conflict = this.#findConflict();
    if (conflict !== undefined || !isLeading) return conflict;
    return this.#findRefused(reign) ?? repeated ?? this.#findUnsent(reign) ??
      this.#findUnannounced(reign);
  }

  #isRecent({ timeMs }: Moment): boolean {
    return this.#endMs - timeMs <= RAFT_TIMING.electionMsMax;
  }

  #isIdle(node: NodeId): boolean {
    const { idleNodes = [], awaited } = this.stall;
    return idleNodes.length === 0 || [...idleNodes, ...awaited!.nodes].includes(node);
  }

  /** A node applies another command in place of the awaited one. */
  #findConflict(): BrokenLink | undefined {
    const { sinceStep, target = 0 } = this.stall.awaited!;
    // Earlier entries may differ in a program whose stage has not dealt with conflicts yet.
    const awaited = this.#applies.filter(({ step, index }) =>
      step >= sinceStep && index >= +target
    );
    const describe = ({ node, step, index, text, ids }: Apply): string => {
      const command = ids.length === 1
        ? formatSubmitted(this.#submitted, ids[0])
        : formatValue(text);
      return `${node} applied ${command} as entry ${index} at step ${step}`;
    };
    for (const applies of Map.groupBy(awaited, ({ index }) => index).values()) {
      const [one] = applies.filter(({ node }) => this.#isIdle(node)).concat(applies);
      const other = applies.find(({ text }) => text !== one.text);
      if (other === undefined) continue;
      return {
        message: `${describe(one)}, but ${describe(other)}.`,
        nodes: [one.node, other.node],
        otherSteps: [one.step, other.step],
        stuckSteps: [one.step],
        label: "another command applied",
        underlyingCheck: "state-machine-safety",
      };
    }
  }

  /** Nodes stand for election in vain. Messages cannot tell whether one of them thinks that it won. */
  #findUnelected(): BrokenLink | undefined {
    const early = this.#ballots.filter(({ term }) => term > this.#lastAppend.term)
      .slice(0, FIRST_BALLOTS_COUNT);
    const { step = 0, node = "", from = "", noun } = early.find(({ noun }) => noun === "vote") ??
      early[0] ?? {};
    if (step <= this.#lastAppend.step) return undefined;
    const message = `At step ${step}, ${node} got ${from}'s ${noun}, but no node went on to send ` +
      "AppendEntries.";
    return { message, nodes: [node, from], stuckSteps: [step] };
  }

  /** A follower refuses a position that it has never accepted, and the leader does not go back. */
  #findRefused({ leader, requests, answers, transfers }: Reign): BrokenLink | undefined {
    for (const [follower, own] of Map.groupBy(answers, ({ request }) => request.to)) {
      // The leader's own copy can only wait for a follower if no other one accepts entries.
      const lastYes = (this.#isIdle(leader) ? answers : own).findLast(({ success }) => success);
      const later = own.filter(({ step }) => step > (lastYes?.step ?? 0));
      const lowest = later.reduce(
        (low, { request }) => Math.min(low, request.previousIndex),
        Infinity,
      );
      const refusal = later.find(({ request }) => request.previousIndex === lowest);
      if (!this.#isIdle(follower) || refusal === undefined || lowest === 0) continue;
      const { step } = refusal;
      const tries = requests.filter((each) => each.to === follower && each.step >= step);
      const goesBack = tries.some(({ previousIndex }) => previousIndex < lowest) ||
        transfers.filter(isSentSnapshot).some((each) =>
          each.follower === follower && each.step >= step
        );
      const hadIt = own.some(({ success, request }) => success && findEnd(request) >= lowest);
      if (tries.length < 2 || goesBack || hadIt) continue;
      const message = `At step ${step}, ${leader} learned that ${follower} had refused to append ` +
        `after entry ${lowest}, but none of its next ${tries.length} tries began any earlier.`;
      return { message, nodes: [leader, follower], label: REFUSAL_LABEL, stuckSteps: [step] };
    }
  }

  /** The leader sends a follower snapshots to the end, and one of the two does not do its part. */
  #findRepeatedSnapshot(reign: Reign): BrokenLink | undefined {
    for (const [follower, own] of Map.groupBy(reign.transfers, ({ follower }) => follower)) {
      const sent = own.filter(isSentSnapshot);
      if (!this.#isIdle(follower) || !sent.some((each) => this.#isRecent(each))) continue;
      const { step, fact } =
        listSnapshotFacts(reign, follower).find(({ step, node }) =>
          sent.filter((each) => each.step >= step).length > 1 &&
          // A follower that the test plays or silences is never behind.
          (node === reign.leader || this.stall.idleNodes?.includes(node))
        ) ?? {};
      if (step === undefined) continue;
      const message = `At step ${step}, ${fact}.`;
      return { message, nodes: [reign.leader, follower], stuckSteps: [step] };
    }
  }

  /** The leader gets a command, and a follower is ready for it, but no entry goes out. */
  #findUnsent({ leader, requests, answers, transfers }: Reign): BrokenLink | undefined {
    const sinceStep = Math.max(
      requests[0]?.step ?? 0,
      requests.findLast(({ entries }) => entries.length > 0)?.step ?? 0,
      transfers.findLast(isSentSnapshot)?.step ?? 0,
    );
    const { step = Infinity, timeMs = 0 } =
      this.#commands.find(({ node, step }) => node === leader && step > sinceStep) ?? {};
    const isReady = answers.some(({ success, request }) =>
      success && request.timeMs > timeMs + RAFT_TIMING.electionMsMax
    );
    const later = requests.filter((request) => request.step >= step);
    if (!isReady || later.length < 2) return undefined;
    const firstText = later[0].step === step ? "" : `, from step ${later[0].step} on,`;
    const message = `At step ${step}, ${leader} got a command, but none of its next ` +
      `${later.length} AppendEntries${firstText} had an entry.`;
    return { message, nodes: [leader], stuckSteps: [step, later[0].step] };
  }

  /** The leader applies an entry, and does not tell a follower that has confirmed it. */
  #findUnannounced({ leader, requests, answers }: Reign): BrokenLink | undefined {
    for (const [follower, own] of Map.groupBy(requests, ({ to }) => to)) {
      const announced = own.reduce((most, each) => Math.max(most, each.leaderCommit ?? NaN), 0);
      const apply = this.#applies.find(({ node, index }) => node === leader && index > announced);
      if (!this.#isIdle(follower) || apply === undefined) continue;
      const { step: confirmedStep = Infinity } =
        answers.find(({ success, request }) =>
          success && request.to === follower && findEnd(request) >= apply.index
        ) ?? {};
      const { step } = own.find(({ step }) => step > Math.max(apply.step, confirmedStep)) ?? {};
      if (step === undefined) continue;
      const message = `${leader} had applied entry ${apply.index}, but neither at step ${step} ` +
        `nor later did it send ${follower} a commit index above ${announced}.`;
      return { message, nodes: [leader, follower], stuckSteps: [step] };
    }
  }

  #findUnanswered(): BrokenLink | undefined {
    const { target, nodes } = this.stall.awaited!;
    const apply = this.#applies.find(({ node, ids }) =>
      node === nodes[0] && ids.length === 1 && ids[0] === target
    );
    if (apply === undefined || this.#doneIds.has(target)) return undefined;
    const message = `${apply.node} applied command ${target} at step ${apply.step}, but never ` +
      "told its client that the command is done.";
    return { message, nodes: [apply.node], stuckSteps: [apply.step] };
  }
}

/** Returns the steps at which a node left a snapshot without effect. Infinity if it never did. */
function listSnapshotFacts(
  { leader, requests, answers, transfers }: Reign,
  follower: NodeId,
): { step: number; node: NodeId; fact: string }[] {
  const own = transfers.filter((each) => each.follower === follower);
  const findAfter = (event: Transfer["event"], last: Moment | undefined): number =>
    own.find((each) => each.event === event && each.step > (last?.step ?? 0))?.step ?? Infinity;
  const replies = answers.filter(({ request }) => request.to === follower);
  const refusal = replies.slice(replies.findLastIndex(({ success }) => success) + 1)
    .find(({ request, sentStep }) =>
      own.some(({ event, step, lastIndex }) =>
        event === "deliver snapshot" && step < sentStep && lastIndex === request.previousIndex
      )
    );
  return [{
    step: findAfter("deliver snapshot", own.findLast(({ event }) => event === "send reply")),
    node: follower,
    fact: `${follower} got ${leader}'s snapshot, but sent no InstallSnapshotReply then or later`,
  }, {
    step: findAfter("deliver reply", requests.findLast(({ to }) => to === follower)),
    node: leader,
    fact: `${leader} got ${follower}'s answer to a snapshot, but went on sending it snapshots, ` +
      "and no AppendEntries",
  }, {
    step: refusal?.sentStep ?? Infinity,
    node: follower,
    fact: `${follower} refused to append after entry ${refusal?.request.previousIndex}, ` +
      "although it had received a snapshot up to that entry",
  }];
}

/** Returns the index up to which a request describes the log. */
function findEnd({ previousIndex, entries }: Request): number {
  return previousIndex + entries.length;
}
