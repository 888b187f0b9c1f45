import { eventually, planWalks, PROFILES, scriptedPlan, type Suite } from "@/engine/mod.ts";
import {
  DONE_WITHIN_MS,
  elect,
  followerLog,
  heartbeat,
  RAFT_ADAPTER,
  RAFT_CALLS,
  RAFT_PROPERTIES,
  RAFT_TIMING,
  raftCheck,
  replicate,
} from "@/engine/raft/mod.ts";
import { CONTINUED_HEARTBEATS } from "@/exercises/raft-election/continued_heartbeats.ts";
import { NO_NEEDLESS_ELECTIONS } from "@/exercises/raft-election/no_needless_elections.ts";
import { ELECTIONS_USE_LOG } from "@/exercises/raft-replication/elections_use_log.ts";
import {
  APPLIED_SNAPSHOT_PLAN,
  FIRST_SNAPSHOT_PLAN,
  FOLLOWER_PLANS,
  OLD_ENTRIES_PLAN,
  OLD_LEADER_PLAN,
  ONLY_SNAPSHOTS_PLAN,
  OWN_SNAPSHOT_PLANS,
  ScriptedLeader,
} from "./follower_plans.ts";
import {
  appliedInOrder,
  confirmedEntriesKept,
  correctSnapshots,
  messageShape,
  OldSnapshotsRefused,
  recoveryAfterFaults,
} from "./monitors.ts";
import { APPLIED_COMMANDS_MAX, shortLogs } from "./short_logs.ts";
import {
  cluster,
  createAssignment,
  oneNodeScenario,
  scriptCommands,
  withCommands,
} from "./state_machine.ts";
import { WithoutSnapshots } from "./without_snapshots.ts";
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
  scriptedPlan("two nodes and one command", twoNodeScenario, "settle"),
  scriptedPlan("two nodes and six commands", twoNodeScenario, TWO_NODES_SCRIPT),
  scriptedPlan(
    "two nodes, and a new leader",
    twoNodeScenario,
    TWO_NODES_SCRIPT + elect("n2", "n1"),
  ),
  // No later entry or term makes a node save its shortened log.
  ...[APPLIED_COMMANDS_MAX + 1, APPLIED_COMMANDS_MAX + 2].map((count) =>
    scriptedPlan(
      `${count} commands, and then silence`,
      twoNodeScenario,
      `${elect("n1", "n2")}${scriptCommands("n1", 1, count)}settle ${DONE_WITHIN_MS}ms`,
    )
  ),
  scriptedPlan("two nodes, and a restart", twoNodeScenario, TWO_NODES_RESTART_SCRIPT),
  scriptedPlan(
    "two nodes on a calm day",
    twoNodeScenario,
    TWO_NODES_SCRIPT + "settle",
  ),
  scriptedPlan(
    "two nodes, a restart, and a new command",
    twoNodeScenario,
    TWO_NODES_RESTART_SCRIPT + "settle",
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
  `${MANY_COMMANDS_SCRIPT}settle`,
);

