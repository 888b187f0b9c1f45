import assert from "node:assert/strict";
import { withCalmPeriods } from "@/tests/support/with_calm_periods.ts";
import type { Command, Data, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { acknowledgedCommandsPersist } from "./acknowledged_commands_persist.ts";
import { answerAfterApply } from "./answer_after_apply.ts";
import { applyLog } from "./apply_log.ts";
import { REFUSALS_MAX } from "./endless_refusal.ts";
import { followerLog } from "./follower_log.ts";
import { leaderCompleteness } from "./leader_completeness.ts";
import { leaderReplies } from "./leader_replies.ts";
import { leaderStays } from "./leader_stays.ts";
import { RAFT_ADAPTER } from "./raft_adapter.ts";
import { raftProgress, type RaftProgressOptions } from "./raft_progress.ts";
import { applyOnlySubmittedCommands } from "./submitted_commands.ts";

type Seen = readonly [node: NodeId, observation: Observation, timeMs?: number];

const command = (id: string) => ({ id, client: "client", body: `do ${id}` as never });
const asks = (node: NodeId, id: string, timeMs = 0): Seen => [
  node,
  { kind: "command", command: command(id) },
  timeMs,
];
const applies = (node: NodeId, index: number, value: Data): Seen => [
  node,
  { kind: "apply", index, command: value },
];
const answers = (node: NodeId, id: string, ok = true): Seen => [
  node,
  { kind: "reply", id, result: { ok } },
];
const fires = (node: NodeId): Seen => [node, { kind: "fire", timer: "tick" }];
const settles = (forMs: number, timeMs: number): Seen => ["", { kind: "settle", forMs }, timeMs];
const starts = (node: NodeId): Seen => [node, { kind: "start", restarted: true }];

interface Told {
  readonly term: number;
  readonly after?: readonly [index: number, term: number];
  readonly entries?: readonly (readonly [term: number, command: Data])[];
  readonly commit?: number;
}

function appendEntries({ term, after = [0, 0], entries = [], commit = 0 }: Told): Data {
  return {
    type: "AppendEntries",
    term,
    leaderId: "n2",
    prevLogIndex: after[0],
    prevLogTerm: after[1],
    entries: entries.map(([entryTerm, value]) => ({ term: entryTerm, command: value })),
    leaderCommit: commit,
  };
}

const sends = (from: NodeId, to: NodeId, told: Told): Seen => [
  from,
  { kind: "send", to, message: appendEntries(told) },
];
const hears = (told: Told): Seen => [
  "n1",
  { kind: "deliver", from: "n2", message: appendEntries(told) },
];
const says = (term: number, success: boolean): Seen => [
  "n1",
  { kind: "send", to: "n2", message: { type: "AppendEntriesReply", term, success } },
];

function watch(watched: Monitor, seen: readonly Seen[]): Violation | undefined {
  const monitor = withCalmPeriods(watched);
  for (const [index, [node, observation, timeMs = 0]] of seen.entries()) {
    const violation = monitor.observe({ node, step: index + 1, timeMs }, observation);
    if (violation !== undefined) return violation;
  }
  return monitor.finish();
}

Deno.test("applyLog() allows gaps only at entries without a command", () => {
  const asked = [asks("n1", "a"), asks("n1", "b")];
  const gap = [applies("n1", 2, "do b")];
  const entries = [[1, null], [1, "do b"]] as const;

  assert.equal(
    watch(applyLog(RAFT_ADAPTER), [...asked, sends("n1", "n2", { term: 1, entries }), ...gap]),
    undefined,
  );
  assert.equal(
    watch(applyLog(RAFT_ADAPTER), [...asked, sends("n1", "n2", { term: 1, entries: [] }), ...gap]),
    undefined,
  );
  assert.equal(
    watch(applyLog(RAFT_ADAPTER), [...asked, ...gap])?.message,
    "n1 applied entry 2 at step 3 without entry 1.",
  );
});

Deno.test("applyLog() restarts with the node, and reports entries that are applied twice or out of order", () => {
  const once = applies("n1", 1, "do a");

  assert.equal(watch(applyLog(RAFT_ADAPTER), [once, starts("n1"), once]), undefined);
  assert.equal(
    watch(applyLog(RAFT_ADAPTER), [once, once])?.message,
    "n1 applied entry 1 twice: at step 1 and at step 2.",
  );
  assert.equal(
    watch(applyLog(RAFT_ADAPTER), [
      sends("n1", "n2", { term: 1, entries: [[1, null]] }),
      applies("n1", 2, "do b"),
      applies("n1", 1, null),
    ])?.message,
    "n1 applied entry 1 at step 3 after entries that follow it.",
  );
});

Deno.test("applyOnlySubmittedCommands() accepts a complete command, its body, or none", () => {
  const asked = asks("n1", "a");
  for (const value of [command("a"), "do a", { ...command("a"), from: "n2" }, null, undefined]) {
    assert.equal(watch(applyOnlySubmittedCommands(), [asked, applies("n1", 1, value)]), undefined);
  }
  assert.equal(
    watch(applyOnlySubmittedCommands(), [asked, applies("n1", 1, { term: 1, command: "do a" })])
      ?.message,
    `n1 applied {command:"do a",term:1} as entry 1 at step 2, which no client had sent.`,
  );
});

Deno.test("answerAfterApply() reports an answer that comes before the command is applied", () => {
  const applied = applies("n2", 1, "do a");

  assert.equal(
    watch(answerAfterApply(), [asks("n1", "a"), applied, answers("n1", "a")]),
    undefined,
  );
  assert.equal(
    watch(answerAfterApply(), [asks("n1", "a"), answers("n1", "a"), applied])?.message,
    'n1 told a client at step 2 that command "do a" (a) is done, before any node had applied it.',
  );
  assert.equal(watch(answerAfterApply(), [asks("n1", "a"), answers("n1", "a", false)]), undefined);
  assert.match(
    watch(answerAfterApply(), [asks("n1", "a"), applies("n1", 1, null), answers("n1", "a")])!
      .message,
    / before any node had applied it\. It had applied entry 1 as null\.$/,
  );
});

Deno.test("client monitors accept two clients that send the same command", () => {
  const asked = [asks("n1", "a"), asks("n1", "b")].map(([node, observation]): Seen => {
    const { command } = observation as { command: Command };
    return [node, { kind: "command", command: { ...command, body: "same" as never } }];
  });
  const seen = [
    asked[0],
    applies("n1", 1, "same"),
    answers("n1", "a"),
    asked[1],
    applies("n1", 2, "same"),
    answers("n1", "b"),
    applies("n2", 1, "same"),
    applies("n2", 2, "same"),
  ];

  assert.equal(watch(answerAfterApply(), seen), undefined);
  assert.equal(watch(acknowledgedCommandsPersist(), seen), undefined);
  assert.equal(watch(applyLog(RAFT_ADAPTER), seen), undefined);
});

Deno.test("acknowledgedCommandsPersist() expects every node to apply acknowledged commands before later ones", () => {
  const first = [asks("n1", "a"), applies("n1", 1, "do a"), answers("n1", "a"), asks("n1", "b")];

  assert.equal(
    watch(acknowledgedCommandsPersist(), [
      ...first,
      applies("n2", 1, "do a"),
      applies("n2", 2, "do b"),
    ]),
    undefined,
  );
  assert.equal(
    watch(acknowledgedCommandsPersist(), [...first, applies("n2", 1, "do b")])?.message,
    'n1 told a client at step 3 that command "do a" (a) is done. At step 5, n2 applied the later ' +
      'command "do b" (b) without having applied "do a" (a).',
  );
  // Concurrent commands may be applied in either order.
  assert.equal(
    watch(acknowledgedCommandsPersist(), [
      asks("n1", "b"),
      ...first.slice(0, 3),
      applies("n2", 1, "do b"),
    ]),
    undefined,
  );
});

Deno.test("leaderCompleteness() treats a complete command and its body as equal", () => {
  const seen = (entry: Data) => [
    asks("n1", "a"),
    asks("n1", "b"),
    sends("n1", "n2", { term: 1, entries: [[1, command("a")]] }),
    applies("n1", 1, "do a"),
    sends("n2", "n1", { term: 2, entries: [[1, entry]] }),
  ];

  assert.equal(watch(leaderCompleteness(RAFT_ADAPTER), seen(command("a"))), undefined);
  assert.ok(watch(leaderCompleteness(RAFT_ADAPTER), seen(command("b"))));
});

const A = [1, "a"] as const;
const B = [1, "b"] as const;
const answersOf = () => followerLog(RAFT_ADAPTER, "n1", "answers");
const appliesOf = () => followerLog(RAFT_ADAPTER, "n1", "applies");

Deno.test("followerLog() reports a follower that rejects valid messages or accepts invalid ones", () => {
  const start = [hears({ term: 1, entries: [A, B] }), says(1, true)];

  assert.equal(
    watch(answersOf(), [...start, hears({ term: 1, after: [2, 1] }), says(1, true)]),
    undefined,
  );
  assert.match(
    watch(answersOf(), [...start, hears({ term: 1, after: [2, 1] }), says(1, false)])!.message,
    /^At step 4, n1 refused n2's AppendEntries after entry 2 of term 1/,
  );
  assert.match(
    watch(answersOf(), [...start, hears({ term: 2, after: [2, 2] }), says(2, true)])!.message,
    /^At step 4, n1 accepted n2's AppendEntries after entry 2 of term 2, but the entry 2 that it accepted at step 1 has/,
  );
  assert.match(
    watch(answersOf(), [hears({ term: 3 }), says(3, true), hears({ term: 1 }), says(3, true)])!
      .message,
    /but it was in term 3 at step 2\.$/,
  );
});

Deno.test("followerLog() accepts both behaviors where Raft allows both", () => {
  // Entry 2 conflicts with the leader's log. The follower may delete it at once, or when it gets
  // the new one.
  const start = [
    hears({ term: 1, entries: [A, B] }),
    says(1, true),
    hears({ term: 3, after: [2, 2] }),
    says(3, false),
  ];
  const probe = hears({ term: 4, after: [2, 1] });

  assert.equal(watch(answersOf(), [...start, probe, says(4, true)]), undefined);
  assert.equal(watch(answersOf(), [...start, probe, says(4, false)]), undefined);
});

Deno.test("followerLog() lets a crash lose an entry that came twice and got no answer", () => {
  const append = hears({ term: 1, entries: [A] });
  const crash: Seen = ["n1", { kind: "crash", losesUnsynced: true }];
  const refusal = [crash, hears({ term: 1, after: [1, 1] }), says(1, false)];

  assert.equal(watch(answersOf(), [append, append, ...refusal]), undefined);
  assert.notEqual(watch(answersOf(), [append, says(1, true), append, ...refusal]), undefined);
});

Deno.test("followerLog() reports a follower that applies too much or too little", () => {
  const start = [hears({ term: 1, entries: [A, B] }), says(1, true)];
  const short = hears({ term: 1, after: [1, 1], commit: 2 });
  const other = hears({ term: 2, after: [1, 1], commit: 2 });

  // An earlier message of the same leader confirms entry 2, but not one of another leader.
  assert.equal(watch(appliesOf(), [...start, short, applies("n1", 1, "a")]), undefined);
  assert.equal(
    watch(appliesOf(), [...start, short, applies("n1", 1, "a"), applies("n1", 2, "b")]),
    undefined,
  );
  assert.match(
    watch(appliesOf(), [...start, other, applies("n1", 1, "a"), applies("n1", 2, "b")])!.message,
    /^n1 applied entry 2 at step 5, but could not know that it was committed/,
  );
  assert.match(
    watch(appliesOf(), [...start, short, says(1, true), settles(100, 0)])!.message,
    /^n2 told n1 at step 3 that entry 1 is committed, but n1 never applied it/,
  );
  assert.ok(watch(appliesOf(), [...start, short, applies("n1", 1, "b")]));
});

Deno.test("followerLog() allows late answers, and messages that are handled in batches", () => {
  const first = hears({ term: 1, entries: [A, B] });
  const second = hears({ term: 1, after: [2, 1], commit: 2 });
  const old = hears({ term: 3, after: [2, 1], commit: 2 });
  const late = [fires("n1"), says(1, false)];

  assert.equal(watch(answersOf(), [first, fires("n1"), says(1, true), second]), undefined);
  assert.ok(watch(answersOf(), [first, ...late]));
  // The node may have handled the second message before the first.
  assert.equal(watch(answersOf(), [first, second, ...late, says(1, true)]), undefined);
  // Once the node knows term 3, the entries of term 1 come from an old leader.
  assert.equal(watch(appliesOf(), [first, old, ...late, settles(100, 0)]), undefined);
});

Deno.test("followerLog() allows a crash to lose unacknowledged entries, but not acknowledged ones", () => {
  const crash: Seen = ["n1", { kind: "crash", losesUnsynced: true }];
  const append = hears({ term: 1, entries: [A] });
  const probe = [hears({ term: 1, after: [1, 1] }), says(1, false)];

  assert.ok(watch(answersOf(), [append, says(1, true), crash, ...probe]));
  assert.equal(watch(answersOf(), [append, crash, ...probe]), undefined);
});

Deno.test("followerLog() expects a handler that was interrupted by a crash to take effect completely or not at all", () => {
  const crash: Seen = ["n1", { kind: "crash", losesUnsynced: true }];
  const torn = [
    hears({ term: 1, entries: [A, B, [1, "c"]] }),
    says(1, true),
    hears({ term: 2, after: [1, 1], entries: [[2, "x"]] }),
    crash,
  ];
  const isCut = [hears({ term: 2, after: [2, 2] }), says(2, true)];
  const isWhole = [hears({ term: 3, after: [3, 1] }), says(3, true)];

  assert.equal(watch(answersOf(), [...torn, ...isCut]), undefined);
  assert.equal(watch(answersOf(), [...torn, ...isWhole]), undefined);
  assert.ok(watch(answersOf(), [...torn, ...isCut, ...isWhole]));
});

Deno.test("followerLog() allows a node to be in a later term than its messages", () => {
  const start = [hears({ term: 1, entries: [A] }), says(1, true)];
  const commit = hears({ term: 1, after: [1, 1], commit: 1 });

  assert.equal(watch(answersOf(), [...start, commit, says(2, false)]), undefined);
  assert.equal(watch(appliesOf(), [...start, commit, says(2, false)]), undefined);
});

const goesOn = (aspect: RaftProgressOptions["aspect"]) =>
  raftProgress({
    nodes: ["n1", "n2"],
    aspect,
    afterMs: 1_000,
    afterWords: "long enough",
    withinMs: 500,
  });
Deno.test("raftProgress() expects every node to apply one of the late commands, and its client to get an answer", () => {
  const asked = [
    starts("n1"),
    starts("n2"),
    settles(1_000, 0),
    asks("n1", "a", 1_000),
    asks("n2", "b", 1_000),
    settles(500, 1_000),
  ];
  const applied = [applies("n1", 1, "do b"), applies("n2", 1, "do b")];

  assert.equal(watch(goesOn("applied everywhere"), [...asked, ...applied]), undefined);
  assert.equal(
    watch(goesOn("applied everywhere"), [...asked, applied[0]])?.message,
    "There were no faults after step 3. After 1 second (long enough), clients sent a command to each of " +
      "n1 and n2. Another 500 ms later, n2 had not applied a command that n1 had.",
  );
  assert.ok(watch(goesOn("answered"), [...asked, ...applied]));
  assert.equal(watch(goesOn("answered"), [...asked, ...applied, answers("n2", "b")]), undefined);
  // A node that applies nothing cannot answer.
  assert.equal(watch(goesOn("answered"), asked), undefined);
});

Deno.test("raftProgress() wants every late command applied or its client answered", () => {
  const seen = [
    starts("n1"),
    starts("n2"),
    settles(1_000, 0),
    asks("n1", "a", 1_000),
    asks("n2", "b", 1_000),
    settles(500, 1_000),
    applies("n1", 1, "do a"),
  ];
  const judge = (...more: readonly Seen[]) => watch(goesOn("none ignored"), [...seen, ...more]);

  assert.match(
    judge()!.message,
    /500 ms later, no node had applied the command that n2 got at step \d+, and its client had no answer\.$/,
  );
  assert.equal(judge(answers("n2", "b", false)), undefined);
  assert.equal(judge(applies("n1", 2, "do b")), undefined);
});

Deno.test("raftProgress() blames a command that is stuck in the leader's log on the commit", () => {
  const seen = [
    starts("n1"),
    starts("n2"),
    settles(1_000, 0),
    sends("n1", "n2", { term: 1 }),
    asks("n1", "a", 1_000),
    asks("n2", "b", 1_000),
    settles(500, 1_000),
    sends("n1", "n2", { term: 1, entries: [[1, command("a")], [1, command("b")]] }),
  ];
  const applyOnly = (id: string) => [applies("n1", 1, `do ${id}`), applies("n2", 1, `do ${id}`)];

  for (const [applied, stuck] of [["a", "b"], ["b", "a"]]) {
    const run = [...seen, ...applyOnly(applied)];
    assert.equal(watch(goesOn("none ignored"), run), undefined);
    assert.ok(watch(goesOn("applied everywhere"), run)!.message.includes(`"do ${stuck}"`));
  }
});

Deno.test("raftProgress() does not judge a run without a timely command to every node", () => {
  for (const asked of [[asks("n1", "a", 1_000)], [asks("n1", "a", 999), asks("n2", "b", 1_000)]]) {
    assert.equal(
      watch(goesOn("applied everywhere"), [settles(1_000, 0), ...asked, settles(500, 1_000)]),
      undefined,
    );
  }
});

Deno.test("raftProgress() keeps a command's deadline while further commands arrive", () => {
  const judge = (appliedMs: number) =>
    watch(goesOn("applied everywhere"), [
      settles(1_000, 0),
      sends("n1", "n2", { term: 1 }),
      asks("n1", "a", 1_000),
      settles(400, 1_000),
      asks("n1", "b", 1_400),
      settles(400, 1_400),
      ["n1", { kind: "apply", index: 1, command: "do a" }, 1_400],
      ["n2", { kind: "apply", index: 1, command: "do a" }, appliedMs],
    ])?.message;

  assert.equal(judge(1_500), undefined);
  assert.equal(
    judge(1_501),
    "There were no faults after step 1. The cluster had 1 second to recover. At step 3, a client sent n1 " +
      'the command "do a" (a). Another 500 ms later, n2 had not applied it, although n1 had.',
  );
});

Deno.test("raftProgress() counts the time to recover again after a gap in the fair time", () => {
  const judge = (firstMs: number) =>
    watch(goesOn("applied everywhere"), [
      settles(firstMs, 0),
      settles(1_000, 500),
      asks("n1", "a", 1_000),
      asks("n2", "b", 1_000),
    ]);

  assert.ok(judge(500));
  assert.equal(judge(499), undefined);
});

/** Returns n1's answers to AppendEntries after some index, at equal intervals. */
const answersTo = (
  index: number,
  { count = REFUSALS_MAX, fromMs = 0, gapMs = 0, success = false },
): Seen[] =>
  Array.from({ length: count }, (_, number) => fromMs + number * gapMs).flatMap((timeMs) =>
    [hears({ term: 1, after: [index, 1] }), says(1, success)]
      .map(([node, observation]): Seen => [node, observation, timeMs])
  );
const judgeAnswers = (...seen: Seen[][]) =>
  watch(goesOn("applied everywhere"), [settles(20_000, 0), ...seen.flat()])?.message;
const FIRST_REFUSAL = answersTo(5, { count: 1 });

Deno.test("raftProgress() reports a flood of the same refusal before the run's steps are used up", () => {
  const flood = answersTo(5, { fromMs: 300, gapMs: 1 });

  assert.equal(
    judgeAnswers(FIRST_REFUSAL, flood),
    "There were no faults after step 1. But in term 1, n2 sent n1 500 AppendEntries with " +
      "prevLogIndex 5, and n1 refused them all.",
  );
  assert.equal(judgeAnswers(FIRST_REFUSAL, flood.slice(2)), undefined);
  assert.equal(watch(goesOn("applied everywhere"), [...FIRST_REFUSAL, ...flood]), undefined);
});

Deno.test("raftProgress() ignores a burst of refusals, and a flood during which the repair makes progress", () => {
  const burst = answersTo(5, { count: 5_000, gapMs: 0.02 });
  assert.equal(judgeAnswers(burst, answersTo(5, { fromMs: 300, gapMs: 20 })), undefined);
  for (const success of [true, false]) {
    const progress = answersTo(4, { count: 1, fromMs: 600, success });
    const [before, after] = [300, 600].map((fromMs) => answersTo(5, { count: 499, fromMs }));
    assert.equal(judgeAnswers(FIRST_REFUSAL, before, progress, after), undefined);
  }
});

Deno.test("raftProgress() gives a leader that repeats itself slowly its whole time to recover", () => {
  const until = (seconds: number) => answersTo(5, { count: 100 * seconds, gapMs: 10 });

  assert.equal(judgeAnswers(until(12)), undefined);
  assert.match(judgeAnswers(until(13))!, /refused them all/);
});

Deno.test("followerLog() reports an entry that was lost in a crash", () => {
  const first = hears({ term: 1, entries: [[1, "a"]] });
  const second = hears({ term: 1, after: [1, 1] });
  const crash: Seen = ["n1", { kind: "crash", losesUnsynced: false }];
  const judge = (seen: readonly Seen[]) => watch(followerLog(RAFT_ADAPTER, "n1", "answers"), seen);

  assert.equal(
    judge([first, says(1, true), crash, second, says(1, false)])?.message,
    "At step 5, n1 refused n2's AppendEntries after entry 1 of term 1. It had accepted that entry at step 1 " +
      "and crashed at step 3: after a crash, a follower must still have it, with its term.",
  );
  assert.equal(
    judge([first, says(1, true), second, says(1, false)])?.message,
    "At step 4, n1 refused n2's AppendEntries after entry 1 of term 1, although it had accepted " +
      "that entry at step 1.",
  );
});

Deno.test("leaderReplies() expects a stable leader to answer every client", () => {
  const leads = (node: NodeId, term: number) => sends(node, "n3", { term });
  const applied = [applies("n1", 1, "do a"), applies("n1", 2, "do b")];
  const start = [leads("n1", 1), asks("n1", "a"), asks("n1", "b"), ...applied, answers("n1", "b")];
  const judge = (...seen: readonly Seen[]) => watch(leaderReplies(RAFT_ADAPTER, 500), seen);

  assert.equal(
    judge(...start, settles(500, 0))?.message,
    "n1, the leader of term 1, applied command a at step 4, but never told its client that the " +
      "command is done.",
  );
  assert.equal(judge(...start, settles(500, 0), answers("n1", "a")), undefined);
  assert.equal(judge(...start, settles(499, 0)), undefined);
  assert.equal(judge(...start, leads("n2", 2), settles(500, 0)), undefined);
  // A follower may reply to its own client.
  assert.equal(judge(leads("n2", 1), ...start.slice(1), settles(500, 0)), undefined);
});

Deno.test("leaderStays() counts elections that start long after the last fault", () => {
  const stands = (term: number, timeMs: number): Seen => [
    "n1",
    {
      kind: "send",
      to: "n2",
      message: { type: "RequestVote", term, lastLogIndex: 0, lastLogTerm: 0 },
    },
    timeMs,
  ];
  const judge = (...seen: readonly Seen[]) =>
    watch(leaderStays(RAFT_ADAPTER, 2_000), seen)?.message;

  assert.equal(judge(stands(1, 0), settles(4_000, 5_000), stands(2, 6_999)), undefined);
  assert.equal(
    judge(settles(4_000, 5_000), stands(2, 7_000), stands(2, 7_000)),
    "There were no faults after step 1, but more than 2 seconds later there was another election. n1 started it in term 2.",
  );
});

Deno.test("followerLog() reports a follower that rejects the message with which an entry is committed", () => {
  assert.equal(
    watch(appliesOf(), [
      hears({ term: 1, entries: [A] }),
      says(1, true),
      ["n1", { kind: "crash", losesUnsynced: false }],
      hears({ term: 1, after: [1, 1], commit: 1 }),
      says(1, false),
      settles(1_000, 1_000),
    ])?.message,
    "At step 5, n1 refused n2's AppendEntries after entry 1 of term 1. It had accepted that entry " +
      "at step 1 and crashed at step 3: after a crash, a follower must still have it, with its " +
      "term. So it never applied entry 1, which that message commits.",
  );
});

Deno.test("followerLog() reports entries that should have been deleted, or that were never committed", () => {
  const crash: Seen = ["n1", { kind: "crash", losesUnsynced: false }];
  const start = [hears({ term: 1, entries: [A, B, [1, "c"]], commit: 1 }), says(1, true)];
  const overwritten = [hears({ term: 2, after: [1, 1], entries: [[2, "x"]] }), says(2, true)];

  assert.equal(
    watch(answersOf(), [
      ...start,
      ...overwritten,
      crash,
      hears({ term: 3, after: [3, 1] }),
      says(3, true),
    ])?.message,
    "At step 7, n1 accepted n2's AppendEntries after entry 3 of term 1, but it had to delete entry 3 " +
      "at step 3 and crashed at step 5.",
  );
  assert.equal(
    watch(appliesOf(), [...start, applies("n1", 1, "a"), applies("n1", 2, "b")])?.message,
    "n1 applied entry 2 at step 4, but no leader had told it that this entry is committed.",
  );
});

Deno.test("followerLog() names the mistake that gave a follower the entry it applies", () => {
  assert.equal(
    watch(appliesOf(), [
      hears({ term: 1, after: [1, 1], entries: [A] }),
      says(1, true),
      hears({ term: 1, after: [2, 1], commit: 2 }),
      applies("n1", 1, "a"),
    ])?.message,
    "At step 2, n1 accepted n2's AppendEntries after entry 1 of term 1, but its log should not have " +
      "an entry 1. So at step 4, it applied entry 1, which it should not have had.",
  );
});

Deno.test("followerLog() does not blame a follower that has forgotten its term for what it applies", () => {
  const events = [
    hears({ term: 2, after: [1, 1] }),
    says(2, false),
    hears({ term: 1, entries: [A], commit: 1 }),
    applies("n1", 1, "a"),
    says(1, true),
  ];

  assert.equal(watch(appliesOf(), events), undefined);
  assert.ok(watch(followerLog(RAFT_ADAPTER, "n1", "old leaders"), events));
});

Deno.test("applyLog() mentions that the node has restarted", () => {
  assert.equal(
    watch(applyLog(RAFT_ADAPTER), [
      asks("n1", "a"),
      asks("n1", "b"),
      starts("n1"),
      applies("n1", 2, "do b"),
    ])
      ?.message,
    "n1 restarted at step 3 and applied entry 2 at step 4 without entry 1: after a restart, a node " +
      "applies its log again from the beginning.",
  );
});
