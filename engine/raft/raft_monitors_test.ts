import assert from "node:assert/strict";
import { withCalmPeriods } from "@/tests/support/with_calm_periods.ts";
import type { Data, Monitor, Observation, Violation } from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { commitByMajority } from "./commit_by_majority.ts";
import { electionSafety } from "./election_safety.ts";
import { leaderAppendOnly } from "./leader_append_only.ts";
import { leaderAuthority } from "./leader_authority.ts";
import { leaderCompleteness } from "./leader_completeness.ts";
import { logContinuity } from "./log_continuity.ts";
import { logMatching } from "./log_matching.ts";
import { oneVotePerTerm } from "./one_vote_per_term.ts";
import { type RaftAdapter, type RaftMessage, readRaft } from "./raft_message.ts";
import { stateMachineSafety } from "./state_machine_safety.ts";
import { termMonotone } from "./term_monotone.ts";

/** The adapter returns the messages of these tests unchanged. */
const ADAPTER: RaftAdapter = { read: (message) => message as RaftMessage };

type Seen = readonly [node: string, observation: Observation];

function sends(from: string, to: string, message: RaftMessage): Seen {
  return [from, { kind: "send", to, message }];
}

function receives(node: string, from: string, message: RaftMessage): Seen {
  return [node, { kind: "deliver", from, message }];
}

function applies(node: string, index: number, command: Data): Seen {
  return [node, { kind: "apply", index, command }];
}

const vote = (term: number): RaftMessage => ({ kind: "vote", term, granted: true });
const accepted = (term: number): RaftMessage => ({ kind: "append reply", term, success: true });

/**
 * `append(3, [1, 1], [3, "x"])` is a message of term 3 with the entry x of term 3, after entry 1 of
 * term 1.
 */
function append(
  term: number,
  [previousIndex, previousTerm]: readonly [number, number] = [0, 0],
  ...entries: readonly (readonly [term: number, command: Data])[]
): RaftMessage {
  const listed = entries.map(([term, command]) => ({ term, command }));
  return { kind: "append", term, previousIndex, previousTerm, entries: listed };
}

function watch(watched: Monitor, seen: readonly Seen[]): Violation | undefined {
  const monitor = withCalmPeriods(watched);
  for (const [index, [node, observation]] of seen.entries()) {
    const violation = monitor.observe({ node, step: index + 1, timeMs: 100 * index }, observation);
    if (violation !== undefined) return violation;
  }
}

const TWO_LEADERS = " That term could get two leaders.";

Deno.test("electionSafety() names both leaders and their steps", () => {
  const violation = watch(electionSafety(ADAPTER), [
    sends("n1", "n2", append(4)),
    sends("n1", "n3", append(4)),
    sends("n3", "n1", append(4)),
  ]);

  assert.equal(
    violation?.message,
    "Two nodes sent AppendEntries for term 4, as only its leader does: n1 at step 1, n3 at step 3.",
  );
  assert.deepEqual(violation?.steps, [1, 3]);
});

Deno.test("oneVotePerTerm() allows repeating a vote, and a new vote in another term", () => {
  const seen = [sends("n3", "n1", vote(1)), sends("n3", "n1", vote(1)), sends("n3", "n2", vote(2))];

  assert.equal(watch(oneVotePerTerm(ADAPTER), seen), undefined);
  assert.equal(
    watch(oneVotePerTerm(ADAPTER), [...seen, sends("n3", "n2", vote(1))])?.message,
    "n3 voted twice in term 1: for n1 at step 1 and for n2 at step 4." +
      TWO_LEADERS,
  );
});

Deno.test("oneVotePerTerm() reports a vote that was sent to two candidates at once", () => {
  const monitor = oneVotePerTerm(ADAPTER);
  const moment = { node: "n3", step: 7, timeMs: 0, calm: CalmPeriod.NONE };
  monitor.observe(moment, { kind: "send", to: "n1", message: vote(2) });

  assert.equal(
    monitor.observe(moment, { kind: "send", to: "n2", message: vote(2) })?.message,
    "At step 7, n3 sent its vote in term 2 to both n1 and n2. A node that receives a vote counts it.",
  );
});

