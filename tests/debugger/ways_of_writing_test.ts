/** The same question must get the same answer, however the program is written. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { debugRun } from "@/debugger/debug_run.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { chooseNotes } from "@/islands/debugger/choose_notes.ts";
import { listDecidingLines } from "@/islands/debugger/scroll_to_values.ts";
import { openProgram } from "@/tools/check/load_program.ts";

const command = (id, number = "A1") => ({
  kind: "command",
  node: "n1",
  command: { id, client: "client", body: { number, cents: 1 } },
  atMs: 0,
});
const pass = (kind) => ({
  kind,
  message: { from: "n1", to: "n2", ordinal: 1, digest: 0 },
  atMs: 0,
});

/** In both, `lines` are separated by " ¦ ", and start in line 4. */
const typescript = (lines, rest = "") => ({
  language: "typescript",
  source: `export class Shop {\nconstructor(readonly io) {}\nonCommand({ id }) {\n${
    lines.replaceAll(" ¦ ", ";\n")
  }}}\n${rest}`,
});
const python = (lines, rest = "") => ({
  language: "python",
  source: "class Shop:\n def __init__(self, io): self.io = io\n def on_command(self, command):\n" +
    `  ${
      lines.replaceAll(" ¦ ", "\n  ")
    }\nfrom dataclasses import dataclass\nfrom enum import Enum\n${rest}`,
});

async function open(program, schedule = [command("c1")], awaited = undefined) {
  const scenario = { nodes: ["n1", "n2"], spawn: (context, { Shop }) => new Shop(context) };
  const monitor = () => ({ observe() {}, finish: () => ({ steps: [1], awaited }) });
  const suite = {
    exports: { Shop: "class" },
    checks: [{ name: "check", monitor, plans: [{ name: "plan", scenario }] }],
  };
  const load = await openProgram(suite, { slug: "retry-once", ...program });
  const claim = { check: "check", plan: "plan", seed: 1, schedule };
  const ask = (question) =>
    debugRun({ claim, stepCount: schedule.length, question }, { suite, seed: 1, load });
  const tell = (question) =>
    ask(question).answer.links.map(({ line = "", sentence }) =>
      `${line} ${formatSentence(sentence)}`
    ).join("\n");
  const { statements, steps: [values] } = ask({ kind: "values", step: 1 });
  const whyNot = (line, node) =>
    tell({
      kind: "not run",
      site: statements.findLast((each) => each.line === line).site,
      nodes: [node],
      step: 0,
      lastStep: 2,
    });
  return { ask, tell, whyNot, values };
}

const sendInTypeScript = (message, test, rest) =>
  typescript(
    `this.io.send("n2", ${message}) ¦ } onMessage(from, m) { ¦ if (!from) return ¦ if (${test}) if (from === "n9") id()`,
    rest,
  );
const sendInPython = (message, test, rest) =>
  python(
    `self.io.send("n2", ${message})\n def on_message(self, sender, m): ¦ if ${test}: ¦  if sender == "n9": return`,
    rest,
  );

const LABELS = [
  [
    "type: 1",
    sendInTypeScript("{ type: Kind.Paid }", "m.type === Kind.Paid", "enum Kind { Charge, Paid }"),
  ],
  [
    "REQ",
    sendInTypeScript("{ tag: TAGS.Ask }", "TAGS.Ask === m.tag", 'const TAGS = { Ask: "REQ" };'),
  ],
  ["ask", sendInTypeScript('["ask", 1]', 'm[0] === "ask"')],
  [
    "ask",
    sendInPython('Message("ask")', 'm.kind == "ask"', "@dataclass\nclass Message:\n kind: str"),
  ],
  ["ASK", sendInPython('{"t": Kind.ASK}', 'm["t"] is Kind.ASK', "class Kind(Enum):\n ASK = 7")],
  [
    "Ask",
    sendInPython(
      "Ask()",
      "isinstance(m, Base)",
      "class Base: pass\n@dataclass\nclass Ask(Base): pass",
    ),
  ],
];

for (const [label, program] of LABELS) {
  Deno.test(`the message \`${label}\` in ${program.language} is called missing only if it is`, async () => {
    const whyNot = async (fate) =>
      (await open(program, [command("c1"), pass(fate)])).whyNot(7, "n2");
    assert.match(await whyNot("deliver"), /^7 .*\n7 skipped that part on n2 at step 2.$/);
    assert.match(
      await whyNot("drop"),
      new RegExp(`No message \`${label}\` reached n2.*\n4 sent .* lost`),
    );
  });
}

