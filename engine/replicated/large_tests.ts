import type { Check, MonitorFactory, Plan } from "../suite.ts";
import type { Data, SourcePosition } from "../types.ts";
import { copyData } from "../world/copy_data.ts";
import { callGuest, type Guest, LimitExceededError } from "../world/guest.ts";

/** A program's mistake in a large test. */
export interface LargeTestMistake {
  readonly text: string;
  /** The place at which the program threw an exception, if it did. */
  readonly position?: SourcePosition;
}

/** Adds a plan to a check, in which the monitor of a large test takes the place of the usual one. */
export function withLargeTest(check: Check, plan: Plan, monitor: MonitorFactory): Check {
  return { ...check, plans: [...check.plans, { plan, monitor }] };
}

/**
 * Calls the program in a large test, like `callGuest`. `body` gets a function for copying the
 * program's data. Data that has grown too large or too deep for it exceeds a limit.
 */
export function callInLargeTest<Result>(
  guest: Guest,
  body: (copy: (data: Data) => Data) => Result,
): Result {
  let isCopying = false;
  const copy = (data: Data): Data => {
    isCopying = true;
    const result = copyData(data);
    isCopying = false;
    return result;
  };
  try {
    return callGuest(guest, () => body(copy));
  } catch (error) {
    throw isCopying ? new LimitExceededError("output", "The data is too large to copy.") : error;
  }
}
