import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import {
  COMMANDER_ID,
  type CommanderNode,
  type GeneralNode,
  type Order,
  spawn,
} from "./generals.ts";

/** Returns the setup of a scene in which the commander is a traitor, and the others are loyal. */
export function createCouncilSetup(
  generals: readonly string[],
  { places, goals }: Pick<SceneSetup, "places" | "goals">,
): SceneSetup {
  return {
    nodes: [COMMANDER_ID, ...generals],
    spawn,
    seed: 1,
    faults: { delayMs: [38, 38] },
    pace: 40,
    places,
    goals,
    describe: ({ world }) => describeCouncil(world),
  };
}

export function readCommanderOrders(world: World): CommanderNode["orders"] {
  return findProgram<CommanderNode>(world, COMMANDER_ID)!.orders;
}

export function listGenerals(world: World): GeneralNode[] {
  return world.nodes.slice(1).map((name) => findProgram<GeneralNode>(world, name)!);
}

/** Returns the decision of each general, or undefined while they are still talking. */
function readDecisions(world: World): Order[] | undefined {
  const decisions = listGenerals(world).map(({ decision }) => decision);
  return decisions.includes(undefined) ? undefined : decisions as Order[];
}

/** True if the generals have decided, and do different things. */
export function areGeneralsSplit(world: World): boolean {
  return new Set(readDecisions(world)).size > 1;
}

/** Returns the generals' common decision if they agree although they got different orders. */
export function findAgreement(world: World): Order | undefined {
  const receivedOrders = listGenerals(world).map(({ orders }) => orders[0]);
  const decisions = new Set(readDecisions(world));
  return new Set(receivedOrders).size > 1 && decisions.size === 1 ? [...decisions][0] : undefined;
}

function describeCouncil(world: World): string {
  const generals = listGenerals(world);
  const decisions = readDecisions(world);
  const sentOrders = Object.values(readCommanderOrders(world));
  if (generals.some(({ orders }, index) => orders.length > 0 && orders[0] !== sentOrders[index])) {
    return describeNewOrders(readCommanderOrders(world));
  }
  if (decisions === undefined) {
    return generals.some(({ orders }) => orders.length > 0)
      ? "The others tell each other which orders they got."
      : "You send your orders. Nobody knows that you are a traitor.";
  }
  if (areGeneralsSplit(world)) {
    return "Each has heard both orders. Somebody lies, so each obeys its own order.";
  }
  const [decision] = decisions;
  return generals.every(({ orders }) => orders[0] === decision)
    ? `All of them got the same order, so all ${decision}.`
    : `Each knows all three orders. Two of them say "${decision}", so all ${decision}.`;
}

/** Describes orders that have not arrived yet. */
function describeNewOrders(orders: CommanderNode["orders"]): string {
  const formatReceivers = (wanted: Order) =>
    Object.keys(orders).filter((general) => orders[general] === wanted).join(" and ");
  const [attacking, retreating] = [formatReceivers("attack"), formatReceivers("retreat")];
  if (retreating === "") return "Now you tell all of them to attack.";
  if (attacking === "") return "Now you tell all of them to retreat.";
  return `Now you tell ${attacking} to attack, and ${retreating} to retreat.`;
}
