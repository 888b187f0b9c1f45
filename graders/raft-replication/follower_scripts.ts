// hidden: truthlab-hidden-7f3a
import { type Plan, scriptedPlan, scriptPeerMessage } from "@/engine/mod.ts";
import { singleNodeWithScriptedPeers } from "@/engine/raft/mod.ts";

/** An entry with a client's command as a leader would send it, or without a command. */
interface Entry {
  readonly term: number;
  readonly command: { readonly id: string; readonly client: string; readonly body: string } | null;
}

const createEntry = (term: number, body: string): Entry => ({
  term,
  command: { id: `id of ${body}`, client: "client", body },
});

/** Returns script lines in which a leader sends n1 AppendEntries, and n1 answers in that term. */
function scriptAppendEntries(
  leader: "n2" | "n3",
  term: number,
  [prevLogIndex, prevLogTerm]: readonly [index: number, term: number],
  entries: readonly Entry[] = [],
  leaderCommit = 0,
): string {
  return scriptPeerMessage(leader, "n1", {
    type: "AppendEntries",
    term,
    leaderId: leader,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
  }) + `# @expect n1 send {"message": {"term": ${term}}}\n`;
}

/** Changes the lines of an AppendEntries for a leader whose term is over. */
function asOldLeader(lines: string): string {
  return lines.replace(/\{"term": \d+\}/, '{"success": false}');
}

/**
 * Returns script lines in which two messages of n2 arrive at n1 in reverse order. The first one is
 * duplicated, so that the copy arrives last, and the original is dropped.
 */
function scriptReversedDelivery(first: string, second: string): string {
  const sendLines = [first, second].map((script) => script.split("\n")[0]);
  return `${sendLines.join("\n")}\nduplicate n2>n1\ndrop n2>n1\n` + "deliver n2>n1\n".repeat(2);
}

/** Time for programs that apply entries with a delay. */
const WAIT_FOR_APPLY = "settle 100ms\n";

const START_OF_LOG = [0, 0] as const;

/**
 * Returns script lines in which n2 sends n1 its first entries, and tests the consistency check on
 * them: n1 must accept, refuse, and accept again. A program that fails this test is not blamed for
 * what the script tests next.
 */
function scriptFirstEntries(term: number, entries: readonly Entry[]): string {
  const { length, [length - 1]: last } = entries;
  const heartbeat = scriptAppendEntries("n2", term, [length, last.term]);
  const gap = scriptAppendEntries("n2", term, [length + 1, last.term]);
  return scriptAppendEntries("n2", term, START_OF_LOG, entries) + heartbeat + gap + heartbeat;
}

function createPlan(name: string, ...lines: readonly string[]): Plan {
  return scriptedPlan(name, singleNodeWithScriptedPeers, lines.join("") + WAIT_FOR_APPLY);
}

const [a, b, c, d, e] = ["a", "b", "c", "d", "e"].map((body) => createEntry(1, body));

/**
 * Plans for step 2 of AppendEntries in figure 2 of the Raft paper: a follower refuses new entries
 * unless it has the entry before them.
 */
export const CONSISTENCY_CHECK_PLANS: readonly Plan[] = [
  createPlan(
    "from the beginning",
    scriptFirstEntries(1, [a, b]),
    scriptAppendEntries("n2", 1, [2, 1], [c]),
  ),
  createPlan(
    "a gap",
    scriptFirstEntries(1, [a]),
    scriptAppendEntries("n2", 1, [2, 1], [c]),
    scriptAppendEntries("n2", 1, [1, 1]),
  ),
  createPlan(
    "n1 loses an election, and the winner has another entry",
    scriptFirstEntries(1, [a, b]),
    "urge n1 > n3\n",
    scriptAppendEntries("n3", 2, [2, 2]),
    scriptAppendEntries("n3", 2, [1, 1]),
  ),
  createPlan(
    "a heartbeat over a gap",
    scriptFirstEntries(1, [a]),
    scriptAppendEntries("n2", 1, [3, 1]),
  ),
  createPlan(
    "an entry of a term before its leader's",
    scriptFirstEntries(2, [a]),
    scriptAppendEntries("n3", 3, [1, 2]),
    scriptAppendEntries("n3", 3, [1, 1]),
  ),
  createPlan(
    "an empty log",
    scriptAppendEntries("n2", 3, [4, 2]),
    scriptAppendEntries("n2", 3, [4, 2], [createEntry(3, "x")]),
  ),
  createPlan(
    "another term before",
    scriptFirstEntries(1, [a, b]),
    scriptAppendEntries("n3", 3, [2, 2]),
    scriptAppendEntries("n3", 3, [2, 2], [createEntry(3, "x")]),
    scriptAppendEntries("n3", 3, [1, 1], [createEntry(2, "y"), createEntry(3, "x")]),
    scriptAppendEntries("n3", 3, [3, 3]),
  ),
  // Logs that followers may have when the leader of term 8 is elected: figure 7.
  ...createFigure7Plans(),
];

