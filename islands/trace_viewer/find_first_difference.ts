import { describeEventFully } from "@/explanations/story/describe_event.ts";
import { isDiskEffect } from "@/explanations/state/cluster_state.ts";
import { redactPrivateState } from "@/engine/counterexamples/redact_private_state.ts";
import { canonicalText } from "@/engine/monitors/canonical_text.ts";
import type { Data, TraceEffect, TraceEvent } from "@/engine/types.ts";
import type { DifferentRow } from "./align_runs.ts";
import { findExtraTimer, findSameEvent, type RunPair } from "./find_extra_timer.ts";
import {
  compareContent,
  createInputComparison,
  type EventPair,
  isVisibleEffect,
  type PairedNode,
  pairEvents,
  type Similarity,
} from "./pair_events.ts";

/** The first difference that matters between two runs under the same schedule. */
export interface RunDifference extends DifferentRow {
  /** Description of the difference in one or two sentences. */
  readonly message: string;
}

/** A failed run: its events, and the step that broke the property. */
export interface FailedRun {
  readonly events: readonly TraceEvent[];
  readonly culprit: number;
  /**
   * True if no step was wrong, but something that should have followed the culprit never happened.
   */
  readonly isReactionMissing: boolean;
  /**
   * True if nothing happens after these events. False if the run ended at its failure, or if its
   * later events are not shown.
   */
  readonly isShownToEnd: boolean;
}

/**
 * Returns the first event to which a node of the learner's program reacts differently from the same
 * node of a correct program, after the same events. Ignores when timers fire, and the format of
 * messages. At the step that fails, every difference counts.
 *
 * @param correctEvents The run of the correct program, without its private state.
 */
export function findFirstDifference(
  run: FailedRun,
  correctEvents: readonly TraceEvent[],
): RunDifference | undefined {
  const ownEvents = run.events.map((event) => ({
    ...redactPrivateState(event),
    threw: event.threw,
  }));
  const nodes = pairEvents(ownEvents, correctEvents);
  const pairs = nodes.flatMap((node) => node.pairs).sort((one, other) => one.row - other.row);
  const culpritRow = run.culprit - 1;
  const runs = { ownEvents, correctEvents, nodes, pairs };
  const differentPair = pairs.find(({ row, otherRow }) => {
    const similarity = compareReactions(ownEvents[row], correctEvents[otherRow]);
    return similarity === "different" || row === culpritRow && similarity === "similar";
  });
  const extraRow = differentPair === undefined ? findExtraTimer(runs, culpritRow) : undefined;
  if (extraRow !== undefined) {
    return { row: extraRow, message: describeExtraTimer(ownEvents[extraRow]) };
  }
  const reaction = differentPair ?? findFailedReaction(runs, culpritRow);
  if (reaction !== undefined) {
    return {
      ...reaction,
      message: describeReactions(
        ownEvents[reaction.row],
        correctEvents[reaction.otherRow],
        run.events[reaction.row],
      ),
    };
  }
  return findMissingReaction(run, correctEvents, nodes) ??
    (run.isShownToEnd ? findMissingEvent(ownEvents, correctEvents, nodes) : undefined);
}

/**
 * Compares what the nodes do at the step that fails, even if something else had happened to them
 * before, such as another timeout.
 */
function findFailedReaction(run: Omit<RunPair, "nodes">, row: number): EventPair | undefined {
  const failedEvent = run.ownEvents[row];
  if (failedEvent === undefined || failedEvent.node === null) return undefined;
  const otherRow = findSameEvent(run, row);
  if (otherRow < 0 || compareReactions(failedEvent, run.correctEvents[otherRow]) !== "different") {
    return undefined;
  }
  return { row, otherRow };
}

function describeExtraTimer(event: TraceEvent): string {
  const name = describeEventFully(event, {}).action.data;
  return `At step ${event.step}, ${describeAction(event)}. Your program: ` +
    `${describeEffects(event)}. A correct program does nothing here: no timer ` +
    `${name === "" ? "" : `${name} `}is due.`;
}

/**
 * Explains a run in which something never happened. Finds the timer on which the node reacts in the
 * correct run. Ignores a timer that also fires in the learner's run, but later.
 */
function findMissingReaction(
  { events, culprit, isReactionMissing }: FailedRun,
  correctEvents: readonly TraceEvent[],
  nodes: readonly PairedNode[],
): RunDifference | undefined {
  const failedNode = events[culprit - 1]?.node ?? undefined;
  const divergence = nodes.find(({ node }) => node === failedNode)?.divergence;
  if (!isReactionMissing || divergence === undefined) return undefined;
  const event = correctEvents[divergence.otherRow];
  const isSameInput = createInputComparison(events, correctEvents);
  const isOnlyLate = events.slice(divergence.row).some((own) => isSameInput(own, event));
  if (event.kind !== "fire" || isOnlyLate) return undefined;
  return {
    ...divergence,
    message: `In the correct run, ${describeAction(event)} at step ${event.step}, and ` +
      `${describeEffects(event)}. In yours, that does not happen.`,
  };
}

/**
 * Finds the first event of the correct run at a node to which nothing more happens in the learner's
 * run.
 */
