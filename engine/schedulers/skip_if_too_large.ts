import { SKIPPED_RUN } from "../counterexamples/describe_coverage.ts";
import type { Plan, RunContext } from "../suite.ts";
import { LimitExceededError } from "../world/guest.ts";

/**
 * Returns the result of a large test, or undefined if the program exceeds a limit in it. A correct
 * program may be that wasteful, so the test is then skipped: see `RunContext.onSkip`.
 */
export function unlessTooLarge<Result>(
  { onSkip }: Pick<RunContext, "onSkip">,
  test: () => Result,
): Result | undefined {
  try {
    return test();
  } catch (error) {
    if (!(error instanceof LimitExceededError)) throw error;
    onSkip?.();
  }
}

/** Wraps a plan whose run may be too large for a correct but wasteful program. */
export function skipIfTooLarge({ kind, name, scenario, run }: Plan): Plan {
  return {
    kind,
    name,
    scenario,
    run(runContext, monitors) {
      const result = unlessTooLarge(runContext, () => run(runContext, monitors));
      if (result !== undefined && result.cutOff === undefined) return result;
      const found = monitors.map(() => undefined);
      return { found, isSkipped: true, coverage: SKIPPED_RUN };
    },
  };
}
