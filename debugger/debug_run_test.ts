import assert from "node:assert/strict";
import type { Suite } from "@/engine/suite.ts";
import type { Action, AwaitedCall } from "@/engine/types.ts";
import { callGuest } from "@/engine/world/guest.ts";
import { markProvided } from "@/engine/world/provided_code.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { debugRun } from "./debug_run.ts";
import type { DebugQuestion, Note } from "./protocol.ts";

const PROGRAM = `export class Counter {
  acks = new Set();
  constructor(context) {
    this.context = context;
    this.round = context.load("round") ?? 0;
  }
  onCommand() {
    this.round++;
    this.context.save("round", this.round);
    this.context.setTimer("ask", 10);
  }
  onTimer(name) {
    if (name === "ask") this.ask();
  }
  ask() {
    for (const peer of this.context.peers) {
      this.context.send(peer, { type: "Ask", round: this.round });
    }
  }
  onMessage(from, message) {
    if (message.type === "Ask") {
      if (message.round > 0) this.context.send(from, { type: "Ack" });
    } else {
      this.acks.add(from);
      if (this.acks.size === this.context.peers.length / 4) this.context.reply("c1", true);
    }
  }
}`;

const COMMAND = { kind: "command", node: "n1", command: { id: "c1" }, atMs: 0 } as Action;
const FIRE: Action = { kind: "fire", node: "n1", timer: "ask", atMs: 0 };
const CRASH: Action = { kind: "crash", node: "n1", losesUnsynced: true, atMs: 0 };
const RESTART: Action = { kind: "restart", node: "n1", atMs: 0 };
const ROUND_TRIP = [COMMAND, FIRE, pass("deliver", "n1", "n2"), pass("deliver", "n2", "n1")];
const AWAITED: AwaitedCall = { what: "answer", name: "reply", nodes: ["n1"], sinceStep: 0 };

function pass(kind: "deliver" | "drop", from: string, to: string): Action {
  return { kind, message: { from, to, ordinal: 1, digest: 0 }, atMs: 0 };
}

const waitInVain = () => ({ observe() {}, finish: () => ({ steps: [1], awaited: AWAITED }) });

/** Opens a run of three nodes. The test plays n3, with the help of the program. */
function open(schedule: readonly Action[], source = PROGRAM, monitor: unknown = waitInVain) {
  const scenario = {
    nodes: ["n1", "n2", "n3"],
    spawn: (context, { Counter }) =>
      context.id === "n3" ? markProvided(new Counter(context)) : new Counter(context),
  };

  const exports = { Counter: "class" } as const;
  const suite = {
    exports,
    checks: [{ name: "answers", monitor, plans: [{ name: "plan", scenario }] }],
  };
  const ask = (question: DebugQuestion, stepCount = schedule.length) =>
    debugRun({
      claim: { check: "answers", plan: "plan", seed: 1, schedule },
      stepCount,
      question,
    }, {
      suite: suite as unknown as Suite,
      seed: 1,
      load: (listeners) => createGuest(source, exports, listeners),
    })!;
  const listNotes = (step: number, line: number) =>
    ask({ kind: "values", step }).steps[0].notes.filter((note) => note.line === line);
  const tell = (question: DebugQuestion) =>
    ask(question).answer!.links.map(({ line, sentence, note }) =>
      [line, formatSentence(sentence), note && spell(note)].filter(Boolean).join(" ")
    );
  const whyValue = (step: number, line: number) => {
    const { id } = listNotes(step, line)[0].parts.find((part) => typeof part !== "string")!;
    return tell({ kind: "value", step, id });
  };
  return { ask, listNotes, tell, whyValue };
}

function spell({ parts }: Note): string {
  return parts.map((part) => typeof part === "string" ? part : part.brief).join("");
}

Deno.test("a line has a note for each round of its loop", () => {
  const { listNotes } = open(ROUND_TRIP);
  const [peers, sends] = [listNotes(2, 16).slice(1), listNotes(2, 17)];
  assert.deepEqual(peers.map(spell), ['peer = "n2"', 'peer = "n3"']);
  assert.equal(spell(sends[1]), 'send("n3", { type: "Ask", round: 1 })');
  assert.deepEqual(sends.map(({ within }) => within), peers.map(({ within }) => within));
  assert.notDeepEqual(sends[0].within, sends[1].within);
});