/** Duplicated and old messages must not delete entries that match. */
export const KEPT_ENTRY_PLANS: readonly Plan[] = [
  createPlan(
    "a doubled message",
    scriptFirstEntries(1, [a, b]),
    scriptAppendEntries("n2", 1, START_OF_LOG, [a, b]),
    scriptAppendEntries("n2", 1, [2, 1], [c]),
    scriptAppendEntries("n2", 1, [3, 1], [d]),
    scriptAppendEntries("n2", 1, [4, 1]),
  ),
  createPlan(
    "an overtaken message",
    scriptFirstEntries(1, [a, b]),
    scriptAppendEntries("n2", 1, START_OF_LOG, [a]),
    scriptAppendEntries("n2", 1, [2, 1]),
  ),
  createPlan(
    "an overtaken heartbeat",
    scriptFirstEntries(1, [a, b, c]),
    scriptAppendEntries("n2", 1, START_OF_LOG),
    scriptAppendEntries("n2", 1, [1, 1]),
    scriptAppendEntries("n2", 1, [3, 1]),
  ),
  createPlan(
    "overtaken, from an earlier place",
    scriptFirstEntries(1, [a, b]),
    scriptAppendEntries("n2", 1, [2, 1], [c, d]),
    scriptAppendEntries("n2", 1, [1, 1], [b, c]),
    scriptAppendEntries("n2", 1, [4, 1], [e]),
  ),
  createPlan(
    "entries of two terms",
    scriptFirstEntries(1, [a, b]),
    scriptAppendEntries("n3", 2, [2, 1], [createEntry(2, "x")]),
    scriptAppendEntries("n3", 2, START_OF_LOG, [a]),
    scriptAppendEntries("n3", 2, [3, 2]),
  ),
  // After many stale refusals, a new leader's last retry may overtake the others.
  ...Object.entries({ "no entries": [], "one old entry": [b] }).map(([content, entries]) =>
    createPlan(
      `a new leader's first message starts early, and has ${content}`,
      scriptFirstEntries(1, [a, b, c, d]),
      scriptAppendEntries("n3", 2, [1, 1], entries),
      scriptAppendEntries("n3", 2, [4, 1]),
    )
  ),
];

/**
 * Plans for step 3 of AppendEntries in figure 2: if an entry conflicts with the leader's, the
 * follower deletes it and all entries after it.
 */
