/** The public runs in which n1 runs the learner's program, and its leaders follow a script. */
import { type Plan, scriptedPlan, scriptPeerMessage } from "@/engine/mod.ts";
import { singleNodeWithScriptedPeers, withoutWaiting } from "@/engine/raft/mod.ts";

interface Append {
  /** Default: 1. */
  readonly term?: number;
  /** Default: the start of the log. */
  readonly after?: readonly [index: number, term: number];
  /** Each entry's command and term, as in "a1 b2". Default: none. */
  readonly entries?: string;
  /** Default: 0. */
  readonly leaderCommit?: number;
}

/** Returns the script lines of an AppendEntries. n2 leads the odd terms, and n3 the even ones. */
function append({ term = 1, after = [0, 0], entries, leaderCommit = 0 }: Append): string {
  const leaderId = term % 2 === 1 ? "n2" : "n3";
  return scriptPeerMessage(leaderId, "n1", {
    type: "AppendEntries",
    term,
    leaderId,
    prevLogIndex: after[0],
    prevLogTerm: after[1],
    entries: (entries?.split(" ") ?? []).map(([body, term]) => ({
      term: Number(term),
      command: { id: `id of ${body}`, client: "client", body },
    })),
    leaderCommit,
  });
}

function createPlan(name: string, ...lines: readonly string[]): Plan {
  return scriptedPlan(name, singleNodeWithScriptedPeers, `${lines.join("")}settle 100ms`);
}

/** The deadline for an answer counts only if the message arrives in a calm period. */
export const FIRST_MESSAGE_PLANS: readonly Plan[] = [
  createPlan("a first entry", "settle 10ms\n", withoutWaiting(append({ entries: "a1" }))),
  createPlan("a heartbeat after a gap", "settle 10ms\n", withoutWaiting(append({ after: [1, 1] }))),
];

/** No run here has a gap or a conflict. */
export const STORING_PLANS: readonly Plan[] = [
  createPlan(
    "committed later",
    append({ entries: "a1 b1" }),
    append({ after: [2, 1], leaderCommit: 2 }),
  ),
  createPlan(
    "messages that overlap",
    append({ entries: "a1 b1" }),
    append({ after: [1, 1], entries: "b1 c1" }).repeat(2),
    append({ after: [3, 1], entries: "d1", leaderCommit: 4 }),
  ),
  createPlan(
    "an old message arrives again",
    append({ entries: "a1" }),
    append({ after: [1, 1], entries: "b1" }),
    append({ entries: "a1" }),
    append({ after: [2, 1], entries: "c1", leaderCommit: 2 }),
  ),
  createPlan(
    "an entry comes twice, and more is committed than was sent",
    append({ entries: "a1", leaderCommit: 3 }),
    append({ entries: "a1 b1", leaderCommit: 3 }),
  ),
  createPlan(
    "a heartbeat that covers part of the log",
    append({ entries: "a1 b1" }),
    append({ term: 2, after: [1, 1], leaderCommit: 2 }),
  ),
  createPlan(
    "a late message with a lower leaderCommit",
    append({ entries: "a1 b1", leaderCommit: 2 }),
    append({ entries: "a1 b1", leaderCommit: 1 }),
    append({ after: [2, 1], entries: "c1", leaderCommit: 3 }),
  ),
];

export const ELECTION_PLAN: Plan = createPlan(
  "elections after two entries",
  append({ entries: "a1 b1", leaderCommit: 2 }),
  scriptPeerMessage("n3", "n1", {
    type: "RequestVote",
    term: 2,
    candidateId: "n3",
    lastLogIndex: 1,
    lastLogTerm: 1,
  }),
  "urge n1 > n3\n",
);

export const GAP_PLANS: readonly Plan[] = [
  createPlan(
    "entries after a gap",
    append({ term: 3, entries: "a1 b1" }),
    append({ term: 3, after: [3, 3], entries: "d3" }),
    append({ term: 3, after: [2, 1], entries: "c3", leaderCommit: 4 }),
  ),
  createPlan(
    "another term before the entries",
    append({ entries: "a1 b1" }),
    append({ term: 2, after: [2, 2] }),
  ),
  createPlan(
    "a commit in a message to refuse",
    append({ entries: "a1" }),
    append({ after: [1, 1], entries: "b1" }),
    append({ term: 2, after: [2, 2], leaderCommit: 2 }),
  ),
  createPlan(
    "an older term before the entries",
    append({ term: 2, entries: "x2" }),
    append({ term: 3, after: [1, 1], entries: "b3" }),
  ),
  createPlan(
    "entries that start inside the log",
    append({ term: 2, entries: "a1 b2" }),
    append({ term: 2, after: [1, 1], entries: "b2 c2" }),
    append({ term: 2, entries: "a1 b2 c2" }),
  ),
  createPlan("a leader of an older term", append({ term: 2 }), append({ entries: "a1" })),
];

/** Lasts longer than the longest election timeout. */
export const REFUSED_HEARTBEATS_PLAN: Plan = createPlan(
  "one refusal after another",
  ...[7, 6, 5, 4, 3, 2, 1].map((index) => `run 90ms\n${append({ after: [index, 1] })}`),
);

export const CONFLICT_PLANS: readonly Plan[] = [
  createPlan(
    "a new leader replaces two entries",
    append({ entries: "a1 b1 c1" }),
    append({ term: 2, after: [1, 1], entries: "x2" }),
    append({ term: 2, after: [2, 2], leaderCommit: 2 }),
  ),
  createPlan(
    "a leader asks for a deleted entry",
    append({ entries: "a1 b1" }),
    append({ term: 2, entries: "x2" }),
    append({ term: 3, after: [2, 1] }),
  ),
  createPlan(
    "a conflict in the middle of a message",
    append({ term: 2, entries: "a1 x2" }),
    append({ term: 3, entries: "a1 b1 c3", leaderCommit: 3 }),
  ),
  createPlan(
    "a late message with fewer entries",
    append({ term: 2, entries: "a1 b2" }),
    append({ term: 2, entries: "a1" }),
    append({ term: 2, after: [1, 1] }),
    append({ term: 2, after: [2, 2] }),
  ),
];
