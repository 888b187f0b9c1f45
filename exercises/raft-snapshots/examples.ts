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
  type Variables,
  withCommands,
} from "./state_machine.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { RaftNode: "class" } as const;

const threeNodeScenario = cluster(3);

/** With two nodes, a majority is everybody, so the leader never has to send its snapshot. */
const twoNodeScenario = cluster(2);

const TWO_NODES_SCRIPT = elect("n1", "n2") +
  Array.from(
    { length: APPLIED_COMMANDS_MAX + 3 },
    (_, index) => `${scriptCommands("n1", index + 1, 1)}exchange n1 n2\n`,
  ).join("") + "run 130ms\n";

const TWO_NODES_RESTART_SCRIPT = `${TWO_NODES_SCRIPT}power off n2\nrestart n2\nrun 70ms\n`;

/** The plans without a recovery are short enough to watch. */
const twoNodePlans = [
  // The other scripts stop at their first line if nobody starts an election.
  scriptedPlan("two nodes and one command", twoNodeScenario, scriptRecovery(twoNodeScenario.nodes)),
  scriptedPlan("two nodes and six commands", twoNodeScenario, TWO_NODES_SCRIPT),
  scriptedPlan("two nodes, and a restart", twoNodeScenario, TWO_NODES_RESTART_SCRIPT),
  scriptedPlan(
    "two nodes on a calm day",
    twoNodeScenario,
    TWO_NODES_SCRIPT + scriptRecovery(twoNodeScenario.nodes),
  ),
  scriptedPlan(
    "two nodes, a restart, and a new command",
    twoNodeScenario,
    TWO_NODES_RESTART_SCRIPT + scriptRecovery(twoNodeScenario.nodes),
  ),
];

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

/** n2 sends the entries from `first` to `last`. */
const scriptEntries = (first: number, last: number, leaderCommit: number) =>
  scriptMessageFromN2({
    type: "AppendEntries",
    prevLogIndex: first - 1,
    prevLogTerm: first === 1 ? 0 : 1,
    entries: Array.from({ length: last - first + 1 }, (_, offset) => createEntry(first + offset)),
    leaderCommit,
  });

const scriptSnapshot = (lastIncludedIndex: number, data: Variables) =>
  scriptMessageFromN2({ type: "InstallSnapshot", lastIncludedIndex, lastIncludedTerm: 1, data });

const POWER_CUT_SCRIPT = "power off n1\nrestart n1\n";
const SNAPSHOT_OF_TWO_SCRIPT = scriptSnapshot(2, { y: "1", z: "2" });
const SNAPSHOT_OF_FOUR_SCRIPT = scriptSnapshot(4, { y: "4", z: "2", x: "3" });

/** Creates a plan in which n1 runs the program, and n2 is a scripted leader. */
const createFollowerPlan = (name: string, ...lines: readonly string[]) =>
  scriptedPlan(name, oneNodeScenario, `${lines.join("")}settle 100ms`);

const followerPlans = [
  createFollowerPlan(
    "six entries, then a crash",
    scriptEntries(1, 6, 6),
    POWER_CUT_SCRIPT,
    scriptEntries(7, 7, 7),
  ),
  createFollowerPlan(
    "a snapshot for an empty log",
    SNAPSHOT_OF_FOUR_SCRIPT,
    scriptEntries(5, 5, 5),
  ),
  createFollowerPlan(
    "a snapshot, then a crash",
    SNAPSHOT_OF_FOUR_SCRIPT,
    POWER_CUT_SCRIPT,
    scriptEntries(5, 5, 5),
  ),
  createFollowerPlan(
    "a late snapshot",
    scriptEntries(1, 3, 0),
    SNAPSHOT_OF_TWO_SCRIPT,
    scriptEntries(4, 4, 4),
  ),
  createFollowerPlan(
    "a snapshot of entries that are applied",
    scriptEntries(1, 3, 3),
    SNAPSHOT_OF_TWO_SCRIPT,
    scriptEntries(4, 4, 4),
  ),
  createFollowerPlan(
    "late entries",
    SNAPSHOT_OF_FOUR_SCRIPT,
    scriptEntries(1, 2, 0),
    scriptEntries(5, 5, 5),
  ),
];

const threeNodePlans = [manyCommandsPlan, restartPlan, farBehindPlan, randomPlan];
const clusterPlans = [...twoNodePlans, ...threeNodePlans];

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
      plans: [...followerPlans, ...clusterPlans],
    },
    {
      name: "short-log",
      promise: `An idle node has at most ${APPLIED_COMMANDS_MAX} applied commands in its log.`,
      monitor: shortLogs,
      plans: [...twoNodePlans, manyCommandsPlan],
    },
    {
      name: "apply-in-order",
      promise: "Each node applies every entry once, in order, after the snapshot that it restored.",
      monitor: appliedInOrder,
      plans: [...followerPlans, ...clusterPlans],
    },
    {
      name: "snapshot-fits",
      promise: "A snapshot has exactly the state after its last entry, and that entry's term.",
      monitor: (_, scenario) => correctSnapshots(scenario.nodes === oneNodeScenario.nodes),
      plans: [...followerPlans, ...clusterPlans],
    },
    {
      name: "keeps-its-log",
      promise:
        "A follower keeps every entry that it has confirmed, in its log or in a snapshot, and applies the committed ones.",
      monitor: confirmedEntriesKept,
      plans: followerPlans,
    },
    raftCheck(RAFT_PROPERTIES.logMatching, threeNodePlans),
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
