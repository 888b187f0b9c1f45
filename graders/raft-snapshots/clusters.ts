// hidden: truthlab-hidden-7f3a
import {
  type ClientContext,
  type Data,
  type FaultProfile,
  type Plan,
  planWalks,
  PROFILES,
  scriptedPlan,
} from "@/engine/mod.ts";
import {
  dropInFlight,
  elect,
  electIfAllowed,
  planRaftSwarm,
  RECOVERY_MS,
} from "@/engine/raft/mod.ts";
import { planMostCommands } from "@/graders/raft-replication/cluster_scripts.ts";
import { heartbeat } from "@/graders/raft-replication/leader_steps.ts";
import {
  type Cluster,
  cluster,
  createAssignment,
  scriptCommands,
  withCommands,
} from "@/exercises/raft-snapshots/state_machine.ts";
import { WORLD } from "@/exercises/raft-snapshots/world.ts";
import { ODD_BODIES, REPAIRABLE_BACKLOG } from "@/graders/raft-replication/log_swarm.ts";
import { spawnWithSilentNode } from "@/graders/raft-replication/progress_scripts.ts";
import {
  CATCH_UP_PLANS,
  DEPOSED_SENDER_PLAN,
  INTERRUPTED_TRANSFER_PLANS,
  LATE_REFUSAL_PLANS,
  STALE_CONFIRMATION_PLANS,
} from "./second_faults.ts";

const threeNodeScenario = cluster(3);

/** Creates a plan whose script leaves the cluster to recover from the state that it has reached. */
const planRecovery = (name: string, script: string): Plan =>
  scriptedPlan(name, threeNodeScenario, `${script}\nrun 200ms\nsettle`);

/**
 * Returns script lines in which a leader gets many commands at once, and replicates them to some
 * followers.
 */
const scriptManyCommands = (leader: string, followers: string, first: number, count = 5) =>
  `${scriptCommands(leader, first, count)}exchange ${leader} ${followers}\n${
    heartbeat(leader, followers)
  }`;

const ELECT_N1_SCRIPT = elect("n1", "n2", "n3");

/** n3 has three entries, and misses the next five. */
const ISOLATE_N3_SCRIPT = `${ELECT_N1_SCRIPT}${
  scriptManyCommands("n1", "n2 n3", 1, 3)
}partition n1 n2 | n3\n${scriptManyCommands("n1", "n2", 4)}`;

const CRASH_ALL_SCRIPT = "crash n1\ncrash n2\ncrash n3\nrestart n1\nrestart n2\nrestart n3\n";