const restartPlan = scriptedPlan(
  "six commands, and then all nodes crash",
  threeNodeScenario,
  `${MANY_COMMANDS_SCRIPT}
  crash n1
  crash n2
  crash n3
  settle`,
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
  settle
  `,
);

const deadFollowerPlan = scriptedPlan(
  "n3 never answers",
  cluster(3, ["n3"]),
  `${TWO_NODES_SCRIPT}settle ${DONE_WITHIN_MS}ms`,
);

const randomPlan = planWalks(
  "three nodes that crash",
  { ...withCommands(threeNodeScenario, 40, 2_000), faults: PROFILES.crashes },
  6,
);

const toN1 = new ScriptedLeader(2, [1, 1, 1, 1, 1, 2, 2]);
const toN3 = new ScriptedLeader(2, toN1.logTerms, "n3");

/** n1 has a snapshot, and nothing after it. */
const electionPlan = scriptedPlan(
  "elections after a snapshot",
  cluster(3, ["n2"]),
  `${toN1.append(0, 4, 4)}${toN3.append(0, 3)}
  urge n3 > n1
  deliver n3>n1 all
  drop n1>n3 all?
  urge n1 > n3`,
);

/**
 * Two refusals take n1 back into n3's snapshot. This needs a real leader, because a follower may
 * refuse such a message if it can tell its leader where to go on.
 */
const tooFarBackPlan = scriptedPlan(
  "a leader goes back into a follower's snapshot",
  cluster(3, ["n2"]),
  `${toN1.snapshot(1)}${toN1.append(1, 7)}${toN3.snapshot(6)}
  urge n1 > n3
  ${scriptRoundTrip("n1", "n3")}
  urge n1 > n3
  ${scriptRoundTrip("n1", "n3")}
  drop n1>n3 all?
  settle`,
);

/** n3 has no entries. n2 leads a later term, and has applied one entry after its snapshot. */
const NEW_LEADER_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${scriptCommands("n1", 1, APPLIED_COMMANDS_MAX + 1)}
  ${heartbeat("n1", "n2").repeat(2)}
  drop n1>n3 all?
  ${elect("n2", "n1")}
  ${replicate("n2", "n1", createAssignment(5))}
`;

const longerLogPlan = scriptedPlan(
  "a leader with entries after its snapshot",
  threeNodeScenario,
  `${NEW_LEADER_SCRIPT}${scriptCommands("n2", 6, 1)}drop n2>n3 all?\n` +
    `urge n2 > n3\n${scriptRoundTrip("n2", "n3")}`.repeat(3),
);

const lostReplyPlan = scriptedPlan(
  "the reply to a snapshot is lost",
  threeNodeScenario,
  `${NEW_LEADER_SCRIPT}${scriptRoundTrip("n2", "n3")}
  deliver n2>n3 all?
  drop n3>n2 all?
  settle`,
);

const lostSnapshotPlan = scriptedPlan(
  "a snapshot is lost",
  threeNodeScenario,
  `${NEW_LEADER_SCRIPT}${scriptRoundTrip("n2", "n3")}drop n2>n3 all?\n` +
    "settle",
);

function scriptRoundTrip(from: string, to: string): string {
  return `deliver ${from}>${to} all\nawait ${to} > ${from}\ndeliver ${to}>${from} all?\n`;
}

const threeNodePlans = [
  manyCommandsPlan,
  restartPlan,
  farBehindPlan,
  longerLogPlan,
  lostReplyPlan,
  randomPlan,
];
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
      plans: [...FOLLOWER_PLANS, ...clusterPlans],
    },
    {
      name: "short-log",
      promise: `An idle node has at most ${APPLIED_COMMANDS_MAX} applied commands in its log.`,
      monitor: shortLogs,
      plans: [...twoNodePlans, manyCommandsPlan, deadFollowerPlan],
    },
    {
      name: "apply-in-order",
      promise: "Each node applies every entry once, in order, after the snapshot that it restored.",
      monitor: appliedInOrder,
      plans: [...FOLLOWER_PLANS, ...clusterPlans],
    },
    {
      name: "snapshot-fits",
      promise: "A snapshot has exactly the state after its last entry, and that entry's term.",
      monitor: (_, scenario) => correctSnapshots(scenario.nodes === oneNodeScenario.nodes),
      plans: [...FOLLOWER_PLANS, ...clusterPlans],
    },
    {
      name: "keeps-its-log",
      promise:
        "A follower keeps every entry that it has confirmed, in its log or in a snapshot, and applies the committed ones.",
      monitor: confirmedEntriesKept,
      plans: FOLLOWER_PLANS,
    },
    {
      name: "consistency-check",
      promise: "A follower accepts entries if its log has the entry before them, and only then.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "answers"),
      plans: [...OWN_SNAPSHOT_PLANS, OLD_ENTRIES_PLAN],
    },
    {
      name: "commits-what-it-knows",
      promise: "A follower applies the entries that its leader has committed, and no others.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "applies"),
      plans: OWN_SNAPSHOT_PLANS,
    },
    {
      name: "rejects-old-leaders",
      promise: "A follower refuses the leader of an older term.",
      monitor: () => new OldSnapshotsRefused(),
      plans: [OLD_LEADER_PLAN],
    },
    {
      name: "answers-snapshots",
      promise: "A follower answers every snapshot from its leader, even one that it does not need.",
      monitor: () =>
        eventually({
          what: "n1 answered its leader's InstallSnapshot",
          withinMs: RAFT_TIMING.answerMsMax,
          withinWords: "the time for an answer",
          awaited: { ...RAFT_CALLS.send("n2", "InstallSnapshotReply"), nodes: ["n1"] },
          isAsked: (observation) =>
            observation.kind === "deliver" &&
            Object(observation.message).type === "InstallSnapshot",
          isGood: (observation) =>
            observation.kind === "send" &&
            Object(observation.message).type === "InstallSnapshotReply",
        }),
      plans: [FIRST_SNAPSHOT_PLAN, APPLIED_SNAPSHOT_PLAN],
    },
    {
      ...raftCheck(NO_NEEDLESS_ELECTIONS, [ONLY_SNAPSHOTS_PLAN]),
      monitor: () => new WithoutSnapshots(NO_NEEDLESS_ELECTIONS.watch()),
    },
    raftCheck(ELECTIONS_USE_LOG, [electionPlan]),
    raftCheck(RAFT_PROPERTIES.commitByMajority, [longerLogPlan]),
    raftCheck(RAFT_PROPERTIES.logMatching, threeNodePlans),
    {
      name: CONTINUED_HEARTBEATS.name,
      promise: "A leader keeps sending AppendEntries or InstallSnapshot to every other node.",
      monitor: () =>
        new WithoutSnapshots(CONTINUED_HEARTBEATS.watch({ ...threeNodeScenario, logs: new Map() })),
      plans: [lostSnapshotPlan, lostReplyPlan],
    },
    {
      name: "catches-up",
      promise: "After all faults have ended, all nodes get the same state, and apply new commands.",
      monitor: recoveryAfterFaults,
      plans: [...clusterPlans, tooFarBackPlan, lostSnapshotPlan],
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
