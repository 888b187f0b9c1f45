// hidden: truthlab-hidden-7f3a
import {
  type Plan,
  type PlannedCommand,
  planSearch,
  type Scenario,
  type ScriptedMessage,
  scriptedPlan,
  scriptPeerMessage,
} from "@/engine/mod.ts";
import {
  cluster,
  crashInHandler,
  singleNodeWithScriptedPeers,
  withoutWaiting,
} from "@/engine/raft/mod.ts";
import { WORLD } from "@/exercises/raft-persistence/world.ts";
import { HISTORY_LENGTH } from "@/graders/raft-election/batch_edges.ts";
import { spawnAmongPeers } from "@/graders/raft-election/inherit_election_checks.ts";
import { LEAD_FIRST, scriptMessage } from "@/exercises/raft-election/peer_steps.ts";

type Peer = "n2" | "n3";
type LogPosition = readonly [index: number, term: number];
interface PeerMessage {
  readonly from: Peer;
  readonly message: Readonly<Record<string, unknown>>;
}

/** For scripts in which a peer sends a reply, which may need fields that the program has added. */
export const replyingPeersScenario: Scenario = {
  ...singleNodeWithScriptedPeers,
  spawn: spawnAmongPeers({ spawn: cluster(3).spawn }),
};

const createEntry = (term: number, body: string) => ({
  term,
  command: { id: `id of ${body}`, client: "client", body },
});

const createVoteRequest = (
  from: Peer,
  term: number,
  [index, lastLogTerm]: LogPosition = [0, 0],
): PeerMessage => ({
  from,
  message: { type: "RequestVote", term, candidateId: from, lastLogIndex: index, lastLogTerm },
});

const createAppendEntries = (
  from: Peer,
  term: number,
  [prevLogIndex, prevLogTerm]: LogPosition,
  entries: readonly unknown[] = [],
  leaderCommit = 0,
): PeerMessage => ({
  from,
  message: {
    type: "AppendEntries",
    term,
    leaderId: from,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
  },
});

const START_OF_LOG: LogPosition = [0, 0];
const [a, b, c] = ["a", "b", "c"].map((body) => createEntry(1, body));
/** Long enough to expose programs that save or load only some of the entries. */
const LONG_LOG = Array.from({ length: 150 }, (_, index) => createEntry(1, `${index + 1}`));
const [x, y] = ["x", "y"].map((body) => createEntry(2, body));

const CRASH_N1 = "crash n1\nrestart n1\n";
const TIME_OUT_N1 = "urge n1 > n2\nrun 1ms\n";
const POWER_CUT_N1 = "power off n1\nrestart n1\n";

const ACCEPTED = 'expect n1 send {"message": {"success": true}}\n';

const scriptMessageToN1 = ({ from, message }: PeerMessage) =>
  scriptPeerMessage(from, "n1", message);

/** Delivers a message twice in a row. n1 gets no time to save, and must not take the copy as saved. */
const scriptTwiceToN1 = (message: PeerMessage) =>
  withoutWaiting(scriptMessageToN1(message)).repeat(2);

/**
 * n1 gets as many entries as a run may have, one by one. A program that compacts what it has saved
 * does so several times.
 */
const LONGEST_LOG_SCRIPTS = Array.from({ length: WORLD.commands.countMax }, (_, index) => {
  const position: LogPosition = index === 0 ? START_OF_LOG : [index, 1];
  const entries = [createEntry(1, `${index + 1}`)];
  return scriptMessageToN1(createAppendEntries("n2", 1, position, entries));
});

/**
 * n1 votes for n2 and gets a long log from it. After a crash, it must still know both. List it after
 * the other plans, whose counterexamples are shorter.
 */
export const LONGEST_LOG_PLAN = scriptedPlan(
  "a vote, hundreds of entries, and the power fails",
  singleNodeWithScriptedPeers,
  scriptMessageToN1(createVoteRequest("n2", 1)) + LONGEST_LOG_SCRIPTS.join("") + POWER_CUT_N1 +
    scriptMessageToN1(createVoteRequest("n3", 1, [WORLD.commands.countMax, 1])) +
    scriptMessageToN1(createAppendEntries("n2", 1, [WORLD.commands.countMax, 1], [], 3)) +
    "settle 100ms",
);

