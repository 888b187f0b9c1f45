import { planWalks, PROFILES, scriptedPlan, type Suite } from "@/engine/mod.ts";
import { planChangingLeaders } from "./changing_leaders.ts";
import { cluster, createAdd, createGet, elect, scriptCommand, withClients } from "./cluster.ts";
import {
  everyCommandAnswered,
  linearizableStore,
  noReadsInLog,
  noRepeatedWrites,
  noStaleReads,
} from "./monitors.ts";
import {
  ANSWER_PLANS,
  LATE_RETRY_PLAN,
  ONLY_READS_PLAN,
  RETRY_PLANS,
  STALE_READ_PLANS,
} from "./scripts.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { Store: "class" } as const;

const threeNodeScenario = cluster(3);
const ELECT_N1_SCRIPT = elect("n1", "n2", "n3");

const randomPlan = planWalks(
  "three nodes that are cut off",
  {
    ...withClients(threeNodeScenario, { commandCount: 10, commandsUntilMs: 2_000 }),
    faults: PROFILES.split,
  },
  15,
);

const changingLeadersPlan = planChangingLeaders("one leader after another", 3, 20);

const randomRecoveryPlan = planWalks(
  "three nodes that are cut off, and recover",
  {
    ...withClients(threeNodeScenario, { commandCount: 6, commandsUntilMs: 1_500, isHealed: true }),
    stepsMax: 300,
    faults: PROFILES.split,
  },
  5,
);

/** The public checks: scripts and some random runs. */
export const suite: Suite = {
  slug: "raft-kv",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "answers",
      promise: "Every command gets an answer after all faults have ended.",
      monitor: everyCommandAnswered,
      plans: [...ANSWER_PLANS, randomRecoveryPlan],
    },
    {
      name: "once",
      promise: "A command takes effect once, however often it is sent.",
      monitor: noRepeatedWrites,
      plans: [...RETRY_PLANS, LATE_RETRY_PLAN, randomPlan, changingLeadersPlan],
    },
    {
      name: "fresh-reads",
      promise: "A read returns everything that was confirmed before it began.",
      monitor: noStaleReads,
      plans: [...STALE_READ_PLANS, ...ANSWER_PLANS, randomPlan, changingLeadersPlan],
    },
    {
      name: "reads-skip-the-log",
      promise: "Reads do not add entries to the log.",
      monitor: noReadsInLog,
      plans: [ONLY_READS_PLAN],
    },
    {
      name: "one-copy",
      promise: "The answers look as if a single copy had handled each command once, one by one.",
      monitor: linearizableStore,
      plans: [
        ...RETRY_PLANS,
        ...STALE_READ_PLANS,
        ...ANSWER_PLANS,
        randomPlan,
        changingLeadersPlan,
      ],
    },
  ],
  demos: [
    {
      about:
        "A client adds one, gets no answer, and asks again. The command is in the log twice, " +
        "and takes effect once.",
      plan: scriptedPlan(
        "A command that is sent again",
        threeNodeScenario,
        `${ELECT_N1_SCRIPT}${scriptCommand("n1", createAdd("a"))}${
          scriptCommand("n1", createAdd("a"))
        }run 60ms\n${scriptCommand("n1", createGet("b"))}
        run 60ms`,
      ),
    },
    {
      about: "n1 is cut off and still believes that it leads. It cannot confirm that, so it does " +
        "not answer the read. n2 leads a newer term, and answers.",
      plan: scriptedPlan(
        "An old leader",
        threeNodeScenario,
        `${ELECT_N1_SCRIPT}partition n1 | n2 n3\n${elect("n2", "n3")}${
          scriptCommand("n2", createAdd("a"))
        }
        exchange n2 n3\n${scriptCommand("n1", createGet("b"))}${
          scriptCommand("n2", createGet("b"))
        }run 60ms`,
      ),
    },
  ],
};
