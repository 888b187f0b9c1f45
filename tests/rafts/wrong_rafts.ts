import type { Mutation } from "./evaluate_raft.ts";
import type { ScenarioScript } from "@/engine/schedulers/script.ts";
import type { RaftCheck } from "./raft_checks.ts";

/** A Raft with a mistake that learners make. */
export interface WrongRaft {
  readonly name: string;
  /** The check that must fail, or "no-exception" if the program must throw. */
  readonly fails: RaftCheck | "no-exception";
  readonly mutations: readonly Mutation[];
  /** Number of nodes of the cluster in which the mistake shows. Default: 3. */
  readonly nodeCount?: number;
  /** A script in which the mistake shows. Needed if random walks rarely find it. */
  readonly script?: ScenarioScript;
}

const HAS_VOTE = "this.votedFor === null || this.votedFor === candidate";
const SAVE_STATE =
  `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`;
const UP_TO_DATE = `lastLogTerm > lastTerm ||
      (lastLogTerm === lastTerm && lastLogIndex >= this.log.length)`;
const IS_VOTE_IGNORED =
  `this.role !== "candidate" || !this.isCurrent(message) || !message.voteGranted`;
const SKIP_SAME = "if (this.termAt(index) === entries[offset].term) continue;";

/**
 * A correct change: the leader sends one entry at a time. Some mistakes show only with it, since
 * the original always sends all entries.
 */
const SEND_ONE_ENTRY: Mutation = {
  replace: "this.log.slice(prevLogIndex)",
  by: "this.log.slice(prevLogIndex, prevLogIndex + 1)",
};

/**
 * n1 leads term 1 and sends two entries to n2. n3 leads term 2 and overwrites them at n1. n1 leads
 * term 3, and n4 accepts its second entry. So two of five nodes have that entry, and n2 had another
 * one there.
 */
const OVERWRITTEN = `
  timeout n1
  deliver n1>n4
  deliver n4>n1
  deliver n1>n5
  deliver n5>n1
  command n1 "a"
  command n1 "b"
  drop n1>n2
  drop n1>n2
  drop n1>n2
  deliver n1>n2
  # n2 answers
  timeout n3
  drop n3>n1 all
  drop n3>n4 all
  drop n3>n5 all
  timeout n3
  deliver n3>n4
  deliver n4>n3
  deliver n3>n5
  deliver n5>n3
  command n3 "c"
  deliver n3>n1 all
  drop n1>n4 all
  drop n1>n5 all
  timeout n1
  deliver n1>n4
  deliver n4>n1
  deliver n1>n5
  deliver n5>n1
  command n1 "d"
  deliver n1>n4 all
  deliver n4>n1 all
  timeout n1 heartbeat
  deliver n1>n4
  deliver n4>n1
`;

/** Returns a mutation that replaces one text. */
function change(replace: string, by: string): Mutation[] {
  return [{ replace, by }];
}

