// hidden: truthlab-hidden-7f3a
import { planSwarm, type Suite } from "@/engine/mod.ts";
import { ANSWERED, ONE_ANSWER, UNIQUE_IDS } from "../exercises/checks.ts";
import { createCluster, suite as examples, TWO_COMMANDS } from "../exercises/examples.ts";
import { WORLD } from "../exercises/world.ts";

/** Random runs with every fault of the world. You choose the commands, and it chooses the rest. */
const SWARM = planSwarm(WORLD, {
  // The budget for all runs. 100,000 take about half a second.
  work: 100_000,
  setUp: createCluster,
  createClients: ({ scenario, values, pickNode }) => ({
    next: () => ({
      node: pickNode(scenario.nodes.filter((node) => node !== "n1")),
      body: { count: values.number(WORLD.values.count) },
    }),
  }),
});

export const suite: Suite = {
  slug: "SLUG",
  exports: examples.exports,
  world: WORLD,
  scoring: {
    // A program gets no points until these checks hold in these plans.
    basicWork: { "unique-ids": TWO_COMMANDS.name, "answered": TWO_COMMANDS.name },
    // A program that fails one of these checks gets at most 40 points.
    safetyRules: ["unique-ids"],
  },
  checks: [
    { ...UNIQUE_IDS, plans: [TWO_COMMANDS, SWARM] },
    { ...ONE_ANSWER, plans: [SWARM] },
    { ...ANSWERED, plans: [TWO_COMMANDS, SWARM] },
  ],
};