/** Work that n1 began at one of the entries ends after the later ones. It must not undo them. */
export const OVERTAKEN_WORK_PLAN = scriptedPlan(
  "many entries in a row, and the power fails later",
  singleNodeWithScriptedPeers,
  `${LONGEST_LOG_SCRIPTS.slice(0, HISTORY_LENGTH).join("")}run 140ms\n` + POWER_CUT_N1 +
    LONGEST_LOG_SCRIPTS[HISTORY_LENGTH] + ACCEPTED,
);

/** n1 restarts with a log of each length, since it may load its entries in batches. */
export const EVERY_LENGTH_PLAN = scriptedPlan(
  "the power fails after each of many entries",
  singleNodeWithScriptedPeers,
  LONGEST_LOG_SCRIPTS.slice(0, HISTORY_LENGTH).join(POWER_CUT_N1) + ACCEPTED,
);

/**
 * Creates two plans for a script in which n1 crashes. In the second one, n1 also loses writes that
 * were not synced.
 */
function createCrashPlans(
  name: string,
  createScript: (crash: string) => string,
  scenario = singleNodeWithScriptedPeers,
): Plan[] {
  return [[CRASH_N1, name], [POWER_CUT_N1, `${name}, and the power fails`]].map(([crash, title]) =>
    scriptedPlan(title, scenario, `${createScript(crash)}settle 100ms\n`)
  );
}

/** Enough for a few entries that are written piece by piece. */
const APPEND_EFFECTS_MAX = 10;

/**
 * Creates two plans for each point at which n1 can crash while it handles the last of some messages.
 * Unlike in a search, it keeps the disk's cache. In one plan the probes follow, and in the other the
 * message comes again. Then the power fails, and the probes show what is left.
 */
function createTornPlans(
  name: string,
  messages: readonly PeerMessage[],
  probes: readonly PeerMessage[],
): Plan[] {
  const scenario = { ...singleNodeWithScriptedPeers, faults: { tornKeepsCache: true } };
  const before = messages.map(scriptMessageToN1);
  const last = before.pop()!;
  const probing = probes.map(scriptMessageToN1).join("");
  // The message cannot follow the probes, since one of a later term would make it stale.
  const sequels = Object.entries({ "": probing, ", and the message comes again": last + ACCEPTED });
  return sequels.flatMap(([suffix, sequel]) =>
    Array.from({ length: APPEND_EFFECTS_MAX }, (_, index) =>
      scriptedPlan(
        `${name}, and a crash after effect ${index + 1}${suffix}`,
        scenario,
        before.join("") + crashInHandler(last, index + 1) + sequel + POWER_CUT_N1 + probing +
          "settle 100ms",
      ))
  );
}

/** Searches all orders in which messages can reach n1, and all moments at which it can crash. */
function createMessageSearch(
  name: string,
  messages: readonly PeerMessage[],
  crashes: number,
  boundsInWords: string,
): Plan {
  const commands = messages.map(({ from, message }, index): PlannedCommand => {
    const body = { to: "n1", message } satisfies ScriptedMessage as never;
    return { atMs: 0, node: from, command: { id: `p${index + 1}`, client: "puppets", body } };
  });
  return planSearch(name, singleNodeWithScriptedPeers, {
    bounds: { timeouts: 0, crashes, isTorn: true },
    boundsInWords,
    commands,
    statesMax: 100_000,
    statesMaxOnceFailed: 5_000,
  });
}

/**
 * Two candidates in the same term, with a crash in between, and a search of all orders and crashes.
 */