/** Mistakes in elections and replication, each a small change of the correct program. */
export const WRONG_RAFTS: readonly WrongRaft[] = [
  { name: "votes twice", fails: "one-vote-per-term", mutations: change(HAS_VOTE, "true") },
  {
    name: "forgets its vote when it hears from the leader",
    fails: "one-vote-per-term",
    mutations: change(
      `this.role = "follower";
    this.reset`,
      `this.role = "follower";
    this.votedFor = null;
    this.reset`,
    ),
  },
  {
    name: "forgets its vote in a crash",
    fails: "one-vote-per-term",
    mutations: change(SAVE_STATE, SAVE_STATE.replace("this.votedFor", "null")),
    script: `
      timeout n1
      timeout n2
      deliver n1>n3
      crash n3
      restart n3
      deliver n2>n3
    `,
  },
  {
    name: "forgets its term in a crash",
    fails: "term-monotone",
    mutations: change(SAVE_STATE, SAVE_STATE.replace("this.term", "0")),
  },
  {
    name: "counts votes of an earlier term",
    fails: "leader-authority",
    mutations: change(
      IS_VOTE_IGNORED,
      IS_VOTE_IGNORED.replace("!this.isCurrent(message)", "false"),
    ),
  },
  {
    name: "counts votes when it is no candidate any more",
    fails: "leader-authority",
    mutations: change(IS_VOTE_IGNORED, "!message.voteGranted"),
  },
  {
    name: "takes half of the nodes for a majority",
    fails: "election-safety",
    nodeCount: 4,
    mutations: change(
      "this.votes.length >= this.quorum()",
      "this.votes.length * 2 >= this.context.peers.length + 1",
    ),
  },
  {
    name: "votes for itself and then for another",
    fails: "election-safety",
    mutations: change("this.votedFor = this.context.id;", ""),
  },
  {
    name: "compares logs by length only",
    fails: "leader-completeness",
    mutations: change(UP_TO_DATE, "lastLogIndex >= this.log.length"),
  },
  {
    name: "compares logs by last term only",
    fails: "leader-completeness",
    mutations: change(UP_TO_DATE, "lastLogTerm >= lastTerm"),
  },
  {
    name: "ignores a higher term in replies",
    fails: "term-monotone",
    mutations: change(
      "if (message.term > this.term) {",
      `if (message.term > this.term && !message.type.endsWith("Reply")) {`,
    ),
  },
  {
    name: "steps down but keeps its old term",
    fails: "term-monotone",
    mutations: change("this.term = message.term;", ""),
  },
  {
    name: "accepts entries from the leader of an older term",
    fails: "state-machine-safety",
    mutations: change("if (message.term < this.term) {", "if (Number.isNaN(message.term)) {"),
  },
  {
    name: "commits an entry of an earlier term by counting",
    fails: "commit-by-majority",
    mutations: change("return this.termAt(index) === this.term;", "return true;"),
  },
  {
    name: "cuts its log at every message",
    fails: "leader-completeness",
    mutations: change(
      "let hasChanged = false;",
      `this.log.length = prevLogIndex;
    let hasChanged = false;`,
    ),
  },
  {
    name: "commits beyond its log",
    fails: "no-exception",
    mutations: [
      SEND_ONE_ENTRY,
      { replace: "Math.min(leaderCommit, matchIndex)", by: "leaderCommit" },
    ],
  },
  {
    name: "commits up to its own log's end",
    fails: "state-machine-safety",
    // Only n1 has an entry, and n2's heartbeat contains the commit index of its own log.
    script: `
      timeout n1
      deliver n1>n2
      deliver n2>n1
      drop n1>n3 all
      command n1 "a"
      drop n1>n2 all
      timeout n2
      deliver n2>n3
      deliver n3>n2
      command n2 "b"
      deliver n2>n3 all
      deliver n3>n2 all
      drop n2>n1 all
      timeout n2 heartbeat
      deliver n2>n1
    `,
    mutations: [
      // This change alone is correct: heartbeats contain no entries.
      { replace: `"leader") this.sendHeartbeats();`, by: `"leader") this.sendHeartbeats(true);` },
      { replace: "private sendHeartbeats()", by: "private sendHeartbeats(isEmpty = false)" },
      {
        replace: "this.log.slice(prevLogIndex)",
        by: "isEmpty ? [] : this.log.slice(prevLogIndex)",
      },
      {
        replace: "Math.min(leaderCommit, matchIndex)",
        by: "Math.min(leaderCommit, this.log.length)",
      },
    ],
  },
  {
    name: "checks the index before the entries, not the term",
    fails: "log-continuity",
    mutations: change("this.termAt(index) === term &&", ""),
  },
  {
    name: "answers heartbeats without looking",
    fails: "log-continuity",
    mutations: change("const success = ", "const success = entries.length === 0 || "),
  },
  {
    name: "believes acknowledgements of an earlier term",
    fails: "commit-by-majority",
    mutations: change(
      `this.role !== "leader" || !this.isCurrent(message)) return;
    if (!message.success)`,
      `this.role !== "leader") return;
    if (!message.success)`,
    ),
    nodeCount: 5,
    script: OVERWRITTEN + "deliver n2>n1",
  },
  {
    name: "remembers what followers had in an earlier term",
    fails: "commit-by-majority",
    mutations: change("this.matchIndex[peer] = 0;", "this.matchIndex[peer] ??= 0;"),
    nodeCount: 5,
    script: OVERWRITTEN.replace("# n2 answers", "deliver n2>n1"),
  },
  {
    name: "sorts indices as text",
    fails: "commit-by-majority",
    mutations: change("matches.sort((one, other) => other - one);", "matches.sort().reverse();"),
  },
  {
    name: "forgets its log in a crash",
    fails: "leader-completeness",
    mutations: change(SAVE_STATE, SAVE_STATE.replace("this.log", "[]")),
  },
  {
    name: "applies only the newest entry",
    fails: "apply-in-order",
    mutations: change(
      "while (this.lastApplied < this.commitIndex) {\n      this.lastApplied++;",
      `{
      this.lastApplied = this.commitIndex;`,
    ),
  },
  {
    name: "appends what it has already",
    fails: "log-matching",
    mutations: [
      { replace: SKIP_SAME, by: "" },
      { replace: "this.log.length = index - 1;", by: "" },
    ],
  },
  {
    name: "takes commands as a follower",
    fails: "log-matching",
    mutations: change(
      `if (this.role !== "leader") return;
    this.log.push`,
      "this.log.push",
    ),
  },
  {
    name: "stands for election once",
    fails: "progress",
    nodeCount: 2,
    script: `
      timeout n1
      drop n1>n2
      timeout n2
      drop n2>n1
      settle 7000ms
    `,
    mutations: change(
      "this.resetElectionTimer();\n    for (const peer",
      "for (const peer",
    ),
  },
];
