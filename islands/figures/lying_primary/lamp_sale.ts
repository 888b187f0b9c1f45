import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { SceneAction } from "@/lib/scene/simulation.ts";
import {
  BACKUPS,
  type Buyer,
  getOtherBuyer,
  LIAR,
  type LiarCommand,
  type LyingPrimaryNode,
  type ReplicaNode,
  type SaleState,
  spawn,
} from "./replicas.ts";

/** Indexes of the honest replicas in the world. */
export const [MAX, EVA, TOM] = [1, 2, 3];

export const LAMP_SALE_SETUP: SceneSetup = {
  nodes: [LIAR, ...BACKUPS],
  spawn,
  seed: 1,
  faults: { delayMs: [38, 38] },
  pace: 32,
  places: [{ x: 180, y: 40 }, { x: 50, y: 158 }, { x: 180, y: 268 }, { x: 310, y: 158 }],
  goals: [
    {
      text: "You are the primary. Tell Tom that Ben gets the lamp.",
      isReached: ({ world }) =>
        new Set(Object.values(readLiar(world).proposals)).size > 1 && listBuyers(world).length > 1,
    },
    {
      text: "A lie is not enough. Mute Max, and sell the lamp twice.",
      isReached: ({ world }) => isSoldTwice(world),
      nodeToClick: (world) => isMaxMuted(world) ? undefined : MAX,
    },
    {
      text: "Sold twice! Add the commit round, and try the same trick.",
      isReached: ({ world }) =>
        readLiar(world).sale.hasCommitRound && readLiar(world).proposals.Max === "Ana" &&
        listBuyers(world).join() === "Ben,Ben,Ben",
    },
    { text: "Max waited for commits, so the lamp has one owner." },
  ],
  describe: ({ world }) => describeSale(world),
};

export function readLiar(world: World): LyingPrimaryNode {
  return findProgram<LyingPrimaryNode>(world, LIAR)!;
}

/** Returns what each backup knows about the newest sale: undefined until it has heard of it. */
export function listSaleStates(world: World): (SaleState | undefined)[] {
  return BACKUPS.map((id) => findProgram<ReplicaNode>(world, id)!.state)
    .map((state) => state?.sale.number === readLiar(world).sale.number ? state : undefined);
}

/** Returns the buyer of each backup that has sold the lamp. */
export function listBuyers(world: World): Buyer[] {
  return listSaleStates(world).flatMap((state) => state?.soldTo ?? []);
}

export function isSoldTwice(world: World): boolean {
  return new Set(listBuyers(world)).size > 1;
}

export function isMaxMuted(world: World): boolean {
  return world.isCut(MAX, EVA);
}

export function commandLiar(body: LiarCommand): SceneAction {
  return { kind: "command", node: 0, body };
}

/** Returns the actions that make Eva and Tom lose Max's messages, or get them again. */
export function toggleMute(world: World): SceneAction[] {
  const kind = isMaxMuted(world) ? "heal" : "mute";
  return [{ kind, from: MAX, to: EVA }, { kind, from: MAX, to: TOM }, commandLiar({})];
}

function describeSale(world: World): string {
  const [max, eva, tom] = listSaleStates(world);
  if (!max || !eva || !tom) return "Pre-prepare: you tell each backup who gets the next lamp.";
  const states = [max, eva, tom];
  const name = (test: (state: SaleState) => boolean) =>
    new Intl.ListFormat("en").format(BACKUPS.filter((_, index) => test(states[index])));
  const buyers = listBuyers(world);
  if (isSoldTwice(world)) {
    return `Max has sold the lamp to ${max.soldTo}. Eva and Tom never knew, and sell it to ${tom.accepted}.`;
  }
  if (buyers.length === states.length) return `All three sell the lamp to ${buyers[0]}.`;
  if (tom.view > 0 && tom.accepted !== undefined) {
    return `New view: no report to Tom names a prepared buyer, so he is free to propose ${tom.accepted}.`;
  }
  if (eva.view > 0 && tom.view > 0) {
    return "View change: Eva and Tom time out. You join them, and report nothing as prepared.";
  }
  const outvoted = BACKUPS.find((id) => readLiar(world).proposals[id] !== buyers[0]);
  if (buyers.length > 1 && outvoted !== undefined) {
    return `${name(({ soldTo }) => soldTo !== undefined)} sell to ${buyers[0]}. ` +
      `${outvoted} finds no quorum for ${getOtherBuyer(buyers[0])}, and sells nothing.`;
  }
  const timedOut = name(({ view }) => view > 0);
  if (timedOut !== "") return `Time is up for ${timedOut}.`;
  const prepared = name(({ isPrepared }) => isPrepared);
  if (prepared === "") return "Prepare: the backups tell each other what you told them.";
  if (!max.sale.hasCommitRound) {
    return `Prepared so far: ${prepared}. Prepared replicas sell at once.`;
  }
  return `Prepared so far: ${prepared}. Nobody sells without three commits.`;
}
