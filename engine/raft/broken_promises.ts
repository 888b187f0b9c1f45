import type { Effect } from "../types.ts";
import type { Random } from "../world/random.ts";
import type { CrashChooser } from "../world/world.ts";

/**
 * By kind of effect: the probability that the power fails right after it. The second number holds if
 * everything seems to be on disk, since the node may have forgotten to write something.
 */
const CHANCES: Partial<Record<Effect["kind"], readonly [unsaved: number, saved: number]>> = {
  apply: [0.7, 0.1],
  reply: [0.7, 0.1],
  send: [0.15, 0.01],
};

/**
 * Returns a chooser that may cut a node's power right after it has told others something. It prefers
 * a promise that comes before a save, or while a write still waits for its sync.
 */
export function aimAtPromise(random: Random, hasUnsyncedWrites: boolean): CrashChooser {
  return (effects) => {
    const lastSave = effects.findLastIndex(isDiskEffect);
    let isUnsynced = hasUnsyncedWrites;
    let best = { chance: 0, count: 0 };
    for (const [index, effect] of effects.entries()) {
      if (isDiskEffect(effect)) isUnsynced = effect.kind === "write";
      const chance = CHANCES[effect.kind]?.[isUnsynced || index < lastSave ? 0 : 1] ?? 0;
      if (chance >= best.chance) best = { chance, count: index + 1 };
    }
    return random.chance(best.chance) ? best.count : undefined;
  };
}

function isDiskEffect({ kind }: Effect): boolean {
  return kind === "save" || kind === "write" || kind === "sync";
}