Deno.test("a stall leads to the test that kept the awaited call from running", () => {
  assert.deepEqual(open(ROUND_TRIP).tell({ kind: "stall" }), [
    "25 calls `reply()`, but that part did not run on n1 in this run.",
    "25 skipped that part on n1 at step 4. 1 === 0.5 → false",
  ]);
});

Deno.test("a chain goes through messages and calls to a misspelled timer", () => {
  const run = open([COMMAND, FIRE], PROGRAM.replace('=== "ask"', '=== "asc"'));
  assert.deepEqual(run.tell({ kind: "stall" }).slice(1), [
    "No message `Ack` reached n1 in this run.",
    "22 makes the message `Ack`, but that part did not run on n2 in this run.",
    "No message `Ask` reached n2 in this run.",
    "17 makes the message `Ask`, but did not run on n1 in this run.",
    "13 calls `ask()`, but that part did not run either.",
    'No timer `"asc"` was set on n1 in this run.',
    '13 skipped that part on n1 at step 2. "ask" === "asc" → false',
    '10 set the timer `"ask"` on n1 at step 1. setTimer("ask", 10)',
  ]);
});

Deno.test("a chain names a lost message, and a crash that ended a timer", () => {
  const tell = (...schedule: Action[]) => open(schedule).tell({ kind: "stall" }).join("\n");
  assert.match(tell(COMMAND, FIRE, pass("drop", "n1", "n2")), /^17 sent .* lost at step 3/m);
  assert.match(tell(COMMAND, CRASH, RESTART), /^n1 crashed at step 2, which ended its timers/m);
});

Deno.test("a line that did not run leads to the test of its own step, or else to another step", () => {
  const { ask, tell } = open(ROUND_TRIP);
  const { statements } = ask({ kind: "values", step: 1 });
  const whyNot = (line: number, node: string, step: number) => {
    const { site } = statements.findLast((each) => each.line === line)!;
    return tell({ kind: "not run", site, nodes: [node], step }).at(-1);
  };
  assert.equal(whyNot(24, "n2", 3), '21 skipped line 24 on n2 at step 3. "Ask" === "Ask" → true');
  assert.equal(whyNot(25, "n1", 1), "25 skipped that part on n1 at step 4. 1 === 0.5 → false");
});

Deno.test("a question about a step after the story gets no answer", () => {
  const { ask } = open(ROUND_TRIP);
  const { site } = ask({ kind: "values", step: 1 }).statements.findLast(({ line }) => line === 24)!;
  assert.equal(ask({ kind: "not run", site, nodes: ["n2"], step: 3 }, 2).answer, undefined);
});

Deno.test("a timer that is set through an alias does not count as never set", () => {
  const source = PROGRAM.replace(
    "this.context.setTimer(",
    "const arm = this.context.setTimer; arm(",
  );
  const { ask, tell } = open([COMMAND], source);
  const { site } = ask({ kind: "values", step: 1 }).statements.findLast(({ line }) => line === 13)!;
  assert.equal(
    tell({ kind: "not run", site, nodes: ["n1"], step: 0, lastStep: 1 })[1],
    'No timer `"ask"` fired on n1 in this run.',
  );
});

Deno.test("a value is followed to its sender, and a size to the last change", () => {
  const { whyValue } = open(ROUND_TRIP);
  assert.match(whyValue(3, 22)[0], /^17 sent the message on n1 at step 2, and it reached n2/);
  assert.equal(whyValue(4, 25)[0], '24 changed `this.acks` on n1 at step 4. acks = Set {"n2"}');
});

Deno.test("a loaded value is followed to the last write that survived", () => {
  const torn = open([COMMAND, { ...COMMAND, torn: 0 } as Action, RESTART]);
  assert.equal(torn.listNotes(2, 9)[0].remark, "the crash prevented this");
  assert.deepEqual(torn.whyValue(3, 5).slice(0, 2), [
    '9 tried to store `"round"` on n1 at step 2, but the crash at step 2 prevented that. save("round", 2)',
    '9 stored `"round"` on n1 at step 1. save("round", 1)',
  ]);
  const unsynced = open([COMMAND, CRASH, RESTART], PROGRAM.replace(".save", ".write"));
  assert.match(unsynced.whyValue(3, 5).join(), /came before a sync.*The disk had nothing/);
});

Deno.test("what a node of the test does with the program is not recorded", () => {
  const { ask } = open([COMMAND, FIRE, pass("deliver", "n1", "n3")]);
  const { steps } = ask({ kind: "values", step: 3 });
  assert.deepEqual(steps[0], { step: 3, node: "", ran: [], notes: [] });
  assert.deepEqual(steps.filter(({ step }) => step === 0).map(({ node }) => node), ["n1", "n2"]);
  assert.equal(ask({ kind: "value", step: 3, id: 1 }).answer, undefined);
});