export const VOTE_PLANS: readonly Plan[] = [
  // A new term is saved anyway, so only a vote in a known term needs a save of its own. A node may
  // ignore candidates until its own timeout, so the rival also asks after one.
  ...[1, 2, 3].map((count) =>
    scriptedPlan(
      `a refusal, and a crash after effect ${count} of a vote in that term`,
      singleNodeWithScriptedPeers,
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a])) + TIME_OUT_N1 +
        scriptMessageToN1(createVoteRequest("n3", 5)) +
        crashInHandler(scriptMessageToN1(createVoteRequest("n2", 5, [1, 1])), count) +
        scriptMessageToN1(createVoteRequest("n3", 5, [1, 1])) + TIME_OUT_N1 +
        scriptMessageToN1(createVoteRequest("n3", 5, [1, 1])),
    )
  ),
  ...createCrashPlans(
    "a vote request comes twice, and n1 crashes at once",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a])) + TIME_OUT_N1 +
      scriptMessageToN1(createVoteRequest("n3", 5)) +
      scriptTwiceToN1(createVoteRequest("n2", 5, [1, 1])) + crash +
      scriptMessageToN1(createVoteRequest("n3", 5, [1, 1])),
  ),
  ...createCrashPlans(
    "a vote, a crash, another candidate",
    (crash) =>
      scriptMessageToN1(createVoteRequest("n2", 1)) + crash +
      scriptMessageToN1(createVoteRequest("n3", 1)),
  ),
  ...createCrashPlans(
    "a later term, a crash, an old request",
    (crash) =>
      scriptMessageToN1(createVoteRequest("n2", 5)) + crash +
      scriptMessageToN1(createVoteRequest("n3", 4)) +
      scriptMessageToN1(createVoteRequest("n3", 5)),
  ),
  ...createCrashPlans(
    "a term that needs more than 16 bits, and a crash",
    (crash) =>
      scriptMessageToN1(createVoteRequest("n2", 70_000)) + crash +
      scriptMessageToN1(createVoteRequest("n3", 60_000)),
  ),
  ...createCrashPlans(
    "a leader, a crash, a candidate of its term",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 3, START_OF_LOG)) + crash +
      scriptMessageToN1(createAppendEntries("n3", 2, START_OF_LOG)) +
      scriptMessageToN1(createVoteRequest("n3", 3)),
  ),
  ...createCrashPlans(
    "two crashes",
    (crash) =>
      scriptMessageToN1(createVoteRequest("n2", 1)) + crash +
      scriptMessageToN1(createVoteRequest("n3", 1)) + crash +
      scriptMessageToN1(createVoteRequest("n3", 1)),
  ),
  ...createCrashPlans(
    "a vote in a term that a leader has begun",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 2, START_OF_LOG)) +
      scriptMessageToN1(createVoteRequest("n3", 3)) +
      crash +
      scriptMessageToN1(createAppendEntries("n2", 2, START_OF_LOG)) +
      scriptMessageToN1(createVoteRequest("n2", 3)),
  ),
  ...createCrashPlans(
    "a term learned from an answer, and a crash",
    (crash) =>
      `${LEAD_FIRST}\n` +
      scriptMessageToN1(createAppendEntries("n2", 2, START_OF_LOG, [x])) +
      `${scriptMessage("n3", { type: "AppendEntriesReply", term: 9, success: false })}\n` +
      scriptMessageToN1(createVoteRequest("n3", 9)) + crash +
      scriptMessageToN1(createAppendEntries("n2", 2, [1, 2])),
    replyingPeersScenario,
  ),
  createMessageSearch(
    "three requests and crashes",
    [
      createVoteRequest("n2", 1),
      createVoteRequest("n3", 1),
      createVoteRequest("n3", 2),
      createVoteRequest("n2", 2),
    ],
    2,
    "four requests for votes, two crashes between any two effects",
  ),
];

