import { UndecidedError } from "../world/undecided_error.ts";
import type { Body } from "./description.ts";
import type { SingleCopy, State } from "./single_copy.ts";

/** An update that may have taken effect. Sets of updates are sums of their bits. */
export interface Update {
  readonly body: Body;
  readonly bit: bigint;
  /** The updates that must come before it. */
  readonly after: bigint;
}

/** A state, and the updates that have led to it. */
export interface Possibility {
  readonly state: State;
  readonly applied: bigint;
}

/** The derived runs stay far below this, but an author's script may not. */
const POSSIBILITIES_MAX = 100_000;

/**
 * Returns all possibilities that follow from these by any of the updates, in any order.
 *
 * @throws UndecidedError if there are too many.
 */
export function exploreOrders(
  copy: SingleCopy,
  starts: readonly Possibility[],
  updates: readonly Update[],
): Possibility[] {
  const keyOf = ({ state, applied }: Possibility): string => `${state.key} ${applied}`;
  const found = new Map(starts.map((start) => [keyOf(start), start]));
  // The loop also gets to the entries that it adds.
  for (const { state, applied } of found.values()) {
    for (const { body, bit, after } of updates) {
      if ((applied & bit) !== 0n || (applied & after) !== after) continue;
      const next = { state: copy.apply(state, body), applied: applied | bit };
      found.set(keyOf(next), next);
    }
    if (found.size > POSSIBILITIES_MAX) {
      throw new UndecidedError("The checker gave up: too many updates could come in any order.");
    }
  }
  return [...found.values()];
}
