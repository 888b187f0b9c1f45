import type { Action, NodeId, Trace, TraceEvent } from "@/engine/types.ts";
import { isFault } from "@/explanations/story/is_fault.ts";

/**
 * The choice that nothing happens. It is an action of a node that does not exist: a replay skips
 * actions that cannot happen.
 */
export const NOTHING_HAPPENS: Action = { kind: "resume", node: "-", atMs: 0 };

export interface ChoiceOptions {
  /** The selected event. */
  readonly event: TraceEvent;
  /** True if the chosen action replaces the event; false if it follows the event. */
  readonly isInstead: boolean;
  readonly trace: Trace;
  /** Nodes that follow the test's script instead of running the program. */
  readonly scriptedPeers: ReadonlySet<NodeId>;
}

/**
 * Selects the actions that are worth offering in place of an event, or after it. The likeliest
 * question comes first: what if the event had not happened?
 */
export function listChoices(possible: readonly Action[], options: ChoiceOptions): Action[] {
  const { event, isInstead, trace, scriptedPeers } = options;
  const nodesWithUnsyncedWrites = new Set(
    trace.events.filter(({ effects }) => effects.some(({ kind }) => kind === "write"))
      .map(({ node }) => node),
  );
  const alternatives = possible.filter((choice) => {
    if (isInstead && matchesRecordedAction(choice, event)) return false;
    if (!("node" in choice) || choice.kind === "fire") return true;
    // Faults of a node that does not run the program, or does nothing in this run, would change
    // nothing that matters.
    if (!trace.nodes.includes(choice.node) || scriptedPeers.has(choice.node)) return false;
    return choice.kind !== "crash" || !choice.losesUnsynced ||
      nodesWithUnsyncedWrites.has(choice.node);
  });
  if (!isInstead) return alternatives;
  // If the node crashed in the middle of the event, the event can also happen without the crash.
  const withoutCrash = event.torn
    ? possible.filter((choice) => matchesRecordedAction(choice, event))
    : [];
  // After all faults have ended, the run is fair: an event that does not happen at this step
  // happens at the next one. So "nothing happens" is no alternative.
  const isFair = trace.events.some(({ kind, step }) => kind === "settle" && step <= event.step);
  return isFair ? alternatives : [...withoutCrash, NOTHING_HAPPENS, ...alternatives];
}

/** Returns the faults before the failure. The reader may want to see the run without one of them. */
export function listFaults(events: readonly TraceEvent[], culprit: number): TraceEvent[] {
  const lastStep = culprit === 0 ? Infinity : culprit;
  return events.filter((event) => event.step <= lastStep && isFault(event));
}

/** Returns whether an action is the one that the event recorded, and thus no alternative. */
export function matchesRecordedAction(choice: Action, event: TraceEvent): boolean {
  if (choice.kind !== event.kind) return false;
  if ("message" in choice) {
    const { from, to, ordinal } = choice.message;
    return event.message === `${from}>${to}#${ordinal}`;
  }
  if (choice.kind === "fire") return event.node === choice.node && event.payload === choice.timer;
  return "node" in choice && event.node === choice.node;
}
