// hidden: truthlab-hidden-7f3a
import {
  type Data,
  type Plan,
  type PlannedCommand,
  planSearch,
  planWalks,
  type Random,
  runScript,
  type ScriptedMessage,
  scriptedPlan,
  scriptPeerMessage,
} from "@/engine/mod.ts";
import {
  createAssignment,
  executeCommand,
  oneNodeScenario,
  spawn,
  type Variables,
} from "@/exercises/raft-snapshots/state_machine.ts";
import { planTermEdges } from "@/graders/raft-election/batch_edges.ts";
import { spawnAmongPeers } from "@/graders/raft-election/inherit_election_checks.ts";

/** The task lets a node rely on fields that it has added to RequestVote. */
export const SPEAKER = { spawn, plainTypes: ["AppendEntries"] } as const;

/** For scripts with vote requests. */
const votingScenario = { ...oneNodeScenario, spawn: spawnAmongPeers(SPEAKER) };

/** A leader's message to n1. All leaders have the same log, whose entries are of term 1. */
export type LeaderMessage = Readonly<Record<string, Data>>;

const createEntry = (number: number, term = 1) => ({
  term,
  command: { id: `c${number}`, client: "client", body: createAssignment(number) },
});

/** Returns an AppendEntries message with the `count` entries after `prevLogIndex`. */
export function createAppendEntries(
  prevLogIndex: number,
  count: number,
  leaderCommit = 0,
): LeaderMessage {
  return {
    type: "AppendEntries",
    prevLogIndex,
    prevLogTerm: prevLogIndex === 0 ? 0 : 1,
    entries: Array.from({ length: count }, (_, offset) => createEntry(prevLogIndex + offset + 1)),
    leaderCommit,
  };
}

function createInstallSnapshot(lastIncludedIndex: number): LeaderMessage {
  let data: Variables = {};
  for (let number = 1; number <= lastIncludedIndex; number++) {
    data = executeCommand(data, createAssignment(number));
  }
  return { type: "InstallSnapshot", lastIncludedIndex, lastIncludedTerm: 1, data };
}

const MESSAGES_BY_CASE: Readonly<Record<string, readonly LeaderMessage[]>> = {
  "a snapshot, and the entries after it": [
    createInstallSnapshot(5),
    createAppendEntries(5, 2, 7),
    createAppendEntries(7, 1, 8),
  ],
  "a snapshot far ahead": [
    createAppendEntries(0, 3, 2),
    createInstallSnapshot(8),
    createAppendEntries(8, 1, 9),
  ],
  "a snapshot of entries that n1 has": [
    createAppendEntries(0, 5),
    createInstallSnapshot(5),
    createAppendEntries(5, 1, 6),
  ],
  "a late snapshot": [
    createAppendEntries(0, 8, 2),
    createInstallSnapshot(5),
    createAppendEntries(8, 1, 9),
  ],
  "a late snapshot of what is applied": [
    createAppendEntries(0, 4, 4),
    createInstallSnapshot(2),
    createAppendEntries(4, 2, 6),
  ],
  "the same snapshot again": [
    createInstallSnapshot(5),
    createAppendEntries(5, 3, 8),
    createInstallSnapshot(5),
    createAppendEntries(8, 1, 9),
  ],
  "a snapshot, and a newer one": [
    createInstallSnapshot(5),
    createInstallSnapshot(9),
    createAppendEntries(9, 1, 10),
  ],
  "a snapshot, and an older one": [
    createInstallSnapshot(9),
    createInstallSnapshot(5),
    createAppendEntries(9, 1, 10),
  ],
  "old entries after a snapshot": [
    createInstallSnapshot(6),
    createAppendEntries(2, 6, 8),
    createAppendEntries(6, 3, 9),
    createAppendEntries(9, 1, 10),
  ],
  "entries that the snapshot includes": [
    createInstallSnapshot(6),
    createAppendEntries(1, 3, 4),
    createAppendEntries(6, 2, 8),
  ],
  "the first entries again": [
    createInstallSnapshot(3),
    createAppendEntries(0, 5, 5),
    createAppendEntries(3, 2, 5),
    createAppendEntries(5, 1, 6),
  ],
  "many entries at once": [
    createAppendEntries(0, 14, 14),
    createAppendEntries(14, 0, 14),
    createAppendEntries(14, 1, 15),
  ],
  "many entries, one by one": [
    ...Array.from({ length: 13 }, (_, index) => createAppendEntries(index, 1, index)),
    createAppendEntries(13, 1, 14),
  ],
  "old entries after n1 has deleted them": [
    createAppendEntries(0, 12, 12),
    createAppendEntries(4, 3, 7),
    createAppendEntries(12, 2, 14),
  ],
  "entries, and later their commit": [
    createAppendEntries(0, 5),
    createAppendEntries(5, 0, 5),
    createAppendEntries(5, 1, 6),
  ],
  "a snapshot, and one entry": [createInstallSnapshot(5), createAppendEntries(5, 1, 6)],
  "snapshots of hundreds of entries": [
    createInstallSnapshot(300),
    createAppendEntries(300, 5),
    createInstallSnapshot(99),
    createInstallSnapshot(302),
    createAppendEntries(305, 1, 306),
  ],
};