Deno.test("of a check's many calls, only those that show its failure are recorded", () => {
  const monitor = ({ guest }) => ({
    observe() {},
    finish() {
      const { Counter } = guest.instantiate();
      const counter = callGuest(guest, () => new Counter({ load() {} }));
      for (let count = 1; count <= 100_000; count++) callGuest(guest, () => counter.onTimer(count));
      return { steps: [1], lastCalls: { onTimer: 1 } };
    },
  });
  assert.deepEqual(open([COMMAND], PROGRAM, monitor).listNotes(1, 12).map(spell), [
    "name = 100000",
  ]);
});

Deno.test("a long loop keeps its first and last rounds, and a huge one says that it is", () => {
  const loop = (count: number) =>
    open(ROUND_TRIP, PROGRAM.replace("ask() {", `ask() { for (let i = 0; i < ${count}; i++);`));
  const tests = loop(1_000).listNotes(2, 15).filter(({ kind }) => kind === "test").map(spell);
  assert.deepEqual([tests[0], tests.at(-1)], ["0 < 1000 → true", "1000 < 1000 → false"]);
  assert.ok(tests.length < 400);
  const { ask, listNotes, tell } = loop(150_000);
  assert.equal(ask({ kind: "values", step: 2 }).notice, "Step 2 is too large to record.");
  assert.equal(spell(listNotes(4, 25)[0]), "1 === 0.5 → false");
  assert.match(ask({ kind: "stall" }).notice!, /only the steps before step 2/);
  assert.match(tell({ kind: "stall" })[0], /did not run on n1 before step 2/);
});

Deno.test("the note that stores the arriving message is marked, also inside a helper", () => {
  const source = PROGRAM.replace("if (message.round > 0)", "this.keep(from, message.round);\n")
    .replace("  ask() {", "keep(node, round) { this.newest = round; this.asker = node; }\nask() {");

  const findStore = (source: string, step: number) =>
    open(ROUND_TRIP, source).ask({ kind: "values", step }).steps[0].notes.find((
      { storesMessage },
    ) => storesMessage)!;

  assert.equal(spell(findStore(source, 3)), "newest = 1");
  assert.equal(
    spell(
      findStore(source.replace("message) {", "{ type, round }) {").replaceAll("message.", ""), 3),
    ),
    "newest = 1",
  );
  assert.equal(spell(findStore(source, 4)), 'acks = Set {"n2"}');
});

Deno.test("a chain does not mistake another timer for the one that it waits for", () => {
  const source = PROGRAM.replace('setTimer("ask", 10);', '$& this.context.setTimer("other", 5);');

  const chain = open([COMMAND, { ...FIRE, timer: "other" } as Action], source).tell({
    kind: "stall",
  });

  assert.match(chain.join("\n"), /^10 set the timer `"ask"`/m);
  assert.doesNotMatch(chain.join("\n"), /The timer `"ask"` fired/);
});

Deno.test("a stall leads to the field that the check needed to be true", () => {
  const source = PROGRAM.replace('"Ack" }', '"Ack", ok: from === "n9", late: from === "n8" }');
  const awaited = {
    ...AWAITED,
    name: "send",
    messageType: "Ack",
    nodes: ["n2"],
    flags: { ok: true },
  };
  const monitor = () => ({ observe() {}, finish: () => ({ steps: [1], awaited }) });

  assert.match(open(ROUND_TRIP, source, monitor).tell({ kind: "stall" })[1], /^22 filled in `ok`/);
});

Deno.test("a call that `??=` skips counts as not run", () => {
  const source = PROGRAM.replace(/if \(this\.acks\.size.*4\)/, "this.round ??=");

  assert.equal(
    open(ROUND_TRIP, source).tell({ kind: "stall" })[0],
    "25 calls `reply()`, but that part did not run on n1 in this run.",
  );
});

Deno.test("a value's chain skips a line that only unpacks a variable, but not one that reads a field", () => {
  const listLines = (from: string) => {
    const code = `const pair = this.pair = { a: 1 + 1 };\nconst { a } = ${from};\nif (a > 9);`;
    return open([COMMAND], PROGRAM.replace("this.round++;", code)).whyValue(1, 10).map(parseFloat);
  };

  assert.ok(!listLines("pair").includes(9));
  assert.ok(listLines("this.pair").includes(9));
});
