import assert from "node:assert/strict";
import { callGuest, LimitExceededError } from "@/engine/world/guest.ts";
import type { Outline, Probe, ProbedValue, Site } from "@/languages/probe.ts";
import { NEW_OBJECTS_MAX } from "@/languages/python/runtime/object_store.ts";
import { loadPython } from "./load_python.ts";

/** Every use of a `Spy` or of its class leaves a mark in `calls`. */
const PRELUDE = `
import collections, contextlib, enum
from api import Vote
calls = []
Role = enum.Enum("Role", "LEADER")
def spy(name, result):
  return lambda *_: calls.append(name) or result
class Meta(type):
  __hash__ = spy("class hash", 0)
class Spy(list):
  __bool__, __len__, __iter__ = spy("bool", False), spy("len", 0), spy("iter", None)
  __eq__, __hash__, __repr__ = spy("eq", False), spy("hash", 0), spy("repr", "")
  __class__ = size = property(spy("get", 1), spy("set", None))
  def __lt__(self, other): return self
class Thing:
  def call(self, _): return repr((self.run(), calls))
  def run(self):
`;
const FIRST_LINE = PRELUDE.split("\n").length;

/** Keeps the reports of the code after the prelude. */
class Recorder implements Probe {
  outline!: Outline;
  reports: string[] = [];
  written: ProbedValue[] = [];
  depth = 0;
  constructor(readonly wants: Probe["wants"] = "contents") {}
  onOutline = (outline: Outline) => this.outline = outline;
  onEnter = () => this.depth++;
  onLeave = () => this.depth--;
  onStatement = () => {};
  onValue = (site: number, { brief }: ProbedValue) => this.#add(site, `→ ${brief}`);
  onChange = (site: number, { brief }: ProbedValue) => this.#add(site, `is now ${brief}`);
  onWrite = (site: number, value: ProbedValue) =>
    this.#add(site, `= ${value.brief}`) && this.written.push(value);
  quote = ({ start, end }: Site) => this.outline.code.slice(start, end);

  #add(number: number, text: string): boolean {
    const site = this.outline.sites[number];
    const isKept = site.line >= FIRST_LINE && site.kind !== "literal";
    if (isKept) this.reports.push(`${this.quote(site)} ${text}`);
    return isKept;
  }
}

function load(body: string, probe?: Probe) {
  const guest = loadPython(PRELUDE + body.replace(/^/gm, "    "), { Thing: "class" }, { probe });
  const Thing = guest.instantiate().Thing as new () => { call(value: null): string };
  const create = () => callGuest(guest, () => new Thing());
  const thing = create();
  const call = () => {
    try {
      return callGuest(guest, () => thing.call(null));
    } catch (error) {
      return guest.explain(error);
    }
  };
  return { create, call };
}

/** Runs a method's body, and checks that the probe changes neither its result nor `calls`. */
function record(body: string): Recorder {
  const recorder = new Recorder();
  assert.equal(load(body, recorder).call(), load(body).call(), body);
  assert.equal(recorder.depth, 0);
  return recorder;
}

Deno.test("a program behaves as without a probe, and reports in the order of execution", () => {
  const cases = [
    ["s = Spy()\nif s and 1 or not s: pass", "s and 1 → Spy([]); s → Spy([]); not s → True"],
    ["s = Spy()\nx = (s and 1) or 2, not (s and 1)", "s and 1 → Spy([]); (s and 1) or 2 → 2"],
    ["s = Spy()\nwhile s < 1 < 2 or (s and 1 if 1 else 2): pass", "s and 1 if 1 else 2 → Spy([])"],
    ["Spy().size += 2", "Spy() → Spy([]); Spy().size = 3"],
    ["self.__a, (b, *c) = 1, 'xy'\nreturn vars(self)", 'self.__a = 1; b = "x"; c = ["y"]'],
    ["self.a = 1\nreturn Thing.__static_attributes__, [*locals()]", "self.a = 1"],
    ["a = [1, 2]\ndel a[:1]\na.append(3)", "a is now [2]; a → [2]; a is now [2, 3]"],
    ["return [y for x in [1] if (y := x + 1)], y", "x = 1; x → 1; x + 1 → 2; y = 2"],
    ["return [x for x in {32, 8, 0, 16, 24, 40}], [*{32, 8, 0, 16, 24, 40}]", "x = 8"],
    ["return [x for x in {'n54', 'n52', 'n89', 'n26'}]", 'x = "n54"'],
    ["c = contextlib.nullcontext\nwith c(1) as a, c(a) as b: pass", "a = 1; a → 1"],
    ["try: {}[1]\nexcept KeyError as e: e.a(\n1)", "e = KeyError(1)"],
    ["def f(a=1):\n  'doc'\n  yield from [a]\nreturn next(f()), f.__doc__", "a = 1; a → 1"],
    ["match [1, 2]:\n  case [a, 3] | [_, a] if a > 2: pass", "a = 2; a → 2; a > 2 → False"],
    ["return f'{1:>{2 + 1}}', super().__eq__(1)", `2 + 1 → 3; f'{1:>{2 + 1}}' → "  1"`],
    ["a = 'x'\nreturn a is a", 'a → "x"; a → "x"; a is a → True'],
    ["f = lambda n: f(n - 1) if n else [[n]]\nreturn f(1190)", "[[n]] → [[0]]"],
    ["__builtins__.get('<write>', max)(10**6, 1)\na = 1", "a = 1"],
  ];
  for (const [body, expected] of cases) {
    const reports = record(body).reports.join("; ");
    assert.ok(reports.includes(expected), `${body}\n${reports}`);
  }
});