Deno.test("oneVotePerTerm() names the crash between two votes", () => {
  const judge = (crash: Observation) =>
    watch(oneVotePerTerm(ADAPTER), [
      sends("n3", "n1", vote(1)),
      ["n3", crash],
      sends("n3", "n2", vote(1)),
    ])?.message;
  const twice = "n3 voted twice in term 1: for n1 at step 1 and for n2 at step 3.";

  assert.equal(
    judge({ kind: "crash", losesUnsynced: false }),
    `${twice} In between, it crashed at step 2.${TWO_LEADERS}`,
  );
  assert.equal(
    judge({ kind: "crash", losesUnsynced: true, isTorn: true }),
    `${twice} In between, it crashed in the middle of step 2.${TWO_LEADERS}`,
  );
});

Deno.test("oneVotePerTerm() mentions that a vote was requested in an older term", () => {
  assert.equal(
    watch(oneVotePerTerm(ADAPTER), [
      receives("n1", "n2", { kind: "vote request", term: 1 }),
      receives("n1", "n3", { kind: "vote request", term: 2 }),
      sends("n1", "n2", vote(2)),
      sends("n1", "n3", vote(2)),
    ])?.message,
    "n1 voted twice in term 2: for n2 at step 3 and for n3 at step 4. n2 had asked for its vote " +
      "in term 1 (step 1)." +
      TWO_LEADERS,
  );
});

Deno.test("oneVotePerTerm() counts a vote request as a vote for the candidate itself", () => {
  const asks: RaftMessage = { kind: "vote request", term: 1 };

  assert.equal(
    watch(oneVotePerTerm(ADAPTER), [sends("n1", "n2", asks), sends("n1", "n3", asks)]),
    undefined,
  );
  assert.equal(
    watch(oneVotePerTerm(ADAPTER), [sends("n1", "n2", asks), sends("n1", "n3", vote(1))])?.message,
    "n1 voted twice in term 1: for itself at step 1 and for n3 at step 2." +
      TWO_LEADERS,
  );
});

Deno.test("termMonotone() allows a node to ignore a vote request with a higher term", () => {
  const request: RaftMessage = { kind: "vote request", term: 9 };

  assert.equal(
    watch(termMonotone(ADAPTER), [receives("n1", "n2", request), sends("n1", "n2", append(1))]),
    undefined,
  );
  assert.ok(
    watch(termMonotone(ADAPTER), [receives("n1", "n2", append(9)), sends("n1", "n2", accepted(1))]),
  );
});

Deno.test("termMonotone() expects a node without a leader to adopt the term of a candidate that it rejects", () => {
  const judge = (heardMs: number) => {
    const monitor = withCalmPeriods(termMonotone(ADAPTER, { countsRequests: true }));
    const request: RaftMessage = { kind: "vote request", term: 9 };
    const refusal: RaftMessage = { kind: "vote", term: 1, granted: false };
    monitor.observe({ node: "n1", step: 1, timeMs: heardMs }, receives("n1", "n2", append(1))[1]);
    monitor.observe({ node: "n1", step: 2, timeMs: 700 }, receives("n1", "n3", request)[1]);
    return monitor.observe({ node: "n1", step: 2, timeMs: 700 }, sends("n1", "n3", refusal)[1]);
  };

  assert.equal(judge(50), undefined);
  assert.equal(
    judge(49)?.message,
    "At step 2, n3 asked n1 for its vote in term 9, and n1 replied to n3 with term 1: a node " +
      "adopts a higher term whether or not it grants its vote.",
  );
});

Deno.test("termMonotone() allows a node to handle its messages slightly late", () => {
  const told: Observation = { kind: "deliver", from: "n2", message: append(9) };
  const acts: Observation = { kind: "send", to: "n2", message: accepted(1) };
  const judge = (step: number, timeMs: number) => {
    const monitor = withCalmPeriods(termMonotone(ADAPTER));
    monitor.observe({ node: "n1", step: 1, timeMs: 0 }, told);
    return monitor.observe({ node: "n1", step, timeMs }, acts);
  };

  assert.equal(judge(2, 5), undefined);
  assert.ok(judge(1, 0));
  assert.ok(judge(2, 51));
});

