/**
 * Finds out whether the reader has done the right thing too late, by replaying the run with the last
 * actions at earlier times. It needs no rules about a game, and reveals no move that the reader has
 * not made.
 */
import { EVENTS_MAX, Simulation, type TimedAction } from "@/lib/scene/simulation.ts";
import { explainLateness } from "./explain_lateness.ts";

export interface MissedMoment {
  readonly reason: string;
  /** Time to go back to. */
  readonly atMs: number;
  /** The actions that stay. */
  readonly kept: readonly TimedAction[];
  /** The late actions, at the times at which they reach the goal. */
  readonly moved: readonly TimedAction[];
}

/** Virtual time after an action in which the reader may still be in the middle of a move. */
export const PATIENCE_MS = 40;
/** Maximum number of actions that are moved together. Four cuts isolate one of five servers. */
const LATE_ACTIONS_MAX = 5;
/** Number of moments that are tried at each end of the pause before the late actions. */
const MOMENTS_PER_END = 20;
/** Time that moved actions get to reach the goal: enough for two elections. */
const EFFECT_MS_MAX = 600;
/** Time that the reader's own run gets. It is longer, so that a slow win is not called a miss. */
const OWN_EFFECT_MS_MAX = 2_000;

/** Returns the latest missed moment, if it finds one. Yields between replays, to let a page draw. */
export function* findMissedMoment(
  simulation: Simulation,
): Generator<void, MissedMoment | undefined> {
  const { pastActions, events, goalTimes, startMs } = simulation;
  const goalStartMs = goalTimes.at(-1) ?? startMs;
  const movableCount = pastActions.filter(({ atMs }) => atMs > goalStartMs).length;
  if (simulation.isDone || movableCount === 0 || events.length === EVENTS_MAX) return undefined;
  const reachesGoal = createGoalTest(simulation);
  if (reachesGoal(pastActions, OWN_EFFECT_MS_MAX)) return undefined;
  for (let count = 1; count <= Math.min(movableCount, LATE_ACTIONS_MAX); count++) {
    const [kept, late] = [pastActions.slice(0, -count), pastActions.slice(-count)];
    const earliestMs = Math.max(goalStartMs, kept.at(-1)?.atMs ?? 0);
    for (const atMs of listMoments(simulation, earliestMs, late[0].atMs)) {
      const moved = listTimings(late, atMs)
        .find((timing) => reachesGoal([...kept, ...timing], EFFECT_MS_MAX));
      if (moved !== undefined) {
        return { atMs, kept, moved, reason: explainLateness(simulation, late, moved) };
      }
      yield;
    }
  }
}

/** Returns a function that replays the run with other actions, and tests for the current goal. */
function createGoalTest({ setup, goalIndex }: Simulation) {
  const goals = [...setup.goals.slice(0, goalIndex + 1), { text: "" }];
  const replay = new Simulation({ ...setup, goals, describe: () => "" });
  return (actions: readonly TimedAction[], waitMs: number): boolean => {
    replay.load(actions, actions.at(-1)!.atMs + waitMs);
    return replay.isDone;
  };
}

/** Lists times at which something happened, the latest first. */
function listMoments({ events }: Simulation, fromMs: number, untilMs: number): number[] {
  const times = [fromMs, ...events.map(({ cause }) => Math.ceil(cause.atMs))];
  const moments = [...new Set(times)].filter((atMs) => fromMs <= atMs && atMs < untilMs).reverse();
  return [...new Set([...moments.slice(0, MOMENTS_PER_END), ...moments.slice(-MOMENTS_PER_END)])];
}

/** Moves actions to a time: all at once, as while time stands still, or with their pauses. */
function listTimings(actions: readonly TimedAction[], toMs: number): TimedAction[][] {
  const firstMs = actions[0].atMs;
  const atOnce = actions.map(({ action }) => ({ action, atMs: toMs }));
  if (actions.at(-1)!.atMs === firstMs) return [atOnce];
  return [atOnce, actions.map(({ action, atMs }) => ({ action, atMs: atMs - firstMs + toMs }))];
}
