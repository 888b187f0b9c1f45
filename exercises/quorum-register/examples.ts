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
  linearizableRegister,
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

/** n2 reads before any message of the write has left n1. */
const earlyReadPlan = scriptedPlan(
  "a read right after a write",
  threeNodeScenario,
  `
  command n1 {"op":"write","value":"Ana"}
  exchange n1
  command n2 {"op":"read"}
  run 200ms
  `,
);

/** All messages from n1 to n3 are held back until Ben has replaced Ana. */
const lateWritePlan = scriptedPlan(
  "an old write arrives late",
  threeNodeScenario,
  `
  command n1 {"op":"write","value":"Ana"}
  exchange n1 n2
  # @expect n1 reply
  command n2 {"op":"write","value":"Ben"}
  exchange n2 n3
  # @expect n2 reply
  exchange n1 n3
  # @expect n3 deliver {"message": {"store": {"value": "Ana"}}}
  command n3 {"op":"read"}
  exchange n1 n3
  `,
);

/** Ends all open writes. Then n2 and n3 each read with the help of the other. */
const TWO_READS_SCRIPT = `
  deliver all
  command n2 {"op":"read"}
  exchange n2 n3
  # @expect n2 reply
  command n3 {"op":"read"}
  exchange n2 n3
  # @expect n3 reply
`;

/** Both writes find the same version. Ben is the first to reach n2, and Ana the first to reach n3. */
const twoWritersPlan = scriptedPlan(
  "two nodes write at once",
  threeNodeScenario,
  `
  command n1 {"op":"write","value":"Ana"}
  command n2 {"op":"write","value":"Ben"}
  exchange n2
  deliver n2>n3?
  deliver n3>n2?
  exchange n2
  # @expect n2 send {"message": {"store": {"number": 1}}}
  exchange n1 n3
  # @expect n1 send {"message": {"store": {"number": 1}}}
  ${TWO_READS_SCRIPT}`,
);

/** The same with both writes at n1, whose two values reach n2 in reverse order. */
const busyWriterPlan = scriptedPlan(
  "two writes at one node",
  threeNodeScenario,
  `
  command n1 {"op":"write","value":"Ana"}
  command n1 {"op":"write","value":"Ben"}
  exchange n1
  deliver n1>n2 all?
  deliver n2>n1 all?
  deliver n1>n2#4?
  # @expect n2 deliver {"message": {"store": {"value": "Ben"}}}
  ${TWO_READS_SCRIPT}`,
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

/** n3 misses two writes, so its own copy suggests a version that is too low. */
const isolatedWriterPlan = scriptedPlan(
  "a write at a node that was cut off",
  threeNodeScenario,
  `
  partition n1 n2 | n3
  command n1 {"op":"write","value":"Ana"}
  run 200ms
  command n1 {"op":"write","value":"Ben"}
  run 200ms
  heal
  command n3 {"op":"write","value":"Cem"}
  run 200ms
  command n2 {"op":"read"}
  run 200ms
  `,
);

const loneWriterPlan = scriptedPlan(
  "a write at a node that is alone",
  threeNodeScenario,
  `
  partition n1 | n2 n3
  command n1 {"op":"write","value":"Ana"}
  run 150ms
  settle ${ANSWERED_WITHIN_MS}ms
  `,
);

/** n1 finishes its query, but only n1 itself stores the new value. */
const unfinishedWritePlan = scriptedPlan(
  "two reads during an unfinished write",
  threeNodeScenario,
  `
  command n1 {"op":"write","value":"Ana"}
  exchange n1
  deliver n1>n2?
  deliver n2>n1?
  exchange n1
  drop n1>n2 all?
  drop n1>n3 all?
  command n2 {"op":"read"}
  exchange n1 n2
  # @expect n2 reply {"result": "Ana"}
  command n3 {"op":"read"}
  exchange n2 n3
  # @expect n3 reply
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

/** The public checks: short scripts and some random runs. */
export const suite: Suite = {
  slug: "quorum-register",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "answers",
      promise: "Every command gets an answer.",
      monitor: everyCommandAnswered,
      plans: [writeThenReadPlan, isolatedNodePlan, loneWriterPlan, randomCommandsPlan],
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
      plans: [
        writeThenReadPlan,
        earlyReadPlan,
        lateWritePlan,
        isolatedNodePlan,
        isolatedWriterPlan,
        randomCommandsPlan,
      ],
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
      plans: [unfinishedWritePlan, slowWritePlan, randomCommandsPlan],
    },
    {
      name: "one-copy",
      promise: "The answers look as if a single copy had handled the commands one by one.",
      monitor: linearizableRegister,
      plans: [twoWritersPlan, busyWriterPlan],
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
