import { planWalks, PROFILES, scriptedPlan, scriptPeerMessage, type Suite } from "@/engine/mod.ts";
import { elect, heartbeat, RAFT_PROPERTIES, raftCheck } from "@/engine/raft/mod.ts";
import {
  appliedInOrder,
  confirmedEntriesKept,
  correctSnapshots,
  messageShape,
  recoveryAfterFaults,
} from "./monitors.ts";
import { APPLIED_COMMANDS_MAX, shortLogs } from "./short_logs.ts";
import {
  cluster,
  createAssignment,
  oneNodeScenario,
  scriptCommands,
  scriptRecovery,
  withCommands,
} from "./state_machine.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { RaftNode: "class" } as const;

const threeNodeScenario = cluster(3);

/** n1 leads, and n2 has all of its commands. */
const MANY_COMMANDS_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${scriptCommands("n1", 1, APPLIED_COMMANDS_MAX + 3)}
  exchange n1 n2
  ${heartbeat("n1", "n2")}
`;

const manyCommandsPlan = scriptedPlan(
  "six commands",
  threeNodeScenario,
  `${MANY_COMMANDS_SCRIPT}${scriptRecovery(threeNodeScenario.nodes)}`,
);

const restartPlan = scriptedPlan(
  "six commands, and then all nodes crash",
  threeNodeScenario,
  `${MANY_COMMANDS_SCRIPT}
  crash n1
  crash n2
  crash n3
  ${scriptRecovery(threeNodeScenario.nodes)}`,
);

const farBehindPlan = scriptedPlan(
  "n3 misses six commands",
  threeNodeScenario,
  `
  ${elect("n1", "n2", "n3")}
  partition n1 n2 | n3
  ${scriptCommands("n1", 1, APPLIED_COMMANDS_MAX + 3)}
  exchange n1 n2
  ${heartbeat("n1", "n2")}
  drop n1>n3 all?
  ${scriptRecovery(threeNodeScenario.nodes)}
  `,
);

const randomPlan = planWalks(
  "three nodes that crash",
  { ...withCommands(threeNodeScenario, 40, 2_000), faults: PROFILES.crashes },
  6,
);

const createEntry = (number: number) => ({
  term: 1,
  command: { id: `c${number}`, client: "client", body: createAssignment(number) },
});

const scriptMessageFromN2 = (message: object) =>
  scriptPeerMessage("n2", "n1", { term: 1, leaderId: "n2", ...message });

/** n2 is the leader. Its snapshot arrives after the entries that follow it. */
const lateSnapshotPlan = scriptedPlan(
  "a late snapshot",
  oneNodeScenario,
  `${
    scriptMessageFromN2({
      type: "AppendEntries",
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [1, 2, 3].map(createEntry),
      leaderCommit: 0,
    })
  }
  ${
    scriptMessageFromN2({
      type: "InstallSnapshot",
      lastIncludedIndex: 2,
      lastIncludedTerm: 1,
      data: { y: "1", z: "2" },
    })
  }
  ${
    scriptMessageFromN2({
      type: "AppendEntries",
      prevLogIndex: 3,
      prevLogTerm: 1,
      entries: [createEntry(4)],
      leaderCommit: 4,
    })
  }
  settle 100ms`,
);

const clusterPlans = [manyCommandsPlan, restartPlan, farBehindPlan, randomPlan];

/** The public checks: one node among scripted peers, scripted clusters, and random runs. */
export const suite: Suite = {
  slug: "raft-snapshots",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "message-shape",
      promise: "Messages have the fields that api.ts describes.",
      monitor: messageShape,
      plans: [lateSnapshotPlan, ...clusterPlans],
    },
    {
      name: "short-log",
      promise: `An idle node has at most ${APPLIED_COMMANDS_MAX} applied commands in its log.`,
      monitor: shortLogs,
      plans: [manyCommandsPlan],
    },
    {
      name: "apply-in-order",
      promise: "Each node applies every entry once, in order, after the snapshot that it restored.",
      monitor: appliedInOrder,
      plans: [lateSnapshotPlan, ...clusterPlans],
    },
    {
      name: "snapshot-fits",
      promise: "A snapshot has exactly the state after its last entry, and that entry's term.",
      monitor: (_, scenario) => correctSnapshots(scenario.nodes === oneNodeScenario.nodes),
      plans: [lateSnapshotPlan, ...clusterPlans],
    },
    {
      name: "keeps-its-log",
      promise: "A follower keeps every entry that it has confirmed, in its log or in a snapshot.",
      monitor: confirmedEntriesKept,
      plans: [lateSnapshotPlan],
    },
    raftCheck(RAFT_PROPERTIES.logMatching, clusterPlans),
    {
      name: "catches-up",
      promise: "After all faults have ended, all nodes get the same state, and apply new commands.",
      monitor: recoveryAfterFaults,
      plans: clusterPlans,
    },
  ],
  demos: [
    {
      about: "n3 is away while the others apply six commands and delete them from their logs. " +
        "When it is back, n1 sends its snapshot, and then the entries after it.",
      plan: scriptedPlan(
        "A follower that was away",
        threeNodeScenario,
        `
        ${elect("n1", "n2", "n3")}
        partition n1 n2 | n3
        ${scriptCommands("n1", 1, APPLIED_COMMANDS_MAX + 3)}
        run 70ms
        heal
        run 130ms
        `,
      ),
    },
    {
      about: "All nodes apply six commands and delete them from their logs. n2 crashes, and gets " +
        "its state back from its own snapshot.",
      plan: scriptedPlan(
        "A restart from a snapshot",
        threeNodeScenario,
        `
        ${elect("n1", "n2", "n3")}
        ${scriptCommands("n1", 1, APPLIED_COMMANDS_MAX + 3)}
        run 130ms
        power off n2
        restart n2
        run 70ms
        `,
      ),
    },
  ],
};
