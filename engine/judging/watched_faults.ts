import type { DeclaredWorld } from "../declared_world.ts";
import { type FaultProfile, PROFILES } from "../world/fault_profile.ts";

/**
 * The faults of a world with watched programs. `spawnWatched` allows no crash inside a handler, and
 * long outages would add nothing, since the learner's monitor has no clock.
 */
export const WATCHED_FAULTS = {
  faults: ["loss", "duplication", "delay", "partition", "pause", "crash"],
  outageMsMax: 2_500,
} as const satisfies Partial<DeclaredWorld>;

/** The same faults, for random walks. */
export const WATCHED_PROFILE: FaultProfile = {
  ...PROFILES.chaos,
  torn: 0,
  powerFailure: 0,
  clockStartMs: 0,
  clockDrift: 0,
  clockJumpRate: 0,
};
