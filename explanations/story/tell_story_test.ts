import assert from "node:assert/strict";
import type { Counterexample, TraceEffect, TraceEvent } from "@/engine/types.ts";
import { formatSentence } from "../sentence.ts";
import { createTestCounterexample, createTestEvent } from "./create_test_events.ts";
import type { StoryOptions } from "./story.ts";
import { tellGist } from "./tell_gist.ts";
import { tellStory } from "./tell_story.ts";

type Step = Partial<TraceEvent>;

function createRun(slug: string, steps: Step[], rest: Partial<Counterexample> = {}) {
  const run = createTestCounterexample(
    steps.map((step, index) => createTestEvent(index + 1, step)),
    rest,
  );
  return { ...run, trace: { ...run.trace, slug } };
}

function tell(run: Counterexample, options?: StoryOptions) {
  return tellStory(run, options).rows.map(({ sentence }) => formatSentence(sentence));
}

function send(message: string, payload: unknown): TraceEffect {
  return { kind: "send", message, to: message.slice(3, 5), payload };
}

function deliver({ message, to, payload }: TraceEffect, ...effects: TraceEffect[]): Step {
  return {
    kind: "deliver",
    node: to,
    from: message!.slice(0, 2),
    message: message!,
    payload,
    effects,
  };
}

const REQUEST = {
  type: "RequestVote",
  term: 5,
  candidateId: "n2",
  lastLogIndex: 0,
  lastLogTerm: 0,
};
const HEARTBEAT = {
  type: "AppendEntries",
  term: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
};

function listHeartbeats(successes: boolean[]): Step[] {
  return successes.flatMap((success, index) => {
    const heartbeat = send(`n1>n2#${index}`, HEARTBEAT);
    const reply = send(`n2>n1#${index}`, { type: "AppendEntriesReply", term: 1, success });
    return [{ payload: "beat", effects: [heartbeat] }, deliver(heartbeat, reply), deliver(reply)];
  });
}

function createForgottenVote(losesUnsynced: boolean) {
  const request = send("n2>n1#1", REQUEST);
  const write = { kind: "write", name: "state", payload: { term: 5, votedFor: "n2" } } as const;
  const vote = send("n1>n2#1", { type: "RequestVoteReply", term: 5, voteGranted: true });
  return createRun("raft-election", [
    { kind: "command", node: "n2", payload: { body: { message: REQUEST } }, effects: [request] },
    {
      ...deliver(request, write, vote),
      changes: [{ path: "votedFor", before: null, after: "n2" }],
    },
    { kind: "crash" },
    { kind: "restart", changes: [{ path: "votedFor", before: null, after: null }] },
  ], { schedule: [{ kind: "crash", node: "n1", atMs: 0, losesUnsynced }] });
}

Deno.test("a story tells each step in the words of its protocol", () => {
  assert.deepEqual(tell(createForgottenVote(true)), [
    "n2 asks n1 for a vote in term 5",
    "n1 gets n2's vote request, writes `term: 5, votedFor: \"n2\"` to the disk's cache, and says yes",
    "n1 crashes in a power failure, losing its unsynced writes of `state`",
    'n1 restarts, and has lost `votedFor: "n2"`',
  ]);
});

Deno.test("a crash that spares the disk's cache is no power failure", () => {
  assert.equal(
    tell(createForgottenVote(false))[2],
    "n1 crashes, keeping its unsynced writes of `state`",
  );
});

Deno.test("a crash inside a handler says what it prevents, if the trace knows", () => {
  const step = { payload: "go", torn: true, effects: [send("n1>n2#1", "A1")] };
  const begin = 'n1\'s timer `go` fires: it sends `"A1"` to n2, and crashes';
  const prevented = [{ kind: "save", name: "open" }] as const;
  assert.deepEqual(
    tell(createRun("", [{ ...step, prevented }, { ...step, prevented: [] }, step])),
    [
      `${begin} before it can save \`open\``,
      `${begin} right after that`,
      `${begin} during this step`,
    ],
  );
});

