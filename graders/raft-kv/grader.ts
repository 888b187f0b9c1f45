// hidden: truthlab-hidden-7f3a
import {
  type Check,
  type FaultProfile,
  type Plan,
  planWalks,
  PROFILES,
  type Suite,
} from "@/engine/mod.ts";
import { cluster, createAdd, createGet, withClients } from "@/exercises/raft-kv/cluster.ts";
import { EXPORTS } from "@/exercises/raft-kv/examples.ts";
import {
  everyCommandAnswered,
  linearizableStore,
  noReadsInLog,
  noRepeatedWrites,
  noStaleReads,
} from "@/exercises/raft-kv/monitors.ts";
import { WORLD } from "@/exercises/raft-kv/world.ts";
import { BUSY_PLANS, LONGEST_PLAN } from "./busy_clients.ts";
import { planChangingLeaders } from "@/exercises/raft-kv/changing_leaders.ts";
import { planLastingCrash } from "./lasting_crash.ts";
import { LONG_FAULT_PLAN, READ_PLANS, RECOVERY_PLANS, SCRIPTED_PLANS } from "./scripts.ts";
import { READERS_PLAN, SWARM_PLAN } from "./swarm.ts";

const threeNodeScenario = cluster(3);

/** Leaders change often, and clocks jump. */
const PARTITION_FAULTS: FaultProfile = {
  ...PROFILES.split,
  partitionRate: 15,
  partitionMs: [300, 1_200],
  pauseRate: 5,
  pauseMs: [100, 900],
  clockStartMs: 100_000,
  clockDrift: 0.05,
  clockJumpRate: 5,
  clockJumpMs: [-1_000, 1_000],
};

const CRASH_FAULTS: FaultProfile = {
  ...PROFILES.crashes,
  loss: 0.03,
  crashRate: 15,
  powerFailure: 0,
};

const RANDOM_PLANS: readonly Plan[] = [
  planWalks("reads and additions", {
    ...withClients(threeNodeScenario, {
      commandCount: 12,
      commandsUntilMs: 4_000,
      draw: (random, id) => random.chance(0.5) ? createGet(id) : createAdd(id),
    }),
    faults: PARTITION_FAULTS,
  }, 5),
  planWalks(
    "three nodes that are cut off",
    {
      ...withClients(threeNodeScenario, { commandCount: 14, commandsUntilMs: 4_000 }),
      faults: PARTITION_FAULTS,
    },
    5,
  ),
  planWalks(
    "three nodes that crash",
    {
      ...withClients(threeNodeScenario, { commandCount: 14, commandsUntilMs: 4_000 }),
      faults: CRASH_FAULTS,
    },
    5,
  ),
  planWalks(
    "five nodes, everything at once",
    {
      ...withClients(cluster(5), { commandCount: 14, commandsUntilMs: 4_000 }),
      faults: { ...PROFILES.chaos, powerFailure: 0 },
    },
    4,
  ),
  planChangingLeaders("3 nodes whose leader keeps changing", 3, 160),
  planChangingLeaders("5 nodes whose leader keeps changing", 5, 20),
];

const recoveryScenario = withClients(threeNodeScenario, {
  commandCount: 8,
  commandsUntilMs: 2_000,
  isHealed: true,
});

const RANDOM_RECOVERY_PLANS: readonly Plan[] = [
  planWalks(
    "three nodes that are cut off, and recover",
    { ...recoveryScenario, stepsMax: 300, faults: PARTITION_FAULTS },
    4,
  ),
  planWalks(
    "three nodes that crash, and recover",
    { ...recoveryScenario, stepsMax: 300, faults: CRASH_FAULTS },
    4,
  ),
  planLastingCrash(3, 3),
  planLastingCrash(5, 1),
];

const ALL_PLANS: readonly Plan[] = [
  ...SCRIPTED_PLANS,
  ...RECOVERY_PLANS,
  LONGEST_PLAN,
  ...RANDOM_PLANS,
  SWARM_PLAN,
];

const createCheck = (
  name: string,
  promise: string,
  monitor: Check["monitor"],
  plans: readonly Plan[],
): Check => ({ name, promise, monitor, plans });

export const suite: Suite = {
  slug: "raft-kv",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "answers": "commands for a healthy cluster",
      "once": "a retry after the answer",
    },
    safetyRules: ["once", "fresh-reads", "one-copy"],
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: [
    createCheck(
      "answers",
      "Every command gets an answer after all faults have ended.",
      everyCommandAnswered,
      [
        ...RECOVERY_PLANS,
        LONG_FAULT_PLAN,
        ...RANDOM_RECOVERY_PLANS,
        ...BUSY_PLANS,
        LONGEST_PLAN,
        SWARM_PLAN,
      ],
    ),
    createCheck(
      "once",
      "A command takes effect once, however often it is sent.",
      noRepeatedWrites,
      ALL_PLANS,
    ),
    createCheck(
      "fresh-reads",
      "A read returns everything that was confirmed before it began.",
      noStaleReads,
      ALL_PLANS,
    ),
    createCheck(
      "reads-skip-the-log",
      "Reads do not add entries to the log.",
      noReadsInLog,
      [...READ_PLANS, READERS_PLAN],
    ),
    createCheck(
      "one-copy",
      "The answers look as if a single copy had handled each command once, one by one.",
      linearizableStore,
      // `once` and `fresh-reads` decide that run's only read. Shrinking it again takes seconds.
      ALL_PLANS.filter((plan) => plan !== LONGEST_PLAN),
    ),
  ],
};