const scriptLeaderMessage = (message: LeaderMessage, term = 1) =>
  scriptPeerMessage("n2", "n1", { ...message, term, leaderId: "n2" });

const CRASH_N1 = "crash n1\nrestart n1\n";
const POWER_CUT_N1 = "power off n1\nrestart n1\n";

const SCRIPTED_PLANS: readonly Plan[] = Object.entries(MESSAGES_BY_CASE).flatMap((
  [name, messages],
) =>
  [["", name], [CRASH_N1, `${name}, with crashes`], [POWER_CUT_N1, `${name}, and the power fails`]]
    .map(([crash, title]) =>
      scriptedPlan(
        title,
        oneNodeScenario,
        `${messages.map((message) => scriptLeaderMessage(message)).join(crash)}settle 100ms\n`,
      )
    )
);

const CASES_WITH_CRASHES = [
  "a snapshot, and one entry",
  "entries, and later their commit",
] as const;

/** Tries all orders of the messages, with a crash between any two effects of n1. */
const SEARCH_PLANS: readonly Plan[] = CASES_WITH_CRASHES.map((name) =>
  planSearch(`${name}, in any order`, oneNodeScenario, {
    bounds: { timeouts: 0, crashes: 1, isTorn: true },
    boundsInWords: "two or three messages, one crash between any two effects",
    commands: MESSAGES_BY_CASE[name].map((message, index): PlannedCommand => {
      const scriptedMessage: ScriptedMessage = {
        to: "n1",
        message: { ...message, term: 1, leaderId: "n2" },
      };
      const command = { id: `p${index + 1}`, client: "peer", body: scriptedMessage as never };
      return { atMs: 0, node: "n2", command };
    }),
    statesMax: 10_000,
    statesMaxOnceFailed: 3_000,
  })
);

/** A leader of term 2 replaces entries of term 1. */
const REPLACED_LOG_PLAN = scriptedPlan(
  "another leader replaces entries after a snapshot",
  oneNodeScenario,
  `${scriptLeaderMessage(createInstallSnapshot(5))}${
    scriptLeaderMessage(createAppendEntries(5, 3))
  }${
    scriptLeaderMessage({
      ...createAppendEntries(5, 2, 7),
      entries: [106, 107].map((number) => createEntry(number, 2)),
    }, 2)
  }settle 100ms`,
);

/** The terms of its log have three digits or four. */
const LEADER_TERM = 1_001;

/** n2 sends random parts of a log with entries of several terms, in any order. */
const RANDOM_MESSAGES_PLAN = planWalks("any parts of the leader's log", {
  ...oneNodeScenario,
  walk: (world, random) => runScript(world, drawLeaderScript(random)),
}, 60);

