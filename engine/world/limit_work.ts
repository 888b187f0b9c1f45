import { countCopiedParts, PARTS_PER_STEP } from "./copy_data.ts";
import { type Guest, LimitExceededError } from "./guest.ts";

/**
 * Maximum work of a program in one suite: see `countWork`. It is the same on every machine, and
 * decides long before the limit on CPU time in `sandbox/limits.ts`. Our Rafts need 2% of it, and one
 * that polls every millisecond about 40%.
 */
export const SUITE_WORK_MAX = 16_000_000;

export const TOO_MUCH_WORK_MESSAGE =
  `Your program ran out of work: all runs together took more than ${
    SUITE_WORK_MAX / 1e6
  } million ` +
  "steps. Most often a timer fires very often, and its handler goes through or copies data that " +
  "keeps growing.";

/**
 * Returns a count that grows with a program's work, in steps: its calls, the work inside them, and
 * the data that is copied for it. Only the difference between two counts has a meaning.
 */
export function countWork(guest: Guest): number {
  return (guest.countOwnWork?.() ?? 0) + countCopiedParts() / PARTS_PER_STEP;
}

/** A program that may only do a certain amount of work from now on. */
export interface LimitedGuest {
  /** Its `enter` throws a `LimitExceededError` once the work is used up. */
  readonly guest: Guest;
  hasWorkLeft(): boolean;
}

/** Limits a program's work. Trusted code has no meter, and so no limit. */
export function limitWork(guest: Guest, workMax: number): LimitedGuest {
  if (guest.countOwnWork === undefined) return { guest, hasWorkLeft: () => true };
  const end = countWork(guest) + workMax;
  const hasWorkLeft = (): boolean => countWork(guest) <= end;
  const enter = (): void => {
    if (!hasWorkLeft()) throw new LimitExceededError("fuel", TOO_MUCH_WORK_MESSAGE);
    guest.enter();
  };
  return { guest: { ...guest, enter }, hasWorkLeft };
}
