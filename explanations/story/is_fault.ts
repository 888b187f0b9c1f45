import type { Action, TraceEvent } from "@/engine/types.ts";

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

/** Like `isFault`, for a schedule. It also covers the steps after the end of a trace. */
export function isFaultAction(action: Action): boolean {
  return isFault({ kind: action.kind, torn: "torn" in action && action.torn !== undefined });
}
