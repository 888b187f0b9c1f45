import { answeredOnce, planWalks, PROFILES, type Scenario, type Suite } from "@/engine/mod.ts";
import { planChosenQuorums } from "./chosen_quorums.ts";
import { planFallingSilent } from "./falling_silent.ts";
import { MajorityReached } from "./majority_reached.ts";
import {
  ANSWERED_WITHIN_MS,
  createCommand,
  drawCommands,
  everyCommandAnswered,
  linearizableRegister,
  noNewOldInversion,
  noStaleReads,
  onlyWrittenValues,
  slowLinks,
  spawn,
} from "./register.ts";
import {
  COUNTING_SCRIPTS,
  plan,
  read,
  RETRY_SCRIPTS,
  SILENT_NODE_SCRIPTS,
  THREE_NODES,
  TIE_SCRIPTS,
  VERSION_SCRIPTS,
  write,
  WRITE_BACK_SCRIPTS,
} from "./scripts.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { QuorumRegister: "class" } as const;

/** Three nodes with reads and writes at random times. */
const randomCommandsScenario: Scenario = {
  ...THREE_NODES,
  faults: PROFILES.lossy,
  settleMs: ANSWERED_WITHIN_MS,
  commands: (random) => drawCommands(random, THREE_NODES.nodes, { count: 8, untilMs: 400 }),
};

const randomCommandsPlan = planWalks("any time", randomCommandsScenario, 15);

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

const commonPlans = [
  ...COUNTING_SCRIPTS,
  ...VERSION_SCRIPTS,
  ...WRITE_BACK_SCRIPTS,
  ...RETRY_SCRIPTS,
  randomCommandsPlan,
];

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
      plans: commonPlans,
    },
    {
      name: "once",
      promise: "No command is answered twice.",
      monitor: answeredOnce,
      plans: commonPlans,
    },
    {
      name: "majority-reached",
      promise: "A write is confirmed only after it has reached more than half of the nodes.",
      monitor: (_runContext, { nodes }) => new MajorityReached(nodes.length),
      plans: COUNTING_SCRIPTS,
    },
    {
      name: "only-written",
      promise: "A read returns only values that were written.",
      monitor: onlyWrittenValues,
      plans: commonPlans,
    },
    {
      name: "latest-write",
      promise: "A read never returns a value older than the last confirmed one.",
      monitor: noStaleReads,
      plans: commonPlans,
    },
    {
      name: "any-majority",
      promise: "The nodes keep working as long as more than half of them are up.",
      monitor: everyCommandAnswered,
      plans: [...SILENT_NODE_SCRIPTS, planFallingSilent(["n1", "n2", "n3"], ["n3"], 15)],
    },
    {
      name: "reads-agree",
      promise: "Once a read has returned a new value, no later read returns an older one.",
      monitor: noNewOldInversion,
      plans: [...WRITE_BACK_SCRIPTS, slowWritePlan, randomCommandsPlan],
    },
    {
      name: "one-copy",
      promise: "The answers look as if a single copy had handled the commands one by one.",
      monitor: linearizableRegister,
      plans: [...TIE_SCRIPTS, ...planChosenQuorums(5)],
    },
  ],
  demos: [
    {
      about: "n1 stores a new value on more than half of the nodes. Then n2 reads it.",
      plan: plan("Calm run", [write("n1", "Ana"), "run 100ms", read("n2"), "run 100ms"]),
    },
    {
      about: "n3 is cut off and misses a write. Its next read still returns the new value.",
      plan: plan("Cut and healing", [
        "partition n1 n2 | n3",
        write("n1", "Ana"),
        "run 100ms",
        "heal",
        read("n3"),
        "run 300ms",
      ]),
    },
  ],
};