Deno.test("termMonotone() allows a node to send a queued reply before it adopts a term", () => {
  const monitor = withCalmPeriods(termMonotone(ADAPTER));
  const observe = (step: number, seen: Observation) =>
    monitor.observe({ node: "n1", step, timeMs: step }, seen);
  observe(1, { kind: "deliver", from: "n2", message: append(1) });
  observe(2, { kind: "deliver", from: "n2", message: append(9) });
  const reply: Observation = { kind: "send", to: "n2", message: accepted(1) };

  assert.equal(observe(2, reply), undefined);
});

Deno.test("termMonotone() allows more time if the node's timers are overdue", () => {
  const judge = (overdueMs: number) => {
    const monitor = withCalmPeriods(termMonotone(ADAPTER));
    const received: Observation = { kind: "deliver", from: "n2", message: append(9) };
    monitor.observe({ node: "n1", step: 1, timeMs: 0 }, received);
    const reply: Observation = { kind: "send", to: "n2", message: accepted(1) };
    return monitor.observe({ node: "n1", step: 2, timeMs: 200, overdueMs }, reply);
  };

  assert.equal(judge(190), undefined);
  assert.equal(
    judge(0)?.message,
    "At step 1, n1 received term 9 from n2, and at step 2, n1 still replied to n2 with term 1.",
  );
});

Deno.test("termMonotone() distinguishes a forgotten term from a reply with the wrong term", () => {
  const judge = (...between: readonly Seen[]) =>
    watch(termMonotone(ADAPTER), [
      sends("n1", "n2", accepted(9)),
      ...between,
      sends("n1", "n3", accepted(8)),
    ])?.message;

  assert.equal(
    judge(),
    "n1 was in term 9 at step 1, but its reply to n3 at step 2 has term 8: a reply carries the " +
      "sender's own term.",
  );
  assert.equal(
    judge(["n1", { kind: "crash", losesUnsynced: true }]),
    "n1 was in term 9 at step 1 and lost power at step 2. At step 3, it was back in term 8: a node " +
      "must remember its term after a crash.",
  );
});

Deno.test("termMonotone() accepts one late reply with the term of its decision", () => {
  const judge = (replyMs: number, ...between: readonly Seen[]) => {
    const monitor = withCalmPeriods(termMonotone(ADAPTER));
    const seen = [
      sends("n1", "n2", append(5)),
      receives("n1", "n3", append(5)),
      receives("n1", "n2", append(6)),
      sends("n1", "n2", accepted(6)),
      ...between,
    ];
    seen.forEach(([node, observation], step) =>
      monitor.observe({ node, step, timeMs: 0 }, observation)
    );
    const [node, reply] = sends("n1", "n3", accepted(5));
    return monitor.observe({ node, step: seen.length, timeMs: replyMs }, reply);
  };

  assert.equal(judge(20), undefined);
  assert.ok(judge(51));
  assert.ok(judge(20, sends("n1", "n3", accepted(5))), "a second reply");
  assert.ok(judge(20, ["n1", { kind: "crash", losesUnsynced: true }]), "after a crash");
});

Deno.test("termMonotone() allows a crash to lose a received term, but not one that the node has sent", () => {
  const crash: Seen = ["n1", { kind: "crash", losesUnsynced: true }];

  assert.equal(
    watch(termMonotone(ADAPTER), [
      receives("n1", "n2", append(9)),
      crash,
      sends("n1", "n2", accepted(1)),
    ]),
    undefined,
  );
  assert.ok(
    watch(termMonotone(ADAPTER), [
      sends("n1", "n2", accepted(9)),
      crash,
      sends("n1", "n2", accepted(1)),
    ]),
  );
});

