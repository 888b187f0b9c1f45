// hidden: truthlab-hidden-7f3a
import { type Plan, scriptedPlan } from "@/engine/mod.ts";
import {
  campaign,
  cluster,
  dropInFlight,
  elect,
  proposeUnreplicated,
  withMoreHeartbeats,
} from "@/engine/raft/mod.ts";
import { planLateSaves } from "@/exercises/raft-persistence/late_save_plans.ts";
import { planMostCommands } from "@/graders/raft-replication/cluster_scripts.ts";
import { electInVain, heartbeat, replicate } from "@/graders/raft-replication/leader_steps.ts";

const threeNodeScenario = cluster(3);
const fiveNodeScenario = cluster(5);

/** Figure 8 of the Raft paper with three nodes, including its crashes. */
const FIGURE_8_SCRIPT = `
  ${campaign("n1", "n2")}
  ${proposeUnreplicated("n1", "n2 n3", "x")}
  crash n1
  ${campaign("n3", "n2")}
  ${proposeUnreplicated("n3", "n1 n2", "y")}
  crash n3
  restart n1
  ${elect("n1", "n2")}
  ${heartbeat("n1", "n2")}
  crash n1
  restart n3
  restart n1
  ${electInVain("n3", "n2", "z")}
  exchange n1 n2 n3
`;

/**
 * n2 helps to commit an entry and crashes. If it loses the entry, it helps to elect n3, which never
 * had it.
 */
const FOLLOWER_CRASH_SCRIPT = `
  ${elect("n1", "n2")}
  ${replicate("n1", "n2", "a")}
  ${dropInFlight("n1", "n3")}
  power off n2
  restart n2
  crash n1
  ${electInVain("n3", "n2", "b")}
`;

/**
 * Like `FOLLOWER_CRASH_SCRIPT`, but a heartbeat arrives right behind the entry. It adds nothing to the
 * log, yet its answer may confirm an entry that n2 has not synced.
 */
const EARLY_ANSWER_SCRIPT = `
  ${elect("n1", "n2")}
  ${replicate("n1", "n2", "a")}
  command n1 "b"
  await n1 > n2
  urge n1 > n2
  deliver n1>n2 all
  power off n2
  restart n2
  deliver n2>n1 all ?
  await n1
  ${dropInFlight("n1", "n2 n3")}
  crash n1
  ${elect("n2", "n3")}
  ${replicate("n2", "n3", "c")}
`;

/** Like `FOLLOWER_CRASH_SCRIPT`, but the leader loses the entry. */
const LEADER_CRASH_SCRIPT = `
  ${elect("n1", "n2")}
  ${replicate("n1", "n2", "a")}
  ${dropInFlight("n1", "n3")}
  power off n1
  crash n2
  restart n1
  ${electInVain("n3", "n1", "b")}
`;

/** Two candidates in the same term, and a voter that crashes between their requests. */
const VOTER_CRASH_SCRIPT = `
  urge n1 > n3
  urge n2 > n3
  deliver n1>n3
  power off n3
  restart n3
  deliver n2>n3 all
  deliver all
`;

/**
 * Returns a script in which a leader crashes, its entries are overwritten, and it is elected again.
 * A follower had accepted the old entries: its reply arrives either before the crash (`before`) or
 * after the second election (`after`).
 */
const scriptOverwrittenEntries = (before: string, after: string) => `
  ${campaign("n1", "n4", "n5")}
  ${dropInFlight("n1", "n3")}
  command n1 "a"
  command n1 "b"
  deliver n1>n2 all
  await n2 > n1
  ${before}
  ${dropInFlight("n1", "n3 n4 n5")}
  crash n1
  ${elect("n3", "n4", "n5")}
  command n3 "c"
  restart n1
  deliver n3>n1 all
  await n1
  ${elect("n1", "n4", "n5")}
  command n1 "d"
  ${dropInFlight("n1", "n5")}
  exchange n1 n4
  ${after}
`;

/** All nodes crash at once, after clients have got answers. */
const ALL_CRASH_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${replicate("n1", "n2 n3", "a")}
  ${replicate("n1", "n2 n3", "b")}
  power off n1
  power off n2
  power off n3
  restart n1
  restart n2
  restart n3
  ${elect("n2", "n1", "n3")}
  ${replicate("n2", "n1 n3", "c")}
