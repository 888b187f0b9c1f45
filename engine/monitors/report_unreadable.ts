import type { Data, Moment, Violation } from "../types.ts";
import { canonicalText, formatValue } from "./canonical_text.ts";

/**
 * Reports that a monitor's callback returned something of the wrong shape. Ignoring it would pass
 * any program. It is a violation and not an exception, since the callback may have passed on the
 * program's own data. If the callback itself is wrong, the exercise's solution fails this way.
 */
export function reportUnreadable(
  { node, step }: Pick<Moment, "node" | "step">,
  { callback, value, expected }: { callback: string; value: Data; expected: string },
): Violation {
  return {
    message: `The check cannot read what happened at ${node} at step ${step}: its ${callback} ` +
      `returned ${formatValue(canonicalText(value))}, but must return ${expected}.`,
    steps: [step],
    nodes: [node],
  };
}
