// hidden: truthlab-hidden-7f3a
import {
  type Check,
  type NodeId,
  type Plan,
  planSwarm,
  planWalks,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import type { Order } from "@/exercises/byzantine-generals/api.ts";
import {
  commandersOrder,
  everybodyDecides,
  sameOrder,
  validOrders,
} from "@/exercises/byzantine-generals/conditions.ts";
import { createGeneralsScenario } from "@/exercises/byzantine-generals/council.ts";
import { EXPORTS } from "@/exercises/byzantine-generals/examples.ts";
import { MESSAGE_DELAY_MS_MAX, OBEYED_WITHIN_MS } from "@/exercises/byzantine-generals/times.ts";
import { drawLies, type Lie } from "@/exercises/byzantine-generals/traitor.ts";
import { WORLD } from "@/exercises/byzantine-generals/world.ts";
import { drawCouncil } from "./draw_council.ts";

const LIEUTENANTS = ["n2", "n3", "n4"];
const ORDERS = ["attack", "retreat"] as const;

/**
 * Returns all combinations of messages in which each of these generals gets one of the two orders,
 * or nothing.
 */
function listLieCombinations([to, ...others]: readonly NodeId[]): Lie[][] {
  if (to === undefined) return [[]];
  return listLieCombinations(others).flatMap((lies) => [
    ...ORDERS.map((order) => [{ to, order }, ...lies]),
    lies,
  ]);
}

/**
 * Returns the same lie for the second round of messages, since some programs count only the orders
 * that they receive then.
 */
function repeatLater(lie: Lie): Lie {
  return { ...lie, afterMs: MESSAGE_DELAY_MS_MAX };
}

function createScriptedPlan(order: Order, traitor?: NodeId, lies: readonly Lie[] = []): Plan {
  const liesText = [...new Set(lies.map((lie) => `${lie.order} to ${lie.to}`))].join(", ") ||
    "nothing";
  return scriptedPlan(
    traitor === undefined
      ? `all are loyal, and ${order}`
      : `${order}, but ${traitor} says ${liesText}`,
    createGeneralsScenario(traitor, () => lies),
    `command n1 "${order}"\nsettle ${OBEYED_WITHIN_MS}ms`,
  );
}

const PLANS: readonly Plan[] = [
  ...ORDERS.map((order) => createScriptedPlan(order)),
  ...listLieCombinations(LIEUTENANTS).map((lies) => createScriptedPlan("attack", "n1", lies)),
  ...LIEUTENANTS.flatMap((traitor) =>
    listLieCombinations(LIEUTENANTS.filter((other) => other !== traitor)).flatMap((lies) =>
      ORDERS.map((order) => createScriptedPlan(order, traitor, [...lies, ...lies.map(repeatLater)]))
    )
  ),
  // A timer that is left over must not make a lieutenant obey again.
  scriptedPlan(
    "long after the order",
    createGeneralsScenario(),
    `command n1 "attack"\nsettle ${OBEYED_WITHIN_MS}ms\nlinger 10000ms`,
  ),
  planWalks("all are loyal", createGeneralsScenario(), 5),
  planWalks("any lies of the commander", createGeneralsScenario("n1", drawLies), 100),
  ...LIEUTENANTS.map((traitor) =>
    planWalks(`any lies of ${traitor}`, createGeneralsScenario(traitor, drawLies), 20)
  ),
  planSwarm(WORLD, {
    work: 130_000,
    setUp: drawCouncil,
    createClients: ({ random }) => ({ next: () => ({ node: "n1", body: random.pick(ORDERS) }) }),
  }),
];

const createCheck = (
  name: string,
  promise: string,
  monitor: Check["monitor"],
): Check => ({ name, promise, monitor, plans: PLANS });

export const suite: Suite = {
  slug: "byzantine-generals",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "decides": "all are loyal, and attack",
      "ic2": "all are loyal, and attack",
      "ic1": "attack, but n1 says retreat to n2, attack to n3, attack to n4",
    },
    safetyRules: ["ic1", "ic2"],
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: [
    createCheck("decides", "Every loyal lieutenant obeys one order.", everybodyDecides),
    createCheck(
      "only-orders",
      `Lieutenants say and obey only "attack" or "retreat".`,
      validOrders,
    ),
    createCheck(
      "ic2",
      "IC2: if the commander is loyal, every loyal lieutenant obeys the order he sends.",
      commandersOrder,
    ),
    createCheck("ic1", "IC1: all loyal lieutenants obey the same order.", sameOrder),
  ],
};