/** The lines behind the first value of the last line. */
const ORIGINS = [
  [
    [7, 5, 4],
    typescript(
      'this.v = new Set(["a"]) ¦ this.v.add("b") ¦ this.v.add("b") ¦ this.v.add("c") ¦ if (this.v.size > 9);',
    ),
  ],
  [
    [6, 5, 4],
    typescript(
      "this.v = [1] ¦ this.v = [...this.v, 2] ¦ this.v = this.v.concat(3) ¦ if (this.v.length > 9);",
    ),
  ],
  [
    [5],
    typescript(
      'this.v = new Map() ¦ this.v.set("a", 7) ¦ this.v.set("b", 7) ¦ if (this.v.get("a") > 9);',
    ),
  ],
  [
    [5],
    typescript(
      "this.v = new Set([1]) ¦ this.v.delete(1) ¦ this.v.add(2) ¦ if (this.v.has(1) === 9);",
    ),
  ],
  [
    [7],
    typescript(
      "this.v = [] ¦ this.v[0] = {} ¦ this.v.splice(0) ¦ this.v.push({}) ¦ if (this.v[0] === 9);",
    ),
  ],
  [
    [5],
    typescript(
      "this.v = [] ¦ this.v.push(3) ¦ this.v.push(1) ¦ this.v.sort() ¦ if (this.v.at(-1) > 9);",
    ),
  ],
  [
    [5, 4],
    typescript(
      "this.a = 1 + 1 ¦ Object.assign(this, { b: 2 }) ¦ if (this.a > 9);",
    ),
  ],
  [[6, 5, 4], python("self.v = {1} ¦ self.v |= {2} ¦ self.v.add(3) ¦ if len(self.v) > 9: pass")],
  [
    [5],
    python(
      "self.v = {} ¦ self.v[command.id, 1] = 7 ¦ self.v[command.id, 2] = 7 ¦ if self.v.get((command.id, 1)) > 9: pass",
    ),
  ],
  [
    [5],
    python(
      'self.v = {} ¦ self.v.setdefault("a", 1) ¦ self.v.setdefault("a", 1) ¦ if self.v["a"] > 9: pass',
    ),
  ],
  [
    [6],
    python(
      "self.v = [] ¦ self.v.append(1) ¦ self.v[0:] = [2] ¦ self.v.insert(0, 3) ¦ if self.v[-1] > 9: pass",
    ),
  ],
];

for (const [lines, program] of ORIGINS) {
  Deno.test(`a collection leads to the lines ${lines} for ${/if .*9/.exec(program.source)}`, async () => {
    const { ask, values } = await open(program);
    const [{ id }] = values.notes.at(-1).parts;
    const { links } = ask({ kind: "value", step: 1, id }).answer;
    assert.deepEqual(links.filter(({ step }) => step === 1).map(({ line }) => line), lines);
  });
}

/** A path, the line that changed it last, and the program. */
const CHANGES = [
  ["a", 4, typescript("this.a = 1 ¦ this.a = 1 ¦ this.b = 2")],
  ["a", 6, typescript("this.a = 1 ¦ this.a = 2 ¦ this.a-- ¦ this.a ??= 5")],
  ["#a", 6, typescript("this.f() ¦ } #a = 0; f() { ¦ this.#a = 1")],
  ["v n2 a", 6, typescript("this.v = { n2: {} } ¦ const p = this.v.n2 ¦ p.a = 3 ¦ p.b = 3")],
  ["v a", 4, typescript("this.v = { a: [1] } ¦ this.v = { a: [1], b: 2 }")],
  ["v b", 5, typescript("this.v = { a: 1, b: 1 } ¦ this.v = { ...this.v, b: 2 } ¦ this.v.a++")],
  ["v 1", 5, typescript("this.v = [1, 2] ¦ this.v.length = 1 ¦ this.v.splice(1)")],
  ["v", 5, typescript("this.v = new Set() ¦ this.v.add(1) ¦ this.v.add(1) ¦ this.v.delete(2)")],
  ["v 0 1", 5, typescript("this.v = new Map([[7, 1]]) ¦ this.v.set(7, 2) ¦ this.v.set(8, 2)")],
  ["a", 5, typescript("this.a = 1 ¦ Object.assign(this, { a: 2 }) ¦ this.b = 1")],
  ["v a", 5, typescript("this.v = { a: 1 } ¦ delete this.v.a ¦ this.v.b = 1")],
  ["a", undefined, typescript("this.b = 1 ¦ const other = { a: 1 } ¦ other.a++")],
  ["a", undefined, typescript("this.v = { get b() { throw 1 } } ¦ this.a = 1")],
  ["a", 4, python("self.a, self.b = 1, 2 ¦ self.a = 1")],
  ["v 1", 6, python("self.v = [1, 2] ¦ log = self.v ¦ del log[1:] ¦ del log[1:]")],
  ["v", 6, python("self.v = {1} ¦ votes = self.v ¦ votes |= {2} ¦ votes.add(2)")],
  ["v", 5, python("self.v = [1] ¦ self.v.append(2) ¦ self.v.sort(key=lambda each: abs(each))")],
  [
    "v last_term",
    5,
    python(
      "self.v = State(1) ¦ self.v = State(2) ¦ self.v = State(2)",
      "@dataclass(frozen=True)\nclass State:\n last_term: int",
    ),
  ],
];