function drawLeaderScript(random: Random): string {
  const terms = Array.from({ length: 16 }, () => random.between(LEADER_TERM - 3, LEADER_TERM)).sort(
    (one, other) => one - other,
  );
  const crash = random.pick(["", CRASH_N1, POWER_CUT_N1]);
  let script = "";
  let lastIndex = 0;
  while (lastIndex < terms.length - 4) {
    // Half of the messages go on where the others ended.
    const start = random.chance(0.5) ? lastIndex : random.between(0, lastIndex);
    const end = start + random.between(0, 4);
    const message = end > 0 && random.chance(0.35)
      ? { ...createInstallSnapshot(end), lastIncludedTerm: terms[end - 1] }
      : {
        ...createAppendEntries(start, 0, random.between(0, end)),
        prevLogTerm: terms[start - 1] ?? 0,
        entries: terms.slice(start, end).map((term, place) => createEntry(start + place + 1, term)),
      };
    script += scriptLeaderMessage(message, LEADER_TERM) + (random.chance(0.25) ? crash : "");
    lastIndex = Math.max(lastIndex, end);
  }
  return `${script}settle 100ms`;
}

export const ONE_NODE_PLANS: readonly Plan[] = [
  ...SCRIPTED_PLANS,
  REPLACED_LOG_PLAN,
  RANDOM_MESSAGES_PLAN,
  ...SEARCH_PLANS,
];

/** As text, the old term is the higher one. */
export const OLD_LEADER_PLAN: Plan = scriptedPlan(
  "a snapshot from an old leader",
  oneNodeScenario,
  scriptPeerMessage("n3", "n1", { ...createAppendEntries(0, 0), term: 10, leaderId: "n3" }) +
    scriptLeaderMessage(createInstallSnapshot(5), 9) + "settle 100ms",
);

const createVoteRequest = (candidateId: "n2" | "n3", term: number, lastLogIndex: number) =>
  scriptPeerMessage(candidateId, "n1", {
    type: "RequestVote",
    term,
    candidateId,
    lastLogIndex,
    lastLogTerm: 1,
  });

/** n1 votes, takes or installs a snapshot, and crashes. */
export const VOTE_PLANS: readonly Plan[] = [
  ["a vote before n1 takes a snapshot", createAppendEntries(8, 0, 8)] as const,
  ["a vote before n1 installs a snapshot", createInstallSnapshot(9)] as const,
].flatMap(([name, message]) =>
  [["", name], [CRASH_N1, `${name} and crashes`]].map(([crash, title]) =>
    scriptedPlan(
      title,
      votingScenario,
      scriptLeaderMessage(createAppendEntries(0, 8)) + createVoteRequest("n2", 2, 8) +
        scriptLeaderMessage(message, 2) + crash +
        createVoteRequest("n3", 2, 9),
    )
  ).concat(scriptedPlan(
    `${name.replace("before", "while")}, and the power fails later`,
    votingScenario,
    scriptLeaderMessage(createAppendEntries(0, 8)) + scriptLeaderMessage(message) +
      `${createVoteRequest("n2", 2, 9)}run 90ms\n${POWER_CUT_N1}${createVoteRequest("n3", 2, 9)}`,
  ))
);

export const TERM_EDGE_PLANS: readonly Plan[] = planTermEdges(votingScenario);

const EFFECT_COUNTS = [1, 2, 3, 4, 5, 6];

const TORN_RESTARTS = "restart n1, crash after 1\nrestart n1, crash after 2\n";

/** Changes the lines of a peer's message, so that n1 loses power while it handles the message. */
function crashInHandler(lines: string, effectCount: number, whileDown = ""): string {
  return lines.replace(/>n1\n.*/, `>n1, crash after ${effectCount}`) +
    `${whileDown}restart n1\ndrop n1>n2 all?\ndrop n1>n3 all?\n`;
}

/** n1 loses power after each possible number of effects of a vote. Then others ask for theirs. */
export const TORN_VOTE_PLANS: readonly Plan[] = EFFECT_COUNTS.map((effectCount) =>
  scriptedPlan(
    `a crash after effect ${effectCount} of a vote`,
    votingScenario,
    createVoteRequest("n2", 2, 1) +
      crashInHandler(createVoteRequest("n3", 3, 1), effectCount) +
      createVoteRequest("n3", 2, 1) + createVoteRequest("n2", 3, 1),
  )
);

/** n1 loses power while it starts an election. Then its old leader sends a heartbeat. */
export const TORN_ELECTION_PLANS: readonly Plan[] = EFFECT_COUNTS.map((effectCount) => {
  const heartbeat = scriptLeaderMessage(createAppendEntries(0, 0));
  return scriptedPlan(
    `a crash after effect ${effectCount} of a timeout`,
    oneNodeScenario,
    `${heartbeat}timeout n1, crash after ${effectCount}?\nrestart n1?\n${heartbeat}`,
  );
});

