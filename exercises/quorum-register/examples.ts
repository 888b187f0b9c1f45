import {
  exactlyOnce,
  planWalks,
  PROFILES,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import type { Request } from "./api.ts";
import {
  ANSWERED_WITHIN_MS,
  createCommand,
  everyCommandAnswered,
  noNewOldInversion,
  noStaleReads,
  repliedCommandId,
  slowLinks,
  spawn,
  spawnWithSilentNodes,
} from "./register.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { QuorumRegister: "class" } as const;

const threeNodeScenario: Scenario = { nodes: ["n1", "n2", "n3"], spawn, stepsMax: 300 };

/** Three nodes with reads and writes at random times. */
const randomCommandsScenario: Scenario = {
  ...threeNodeScenario,
  faults: PROFILES.lossy,
  settleMs: ANSWERED_WITHIN_MS,
  commands: (random) =>
    Array.from({ length: 8 }, (_, index) => {
      const value = `v${index + 1}`;
      const request: Request = random.chance(0.5) ? { op: "read" } : { op: "write", value };
      return {
        atMs: random.between(0, 400),
        node: random.pick(threeNodeScenario.nodes),
        command: createCommand(index + 1, request),
      };
    }),
};

const randomCommandsPlan = planWalks("any time", randomCommandsScenario, 15);

const writeThenReadPlan = scriptedPlan(
  "a write, then a read elsewhere",
  threeNodeScenario,
  `
  command n1 {"op":"write","value":"Ana"}
  run 200ms
  command n2 {"op":"read"}
  settle ${ANSWERED_WITHIN_MS}ms
  `,
);

/** n3 is cut off during the write, and must answer a read afterward. */
const isolatedNodePlan = scriptedPlan(
  "a node that was cut off",
  threeNodeScenario,
  `
  partition n1 n2 | n3
  command n1 {"op":"write","value":"Ana"}
  run 1000ms
  heal
  command n3 {"op":"read"}
  settle ${ANSWERED_WITHIN_MS}ms
  `,
);

const silentNodePlan = scriptedPlan(
  "one node never answers",
  { ...threeNodeScenario, spawn: spawnWithSilentNodes("n3") },
  `
  command n1 {"op":"write","value":"Ana"}
  run 200ms
  command n2 {"op":"read"}
  settle ${ANSWERED_WITHIN_MS}ms
  `,
);

/** A write reaches n1 and n2 long before the other nodes. */
const slowWritePlan = planWalks(
  "reads during a slow write",
  {
    nodes: ["n1", "n2", "n3", "n4", "n5"],
    spawn,
    stepsMax: 300,
    settleMs: ANSWERED_WITHIN_MS,
    faults: {
      ...PROFILES.calm,
      links: slowLinks("n1>n3", "n1>n4", "n1>n5", "n2>n5", "n5>n2"),
    },
    commands: (random) => [
      { atMs: 0, node: "n1", command: createCommand(1, { op: "write", value: "Ana" }) },
      ...Array.from({ length: 6 }, (_, index) => ({
        atMs: random.between(100, 900),
        node: random.pick(["n2", "n5"]),
        command: createCommand(index + 2, { op: "read" }),
      })),
    ],
  },
  15,
);

/** The public checks: three scripts and some random runs. */
export const suite: Suite = {
  slug: "quorum-register",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "answers",
      promise: "Every command gets an answer.",
      monitor: everyCommandAnswered,
      plans: [writeThenReadPlan, isolatedNodePlan, randomCommandsPlan],
    },
    {
      name: "once",
      promise: "No command is answered twice.",
      monitor: () => exactlyOnce({ read: repliedCommandId, verb: "answered" }),
      plans: [writeThenReadPlan, randomCommandsPlan],
    },
    {
      name: "latest-write",
      promise: "A read never returns a value older than the last confirmed one.",
      monitor: noStaleReads,
      plans: [writeThenReadPlan, isolatedNodePlan, randomCommandsPlan],
    },
    {
      name: "any-majority",
      promise: "The nodes keep working as long as more than half of them are up.",
      monitor: everyCommandAnswered,
      plans: [silentNodePlan],
    },
    {
      name: "reads-agree",
      promise: "Once a read has returned a new value, no later read returns an older one.",
      monitor: noNewOldInversion,
      plans: [slowWritePlan, randomCommandsPlan],
    },
  ],
  demos: [
    {
      about: "n1 finds the newest version, and stores the new value on more than half of the " +
        "nodes. Then n2 reads it.",
      plan: scriptedPlan(
        "Calm run",
        threeNodeScenario,
        `
        command n1 {"op":"write","value":"Ana"}
        run 100ms
        command n2 {"op":"read"}
        run 100ms
        `,
      ),
    },
    {
      about: "n3 is cut off and misses a write. Its next read asks the others, so it still " +
        "returns the new value.",
      plan: scriptedPlan(
        "Cut and healing",
        threeNodeScenario,
        `
        partition n1 n2 | n3
        command n1 {"op":"write","value":"Ana"}
        run 100ms
        heal
        command n3 {"op":"read"}
        run 300ms
        `,
      ),
    },
  ],
};