for (const [path, line, program] of CHANGES) {
  Deno.test(`\`${path}\` leads to line ${line} in ${program.source.split("\n").slice(3, 6)}`, async () => {
    const { ask } = await open(program);
    const { answer } = ask({ kind: "field", node: "n1", step: 1, path: path.split(" ") });
    assert.equal(answer?.links[answer.focus].line, line);
  });
}

const REPLY = "@dataclass\nclass Reply:\n term: int\n last_index: int";
/** In each program, line 5 computes the message's last index. */
const SENDERS = [
  typescript('this.a = 1 ¦ const m = { lastIndex: this.a } ¦ this.io.send("n2", { ...m, a: 1 })'),
  typescript('const m = { lastIndex: 1 } ¦ m.lastIndex = 2 ¦ this.io.send("n2", m)'),
  python('a = 1 ¦ b = a + 1 ¦ self.io.send("n2", Reply(a, b))', REPLY),
  python('a = 1 ¦ m = {"last_index": a + 1} ¦ self.io.send("n2", m)'),
];

for (const program of SENDERS) {
  Deno.test(`a message's field leads to its line in ${program.source.split("\n")[4]}`, async () => {
    const { ask } = await open(program, [command("c1"), pass("deliver")]);
    const { links, focus } =
      ask({ kind: "field", place: "message", node: "n2", step: 2, path: ["last_index"] }).answer;
    assert.deepEqual([links[focus].line, links[focus].step], [5, 1]);
  });
}

Deno.test("the editor opens at the lines after a dispatch", async () => {
  for (
    const program of [
      typescript('if (id > "z") return ¦ if (id === "c0") return ¦ if (this.a === "x") return'),
      python('match command.id: ¦  case "c1": ¦   self.a = command.id'),
    ]
  ) assert.deepEqual(listDecidingLines((await open(program)).values.notes), [6]);
});

Deno.test("a field leads to its first value after a restart, and a key to its save", async () => {
  const program = typescript(
    'this.io.save("k", [1]) ¦ this.io.save("k", [1, 2]) ¦ } a = this.b ¦ c = 0 ¦ onStart() { ¦ this.a = this.io.load("k") ¦ this.io.setTimer("t", 5)',
  );
  const [crash, restart] = ["crash", "restart"].map((kind) => ({ kind, node: "n1", atMs: 0 }));
  const { tell } = await open(program, [command("c1"), crash, restart]);
  const ask = (step, path, place) => tell({ kind: "field", node: "n1", step, path, place });
  assert.equal(ask(0, ["c"]), "7 set `c` when n1 started.");
  assert.match(ask(3, ["a"]), /^9 set `this.a` when n1 restarted at step 3.\n5 stored `"k"`/);
  assert.equal(ask(3, ["a", "2"]), ask(3, ["a"]));
  assert.match(ask(1, ["k"], "disk"), /^5 stored/);
  assert.match(ask(1, ["k", "0"], "disk"), /^4 stored/);
  assert.equal(ask(3, ["t"], "timer"), '10 set the timer `"t"` when n1 restarted at step 3.');
});

Deno.test("a stall is explained by the round of its own command", async () => {
  const program = typescript(
    'for (const each of ["c2", "c1"]) { ¦ if (each > "c1") continue ¦ if (each === id) this.io.reply(each) }',
  );
  const awaited = { what: "answer", name: "reply", target: "c2", nodes: ["n1"], sinceStep: 0 };
  const { tell } = await open(program, [command("c1"), command("c2")], awaited);
  assert.match(
    tell({ kind: "stall" }),
    /^6 .* did not do so for `"c2"`.*\n5 led to an early `continue`/,
  );
});