Deno.test("leaderAuthority() expects votes in the leader's term from a majority", () => {
  const seen = [receives("n1", "n2", vote(1)), sends("n1", "n2", append(1))];

  assert.equal(watch(leaderAuthority(ADAPTER, 3), seen), undefined);
  assert.equal(
    watch(leaderAuthority(ADAPTER, 5), seen)?.message,
    "At step 2, n1 sent AppendEntries for term 1, as only its leader does, with only the votes " +
      "of n1 and n2. " +
      "A majority of 5 nodes is 3. With fewer, another node could lead the same term.",
  );
  assert.ok(
    watch(leaderAuthority(ADAPTER, 3), [
      receives("n1", "n2", vote(1)),
      sends("n1", "n2", append(2)),
    ]),
  );
});

Deno.test("leaderAuthority() mentions a rejection that has just arrived, and votes for other terms", () => {
  /** n1 acts as the leader in the step in which it receives a reply. */
  const judge = (reply: RaftMessage, term: number) => {
    const monitor = leaderAuthority(ADAPTER, 5);
    const moment = { node: "n1", step: 2, timeMs: 0, calm: CalmPeriod.NONE };
    monitor.observe({ ...moment, step: 1 }, receives("n1", "n3", vote(2))[1]);
    monitor.observe(moment, receives("n1", "n3", reply)[1]);
    return monitor.observe(moment, sends("n1", "n2", append(term))[1])?.message ?? "";
  };

  assert.match(
    judge(vote(2), 3),
    / n3's vote for term 2 had just arrived, but a vote counts only in its own term\.$/,
  );
  assert.match(
    judge({ kind: "vote", term: 2, granted: false }, 2),
    / n3 had just refused its vote/,
  );
  assert.match(judge(vote(2), 2), / n3's vote had arrived before, and counts only once\.$/);
  assert.match(
    watch(leaderAuthority(ADAPTER, 3), [
      receives("n1", "n2", vote(1)),
      sends("n1", "n2", append(1)),
      sends("n1", "n2", append(2)),
    ])!.message,
    / without having asked for votes in that term\..* It had been elected in term 1, not in term 2\.$/,
  );
});

Deno.test("leaderAuthority() names votes of an earlier term only if they complete a majority", () => {
  const request = (term: number) => sends("n1", "n2", { kind: "vote request", term });

  /** n1 leads term 2 in the step in which it receives n2's vote. */
  const judge = (nodeCount: number) => {
    const monitor = leaderAuthority(ADAPTER, nodeCount);
    const moment = { node: "n1", step: 4, timeMs: 0, calm: CalmPeriod.NONE };
    assert.equal(
      watch(monitor, [request(1), receives("n1", "n3", vote(1)), request(2)]),
      undefined,
    );
    monitor.observe(moment, receives("n1", "n2", vote(2))[1]);
    return monitor.observe(moment, sends("n1", "n2", append(2))[1])!.message;
  };

  assert.match(
    judge(5),
    / with only the votes of n1 and n2\..* It also had n3's vote for term 1, but a vote counts /,
  );
  assert.match(judge(7), / A majority of 7 nodes is 4\. With fewer, [^.]*\.$/);
});

Deno.test("leaderAuthority() blames no old vote for what a timer sent", () => {
  const monitor = leaderAuthority(ADAPTER, 3);
  const request = (term: number) => sends("n1", "n2", { kind: "vote request", term });
  const seen = [
    request(1),
    receives("n1", "n2", vote(1)),
    sends("n1", "n2", append(1)),
    request(2),
  ];
  const moment = { node: "n1", step: 5, timeMs: 0, calm: CalmPeriod.NONE };

  assert.equal(watch(monitor, seen), undefined);
  monitor.observe(moment, { kind: "fire", timer: "heartbeat" });
  assert.equal(
    monitor.observe(moment, sends("n1", "n2", append(2))[1])?.message,
    "At step 5, n1 sent AppendEntries for term 2, as only its leader does, with no vote of another " +
      "node for term 2. A majority of 3 nodes is 2. With fewer, another node could lead the same " +
      'term. Its timer "heartbeat" had just fired. ' +
      "It had been elected in term 1, not in term 2.",
  );
});

Deno.test("leaderAuthority() counts a node's own vote only if the node voted for itself", () => {
  const request: RaftMessage = { kind: "vote request", term: 3 };
  const lead = sends("n1", "n2", append(3));
  const messageAfter = (...seen: readonly Seen[]) =>
    watch(leaderAuthority(ADAPTER, 5), [...seen, lead])!.message;

  assert.match(
    messageAfter(sends("n1", "n2", request)),
    / with no vote of another node for term 3\. /,
  );
  assert.match(
    messageAfter(sends("n1", "n2", vote(3))),
    / for term 3, .* without any vote: its own had gone to n2\. /,
  );
  assert.match(
    messageAfter(sends("n1", "n2", vote(3)), receives("n1", "n4", vote(3))),
    / with only the vote of n4: its own had gone to n2\. /,
  );
  assert.match(
    messageAfter(sends("n1", "n2", { ...request, term: 2 }), receives("n1", "n2", vote(2))),
    / without having asked for votes in that term\. /,
  );
});

Deno.test("leaderAppendOnly() compares what a leader sends within one term", () => {
  const first = sends("n1", "n2", append(2, [0, 0], [1, "a"], [2, "b"]));

  assert.ok(watch(leaderAppendOnly(ADAPTER), [
    first,
    sends("n1", "n3", append(2, [1, 1], [2, "c"])),
  ]));
  assert.ok(watch(leaderAppendOnly(ADAPTER), [first, sends("n1", "n3", append(2, [2, 1]))]));
  // A leader of a later term may have another log.
  assert.equal(
    watch(leaderAppendOnly(ADAPTER), [first, sends("n1", "n3", append(4, [1, 1], [3, "c"]))]),
    undefined,
  );
});

Deno.test("leaderAppendOnly() reports a leader that lost an entry in a crash", () => {
  assert.match(
    watch(leaderAppendOnly(ADAPTER), [
      sends("n1", "n2", append(2, [0, 0], [2, "a"])),
      ["n1", { kind: "crash", losesUnsynced: false }],
      sends("n1", "n2", append(2, [1, 0])),
    ])!.message,
    /at step 1 and missing \(prevLogTerm 0\) at step 3\. In between, it crashed at step 2\.$/,
  );
});

Deno.test("leaderCompleteness() explains that entries without a command also have an index", () => {
  assert.match(
    watch(leaderCompleteness(ADAPTER), [
      receives("n2", "n1", append(1, [0, 0], [1, "b"])),
      applies("n2", 1, "b"),
      sends("n1", "n2", append(2, [0, 0], [1, null as never])),
    ])!.message,
    / as entry 1 at step 2\. An entry without a command has an index, too\.$/,
  );
});

Deno.test("logMatching() compares commands and previous terms of entries with the same term", () => {
  const first = sends("n1", "n2", append(2, [0, 0], [1, "a"], [2, "b"]));

  assert.ok(watch(logMatching(ADAPTER), [first, sends("n3", "n2", append(3, [1, 1], [2, "c"]))]));
  assert.ok(watch(logMatching(ADAPTER), [first, sends("n3", "n2", append(3, [1, 2], [2, "b"]))]));
  assert.ok(watch(logMatching(ADAPTER), [sends("n3", "n2", append(3, [1, 2], [1, "b"]))]));
  assert.equal(
    watch(logMatching(ADAPTER), [first, sends("n3", "n2", append(3, [1, 1], [3, "c"]))]),
    undefined,
  );
  // The order of a command's fields does not matter, and an entry before the first may have any
  // term.
  assert.equal(
    watch(logMatching(ADAPTER), [
      sends("n1", "n2", append(2, [0, 0], [1, { op: "put", key: "x" }])),
      sends("n3", "n2", append(2, [0, 7], [1, { key: "x", op: "put" }])),
    ]),
    undefined,
  );
});

Deno.test("logContinuity() does not guess which of several messages a late refusal answers", () => {
  const gap = receives("n2", "n1", append(2, [2, 1]));
  const fitting = receives("n2", "n1", append(2, [0, 0], [1, "a"]));
  const [no, yes] = [false, true].map((success) => sends("n2", "n1", { ...accepted(2), success }));

  assert.equal(watch(logContinuity(ADAPTER), [gap, fitting, no, yes]), undefined);
  assert.ok(watch(logContinuity(ADAPTER), [gap, fitting, no, yes, gap, yes]));
});

Deno.test("logContinuity() counts all entries delivered to a node, answered or not", () => {
  const delivered = receives("n2", "n1", append(2, [0, 0], [1, "a"]));
  const next = append(2, [1, 1], [2, "b"]);

  assert.equal(
    watch(logContinuity(ADAPTER), [
      delivered,
      receives("n2", "n1", next),
      sends("n2", "n1", accepted(2)),
    ]),
    undefined,
  );
  assert.equal(
    watch(logContinuity(ADAPTER), [receives("n2", "n1", next), sends("n2", "n1", accepted(2))])
      ?.message,
    "At step 2, n2 accepted AppendEntries after entry 1 of term 1, an entry that it never had. " +
      "It could then apply other commands than its leader.",
  );
});

Deno.test("leaderCompleteness() checks only leaders of higher terms", () => {
  const applied = [receives("n2", "n1", append(3)), applies("n2", 1, "a")];
  const other = (term: number) => sends("n3", "n2", append(term, [0, 0], [2, "b"]));

  assert.equal(watch(leaderCompleteness(ADAPTER), [...applied, other(2)]), undefined);
  assert.equal(
    watch(leaderCompleteness(ADAPTER), [...applied, other(4)])?.message,
    `n3, the leader of term 4, has "b" as entry 1 at step 3, but n2 had applied "a" as entry 1 ` +
      "at step 2.",
  );
});

Deno.test("leaderCompleteness() reports a leader whose log is too short", () => {
  const violation = watch(leaderCompleteness(ADAPTER), [
    receives("n2", "n1", append(3)),
    applies("n2", 1, "a"),
    sends("n3", "n2", { kind: "vote request", term: 4, lastIndex: 0 }),
    sends("n3", "n2", append(4)),
  ]);

  assert.equal(
    violation?.message,
    `n3 became the leader of term 4 at step 4 without entry 1, "a", which n2 had applied at step 2.`,
  );
});

Deno.test("stateMachineSafety() names both commands", () => {
  const violation = watch(stateMachineSafety(), [
    applies("n1", 1, "a"),
    applies("n1", 1, "a"),
    applies("n2", 1, "b"),
  ]);

  assert.equal(
    violation?.message,
    `Two commands at index 1: n1 applied "a" at step 1, n2 applied "b" at step 3.`,
  );
});

Deno.test("commitByMajority() requires a majority, and an entry of the leader's own term", () => {
  const monitor = () => commitByMajority(ADAPTER, 3);
  const old = append(2, [0, 0], [1, "a"]);
  const own = append(2, [1, 1], [2, "b"]);
  const exchange = (message: RaftMessage) => [
    sends("n1", "n2", message),
    receives("n2", "n1", message),
    sends("n2", "n1", accepted(2)),
  ];

  assert.match(
    watch(monitor(), [sends("n1", "n2", old), applies("n1", 1, "a")])!.message,
    /but in term 2, no follower had accepted it/,
  );
  assert.match(
    watch(monitor(), [...exchange(old), applies("n1", 1, "a")])!.message,
    /no entry of the leader's own term 2 was on a majority yet/,
  );
  assert.equal(
    watch(monitor(), [...exchange(old), ...exchange(own), applies("n1", 1, "a")]),
    undefined,
  );
});

Deno.test("commitByMajority() allows a cluster of one node to commit", () => {
  assert.equal(watch(commitByMajority(ADAPTER, 1), [applies("n1", 1, "a")]), undefined);
});

Deno.test("readRaft() ignores messages with invalid numbers", () => {
  const adapter: RaftAdapter = { read: (message) => message as RaftMessage };

  assert.equal(readRaft(adapter, { kind: "vote", term: "1", granted: true }), undefined);
  assert.equal(readRaft(adapter, { ...append(1), entries: [null] }), undefined);
  assert.equal(readRaft(adapter, { ...append(1), previousIndex: -1 }), undefined);
  assert.ok(readRaft(adapter, append(1)));
});