Deno.test("a value reads as Python, is bounded, and runs none of the program's code", () => {
  const cases = [
    ["None, True, 2.0, (1,), set(), {'n2', 'n1'}", '(None, True, 2.0, (1,), set(), {"n1", "n2"})'],
    ["{Role.LEADER: Vote | int, 1: iter([])}", "{Role.LEADER: Vote | int, 1: <list_iterator>}"],
    ["Vote(True, ['n1'] * 10**6)", 'Vote(is_granted=True, voters=[…, "n1", "n1"])'],
    [String.raw`'"\\\'\n\u202e\ud800é'`, String.raw`"\"\\'\n\u202e\ud800é"`],
    ["'a' * 10**7", `"${"a".repeat(45)}…"`],
    ["'😀' * 40", `"${"😀".repeat(23)}…`],
    ["1 << 10**6", "<int …>"],
    ["[1]; x = [True]", "[True]"],
    ["{1: 2, 10**50: 3}", "{1: 2, …}"],
    ["[]; x += [x]", "[[…]]"],
    ["Spy([1]), collections.Counter('a')", '(Spy([1]), Counter({"a": 1}))'],
    ["Meta('Odd', (), {})()", "<Odd …>"],
  ];
  for (const [code, expected] of cases) {
    assert.equal(record(`x = ${code}`).written.at(-1)!.brief, expected);
  }
});

Deno.test("an object keeps its number while it is idle, and no other object gets it", () => {
  const recorder = new Recorder("identities");
  const { create, call } = load("me = self\nfor _ in [None] * 3000: new = []", recorder);

  call();
  for (let count = 0; count < 3 * NEW_OBJECTS_MAX; count++) create();
  call();

  const numbers = recorder.written.flatMap(({ object }) => object ?? []);
  assert.deepEqual([numbers.length, new Set(numbers).size], [6_002, 6_001]);
});

Deno.test("a probe leaves a long call enough fuel, but not an endless one", () => {
  const run = (body: string) => load(body, new Recorder("nothing")).call();

  assert.equal(run("for n in range(1_000_000): a = n + n"), "(None, [])");
  assert.throws(() => run("3 ** 10**8"), LimitExceededError);
});

Deno.test("the outline counts UTF-16 units, and knows variables and the parts of patterns", () => {
  const source = [
    "\ufefffrom api import Vote # 😀",
    "def call(a):",
    "\tmatch '😀#', [a for a in a]:",
    "\t\tcase _, Vote(True, b): return lambda: b",
  ].join("\r\n");
  const probe = new Recorder();

  loadPython(source, { call: "function" }, { probe });

  const { code, sites } = probe.outline;
  assert.equal(code, source.replace("# 😀", "    "));
  const leaves = sites.filter(({ kind }) => kind === "name" || kind === "literal").map((site) =>
    [probe.quote(site), site.role, site.variable, site.key, site.path].filter(Boolean).join(" ")
  );
  assert.deepEqual(leaves, [
    ...["a parameter 1", "'😀#' value", "a value 7", "a target 7", "a subject 1"],
    ...["True value is_granted", "b target 13 1,voters", "b value 13"],
  ]);
});
