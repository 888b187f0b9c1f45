import type { SearchBounds } from "../schedulers/search/space.ts";
import type { PlannedCommand } from "../schedulers/walk.ts";
import type { MonitorFactory } from "../suite.ts";
import type { Moment, Observation } from "../types.ts";

/** @deprecated Searches ignore waypoints. Use `SearchPlan.from`. */
export interface Waypoint {
  readonly words: string;
  readonly monitor: MonitorFactory;
  readonly limits: WaypointLimits;
}

/** @deprecated Searches ignore waypoints. Use `SearchPlan.from`. */
export interface WaypointLimits {
  readonly bounds: SearchBounds;
  readonly commands?: readonly PlannedCommand[];
  readonly statesMax?: number;
}

/** @deprecated Searches ignore waypoints. Use `SearchPlan.from`. */
export function createWaypoint(
  words: string,
  isReached: (observation: Observation, moment: Moment) => boolean,
  limits: WaypointLimits,
): Waypoint {
  const monitor = () => ({
    observe: (moment: Moment, observation: Observation) =>
      isReached(observation, moment) ? { message: words, steps: [moment.step] } : undefined,
  });
  return { words, monitor, limits };
}

export { createWaypoint as goal, type Waypoint as Goal, type WaypointLimits as GoalLimits };