Deno.test("the cast claims nothing about the nodes that an older trace does not explain", () => {
  const older = createForgottenVote(true);
  const newer = { ...older, trace: { ...older.trace, provided: { n2: {} } } };
  assert.equal(formatSentence(tellStory(older).cast), "The test plays n2.");
  assert.equal(formatSentence(tellStory(newer).cast), "n1 runs your code. The test plays n2.");
  assert.match(formatSentence(tellStory(newer, { isOthers: true }).cast), /^n1 runs the program/);
});

Deno.test("the cast calls a stall calm only if the test has silenced no node", () => {
  const stall = { lastStep: 1, endMs: 1, repeats: [], nodes: [] };
  const tellCast = (name: string) =>
    formatSentence(
      tellStory(createRun("", [{ effects: [{ kind: "note", name }] }], { stall })).cast,
    );

  assert.match(tellCast("leads"), /Nothing crashes or gets lost/);
  assert.doesNotMatch(tellCast("the test discards all further messages from n3"), /Nothing/);
});

Deno.test("a message that its protocol's words do not fit is quoted", () => {
  const tellSend = (slug: string, payload: unknown) =>
    tell(createRun(slug, [{ kind: "restart", effects: [send("n1>n2#1", payload)] }]))[0]
      .replace("n1 restarts, and ", "");
  const vote = { type: "RequestVoteReply", term: 1, voteGranted: true };
  assert.equal(tellSend("raft-election", vote), "says yes to n2 in term 1");
  assert.equal(
    tellSend("raft-election", { ...vote, round: 2 }),
    "says yes to n2 in term 1 with `round: 2`",
  );
  assert.equal(
    tellSend("raft-election", { ...vote, term: "undefined" }),
    "sends `RequestVoteReply {term: undefined, voteGranted: true}` to n2",
  );
  assert.equal(tellSend("raft-election", { type: "constructor" }), "sends `constructor` to n2");
  assert.equal(
    tellSend("paxos", { kind: "Prepare", ballot: 1 }),
    "sends `Prepare {ballot: 1}` to n2",
  );
  assert.equal(tellSend("ring", { kind: "token", lap: 3 }), "sends `token {lap: 3}` to n2");
});

Deno.test("messages that differ only in a field of the learner share a clause", () => {
  const effects = [2, 3, 4, 5].map((call) => send(`n1>n${call}#1`, { ...HEARTBEAT, call }));
  assert.deepEqual(
    tell(createRun("raft-election", [{ kind: "restart", effects }], { culprit: 0 })),
    [
      "n1 restarts, and sends a heartbeat to n2, n3, n4 and n5 in term 1",
    ],
  );
});

Deno.test("Python's messages get the same words, and its own spelling", () => {
  const payload = { type: "RequestVoteReply", term: 1, vote_granted: false, leader_id: null };
  const types = { kind: "instance", name: "RequestVoteReply", constants: ["type"] } as const;
  const run = createRun("raft-election", [{
    kind: "restart",
    effects: [{ ...send("n1>n2#1", payload), types }],
  }]);
  assert.deepEqual(tell(run), ["n1 restarts, and says no to n2 in term 1 with `leader_id=None`"]);
});

Deno.test("a row shows all of its evidence, but only the size of other long data", () => {
  const entries = Array.from({ length: 12 }, (_, index) => ({ term: 1, command: `c${index}` }));
  const [other, evidence] = [1, 2].map((ordinal) =>
    send(`n1>n2#${ordinal}`, { ...HEARTBEAT, entries })
  );
  for (
    const [slug, size] of [
      ["raft-replication", /entries 1 to 12 to n2/],
      ["ring", /\[12 items]/],
    ] as const
  ) {
    const rows = tell(
      createRun(slug, [{ effects: [other] }, { effects: [evidence] }, deliver(evidence)]),
    );
    assert.match(rows[0], size);
    assert.deepEqual(rows[1].match(/c\d+/g), entries.map(({ command }) => command));
  }
});

