/** Errors for nodes whose state a check cannot see. Neither a pass nor a failure would mean anything. */
import type { TraceEvent } from "../types.ts";

/** Creates the error for nodes that act differently when the same steps are repeated. */
export function createHiddenStateError(cause?: unknown, evidence?: string): Error {
  return new Error(
    "Cannot check these nodes, since the same steps do not always have the same result" +
      `${
        evidence === undefined ? "" : `: ${evidence}`
      }. Keep a node's state in its own fields, not ` +
      "in variables outside the class. Use the context instead of Math.random() and Date.now(), " +
      "and change no node in a property.",
    { cause },
  );
}

/** Creates the error for a field that a search cannot handle: see `FieldInspector`. */
export function createUncopyableError(problem: string): Error {
  return new Error(
    `Cannot check these nodes with a search: ${problem}. A search copies and compares fields, so ` +
      "they can only hold primitive values, arrays, Map, Set, Uint8Array, plain objects, and " +
      "instances of classes without #. Change the field, or use `random: { runs: 1000 }`.",
  );
}

/** Names the first difference between two lists of events that should be equal, if it has a name. */
export function describeDifference(
  events: readonly TraceEvent[],
  others: readonly TraceEvent[],
): string | undefined {
  const index = events.findIndex((event, index) => !isSame(event, others[index]));
  const [event, other] = [events[index], others[index]];
  if (event === undefined || other === undefined) return;
  if (event.node !== other.node || event.message !== other.message) return;
  if (!isSame(event.payload, other.payload)) {
    return event.from && `${event.from} sends different messages`;
  }
  const change = [...event.changes, ...other.changes].find((change) =>
    ![event, other].every(({ changes }) => changes.some((each) => isSame(each, change)))
  );
  return change === undefined
    ? `${event.node} acts differently`
    : `${event.node}.${change.path} differs`;
}

/** Compares JSON data. */
export function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