export const CONFLICTING_ENTRY_PLANS: readonly Plan[] = [
  createPlan(
    "the last entry differs",
    scriptFirstEntries(1, [a, b]),
    scriptAppendEntries("n3", 2, [1, 1], [createEntry(2, "x")]),
    scriptAppendEntries("n3", 2, [2, 2]),
  ),
  createPlan(
    "the leader's log is shorter",
    scriptFirstEntries(1, [a, b, c, d]),
    scriptAppendEntries("n3", 2, [1, 1], [createEntry(2, "x")]),
    scriptAppendEntries("n3", 3, [4, 1]),
    scriptAppendEntries("n3", 3, [2, 2], [createEntry(3, "y")]),
    scriptAppendEntries("n3", 3, [3, 3]),
  ),
  createPlan(
    "the difference is in the middle of a message",
    scriptFirstEntries(1, [a, b, c]),
    scriptAppendEntries("n3", 2, START_OF_LOG, [a, createEntry(2, "x")]),
    scriptAppendEntries("n3", 3, [3, 1]),
    scriptAppendEntries("n3", 3, [2, 2]),
  ),
  createPlan(
    "everything differs",
    scriptFirstEntries(1, [a, b, c]),
    scriptAppendEntries("n3", 2, START_OF_LOG, [createEntry(2, "x")]),
    scriptAppendEntries("n3", 2, [1, 2]),
    scriptAppendEntries("n3", 3, [2, 1]),
  ),
  createPlan(
    "the first entries of two leaders, for no client",
    scriptFirstEntries(1, [a, { term: 1, command: null }]),
    scriptAppendEntries("n3", 2, [1, 1], [{ term: 2, command: null }]),
    scriptAppendEntries("n3", 2, [2, 2]),
  ),
  createPlan(
    "the leader's entry has an earlier term",
    scriptFirstEntries(2, [createEntry(2, "x")]),
    scriptAppendEntries("n3", 3, START_OF_LOG, [a, createEntry(3, "y")]),
    scriptAppendEntries("n3", 3, [1, 1]),
  ),
  createPlan(
    "terms around a thousand",
    scriptFirstEntries(1_000, createLog([999, 1_000, 1_000])),
    scriptAppendEntries("n2", 1_000, START_OF_LOG, createLog([999])),
    scriptAppendEntries("n2", 1_000, [3, 1_000]),
    scriptAppendEntries("n3", 1_256, [1, 999], [createEntry(1_256, "x")]),
    scriptAppendEntries("n3", 1_256, [2, 1_256]),
  ),
  createPlan(
    "cut twice",
    scriptFirstEntries(1, [a, b, c]),
    scriptAppendEntries(
      "n3",
      2,
      [1, 1],
      [createEntry(2, "x"), createEntry(2, "y"), createEntry(2, "z")],
    ),
    scriptAppendEntries("n2", 3, [2, 2], [createEntry(3, "u")]),
    scriptAppendEntries("n2", 3, [3, 3]),
    scriptAppendEntries("n3", 4, [4, 2]),
    scriptAppendEntries("n3", 4, [3, 3]),
  ),
];

/**
 * Plans for step 1 of AppendEntries in figure 2: a follower refuses messages of an old leader,
 * whatever they contain.
 */
export const OLD_LEADER_PLANS: readonly Plan[] = [
  createPlan(
    "an old leader's entry",
    scriptFirstEntries(1, [a]),
    scriptAppendEntries("n3", 2, [1, 1], [createEntry(2, "x")]),
    asOldLeader(scriptAppendEntries("n2", 1, [1, 1], [b])),
    scriptAppendEntries("n3", 2, [2, 2]),
  ),
  createPlan(
    "an old leader's heartbeat",
    scriptAppendEntries("n3", 2, START_OF_LOG),
    asOldLeader(scriptAppendEntries("n2", 1, START_OF_LOG)),
  ),
  createPlan(
    "an old leader cannot cut",
    scriptFirstEntries(1, [a]),
    scriptAppendEntries("n3", 2, START_OF_LOG, [createEntry(2, "x"), createEntry(2, "y")], 1),
    scriptAppendEntries("n3", 2, [2, 2]),
    asOldLeader(scriptAppendEntries("n2", 1, START_OF_LOG, [a, b])),
    scriptAppendEntries("n3", 2, [2, 2], [], 2),
  ),
  createPlan(
    "what the leader itself sent in a term before",
    scriptFirstEntries(1, [a]),
    scriptReversedDelivery(
      scriptAppendEntries("n2", 1, [1, 1], [b]),
      scriptAppendEntries("n2", 3, [1, 1], [createEntry(3, "x")]),
    ),
    scriptAppendEntries("n2", 3, [2, 3]),
  ),
  createPlan(
    "what a candidate sent when it led, before it was given the vote",
    scriptFirstEntries(1, [a]),
    scriptReversedDelivery(
      scriptAppendEntries("n2", 1, [1, 1], [b]),
      scriptPeerMessage("n2", "n1", {
        type: "RequestVote",
        term: 3,
        candidateId: "n2",
        lastLogIndex: 2,
        lastLogTerm: 1,
      }),
    ),
  ),
];

/**
 * Plans for step 5 of AppendEntries in figure 2: `leaderCommit` determines which entries a follower
 * may apply.
 */