Deno.test("below a board, a row fits in a line, and has details only if the failure rests on it", () => {
  const [first, last] = [1, 2].map((ordinal) => ({
    payload: "beat",
    effects: [send(`n1>n2#${ordinal}`, { ...HEARTBEAT, leaderCommit: 1, call: "x".repeat(60) })],
  }));
  assert.deepEqual(tell(createRun("raft-election", [first, last]), { hasBoard: true }), [
    "n1's timer `beat` fires, and it sends a heartbeat to n2",
    "n1's timer `beat` fires, and it sends a heartbeat to n2 in term 1 (committed up to 1)",
  ]);
});

Deno.test("the provided Raft's traffic folds even in a short run", () => {
  const run = createRun("raft-kv", [...listHeartbeats([true]), { kind: "crash" }]);
  const code = { field: "store", timers: ["beat"], types: ["AppendEntries", "AppendEntriesReply"] };
  assert.deepEqual(tell({ ...run, trace: { ...run.trace, provided: { n1: code, n2: code } } }), [
    "Raft works in the background",
    "n1 crashes",
  ]);
});

Deno.test("a message that was overtaken says when it was sent", () => {
  const [first, second] = [send("n1>n2#1", 1), send("n1>n2#2", 2)];
  const run = createRun("", [
    { effects: [first] },
    { effects: [second] },
    deliver(second),
    deliver(first),
  ], { culprit: 0 });
  assert.deepEqual(tell(run).slice(2), [
    "n2 gets `2` from n1",
    "n2 gets `1` from n1, delayed since step 1",
  ]);
});

Deno.test("repetitions fold into a sentence that counts them and their answers", () => {
  const run = createRun("raft-election", [...listHeartbeats(Array(41).fill(true)), {
    kind: "crash",
  }]);
  assert.deepEqual(tell(run).slice(3), ["n1 sends 40 more heartbeats, all accepted", "n1 crashes"]);
  const mixed = tellStory(createRun("raft-election", listHeartbeats([true, false, true])));
  assert.equal(
    formatSentence(mixed.tellFold(1, 9).sentence),
    "n1 sends 3 heartbeats, 2 accepted and 1 refused",
  );
});

Deno.test("a fault keeps its row although the failure does not depend on it", () => {
  const steps = listHeartbeats(Array(6).fill(true)).toSpliced(9, 0, { kind: "pause", node: "n2" });
  assert.ok(
    tell(createRun("raft-election", steps, { slice: [17, 18, 19] })).includes("n2 is paused"),
  );
});

Deno.test("rowsMax folds more steps, but none that the failure names", () => {
  const run = createRun("raft-election", listHeartbeats([true, true, true, true]), {
    namedSteps: [5],
  });
  const listSpans = (rowsMax: number) =>
    tellStory(run, { rowsMax }).rows.map((row) =>
      row.kind === "fold" ? [row.firstStep, row.lastStep] : Object(row).step
    );
  assert.equal(listSpans(Infinity).length, 12);
  assert.ok(listSpans(8).length <= 8);
  assert.deepEqual(listSpans(1), [[1, 4], 5, [6, 11], 12]);
});

Deno.test("rowsMax folds quiet steps first, then sends, then commands, and faults last", () => {
  const steps: Step[] = [
    { kind: "pause", node: "n2" },
    { kind: "command", payload: { id: "c1", body: "x" } },
    { effects: [send("n1>n2#1", "hello")] },
    { changes: [{ path: "count", before: 0, after: 1 }] },
  ];
  const run = createRun("", [...steps.flatMap((step) => [step, step]), {}]);
  const listSteps = (rowsMax: number) =>
    tellStory(run, { rowsMax }).rows.flatMap((row) => Object(row).step ?? []).join(" ");

  assert.deepEqual([8, 6, 4].map(listSteps), ["1 2 3 4 5 6 9", "1 2 3 4 9", "1 2 9"]);
});

