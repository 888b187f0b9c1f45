import { type NodeId, planWalks, scriptedPlan, type Suite } from "@/engine/mod.ts";
import { commandersOrder, everybodyDecides, sameOrder, validOrders } from "./conditions.ts";
import { createGeneralsScenario } from "./council.ts";
import { OBEYED_WITHIN_MS } from "./times.ts";
import { drawLies, type Lie } from "./traitor.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { Lieutenant: "class" } as const;

const allLoyalPlan = createScriptedPlan("all are loyal");

const silentTraitorPlan = createScriptedPlan("the commander says nothing", "n1", []);

const DIFFERENT_ORDERS: readonly Lie[] = [
  { to: "n2", order: "attack" },
  { to: "n3", order: "retreat" },
  { to: "n4", order: "attack" },
];
const lyingCommanderPlan = createScriptedPlan(
  "the commander says different things",
  "n1",
  DIFFERENT_ORDERS,
);

const WRONG_ORDERS: readonly Lie[] = [
  { to: "n2", order: "retreat" },
  { to: "n3", order: "retreat" },
];
const lyingLieutenantPlan = createScriptedPlan(
  "n4 says that the order was to retreat",
  "n4",
  WRONG_ORDERS,
);

/** The traitor n1 sends n2 an order 40 ms after the orders to n3 and n4. */
const lateLiesPlan = createScriptedPlan("the commander is late", "n1", [
  { to: "n2", order: "attack", afterMs: 40 },
  { to: "n3", order: "attack" },
  { to: "n4", order: "retreat" },
]);

const randomCommanderPlan = planWalks(
  "any lies of the commander",
  createGeneralsScenario("n1", drawLies),
  60,
);
const randomLieutenantPlan = planWalks(
  "any lies of n3",
  createGeneralsScenario("n3", drawLies),
  40,
);

function createScriptedPlan(name: string, traitor?: NodeId, lies: readonly Lie[] = []) {
  return scriptedPlan(
    name,
    createGeneralsScenario(traitor, () => lies),
    `command n1 "attack"\nsettle ${OBEYED_WITHIN_MS}ms`,
  );
}

/** The public checks: five scripts and some random runs. */
export const suite: Suite = {
  slug: "byzantine-generals",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "decides",
      promise: "Every loyal lieutenant obeys an order.",
      monitor: everybodyDecides,
      plans: [allLoyalPlan, silentTraitorPlan, randomLieutenantPlan],
    },
    {
      name: "only-orders",
      promise: `Lieutenants say and obey only "attack" or "retreat".`,
      monitor: validOrders,
      plans: [allLoyalPlan, silentTraitorPlan],
    },
    {
      name: "ic2",
      promise: "IC2: if the commander is loyal, every loyal lieutenant obeys the order he sends.",
      monitor: commandersOrder,
      plans: [allLoyalPlan, lyingLieutenantPlan, randomLieutenantPlan],
    },
    {
      name: "ic1",
      promise: "IC1: all loyal lieutenants obey the same order.",
      monitor: sameOrder,
      plans: [lyingCommanderPlan],
    },
    {
      name: "late-traitor",
      promise: "IC1 also holds if the traitor speaks late.",
      monitor: sameOrder,
      plans: [lateLiesPlan, randomCommanderPlan],
    },
  ],
  demos: [
    {
      about: "n1 tells n3 something else than n2 and n4. They tell each other, and all of them " +
        "count two votes for an attack.",
      plan: createScriptedPlan("Lying commander", "n1", DIFFERENT_ORDERS),
    },
    {
      about: "n4 lies about the order. n2 and n3 have two true votes each, so they obey n1.",
      plan: createScriptedPlan("Lying lieutenant", "n4", WRONG_ORDERS),
    },
  ],
};
