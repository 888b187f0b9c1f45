import { hasHeld } from "@/engine/scoring/has_held.ts";
import type { CheckResult } from "@/engine/types.ts";

/** The help that a learner can get, from the least to the most. */
export const RUNGS = ["question", "idea", "steps", "code"] as const;
export type Rung = typeof RUNGS[number];

export const TRIES_BEFORE_OFFER = 3;
export const OFFER_LEAD = "This one is tricky.";

/** How far a Run got. */
interface Standing {
  /** The number of stages that passed. */
  readonly passedCount: number;
  /** The number of checks that failed. */
  readonly failedCount: number;
}

export interface FinishedRun {
  readonly checks: readonly Pick<CheckResult, "verdict" | "isUnreached">[];
  readonly stages?: { readonly passedCount: number };
}

/** Counts the tries since a learner's best Run, to notice that they may be stuck. */
export class FailedRuns {
  #count = 0;
  #best: Standing | undefined;
  #last: Standing & { readonly source: string } | undefined;

  /**
   * Returns the number of tries without progress, or 0 if this Run is no sign of being stuck.
   *
   * @param program `isGiven`: the learner has not changed the program that they began with.
   */
  add({ checks, stages }: FinishedRun, program: { source: string; isGiven: boolean }): number {
    const { source, isGiven } = program;
    const failedCount = checks.filter((check) => !hasHeld(check)).length;
    const run = { source, failedCount, passedCount: stages?.passedCount ?? 0 };
    const last = this.#last;
    this.#last = run;
    if (failedCount === 0 || isGiven || isFurther(run, this.#best)) {
      this.#best = failedCount === 0 ? undefined : run;
      return this.#count = 0;
    }
    this.#best ??= run;
    if (isFurther(run, last)) return 0;
    return source === last?.source ? this.#count : ++this.#count;
  }
}

function isFurther(run: Standing, other: Standing | undefined): boolean {
  if (other === undefined) return false;
  return (run.passedCount - other.passedCount || other.failedCount - run.failedCount) > 0;
}
