import type { Violation } from "../types.ts";

/** Creates a violation with the steps of some events, sorted. */
export function violationAt(
  message: string,
  events: readonly { readonly step: number }[],
): Violation {
  const steps = [...new Set(events.map(({ step }) => step))].sort((one, other) => one - other);
  return { message, steps };
}