export const LEADER_COMMIT_PLANS: readonly Plan[] = [
  createPlan("committed with the entries", scriptAppendEntries("n2", 1, START_OF_LOG, [a, b], 2)),
  createPlan(
    "committed later",
    scriptAppendEntries("n2", 1, START_OF_LOG, [a, b, c]),
    scriptAppendEntries("n2", 1, [3, 1], [], 2),
  ),
  createPlan(
    "three at once",
    scriptAppendEntries("n2", 1, START_OF_LOG, [a, b, c, d]),
    scriptAppendEntries("n2", 1, [4, 1], [], 1),
    scriptAppendEntries("n2", 1, [4, 1], [], 4),
  ),
  createPlan(
    "more is committed than is here",
    scriptAppendEntries("n2", 1, START_OF_LOG, [a], 5),
    scriptAppendEntries("n2", 1, [1, 1], [b], 5),
    scriptAppendEntries("n2", 1, [2, 1], [c, d, e], 5),
  ),
  createPlan(
    "the log goes on where the leader's does not",
    scriptAppendEntries("n2", 1, START_OF_LOG, [a, b]),
    scriptAppendEntries("n3", 2, START_OF_LOG, [], 2),
    scriptAppendEntries("n3", 2, START_OF_LOG, [a, createEntry(2, "x")], 2),
  ),
  // n1 does not learn the new term from a message, so it must forget the old one's progress itself.
  createPlan(
    "n1 loses an election, and the winner's heartbeat vouches for nothing",
    scriptAppendEntries("n2", 1, START_OF_LOG, [a, b]),
    "urge n1 > n3\n",
    scriptAppendEntries("n3", 2, START_OF_LOG, [], 2),
  ),
  createPlan(
    "a heartbeat that vouches for less",
    scriptAppendEntries("n2", 1, START_OF_LOG, [a, b, c]),
    scriptAppendEntries("n3", 3, [1, 1], [], 3),
    WAIT_FOR_APPLY,
    scriptAppendEntries("n3", 3, [1, 1], [createEntry(2, "x"), createEntry(3, "y")], 3),
  ),
  // n1 may or may not hear of term 2, in which n3 has replaced two of n2's entries.
  ...["", scriptAppendEntries("n3", 2, [1, 1])].map((between) =>
    createPlan(
      `the same leader has other entries two terms later${between && ", after another leader"}`,
      scriptAppendEntries("n2", 1, START_OF_LOG, [a, b, c]),
      between,
      scriptAppendEntries("n2", 3, [1, 1], [], 3),
      scriptAppendEntries("n2", 3, [1, 1], [createEntry(2, "x"), createEntry(3, "y")], 3),
    )
  ),
  createPlan(
    "an old message says less",
    scriptAppendEntries("n2", 1, START_OF_LOG, [a, b]),
    scriptAppendEntries("n2", 1, [2, 1], [], 2),
    scriptAppendEntries("n2", 1, [2, 1], [], 1),
    scriptAppendEntries("n2", 1, START_OF_LOG, [a, b]),
    scriptAppendEntries("n2", 1, [2, 1], [c], 3),
  ),
  createPlan(
    "refused, and yet it speaks of committed entries",
    scriptAppendEntries("n2", 1, START_OF_LOG, [a, b]),
    scriptAppendEntries("n3", 3, [2, 2], [createEntry(3, "y")], 2),
    scriptAppendEntries("n3", 3, [1, 1], [createEntry(2, "x"), createEntry(3, "y")], 2),
  ),
];

/** Followers (a) to (f) of figure 7, with the leader of term 8. */
function createFigure7Plans(): Plan[] {
  const leader = createLog([1, 1, 1, 4, 4, 5, 5, 6, 6, 6]);
  const followers: Readonly<Record<string, readonly number[]>> = {
    a: [1, 1, 1, 4, 4, 5, 5, 6, 6],
    b: [1, 1, 1, 4],
    c: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    d: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    e: [1, 1, 1, 4, 4, 4, 4],
    f: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  };
  return Object.entries(followers).map(([letter, terms]) => {
    const log = createLog(terms);
    const lines = [scriptFirstEntries(terms.at(-1)!, log)];
    // The leader goes back one entry at a time, until the two logs match.
    let index = leader.length;
    for (; index > 0 && log[index - 1]?.term !== leader[index - 1].term; index--) {
      lines.push(scriptAppendEntries("n3", 8, [index, leader[index - 1].term]));
    }
    const lastMatch = [index, leader[index - 1].term] as const;
    lines.push(
      scriptAppendEntries("n3", 8, lastMatch, [...leader.slice(index), createEntry(8, "new")]),
    );
    lines.push(scriptAppendEntries("n3", 8, [leader.length + 1, 8]));
    return createPlan(`figure 7 (${letter})`, ...lines);
  });
}

/** Entries with the same index and term are identical in all logs. */
function createLog(terms: readonly number[]): Entry[] {
  return terms.map((term, index) => createEntry(term, `${index + 1} of term ${term}`));
}
