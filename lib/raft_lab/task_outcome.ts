/** The rules of "Break it". The page and the server both judge a run with them. */
import type { Simulation, TimedAction } from "../scene/simulation.ts";

/**
 * Steps and simulated time within which a property must break. The server simulates each run that it
 * gets, so the limits are lower than those of the free lab.
 */
export const TASK_RUN_LIMITS = { steps: 60, durationMs: 11_000 } as const;

/** Time at which the task of a day stops. It is past the limit, so the page can say why. */
export const DAILY_RUN_END_MS = TASK_RUN_LIMITS.durationMs + 1_000;

export const TASK_RUN_LIMITS_TEXT = `A property must break within ${TASK_RUN_LIMITS.steps} steps ` +
  `and ${TASK_RUN_LIMITS.durationMs / 1000} seconds of simulated time.`;

export interface TaskOutcome {
  readonly kind: "open" | "won" | "too long";
  /** The steps that count. Those after a property broke do not. */
  readonly actions: readonly TimedAction[];
}

/** Judges a task's run up to the simulation's current moment. */
export function findTaskOutcome(simulation: Simulation): TaskOutcome {
  const { isDone, goalTimes, nowMs } = simulation;
  const actions = isDone ? simulation.actionsUntilGoal : simulation.pastActions;
  const endMs = isDone ? goalTimes[0] : nowMs;
  if (actions.length > TASK_RUN_LIMITS.steps || endMs > TASK_RUN_LIMITS.durationMs) {
    return { kind: "too long", actions };
  }
  return { kind: isDone ? "won" : "open", actions };
}