Deno.test("a stall opens on the timer that it ignores, and fails where the run ends", () => {
  const nodes = [{ node: "n1", fields: {}, timers: [], handlers: [{ step: 1, lines: [1] }] }];
  const run = createRun("raft-election", [
    { payload: "tick", effects: [{ kind: "setTimer", name: "beat", payload: 50 }] },
    { payload: "beat" },
  ], {
    culprit: 1,
    label: "heartbeats stop",
    stall: { lastStep: 2, endMs: 101, repeats: [], nodes },
  });
  assert.deepEqual(tell(run).slice(1), [
    "n1's timer `beat` fires, and it does nothing",
    "The run ends 100 ms after step 1, with no timer set at n1",
  ]);
  const { startStep, rows } = tellStory(run);
  assert.equal(startStep, 2);
  assert.deepEqual(rows.map((row) => row.failureLabel), [undefined, undefined, "heartbeats stop"]);
});

Deno.test("a stall counts the messages after its trace, also in an older counterexample", () => {
  const refusals = {
    count: 40,
    payload: { type: "RequestVoteReply", term: 5, voteGranted: false },
  };
  const exchange = {
    from: "n2",
    to: ["n1", "n3"],
    count: 20,
    payload: REQUEST,
    varying: { name: "term", count: 20 },
    sentStep: 2,
    arrivalCount: 40,
    answers: [refusals],
  };
  const repeat = {
    node: "n1",
    kind: "deliver",
    from: "n2",
    payload: REQUEST,
    step: 3,
    count: 20,
    sends: [],
  } as const;
  const older = { lastStep: 100, endMs: 5_000, nodes: [], repeats: [repeat] };
  const [oldRow, newRow] = [older, { ...older, exchanges: [exchange] }]
    .map((stall) => tell(createRun("raft-election", [{ kind: "restart" }], { stall }))[1]);
  assert.equal(oldRow, "While the test waits, n1 gets 20 vote requests from n2");
  assert.equal(
    newRow,
    "In the whole run, n2 sends 40 vote requests to n1 and n3, with a new `term` each time, all refused",
  );
});

Deno.test("only a settle after a fault says that the faults stop, and for how long", () => {
  const settle = { kind: "settle", node: null, payload: 300 } as const;
  const cut = { kind: "cut", node: null, payload: { from: ["n1"], to: ["n1", "n2"] } } as const;
  assert.deepEqual(tell(createRun("", [settle])), ["No faults follow"]);
  assert.deepEqual(tell(createRun("", [settle, cut, settle, { kind: "crash" }, settle])), [
    "The network cuts the link from n1 to n2",
    "The faults stop for 300 ms, and all links work again",
    "n1 crashes",
    "The faults stop",
  ]);
});

Deno.test("the faults do not stop for good if the schedule has one after the end of the trace", () => {
  const crash = { kind: "crash", node: "n1", atMs: 0 } as const;
  const run = createRun("", [{ kind: "crash" }, { kind: "settle", node: null, payload: 300 }], {
    schedule: [crash, { kind: "settle", forMs: 300, atMs: 0 }, crash],
  });
  assert.equal(tell(run)[1], "The faults stop for 300 ms");
});

