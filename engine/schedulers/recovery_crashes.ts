import type { Observation } from "../types.ts";
import { Random } from "../world/random.ts";
import type { CrashChooser } from "../world/world.ts";

/** Share of the restarts with crash points that end in another crash. */
const CRASH_CHANCE = 0.4;

const DISK_KINDS: readonly Observation["kind"][] = ["save", "write", "sync"];
/** The effects that can outlast a crash. */
const LASTING_KINDS: readonly Observation["kind"][] = [...DISK_KINDS, "send", "apply", "reply"];

/**
 * Chooses the restarts of a random run that end in another crash. It has its own random numbers,
 * so a run stays the same up to its first such crash.
 */
export function createRecoveryCrashes(seed: number): CrashChooser {
  let random: Random | undefined;
  return (effects) => {
    const points = listRecoveryCrashPoints(effects);
    if (points.length === 0) return undefined;
    random ??= new Random(seed, "recovery");
    return random.chance(CRASH_CHANCE) ? random.pick(points) : undefined;
  };
}

/**
 * Returns the points between a restart's lasting effects, each as the number of effects before it.
 * Returns none if the restart leaves the disk alone: the next one then starts from the same data.
 */
export function listRecoveryCrashPoints(effects: readonly Pick<Observation, "kind">[]): number[] {
  if (!effects.some(({ kind }) => DISK_KINDS.includes(kind))) return [];
  return effects.flatMap(({ kind }, index) => LASTING_KINDS.includes(kind) ? [index] : []).slice(1);
}
