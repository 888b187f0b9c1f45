import type { TimedAction } from "@/lib/scene/simulation.ts";

/** Actions in the lab, and the time at which they have broken a property. */
export interface ViolatingRun {
  readonly actions: readonly TimedAction[];
  readonly atMs: number;
}

/**
 * Runs a cluster with these actions until the given time. Returns the time at which the property
 * broke, or undefined if it still holds.
 */
export type FindViolationTime = (
  actions: readonly TimedAction[],
  untilMs: number,
) => number | undefined;

/**
 * Additional time that the property may need to break after an action has been left out: it may
 * break in the next term, for example.
 */
const TIME_AFTER_VIOLATION_MS = 400;

/**
 * Shortens a run of the lab by delta debugging. Leaves out actions, first many at once, and then
 * shortens the pauses between them, as long as the property still breaks.
 *
 * The engine's `shrink` does the same for schedules, in which every delivery is an action. In the
 * lab, messages arrive by themselves.
 */
export function shortenRun(
  run: ViolatingRun,
  findViolationTime: FindViolationTime,
  isTimeUp: () => boolean,
): ViolatingRun {
  let shortestRun = run;
  const tryRun = (actions: readonly TimedAction[], untilMs: number): boolean => {
    if (isTimeUp()) return false;
    const atMs = findViolationTime(actions, untilMs);
    if (atMs === undefined) return false;
    shortestRun = { actions: actions.filter((action) => action.atMs <= atMs), atMs };
    return true;
  };
  tryRun(run.actions, run.atMs);
  for (let chunkSize = shortestRun.actions.length; chunkSize > 0; chunkSize >>= 1) {
    let hasChanged = true;
    // Try again after a change: an action may have become unnecessary because a later one is gone.
    while (hasChanged && !isTimeUp()) {
      hasChanged = false;
      for (let end = shortestRun.actions.length; end > 0; end -= chunkSize) {
        const start = Math.max(0, end - chunkSize);
        const remaining = shortestRun.actions.filter((_, place) => place < start || place >= end);
        if (remaining.length < shortestRun.actions.length) {
          hasChanged = tryRun(remaining, shortestRun.atMs + TIME_AFTER_VIOLATION_MS) || hasChanged;
        }
      }
    }
  }
  for (let place = 0; place < shortestRun.actions.length; place++) {
    const { actions } = shortestRun;
    const pauseMs = actions[place].atMs - (actions[place - 1]?.atMs ?? 0);
    for (let lessMs = pauseMs; lessMs >= 1; lessMs = Math.floor(lessMs / 2)) {
      const earlierActions = actions.map((each, index) =>
        index < place ? each : { ...each, atMs: each.atMs - lessMs }
      );
      if (tryRun(earlierActions, shortestRun.atMs - 1)) break;
    }
  }
  return shortestRun;
}