function findMissingEvent(
  ownEvents: readonly TraceEvent[],
  correctEvents: readonly TraceEvent[],
  nodes: readonly PairedNode[],
): RunDifference | undefined {
  const missing = nodes.flatMap(({ node, missingRow = -1 }) =>
    missingRow < 0 ? [] : [{ node, otherRow: missingRow }]
  );
  const [first] = missing.sort((one, other) => one.otherRow - other.otherRow);
  if (first === undefined) return undefined;
  const { node, otherRow } = first;
  const lastStep = ownEvents.findLast((event) => event.node === node)?.step;
  const sinceText = lastStep === undefined ? "" : ` after step ${lastStep}`;
  const event = correctEvents[otherRow];
  return {
    row: ownEvents.length,
    otherRow,
    message: `In your run, nothing happens to ${node}${sinceText}. In the correct run, ` +
      `${describeAction(event)}, and ${describeEffects(event)}.`,
  };
}

/** Tells learners where to look for the mistake if the runs have no difference that matters. */
export function describeSameRuns(
  { events, culprit, isShownToEnd }: FailedRun,
  correctEvents: readonly TraceEvent[],
): string {
  const divergenceRows = pairEvents(events.map(redactPrivateState), correctEvents)
    .flatMap(({ divergence }) => divergence === undefined ? [] : [divergence.row])
    .sort((one, other) => one - other);
  if (divergenceRows.length > 0) {
    const { step } = events[divergenceRows[0]];
    return `Until step ${step}, both programs do the same. After that, the runs differ because ` +
      "timers fire at different times. That alone is not a mistake.";
  }
  if (!isShownToEnd && culprit < events.length) {
    return `Both programs do the same in the first ${events.length} steps. The run fails later, ` +
      "because something never happens.";
  }
  // In the clock exercises, programs write this note for each event. It contains the event's
  // timestamp, which is the whole state of a clock.
  const hasTimestamps = events.some(({ effects }) =>
    effects.some(({ kind, name }) => kind === "note" && name === "event")
  );
  return hasTimestamps
    ? "Both programs do the same in this run. Check the functions that the failure message names."
    : "Both programs send the same messages in this run. Look for the mistake in your program's " +
      "own state.";
}

/**
 * Compares what two nodes do. Ignores the order, since a node can send messages to different nodes
 * in any order.
 */
function compareReactions(ownEvent: TraceEvent, correctEvent: TraceEvent): Similarity {
  if (ownEvent.threw !== undefined) return "different";
  const [ownEffects, otherEffects] = removeCommonEffects(ownEvent.effects, correctEvent.effects);
  if (ownEffects.length === 0 && otherEffects.length === 0) return "same";
  const isMatched = ownEffects.length === otherEffects.length &&
    ownEffects.every((effect) => otherEffects.some((other) => isSimilar(effect, other)));
  return isMatched ? "similar" : "different";
}

/**
 * Returns whether two effects may mean the same. Programs choose the format of their messages and
 * timestamps, but not that of their results.
 */
function isSimilar(effect: TraceEffect, other: TraceEffect): boolean {
  const { kind, to, name, payload } = effect;
  if (kind !== other.kind || to !== other.to || name !== other.name) return false;
  const hasOpenFormat = kind === "send" || kind === "note" && name === "event";
  return hasOpenFormat && compareContent(payload, other.payload) !== "different";
}

/** Returns the visible effects of each list that are not in the other one. */
function removeCommonEffects(
  own: readonly TraceEffect[],
  others: readonly TraceEffect[],
): [TraceEffect[], TraceEffect[]] {
  const subtract = (effects: readonly TraceEffect[], removed: readonly TraceEffect[]) => {
    const keys = new Set(removed.map(effectKey));
    return effects.filter((effect) => isVisibleEffect(effect) && !keys.has(effectKey(effect)));
  };
  return [subtract(own, others), subtract(others, own)];
}

function effectKey({ kind, to, name, payload }: TraceEffect): string {
  return canonicalText([kind, to, name, payload] as Data);
}

/**
 * Describes what two nodes do after the same event.
 *
 * @param completeEvent The learner's event with its private state. If the node crashed during the
 * event, the description includes what it had saved before the crash.
 */
function describeReactions(
  ownEvent: TraceEvent,
  correctEvent: TraceEvent,
  completeEvent: TraceEvent,
): string {
  const [ownEffects, otherEffects] = removeCommonEffects(ownEvent.effects, correctEvent.effects);
  const ownKeys = new Set(ownEffects.map(effectKey));
  const effects = ownEvent.torn
    ? completeEvent.effects.filter((effect) =>
      isDiskEffect(effect) || ownKeys.has(effectKey(effect))
    )
    : ownEffects;
  const sendsTooEarly = ownEvent.torn && correctEvent.torn && ownEffects.length > 0 &&
    !correctEvent.effects.some(isVisibleEffect);
  const other = sendsTooEarly
    ? "saves its state first, and crashes before it sends anything"
    : describeEffects({ ...correctEvent, effects: otherEffects }, correctEvent);
  return `At step ${ownEvent.step}, ${describeAction(ownEvent)}. Your program: ` +
    `${describeEffects({ ...ownEvent, effects }, ownEvent)}. A correct program: ${other}.`;
}

function describeAction(event: TraceEvent): string {
  const { text, data } = describeEventFully(event, {}).action;
  return [event.node, text, data].filter(Boolean).join(" ");
}

/** Describes the effects of `event`. `completeEvent` is the same event with all its effects. */
function describeEffects(event: TraceEvent, completeEvent = event): string {
  const texts = describeEventFully(event, {}).effects.map(({ text, data }) =>
    `${text} ${data}`.trim()
  );
  if (texts.length > 0) return texts.join(", ");
  return completeEvent.effects.some(isVisibleEffect) ? "sends nothing else" : "sends nothing";
}
