/**
 * Finds out whether the reader has done the right thing too late, by replaying the run with the last
 * actions at earlier times. It needs no rules about a game, and reveals no move that the reader has
 * not made.
 */
import { TASK_RUN_LIMITS } from "@/lib/raft_lab/task_outcome.ts";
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

/** Returns the latest missed moment, if it finds one. Yields between replays, to let a page draw. */
export function* findMissedMoment(
  simulation: Simulation,
): Generator<void, MissedMoment | undefined> {
  const { pastActions, events, goalTimes, startMs } = simulation;
  const goalStartMs = goalTimes.at(-1) ?? startMs;
  const movableCount = pastActions.filter(({ atMs }) => atMs > goalStartMs).length;
  if (simulation.isDone || movableCount === 0 || events.length === EVENTS_MAX) return undefined;
  const replay = createReplay(simulation);
  const reachesGoal = (actions: readonly TimedAction[]): boolean => {
    replay.load(actions, actions.at(-1)!.atMs + EFFECT_MS_MAX);
    return replay.isDone;
  };
  // A slow win is no miss, so the reader's own run gets as much time as a game allows.
  reachesGoal(pastActions);
  while (!replay.isDone && replay.nowMs < TASK_RUN_LIMITS.durationMs) {
    yield;
    replay.advanceTo(replay.nowMs + EFFECT_MS_MAX);
  }
  if (replay.isDone) return undefined;
  for (let count = 1; count <= Math.min(movableCount, LATE_ACTIONS_MAX); count++) {
    const [kept, late] = [pastActions.slice(0, -count), pastActions.slice(-count)];
    const earliestMs = Math.max(goalStartMs, kept.at(-1)?.atMs ?? 0);
    for (const atMs of listMoments(simulation, earliestMs, late[0].atMs)) {
      const moved = listTimings(late, atMs)
        .find((timing) => reachesGoal([...kept, ...timing]));
      if (moved !== undefined) {
        return { atMs, kept, moved, reason: explainLateness(simulation, late, moved) };
      }
      yield;
    }
  }
}

/** Returns a simulation for other actions, which is done once it reaches the current goal. */
function createReplay({ setup, goalIndex }: Simulation): Simulation {
  const goals = [...setup.goals.slice(0, goalIndex + 1), { text: "" }];
  return new Simulation({ ...setup, goals, describe: () => "" });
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
