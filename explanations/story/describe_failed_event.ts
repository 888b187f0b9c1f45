import type { Counterexample } from "@/engine/types.ts";

type FailedRun = Pick<Counterexample, "trace" | "culprit" | "label" | "stall">;

/**
 * Returns whether a run failed because something never happened, such as an election. Then the run
 * goes on after the event that gets the blame. Any other failed run ends with that event.
 */
export function isReactionMissing({ trace: { events }, culprit, stall }: FailedRun): boolean {
  return stall !== undefined || culprit > 0 && culprit < events.length ||
    events[culprit - 1]?.kind === "settle";
}

/** Returns a short text for the event that a failed run is blamed on. */
export function describeFailedEvent({ counterexample }: { counterexample: FailedRun }): string {
  const { trace, culprit, label } = counterexample;
  if (label === undefined) {
    return isReactionMissing(counterexample) ? "fails after this" : "fails here";
  }
  // The end of the faults causes nothing: it only starts the time in which the program must recover.
  return trace.events[culprit - 1]?.kind === "settle" ? `later: ${label}` : label;
}
