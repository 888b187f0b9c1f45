import type { TraceEvent } from "@/engine/types.ts";

/** Kinds of events that the simulator adds to a run to test the program. */
const FAULT_KINDS: readonly TraceEvent["kind"][] = [
  "crash",
  "drop",
  "duplicate",
  "pause",
  "cut",
  "skew",
];

/** Returns whether an event is a fault, or the node crashed while it handled the event. */
export function isFault({ kind, torn }: Pick<TraceEvent, "kind" | "torn">): boolean {
  return torn === true || FAULT_KINDS.includes(kind);
}
