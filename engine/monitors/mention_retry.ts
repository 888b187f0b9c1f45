import type { Violation } from "../types.ts";

/** The label of a missed write that a retry may have overwritten. */
export const RETRY_LABEL = "old value after a retry";

/** An older write that a client sent again, after the write that a read has missed. */
export interface RetriedWrite {
  /** Such as `the command "b" (put seats = 7)`. */
  readonly description: string;
  readonly answeredStep: number;
  readonly retryStep: number;
}

/**
 * Adds a retry to the finding about a missed write. The answers alone cannot tell whether the newer
 * write was lost, or the older one took effect twice.
 */
export function mentionRetry(missed: Violation, retried: RetriedWrite | undefined): Violation {
  if (retried === undefined) return missed;
  const { description, answeredStep, retryStep } = retried;
  return {
    ...missed,
    message: `${missed.message} That answer fits ${description}, which was done at step ` +
      `${answeredStep} and sent again at step ${retryStep}.`,
    otherSteps: [...missed.otherSteps ?? [], answeredStep, retryStep],
    label: RETRY_LABEL,
  };
}
