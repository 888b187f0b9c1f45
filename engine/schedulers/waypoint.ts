import type { MonitorFactory } from "../suite.ts";
import type { Moment, Observation } from "../types.ts";
import type { PlannedCommand } from "./walk.ts";
import type { SearchBounds } from "./search/space.ts";

/** A state that a search must reach before it continues: see `SearchPlan.waypoints`. */
export interface Waypoint {
  /** Description for the coverage line: "n1 leads". */
  readonly words: string;
  /** Observes the run from the first step. Its violation means that the waypoint is reached. */
  readonly monitor: MonitorFactory;
  readonly limits: WaypointLimits;
}

/** Bounds of the search from the previous waypoint to this one. */
export interface WaypointLimits {
  readonly bounds: SearchBounds;
  readonly commands?: readonly PlannedCommand[];
  /** Maximum number of distinct states to search. Default: 100,000. */
  readonly statesMax?: number;
}

/** Creates a waypoint that is reached when `isReached` first returns true. */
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
