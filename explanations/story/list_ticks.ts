import type { TraceEvent } from "@/engine/types.ts";

/** A change that happens less often is no counting, and may be news. */
const TICKS_MIN = 3;

/** Returns the steps in which a timer only counts time, and sets itself again. */
export function listTicks(events: readonly TraceEvent[]): Set<TraceEvent> {
  const candidates = events.filter(({ kind, payload, effects, changes, torn, threw }) =>
    kind === "fire" && !torn && threw === undefined && effects.length > 0 &&
    effects.every(({ kind, name }) => kind === "setTimer" && name === payload) &&
    changes.every(({ before, after }) => typeof before === "number" && typeof after === "number")
  );
  const alike = Map.groupBy(
    candidates,
    ({ payload, changes }) => JSON.stringify([payload, changes.map(({ path }) => path)]),
  );
  return new Set([...alike.values()].filter(({ length }) => length >= TICKS_MIN).flat());
}