/** After a crash, accepted entries must still be there, and deleted ones must not. */
export const LOG_PLANS: readonly Plan[] = [
  ...createCrashPlans(
    "acknowledged, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a])) + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [1, 1], [b])) +
      crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [2, 1], [c])) + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [3, 1])),
  ),
  ...createCrashPlans(
    "many at once, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b])) +
      scriptMessageToN1(createAppendEntries("n2", 1, [2, 1], [c])) + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [3, 1])),
  ),
  ...createCrashPlans(
    "a long log, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, LONG_LOG)) + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [150, 1])),
  ),
  ...createCrashPlans(
    "committed, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b, c], 1)) + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [3, 1], [], 3)),
  ),
  ...createCrashPlans(
    "another term, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a])) +
      scriptMessageToN1(createAppendEntries("n3", 2, [1, 1], [x, y])) + crash +
      scriptMessageToN1(createAppendEntries("n3", 2, [3, 2])) +
      scriptMessageToN1(createAppendEntries("n3", 2, [2, 2], [y])),
  ),
  ...createCrashPlans(
    "cut, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b, c])) +
      scriptMessageToN1(createAppendEntries("n3", 2, [1, 1], [x])) + crash +
      scriptMessageToN1(createAppendEntries("n3", 3, [3, 1])) +
      scriptMessageToN1(createAppendEntries("n3", 3, [2, 2])),
  ),
  ...createCrashPlans(
    "cut to the same length, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b])) +
      scriptMessageToN1(createAppendEntries("n3", 2, [1, 1], [x])) + crash +
      scriptMessageToN1(createAppendEntries("n3", 2, [2, 2], [y])),
  ),
  ...createCrashPlans(
    "old heartbeats come late, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b, c])) +
      scriptMessageToN1(createAppendEntries("n2", 1, [1, 1])) +
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG)) + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [3, 1])),
  ),
  ...createCrashPlans(
    "old entries come again, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b, c])) +
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a])) +
      scriptMessageToN1(createAppendEntries("n2", 1, [1, 1], [b])) + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [3, 1])),
  ),
  ...createTornPlans(
    "two more entries",
    [
      createAppendEntries("n2", 1, START_OF_LOG, [a]),
      createAppendEntries("n2", 1, [1, 1], [b, c], 2),
    ],
    [createAppendEntries("n2", 1, [1, 1]), createAppendEntries("n2", 1, [3, 1], [], 2)],
  ),
  ...createTornPlans(
    "an entry replaces two",
    [
      createAppendEntries("n2", 1, START_OF_LOG, [a, b, c]),
      createAppendEntries("n3", 2, [1, 1], [x], 1),
    ],
    [createAppendEntries("n3", 2, [2, 2]), createAppendEntries("n2", 3, [3, 1])],
  ),
  // A commit index that reaches the disk before its entries would cover the old ones.
  ...createTornPlans(
    "committed entries replace others",
    [
      createAppendEntries("n2", 1, START_OF_LOG, [a, b, c]),
      createAppendEntries("n3", 2, [1, 1], [x, y], 3),
    ],
    [createAppendEntries("n3", 2, [1, 1], [], 3)],
  ),
  createMessageSearch(
    "entries and crashes",
    [
      createAppendEntries("n2", 1, START_OF_LOG, [a, b, c]),
      createAppendEntries("n3", 2, [1, 1], [x], 1),
      createAppendEntries("n3", 2, [2, 2], [y], 2),
      createAppendEntries("n3", 2, [3, 2], [], 3),
    ],
    2,
    "four AppendEntries of two leaders, two crashes between any two effects",
  ),
  createMessageSearch(
    "a cut and crashes",
    [
      createAppendEntries("n2", 1, START_OF_LOG, [a, b, c]),
      createAppendEntries("n3", 2, [1, 1], [x]),
      createAppendEntries("n3", 2, [2, 2]),
      createAppendEntries("n2", 3, [3, 1]),
    ],
    1,
    "four AppendEntries of two leaders, one crash between any two effects",
  ),
];

/**
 * After a restart, a node applies all entries again, from 1 up to the last one known to be
 * committed.
 */
export const REAPPLY_PLANS: readonly Plan[] = [
  ...createCrashPlans(
    "applied, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b, c], 2)) + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [3, 1], [], 3)),
  ),
  ...createCrashPlans(
    "not committed, then a crash",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b, c])) + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [3, 1], [], 1)),
  ),
  ...createCrashPlans(
    "committed, a crash, and another leader's entries",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b, c], 1)) + crash +
      scriptMessageToN1(createAppendEntries("n3", 2, [1, 1], [x, y], 1)) + crash +
      scriptMessageToN1(createAppendEntries("n3", 2, [3, 2], [], 3)),
  ),
  // The commit index of n3 covers x and y, not b and c. The vote makes n1 sync what it has written.
  ...Object.entries<LogPosition>({ accepted: [1, 1], refused: [4, 2] }).flatMap((
    [answer, position],
  ) =>
    createCrashPlans(
      `old entries, a commit index in a heartbeat that is ${answer}, and a crash`,
      (crash) =>
        scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b, c])) +
        scriptMessageToN1(createAppendEntries("n3", 2, position, [], 3)) +
        scriptMessageToN1(createVoteRequest("n2", 3, [4, 2])) + crash +
        scriptMessageToN1(createAppendEntries("n2", 3, [1, 1], [x, y], 3)),
    )
  ),
  ...createCrashPlans(
    "two crashes in a row",
    (crash) =>
      scriptMessageToN1(createAppendEntries("n2", 1, START_OF_LOG, [a, b], 2)) + crash + crash +
      scriptMessageToN1(createAppendEntries("n2", 1, [2, 1], [c], 3)),
  ),
  createMessageSearch(
    "commits and crashes",
    [
      createAppendEntries("n2", 1, START_OF_LOG, [a, b], 1),
      createAppendEntries("n2", 1, [2, 1], [], 2),
      createAppendEntries("n3", 2, [2, 1], [x], 3),
    ],
    2,
    "three AppendEntries of two leaders, two crashes between any two effects",
  ),
];