const SCRIPTED_PLANS: readonly Plan[] = [
  planRecovery("five commands", `${ELECT_N1_SCRIPT}${scriptManyCommands("n1", "n2 n3", 1)}`),
  planRecovery(
    "five commands, and all nodes crash",
    `${ELECT_N1_SCRIPT}${scriptManyCommands("n1", "n2 n3", 1)}${CRASH_ALL_SCRIPT}`,
  ),
  planRecovery("n3 misses five commands", ISOLATE_N3_SCRIPT),
  planRecovery(
    "n3 misses all commands",
    `${ELECT_N1_SCRIPT}partition n1 n2 | n3\n${scriptManyCommands("n1", "n2", 1)}`,
  ),
  planRecovery(
    "n3 misses five commands, and another node leads",
    `${ISOLATE_N3_SCRIPT}crash n1\nheal\n${elect("n2", "n3")}${heartbeat("n2", "n3")}${
      scriptManyCommands("n2", "n3", 12)
    }`,
  ),
  // n2 has a longer log than n3, although n2 has deleted most of it.
  planRecovery(
    "n3 wants to lead without five commands",
    `${ISOLATE_N3_SCRIPT}crash n1\nheal\n${electIfAllowed("n3", "n2")}${
      scriptCommands("n3", 12, 2)
    }exchange n2 n3`,
  ),
  planRecovery(
    "the snapshot gets lost",
    `${ISOLATE_N3_SCRIPT}heal\ndrop n1>n3 all?\nurge n1 > n3\ndeliver n1>n3?\ndeliver n3>n1?
    drop n1>n3 all?\n${heartbeat("n1", "n2 n3")}${scriptManyCommands("n1", "n2 n3", 12, 2)}`,
  ),
  planRecovery(
    "the answer to the snapshot gets lost",
    `${ISOLATE_N3_SCRIPT}heal\ndrop n1>n3 all?\ncut n3 > n1\nrun 140ms\ndrop n3>n1 all?`,
  ),
  planRecovery(
    "commands while the snapshot is on its way",
    `${ISOLATE_N3_SCRIPT}heal\ndrop n1>n3 all?\nurge n1 > n3\ndeliver n1>n3?\ndeliver n3>n1?
    ${scriptManyCommands("n1", "n2", 12, 7)}${heartbeat("n1", "n2 n3")}`,
  ),
  planRecovery(
    "the snapshot arrives twice",
    `${ISOLATE_N3_SCRIPT}heal\ndrop n1>n3 all?\nurge n1 > n3\ndeliver n1>n3?\ndeliver n3>n1?
    duplicate n1>n3?\nexchange n1 n3\n${scriptManyCommands("n1", "n2 n3", 12, 2)}`,
  ),
  // n3 refuses the snapshot, but its answer has the term in which n1 leads now. Some leaders send
  // a snapshot at once, others only after a refusal.
  ...["", "deliver n1>n3?\ndeliver n3>n1?\n"].map((refusal) =>
    planRecovery(
      `the snapshot${refusal && " after a refusal"} arrives in the leader's next term`,
      `${ISOLATE_N3_SCRIPT}heal\ndrop n1>n3 all?\nurge n1 > n3\n${refusal}crash n1\nrestart n1
      ${elect("n1", "n2")}urge n3 > n2\ndrop n3>n1 all?\ndrop n3>n2 all?
      deliver n1>n3?\ndrop n1>n3 all?\nawait n3 > n1\ndeliver n3>n1 all?`,
    )
  ),
  // n1 does not crash, so it may remember a transfer from its first term. Its snapshot is newer now.
  planRecovery(
    "the snapshot is never confirmed, and its sender leads again",
    `${ISOLATE_N3_SCRIPT}${heartbeat("n1", "n2")}
    ${elect("n2", "n1")}${scriptManyCommands("n2", "n1", 12)}${elect("n1", "n2")}
    drop n1>n3 all?\ndrop n2>n3 all?\nheal\n${heartbeat("n1", "n3").repeat(2)}`,
  ),
  planRecovery(
    "n3 crashes after the snapshot",
    `${ISOLATE_N3_SCRIPT}heal\ndrop n1>n3 all?\n${heartbeat("n1", "n3")}crash n3\nrestart n3
    ${scriptManyCommands("n1", "n2 n3", 12, 2)}`,
  ),
  planRecovery(
    "n3 has led, and has commands that nobody else has",
    `${elect("n3", "n1", "n2")}partition n1 n2 | n3\n${scriptCommands("n3", 50, 3)}${
      elect("n1", "n2")
    }${scriptManyCommands("n1", "n2", 1)}`,
  ),
  planRecovery(
    "n3 has led, and has a longer log than the snapshot that it needs",
    `${elect("n3", "n1", "n2")}partition n1 n2 | n3\n${scriptCommands("n3", 50, 12)}${
      elect("n1", "n2")
    }${scriptManyCommands("n1", "n2", 1)}drop n1>n3 all?\ndrop n3>n1 all?\ndrop n3>n2 all?`,
  ),
  planRecovery(
    "n3 has a snapshot, and then commands that nobody else has",
    `${elect("n3", "n1", "n2")}${scriptManyCommands("n3", "n1 n2", 1, 4)}partition n1 n2 | n3
    ${scriptCommands("n3", 50, 2)}${elect("n1", "n2")}${
      scriptCommands("n1", 60, 2)
    }exchange n1 n2\nheal
    drop n1>n3 all?\n${heartbeat("n1", "n3")}`,
  ),
  planRecovery(
    "two snapshots, and all nodes crash",
    `${ELECT_N1_SCRIPT}${scriptManyCommands("n1", "n2 n3", 1)}${
      scriptManyCommands("n1", "n2 n3", 9)
    }${CRASH_ALL_SCRIPT}${elect("n2", "n1", "n3")}${
      scriptManyCommands("n2", "n1 n3", 17)
    }${CRASH_ALL_SCRIPT}`,
  ),
  // n3 has the snapshot, but not the new commands, which are only on n1.
  planRecovery(
    "commands that only the leader has",
    `${ISOLATE_N3_SCRIPT}heal\ndrop n1>n3 all?\npartition n2 | n1 n3\n${scriptCommands("n1", 12, 2)}
    exchange n1 n3\npartition n1 | n2 n3\nheal n2 > n3\nheal n3 > n2\n${elect("n2", "n3")}${
      scriptCommands("n2", 30, 2)
    }exchange n2 n3`,
  ),
  planRecovery(
    "five commands that are not committed",
    `${ELECT_N1_SCRIPT}${scriptCommands("n1", 1, 8)}run 10ms\npartition n1 | n2 n3\n${
      scriptCommands("n1", 9, 8)
    }
    ${elect("n2", "n3")}${scriptManyCommands("n2", "n3", 21)}`,
  ),
];

/** Nodes come back soon, and messages arrive late. */
const CRASH_FAULTS: FaultProfile = {
  ...PROFILES.crashes,
  crashRate: 20,
  downMs: [10, 600],
  downMax: 2,
  slow: 0.2,
  slowMs: [50, 600],
};

