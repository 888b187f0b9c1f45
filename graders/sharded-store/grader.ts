// hidden: truthlab-hidden-7f3a
import { type Plan, type Suite } from "@/engine/mod.ts";
import { CHECKS, EXPORTS } from "@/exercises/sharded-store/checks.ts";
import { createCluster, THREE_GROUPS, TWO_GROUPS } from "@/exercises/sharded-store/cluster.ts";
import { SHARDS_MAX, WORLD } from "@/exercises/sharded-store/world.ts";
import { HEAVY_PLANS } from "./heavy_load.ts";
import { planMoves } from "@/exercises/sharded-store/moving_shards.ts";
import { LONG_PLANS, SCRIPTED_PLANS } from "./scripts.ts";
import { planStall, STALLS } from "@/exercises/sharded-store/stalled_moves.ts";
import { SWARM_PLAN } from "./swarm.ts";

const GROUPS = ["n2", "n11", "n10", "n21", "n100"];
/** The last group begins without a shard. */
const FIVE_GROUPS = createCluster(
  GROUPS,
  Array.from({ length: SHARDS_MAX }, (_, shard) => GROUPS[shard % (GROUPS.length - 1)]),
);
const CROWDED_GROUPS = createCluster(["n2", "n3"], ["n2", "n2", "n3", "n3"]);

const AUDIT_PLANS: readonly Plan[] = [
  planMoves("two groups", TWO_GROUPS, "audit", 55),
  planMoves("two groups with four shards", CROWDED_GROUPS, "audit", 35),
  planMoves("three groups", THREE_GROUPS, "audit", 40),
  planMoves("five groups", FIVE_GROUPS, "audit", 10),
];

const RECOVERY_PLANS: readonly Plan[] = [
  planMoves("two groups repeat a move", TWO_GROUPS, "repeatMove", 15),
  planMoves("three groups repeat a move", THREE_GROUPS, "repeatMove", 5),
  planMoves("new leaders repeat a move", TWO_GROUPS, "repeatAfterRestart", 10),
  planMoves("two groups recover", TWO_GROUPS, "recoverFromTrouble", 25),
  planMoves("two groups with four shards recover", CROWDED_GROUPS, "recoverFromTrouble", 40),
  planMoves("three groups recover", THREE_GROUPS, "recoverFromTrouble", 12),
  planMoves("five groups recover", FIVE_GROUPS, "recoverFromTrouble", 5),
  planMoves("a long outage among two groups", TWO_GROUPS, "stallMove", 12),
  planMoves("a long outage among three groups", THREE_GROUPS, "stallMove", 8),
];

/** Three runs for each stall, so that no step of a move is left to the seed. */
const STALL_PLANS: readonly Plan[] = STALLS.flatMap((stall) => {
  const { from, to, arrived } = stall;
  const place = from === to ? `entry in the log of ${to}` : `message from ${from} to ${to}`;
  const name = `a move stalls at the ${arrived === 0 ? "first" : "second"} ${place}`;
  return [
    planStall(`${name} for a minute, and more moves follow`, "moveAfterOutage", stall),
    planStall(`${name}, and a steady stream follows`, "recoverUnderLoad", stall),
    planStall(`${name}, and ${from} is shut down`, "shutDownSender", stall),
  ];
});

// Audits come before recoveries: a wrong value is easier to explain without their long wait.
const PLANS = [...SCRIPTED_PLANS, ...AUDIT_PLANS, ...RECOVERY_PLANS, SWARM_PLAN];

export const suite: Suite = {
  slug: "sharded-store",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: { "answers": "a shard moves", "fresh-reads": "a shard moves" },
    safetyRules: ["nothing-lost", "fresh-reads", "once", "only-owner", "one-copy"],
  },
  checks: [
    // A lost shard also stalls, so its cause comes first.
    { ...CHECKS.nothingLost, plans: PLANS },
    { ...CHECKS.answers, plans: [...PLANS, ...STALL_PLANS, ...HEAVY_PLANS] },
    { ...CHECKS.freshReads, plans: [...PLANS, ...LONG_PLANS, ...HEAVY_PLANS] },
    { ...CHECKS.once, plans: [...PLANS, ...LONG_PLANS, ...HEAVY_PLANS] },
    { ...CHECKS.onlyOwner, plans: PLANS },
    { ...CHECKS.keepsServing, plans: [...PLANS, ...STALL_PLANS, ...HEAVY_PLANS] },
    // `fresh-reads` and `once` decide the reads of the long and heavy runs, which take long to shrink.
    { ...CHECKS.oneCopy, plans: PLANS },
  ],
};