/** In each, line 5 keeps line 6 from raising the bound of the loop that applies. */
const IDLE_LOOPS = [
  typescript(
    "this.a = this.b = 0 ¦ if (!id) { ¦ this.b = 1 } ¦ while (this.more()) this.next() ¦ } more() { return this.a < this.b } next() { this.io.apply(++this.a)",
  ),
  typescript(
    "this.a = this.b = 0 ¦ if (!id) { ¦ this.b = 1 } ¦ for (let i = this.a + 1; i <= this.b; i++) this.io.apply(i)",
  ),
  python(
    "self.a = self.b = 0 ¦ if not command: ¦  self.b = 1 ¦ for i in range(self.a, self.b): ¦  self.a += 1 ¦  self.io.apply(i + 1, 0)",
  ),
];

for (const program of IDLE_LOOPS) {
  Deno.test(`a stall goes on to the bound of ${/(while|for) .*/.exec(program.source)[0]}`, async () => {
    const awaited = { what: "apply", name: "apply", target: 1, nodes: ["n1"], sinceStep: 0 };
    const { tell } = await open(program, undefined, awaited);
    assert.match(tell({ kind: "stall" }), /^7 .*\n6 can change `\w+.b`.*\n5 skipped line 6/m);
  });
}

Deno.test("a stall is not explained by another order, or by messages that the node no longer needs", async () => {
  const program = typescript(
    'this.io.send("n2", id === "c1" ? "A1" : "A2") ¦ } onMessage(from, number) { ¦ this.io.apply(1, { number })',
  );
  const awaited = {
    what: "charge",
    name: "apply",
    flags: { number: "A1" },
    nodes: ["n2"],
    sinceStep: 0,
  };
  const second = { ...pass("deliver"), message: { from: "n1", to: "n2", ordinal: 2, digest: 0 } };
  const orders = [command("c1"), pass("drop"), command("c2", "A2"), second];
  const torn = [
    command("c1"),
    { ...pass("deliver"), torn: 0 },
    { kind: "restart", node: "n2", atMs: 0 },
  ];
  const tell = async (schedule) => (await open(program, schedule, awaited)).tell({ kind: "stall" });

  assert.match(await tell(orders), /No message with `"A1"` reached n2.*\n4 sent .* lost at step 2/);
  assert.doesNotMatch(await tell(torn), /No message/);
});

Deno.test("a stall finds the line that sends a subclass of the awaited message", async () => {
  const messageType = "RequestVoteReply";
  const awaited = { what: "vote", name: "send", messageType, nodes: ["n2"], sinceStep: 0 };
  for (const test of ["True", "isinstance(command, api.RequestVoteReply)"]) {
    const program = python(
      `if ${test}: ¦  self.io.send("n2", Vote(1, True))`,
      "import api\nclass Vote(api.RequestVoteReply): pass",
    );
    const { tell } = await open({ ...program, slug: "raft-replication" }, undefined, awaited);
    assert.match(tell({ kind: "stall" }), /^5 makes the message `Vote`/);
  }
});

Deno.test("a loop that ends with break has had something to loop over", async () => {
  const { whyNot } = await open(
    python("for each in [1, 2]: ¦  if each == 2: break ¦ else: ¦  return"),
  );
  assert.match(whyNot(7, "n1"), /5 led to an early `break`/);
});

Deno.test("a finally block does not run just before the exception", async () => {
  const { values } = await open(typescript("try { this.a.b } finally { ¦ this.io.save(id, 1) }"));
  assert.deepEqual(values.notes.filter(({ remark }) => remark).map(({ line }) => line), [4]);
});

Deno.test("echoes, comparators, getters and calls of setters have no notes", async () => {
  const { values } = await open(
    typescript(
      'this.role = "x" ¦ [2, 1].sort((a, b) => a - b) ¦ this.n += 1 ¦ this.copy = this.n ¦ } get n() { return this.role } ¦ set n(n) {',
    ),
  );
  assert.deepEqual(values.notes.map(({ line }) => line), [3, 9, 7]);
});

Deno.test("a loop has one stepper, which also moves its helper", async () => {
  const { values } = await open(
    typescript(
      "for (let i = 0; i < 2; i++) this.f(i) ¦ } f(n) { ¦ this.a = n ¦ if (n === 0) this.b = n",
    ),
  );
  const show = (round) => [...chooseNotes({ step: 1, values, links: [] }, round).values()].flat();
  const [stepper, ...others] = show().filter(({ rounds }) => rounds.length > 1);
  assert.deepEqual(others, []);
  assert.equal(show().filter(({ origin }) => origin).length, 1);
  assert.equal(
    show(stepper.rounds[0]).find(({ note }) => note.line === 6).note.parts[1].brief,
    "0",
  );
});
