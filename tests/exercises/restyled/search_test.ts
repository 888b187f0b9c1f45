import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { type Context, type Guest, type Node, planSearch, type Scenario } from "@/engine/mod.ts";
import { describeWeakenedSearch } from "@/explanations/results/describe_weakened_search.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { createPythonGuest } from "../../python/load_python.ts";

/** The only order of senders at which n1 throws. It is the last one that a search tries. */
const BAD_ORDER = "n5n4n3n2";

class Sender {
  constructor(readonly context: Context) {}
  onStart() {
    this.context.send("n1", 0);
  }
}

/** Lets all other nodes send n1 a message, and searches the orders in which they arrive. */
function search(guest: Guest, statesMax = 1_000) {
  const scenario: Scenario = {
    nodes: ["n1", "n2", "n3", "n4", "n5"],
    stepsMax: 9,
    spawn: (context, program) =>
      context.id === "n1" ? new (program.Node as new () => Node)() : new Sender(context),
  };
  const stats = { schedules: 0, events: 0, states: 0 };
  return planSearch("all orders", scenario, { bounds: {}, boundsInWords: "no faults", statesMax })
    .run({ guest, seed: 1, slug: "", stats }, [() => ({ observe: () => undefined })]);
}

type Hideout = readonly [top: string, member: string, place: string];

function loadTypeScript([top, member, place]: Hideout, badOrder: string) {
  const handler = `onMessage(from) { if ((${place} += from) === "${badOrder}") throw Error(); }`;
  return createGuest(`${top}; export class Node { ${member}; ${handler} }`, { Node: "class" });
}

function loadPython([top, member, place]: Hideout, badOrder: string) {
  const handler = "def on_message(self, sender: str, message: object) -> None:";
  const source = `${top}\nclass Node:\n  ${member}\n  ${handler}\n    global seen\n` +
    `    ${place} += sender\n    assert ${place} != "${badOrder}"`;
  const api = `from typing import Protocol\nclass Node(Protocol):\n  ${handler} ...`;
  return createPythonGuest({ source, api, exports: { Node: "class" } });
}

const BOX =
  "function box(text = '') { return { get x() { return text; }, set x(to) { text = to; } }; }";

const HIDEOUTS = new Map<typeof loadPython, readonly Hideout[]>([
  [loadTypeScript, [
    ["", "seen = ''", "this.seen"],
    ["", "#seen = ''", "this.#seen"],
    ["let seen = ''", "", "seen"],
    ["let seen = ''; Math.random()", "", "seen"],
    ["const top = Array(5000).fill('')", "", "top[4999]"],
    ["{ var seen = ''; }", "", "seen"],
    ["const top = new Map([[1, { seen: '' }]])", "", "top.get(1).seen"],
    ["function f() {} f.seen = ''", "", "f.seen"],
    ["function f() {}", "static seen = ''", "Node.seen"],
    ["", "static #seen = ''", "Node.#seen"],
    ["class A {} A.prototype.seen = ''", "", "A.prototype.seen"],
    ["", "log = Object.assign([], { seen: '' })", "this.log.seen"],
    ["", "a = Object.defineProperty({}, 'b', { value: '', writable: true })", "this.a.b"],
    ["", "a = Object.create({ b: { c: '' } })", "this.a.b.c"],
    ["const top = new WeakMap()", "a = void top.set(this, [''])", "top.get(this)[0]"],
    [BOX, "seen = box()", "this.seen.x"],
    [`${BOX} const seen = box()`, "", "seen.x"],
    [
      "const make = (s = ['']) => new class { get() { return s; } }",
      "a = make()",
      "this.a.get()[0]",
    ],
  ]],
  [loadPython, [
    ["seen = ''", "", "seen"],
    ["TOP = [''] * 5000", "", "TOP[-1]"],
    ["TOP = {1: ''}", "", "TOP[1]"],
    ["", "text = ''", "Node.text"],
    ["def get(kept=['']): return kept", "", "get()[0]"],
    ["def loop(s):\n  while True: yield s", "def __init__(s): s.g = loop([''])", "next(self.g)[0]"],
  ]],
]);

Deno.test("a search tells all states apart, wherever a node keeps them", () => {
  for (const [load, hideouts] of HIDEOUTS) {
    for (const hideout of hideouts) {
      assert.ok(search(load(hideout, BAD_ORDER)).exception, hideout.join());
      // There are 65 ways to order up to four of the messages.
      assert.match(search(load(hideout, "none")).coverage, /^all 65 states/, hideout.join());
    }
  }
});

/** Loads a node that counts its messages, which leaves 16 different states. */
function loadCounter(top: string, member: string) {
  const members = `#count = 0; ${member}; onMessage() { this.#count++; }`;
  return createGuest(`${top}; export class Node { ${members} }`, { Node: "class" });
}

Deno.test("a search merges equal states despite private fields, enums and tables of functions", () => {
  const guest = loadCounter("enum Role { A } const TABLE = { a: () => 1, b() {} }", "f = TABLE.a");

  assert.equal(search(guest).coverage, "all 16 states of 5 nodes, no faults");
});

Deno.test("with a closure in a field, a search goes as deep, but does not claim all states", () => {
  const result = search(loadCounter("", "describe = () => this.#count"), 20);

  assert.match(result.coverage, /^\d+ states.*not all.*; 16 states .* depth of 4 steps; not all/);
  assert.match(describeWeakenedSearch([result]), /may have skipped/);
});
