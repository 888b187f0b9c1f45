import { createDataLimitError, isDataLimit } from "./data_limit.ts";
import type { Exports, Guest } from "./guest.ts";

/**
 * Runs trusted code without a sandbox, for tests, benchmarks and figures. `evaluate` must create
 * new state for each node.
 */
export function trustedGuest(evaluate: () => Exports, source = ""): Guest {
  return {
    source,
    instantiate: () => evaluate(),
    enter() {},
    leave() {},
    explain(thrown) {
      if (isDataLimit(thrown)) throw createDataLimitError((thrown as Error).message);
      return describeThrown(thrown);
    },
  };
}

export function describeThrown(thrown: unknown): string {
  return thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown);
}