`;

/** One node after the other crashes and restarts, with client commands in between. */
const ROLLING_RESTART_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${replicate("n1", "n2 n3", "a")}
  power off n2
  restart n2
  ${replicate("n1", "n2", "b")}
  power off n3
  restart n3
  ${replicate("n1", "n3", "c")}
  power off n1
  restart n1
  ${elect("n3", "n1", "n2")}
  ${replicate("n3", "n1 n2", "d")}
`;

/** AppendEntries of an old leader reach a node that has crashed in the meantime. */
const OLD_LEADER_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  command n1 "old"
  ${elect("n2", "n3")}
  ${replicate("n2", "n3", "new")}
  power off n3
  restart n3
  deliver n1>n3 all ?
  ${heartbeat("n2", "n3")}
  ${replicate("n2", "n3", "newer")}
`;

const CRASH_PLANS: readonly Plan[] = [
  scriptedPlan("figure 8", threeNodeScenario, FIGURE_8_SCRIPT),
  scriptedPlan("who helped to commit crashes", threeNodeScenario, FOLLOWER_CRASH_SCRIPT),
  scriptedPlan("the leader crashes with its entry", threeNodeScenario, LEADER_CRASH_SCRIPT),
  scriptedPlan("the voter crashes", threeNodeScenario, VOTER_CRASH_SCRIPT),
  scriptedPlan(
    "an answer comes after the crash",
    fiveNodeScenario,
    scriptOverwrittenEntries("", "deliver n2>n1 all"),
  ),
  scriptedPlan(
    "an answer came before the crash",
    fiveNodeScenario,
    scriptOverwrittenEntries("deliver n2>n1 all", ""),
  ),
  scriptedPlan("all crash", threeNodeScenario, ALL_CRASH_SCRIPT),
  scriptedPlan("one after the other", threeNodeScenario, ROLLING_RESTART_SCRIPT),
  scriptedPlan("an old leader's entries", threeNodeScenario, OLD_LEADER_SCRIPT),
];

export const CLUSTER_PLANS = [
  ...CRASH_PLANS,
  ...CRASH_PLANS.map(withMoreHeartbeats),
  scriptedPlan("a heartbeat follows an entry at once", threeNodeScenario, EARLY_ANSWER_SCRIPT),
];

/** n1 syncs five entries, which the next leader cuts. What it knew of its disk no longer holds. */
export const CUT_LEADER_PLANS: readonly Plan[] = planLateSaves(
  "a leader whose log was cut",
  elect("n1", "n2", "n3") + [1, 2, 3, 4, 5].map((body) => `command n1 ${body}\n`).join("") +
    "urge n1 > n2\n".repeat(2) + dropInFlight("n1", "n2 n3") + elect("n2", "n3") +
    replicate("n2", "n1 n3", "x"),
);

const LONG_LOG_SCRIPT = Array.from(
  { length: 130 },
  (_, index) => `command n1 ${index + 1}\nexchange n1 n2\n`,
).join("");

/**
 * A program that keeps only the start of its log overwrites committed entries after a restart. The
 * swarm finds that too, but in runs that are too long to read.
 */
export const LONG_LOG_PLAN: Plan = scriptedPlan(
  "all crash after 130 commands",
  cluster(2),
  `${elect("n1", "n2")}
  ${LONG_LOG_SCRIPT}
  ${heartbeat("n1", "n2")}
  power off n1
  power off n2
  restart n1
  restart n2
  ${elect("n2", "n1")}
  ${replicate("n2", "n1", "after the crash")}`,
);

const createRecoveryPlan = (name: string, script: string): Plan =>
  scriptedPlan(name, threeNodeScenario, `${script}\nsettle`);

export const RECOVERY_PLANS: readonly Plan[] = [
  createRecoveryPlan("all crash and all is well again", ALL_CRASH_SCRIPT),
  createRecoveryPlan("one after the other, and all is well again", ROLLING_RESTART_SCRIPT),
  createRecoveryPlan(
    "a restart and nothing else",
    `
    ${elect("n1", "n2", "n3")}
    ${replicate("n1", "n2 n3", "a")}
    power off n1
    power off n2
    power off n3
    `,
  ),
  planMostCommands(cluster(2), "power off n1\npower off n2\n"),
];
