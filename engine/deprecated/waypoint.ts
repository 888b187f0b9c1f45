export * from "../schedulers/waypoint.ts";
export {
  /** @deprecated Use `createWaypoint`. */
  createWaypoint as goal,
  /** @deprecated Use `Waypoint`. */
  type Waypoint as Goal,
  /** @deprecated Use `WaypointLimits`. */
  type WaypointLimits as GoalLimits,
} from "../schedulers/waypoint.ts";
