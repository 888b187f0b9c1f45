/** Errors for nodes whose state a check cannot see. Neither a pass nor a failure would mean anything. */
import type { TraceEvent } from "../types.ts";

/** Creates the error for nodes that act differently in the same steps, for no visible reason. */
export function createHiddenStateError(cause?: unknown, evidence?: string): Error {
  const detail = evidence === undefined ? "" : `: ${evidence}`;
  return new Error(
    `Cannot check these nodes, since the same steps do not always have the same result${detail}. ` +
      "check() saw no change of a variable, and no call of the clock or of Math.random(). Look " +
      "for a library that keeps state or draws random IDs, and review `harmlessVariables`. " +
      "On Deno, --allow-sys=inspector lets check() see more variables.",
    { cause },
  );
}

/** Creates the error for nodes that only act differently if the properties are evaluated. */
export function createChangingPropertyError(evidence = "a node acts differently"): Error {
  return new Error(
    `Cannot check these nodes, since a property changes them: ${evidence} after it has run. ` +
      "Let properties only read the nodes. For example, use toSorted() instead of sort().",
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