Deno.test("a run quotes the starter's messages if the program gives them another meaning", () => {
  const decision = send("n1>n2#1", { id: "t1", outcome: "commit" });
  const tellAnswer = (answer: object) =>
    tell(createRun("two-phase-commit", [deliver(decision, send("n2>n1#1", answer))]))[0];
  assert.match(tellAnswer({ id: "t1", state: "commit" }), /confirms the commit of t1 to n1$/);
  assert.match(tellAnswer({ id: "t1" }), /sends back `\{id: "t1"\}`$/);
  assert.match(tellAnswer({ id: "t1", outcome: "commit" }), /sends back `/);
});

Deno.test("ticks that only count time are folded, even in a short run", () => {
  const ticks = [25, 50, 75, 100].map((after) => ({
    payload: "tick",
    effects: [{ kind: "setTimer", name: "tick", payload: 25 }],
    changes: [{ path: "quiet", before: after - 25, after }],
  }));

  const rows = tell(createRun("", [...ticks, { kind: "crash" }]));

  assert.deepEqual(rows, ["n1 handles the timer `tick` 4 times; n1 changes `quiet`", "n1 crashes"]);
});

/** Returns a run that has a step between many heartbeats, and fails much later. */
function bury(slug: string, step: Step, provided?: object) {
  const command = { kind: "command", payload: { id: "c1", body: { op: "put", key: "cart" } } };
  const noise = listHeartbeats([true, true, true]);
  const run = createRun(slug, [command, ...noise, step, ...noise], { sentence: ["cart is gone."] });
  return { ...run, trace: { ...run.trace, provided } };
}

const remove = (path: string) => ({ path, before: "tea", after: null, isRemoved: true });
const DECISIONS = {
  "a result": bury("", { effects: [{ kind: "reply", name: "c1" }] }),
  "a call from a timer": bury("primary-backup", {
    changes: [{ path: "acknowledged", before: 2, after: 3 }],
  }),
  "a call that makes a wrapper send": bury(
    "",
    { node: "n2", effects: [send("n2>n3#1", {})] },
    { n2: { field: "store", peer: "n3" } },
  ),
  "a removed key": bury("", { changes: [remove("values.cart")] }),
  "a removed item": bury("", { changes: [{ path: "keys", before: ["cart"], after: [] }] }),
  "a smaller count": bury("", { changes: [{ path: "counts.cart", before: 2, after: 1 }] }),
};

for (const [name, run] of Object.entries(DECISIONS)) {
  Deno.test(`a decision keeps its row in the shortest story: ${name}`, () => {
    assert.ok(tellStory(run, { rowsMax: 1 }).rows.some(({ step }) => step === 11));
  });
}

Deno.test("a fold names the fields that change in it, and counts its answers", () => {
  const run = bury("", { changes: [remove("values.fridge")] });
  const answers = createRun("", [1, 2, 3, 4].map(() => ({ effects: [{ kind: "reply" }] })));

  assert.match(tell(run, { rowsMax: 1 })[0], /; n1 changes `values`$/);
  assert.match(tell(answers, { rowsMax: 1 })[0], /; n1 gives 3 answers$/);
});

Deno.test("a stall says that the timer for a lost message is set again and again", () => {
  const [order, timer] = [send("n1>n2#1", "A1"), { kind: "setTimer", name: "retry" }];
  const loss = { from: "n1", to: "n2", payload: "A1", sentStep: 1, lostStep: 2, laterCount: 0 };
  const reset = { kind: "command", effects: [timer] };
  const tellStall = (...steps: Step[]) =>
    tell(createRun("", [{ effects: [order, timer] }, { kind: "drop", node: null }, ...steps], {
      stall: { lastStep: 5, endMs: 5, repeats: [], nodes: [], losses: [loss] },
    })).join("\n");

  assert.match(tellStall(reset, reset), /n1 sets its timer `retry` again 2 times, each time/);
  assert.doesNotMatch(tellStall(reset, { payload: "retry" }, reset), /again 2 times/);
});

Deno.test("an opening keeps a restart in its place among the other rows", () => {
  const [crash, restart, other] = [{ kind: "crash" }, { kind: "restart" }, { node: "n2" }];
  const tellCrash = (steps: Step[], culprit: number) =>
    formatSentence(tellGist(createRun("", steps, { culprit }))[0].sentence);

  assert.equal(tellCrash([crash, restart, other], 3), "n1 crashes. It restarts");
  assert.equal(tellCrash([crash, other, restart, other], 4), "n1 crashes. Later, it restarts");
  assert.equal(tellCrash([crash, other, restart], 2), "n1 crashes");
});

Deno.test("a clock's story tells its commands apart", () => {
  const steps = ["post", "forward"].map((op) => ({
    kind: "command",
    payload: { id: op, body: { op } },
  }));

  assert.deepEqual(tell(createRun("vector-clock", steps)), [
    "n1 adds a post",
    "n1 is asked to forward a message",
  ]);
});