const PARTITION_FAULTS: FaultProfile = {
  ...PROFILES.split,
  partitionRate: 12,
  partitionMs: [200, 900],
  slow: 0.2,
  slowMs: [50, 600],
};

/** Unlike in the election, clocks neither drift nor jump. */
const ALL_FAULTS: FaultProfile = { ...PROFILES.chaos, clockDrift: 0, clockJumpRate: 0 };

/** Plan in which n3 never starts, so both other nodes are needed for a majority. */
const DEAD_NODE_PLAN: Plan = scriptedPlan(
  "n3 never starts",
  cluster(3, ["n3"]),
  `${elect("n1", "n2")}${scriptManyCommands("n1", "n2", 1)}settle`,
);

const silentNodeScenario: Cluster = {
  ...threeNodeScenario,
  spawn: spawnWithSilentNode(threeNodeScenario),
  // Monitors expect no progress of a scripted peer.
  scriptedPeers: ["n3"],
};

/** The leader must shorten its log, although it waits for n3's next answer forever. */
const SILENT_NODE_PLAN: Plan = scriptedPlan(
  "n3 falls silent for good",
  silentNodeScenario,
  `${ELECT_N1_SCRIPT}${scriptManyCommands("n1", "n2 n3", 1, 1)}
  ${scriptManyCommands("n1", "n2 n3", 2)}settle`,
);

/** n2 leads right after it has applied five commands, and has nothing to commit in its term. */
export const IDLE_LEADER_PLAN: Plan = scriptedPlan(
  "five commands, a new leader, and no more commands",
  threeNodeScenario,
  `${ELECT_N1_SCRIPT}${scriptManyCommands("n1", "n2 n3", 1)}crash n1
  ${elect("n2", "n3")}settle ${RECOVERY_MS}ms`,
);

/** Returns script lines in which a node wins an election, and repairs the others' logs. */
const scriptTakeOver = (leader: string, followers: string) =>
  elect(leader, ...followers.split(" ")) + heartbeat(leader, followers).repeat(2);

/** Unlike `exchange`, these lines leave the nodes' short timers running. */
const ROUND_TRIP_SCRIPT = "deliver n1>n2 all?\nawait n2 > n1\ndeliver n2>n1 all?\n";

/**
 * Returns script lines in which n1 leads, and gets a command. After some heartbeats, n1 and n2 hear
 * of a later term.
 */
const scriptInterruptedTerm = (
  heartbeatCount: number,
) => `${scriptTakeOver("n1", "n2 n3")}urge n3 > n1\n${heartbeat("n1", "n2")}
  ${scriptCommands("n1", heartbeatCount + 1, 1)}await n1\n${ROUND_TRIP_SCRIPT}
  ${`urge n1 > n2\n${ROUND_TRIP_SCRIPT}`.repeat(heartbeatCount)}
  deliver n3>n1 all?\ndeliver n3>n2 all?\nexchange n1 n2 n3\n`;

/**
 * The term changes right after a node has applied an entry, so a timer for its next snapshot may be
 * running. Programs need up to two heartbeats to get there. Later commands must still be compacted.
 */
export const INTERRUPTED_TERMS_PLAN: Plan = scriptedPlan(
  "new terms right after commands, and five more commands",
  threeNodeScenario,
  `${[0, 1, 2].map(scriptInterruptedTerm).join("")}${scriptTakeOver("n2", "n1 n3")}
  ${scriptManyCommands("n2", "n1 n3", 4)}settle ${RECOVERY_MS}ms`,
);

/** n3 misses five commands. Then it hears only from n1, and nobody hears from it for a while. */
const HEAR_SNAPSHOTS_SCRIPT = `${ISOLATE_N3_SCRIPT}drop n1>n3 all?\nheal n1 > n3\n`;

/** Runs in which snapshots and their answers take the place of AppendEntries and theirs. */
export const SNAPSHOT_TERM_PLANS: readonly Plan[] = [
  scriptedPlan(
    "n3 gets nothing but snapshots",
    threeNodeScenario,
    `${HEAR_SNAPSHOTS_SCRIPT}run 700ms`,
  ),
  scriptedPlan(
    "n3 answers a snapshot in a later term",
    threeNodeScenario,
    `${HEAR_SNAPSHOTS_SCRIPT}urge n3 > n2\ndrop n3>n1 all?\nheal n3 > n1\n${heartbeat("n1", "n3")}
    cut n3 > n1\nrun 200ms`,
  ),
];

/** Odd bodies leave the state as it is, so most commands stay assignments. */
const drawBody = ({ random }: ClientContext<unknown>): Data =>
  random.chance(0.3) ? random.pick(ODD_BODIES) : createAssignment(random.between(1_000, 999_999));