/**
 * n1 loses power while it replaces three entries with one. It may then have either log, but no
 * mixture. The leader of term 3 asks for the old end, after n1 has confirmed the new one.
 */
export const TORN_CUT_PLANS: readonly Plan[] = Array.from({ length: 10 }, (_, place) => {
  const cut = { ...createAppendEntries(1, 0), entries: [createEntry(102, 2)] };
  const scriptNewLeader = (message: LeaderMessage) =>
    scriptPeerMessage("n3", "n1", { ...message, term: 2, leaderId: "n3" });
  return scriptedPlan(
    `a crash after effect ${place + 1} of a cut`,
    oneNodeScenario,
    scriptLeaderMessage(createAppendEntries(0, 4)) + scriptNewLeader(createAppendEntries(1, 0)) +
      crashInHandler(scriptNewLeader(cut), place + 1) +
      scriptNewLeader({ ...createAppendEntries(2, 0), prevLogTerm: 2 }) +
      scriptLeaderMessage(createAppendEntries(4, 0), 3),
  );
});

/**
 * n1 loses power while it installs a snapshot that replaces its whole log, which is as long or
 * shorter. Then a candidate with that old log asks for its vote, and n1 becomes a candidate itself.
 */
export const TORN_SNAPSHOT_PLANS: readonly Plan[] = [3, 5].flatMap((length) =>
  EFFECT_COUNTS.map((effectCount) =>
    scriptedPlan(
      `a crash after effect ${effectCount} of a snapshot that replaces ${length} other entries`,
      votingScenario,
      scriptLeaderMessage(createAppendEntries(0, length)) +
        scriptLeaderMessage(createAppendEntries(0, 0), 2) +
        crashInHandler(
          scriptLeaderMessage({ ...createInstallSnapshot(5), lastIncludedTerm: 2 }, 2),
          effectCount,
        ) + createVoteRequest("n3", 3, 5) + "urge n1 > n2",
    )
  )
);

/**
 * n1 loses power while it takes or installs a snapshot of five of its seven entries, and twice
 * more during the restart that may repair its disk. Then its leader goes on after the seventh.
 */
export const TORN_COMPACTION_PLANS: readonly Plan[] = [
  { verb: "takes", message: createAppendEntries(7, 0, 5), length: 14 },
  { verb: "installs", message: createInstallSnapshot(5), length: 8 },
].flatMap(({ verb, message, length }) =>
  Array.from({ length }, (_, place) =>
    scriptedPlan(
      `a crash after effect ${place + 1} while n1 ${verb} a snapshot of a part of its log`,
      oneNodeScenario,
      scriptLeaderMessage(createAppendEntries(0, 7)) +
        crashInHandler(scriptLeaderMessage(message), place + 1, TORN_RESTARTS) +
        scriptLeaderMessage(createAppendEntries(7, 1, 8)) + "settle 100ms",
    ))
);

/**
 * n1 crashes while it installs a snapshot, and keeps the disk's cache. It confirms the snapshot when
 * that comes again, so it must still have it when the power fails, and the entry after it.
 */
export const REPEATED_SNAPSHOT_PLANS: readonly Plan[] = [3, 7].flatMap((length) =>
  Array.from({ length: 8 }, (_, place) => {
    const snapshot = scriptLeaderMessage(createInstallSnapshot(5));
    const lastIndex = Math.max(5, length);
    const scriptEntryAfter = (index: number): string =>
      POWER_CUT_N1 + scriptLeaderMessage(createAppendEntries(index, 1, index)) +
      'expect n1 send {"message": {"success": true}}\n';
    return scriptedPlan(
      `${length} entries, a crash after effect ${place + 1} of a snapshot, and it comes again`,
      { ...oneNodeScenario, faults: { tornKeepsCache: true } },
      scriptLeaderMessage(createAppendEntries(0, length)) + crashInHandler(snapshot, place + 1) +
        snapshot + scriptEntryAfter(lastIndex) + scriptEntryAfter(lastIndex + 1) + "settle 100ms",
    );
  })
);