export const SWARM_PLAN: Plan = planRaftSwarm(
  { ...WORLD, commands: { ...WORLD.commands, backlogMax: REPAIRABLE_BACKLOG } },
  { work: 72_000, setUp: ({ length }) => cluster(length), createBody: createAssignment, drawBody },
);

/** n3 is back, and the first message that n1 sends it is a snapshot. */
const FIRST_SNAPSHOT_SCRIPT = `${ISOLATE_N3_SCRIPT}heal\ndrop n1>n3 all?\nurge n1 > n3
  # @expect n1 send {"to": "n3", "message": {"type": "InstallSnapshot"}}\n`;

/** `SCRIPTED_PLANS` has these cases for leaders that send a snapshot only after a refusal. */
const FIRST_SNAPSHOT_PLANS: readonly Plan[] = Object.entries({
  "gets lost": "drop n1>n3 all?\n",
  "arrives twice": "duplicate n1>n3?\nexchange n1 n3\n",
  "arrives after more commands": scriptManyCommands("n1", "n2", 12, 7),
}).map(([fate, lines]) =>
  scriptedPlan(
    `the leader's first snapshot ${fate}`,
    threeNodeScenario,
    `${FIRST_SNAPSHOT_SCRIPT}${lines}${scriptManyCommands("n1", "n2 n3", 19, 2)}run 200ms`,
  )
);

export const CLUSTER_PLANS: readonly Plan[] = [
  ...SCRIPTED_PLANS,
  ...FIRST_SNAPSHOT_PLANS,
  ...CATCH_UP_PLANS,
  ...INTERRUPTED_TRANSFER_PLANS,
  DEPOSED_SENDER_PLAN,
  ...STALE_CONFIRMATION_PLANS,
  ...LATE_REFUSAL_PLANS,
  // Leaders that begin with an entry of their own need one command less.
  ...[3, 4].map((count) =>
    scriptedPlan(
      `${count} commands leave every log empty, and all nodes crash`,
      threeNodeScenario,
      `${ELECT_N1_SCRIPT}${scriptCommands("n1", 1, count)}run 400ms
      crash n1
      crash n2
      crash n3
      run 20ms
      settle 100ms`,
    )
  ),
  scriptedPlan(
    "a candidate crashes after it has won",
    threeNodeScenario,
    `${elect("n1", "n3")}drop n1>n2 all?\ncrash n1\nrestart n1\n${elect("n2", "n1")}`,
  ),
  // n5 votes, so n4 hears that it is behind before n4 applies any entry of its own.
  scriptedPlan(
    "n4 installs a snapshot, leads, and passes it on",
    cluster(5),
    `partition n1 n2 n3 | n4 n5\n${elect("n1", "n2", "n3")}${scriptManyCommands("n1", "n2 n3", 1)}
    ${heartbeat("n1", "n2 n3")}run 60ms\n${elect("n2", "n1", "n3")}
    heal\npartition n1 n2 n3 n4 | n5\n${heartbeat("n2", "n4").repeat(2)}
    heal\ncrash n2\n${elect("n4", "n3", "n5")}${heartbeat("n4", "n5").repeat(2)}`,
  ),
  // As text, the index of the conflict is below that of the snapshot.
  scriptedPlan(
    "n3 has a snapshot of four entries, and a conflict at the twelfth",
    threeNodeScenario,
    `${elect("n3", "n1", "n2")}${scriptManyCommands("n3", "n1 n2", 1, 4)}
    ${scriptCommands("n3", 50, 8)}${dropInFlight("n3", "n1 n2")}
    ${elect("n1", "n2")}${scriptCommands("n1", 60, 8)}urge n1 > n2\ndeliver n1>n2 all\nawait n2 > n1
    drop n2>n1 all?\ndrop n1>n3 all?\n${elect("n2", "n1")}
    ${scriptManyCommands("n2", "n3", 70, 1)}run 200ms`,
  ),
  planWalks("three nodes that crash", {
    ...withCommands(threeNodeScenario, 60, 3_000),
    faults: CRASH_FAULTS,
  }, 6),
  planWalks("three nodes that are cut off", {
    ...withCommands(threeNodeScenario, 60, 3_000),
    faults: PARTITION_FAULTS,
  }, 4),
  planWalks("five nodes, everything at once", {
    ...withCommands(cluster(5), 80, 3_000),
    faults: ALL_FAULTS,
  }, 2),
  SWARM_PLAN,
];

/** Runs after which the cluster must still work. */
export const RECOVERY_PLANS: readonly Plan[] = [
  ...CLUSTER_PLANS,
  DEAD_NODE_PLAN,
  SILENT_NODE_PLAN,
  planWalks(
    "n3 falls silent among commands",
    { ...withCommands(silentNodeScenario, 20, 2_000), settleMs: RECOVERY_MS },
    1,
  ),
  planMostCommands(cluster(2), "power off n1\npower off n2\n"),
];
