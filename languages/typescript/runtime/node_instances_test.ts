import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { cloneGraph, encodeGraph } from "@/engine/schedulers/search/graph.ts";
import { callGuest, type Exports, type Guest } from "@/engine/world/guest.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { prepare } from "./prepare.ts";

interface Reader {
  read(): unknown;
}

/** Loads a class whose method `read` returns an expression. */
function load(expression: string, topLevel = ""): Guest {
  const source = `${topLevel}\nexport class Node { read() { return ${expression}; } }`;
  return createGuest(source, { Node: "class" });
}

function start(guest: Guest, argument: unknown, exports: Exports = guest.instantiate()): Reader {
  const node = callGuest(guest, () => new (exports.Node as new (_: unknown) => Reader)(argument));
  return { read: () => callGuest(guest, () => node.read()) };
}

function createContext(number: number, timeMs: number): object {
  return { random: () => number, now: () => timeMs };
}

Deno.test("each node gets the random numbers and the clock of its own context", () => {
  const guest = load(
    "[random(), Date.now(), +new Date(), performance.now()]",
    "const { random } = Math;",
  );

  const nodes = [start(guest, createContext(0.25, 7)), start(guest, createContext(0.5, 9))];

  assert.deepEqual(nodes.map((node) => node.read()), [[0.25, 7, 7, 7], [0.5, 9, 9, 9]]);
  assert.deepEqual(guest.listWarnings!(true), []);
});

Deno.test("the top level uses the node's context", () => {
  const guest = load("START", "const START = [Math.random(), Date.now()];");

  const before = start(guest, createContext(0.25, 7));
  const after = start(guest, createContext(0.5, 9));

  assert.deepEqual([before.read(), after.read()], [[0.25, 7], [0.5, 9]]);
});

Deno.test("without a context, the numbers are the node's, and the time is 0 with a warning", () => {
  const guest = load("[Math.random(), Date.now()]");

  assert.deepEqual(start(guest, "n1", guest.instantiate(() => 0.75)).read(), [0.75, 0]);
  assert.deepEqual(start(guest, "n1").read(), start(guest, "n1").read());
  assert.deepEqual(guest.listWarnings!(false).map(({ line }) => line), [2]);
});

Deno.test("a handler gets different numbers in a search, and the same ones each time", () => {
  const node = start(load("[1, 2, 3].map(Math.random)"), createContext(0.5, 0));

  assert.equal(new Set(node.read() as number[]).size, 3);
  assert.deepEqual(node.read(), node.read());
});

Deno.test("the top level prints once", () => {
  const logs: unknown[] = [];
  const guest = load("Date.now()", "console.log(1);").withLogListener!((text) => logs.push(text))!;

  start(guest, createContext(0, 0));
  start(guest, createContext(0, 0));

  assert.deepEqual(logs, [1]);
});

Deno.test("dates work as in JavaScript on a machine in UTC", () => {
  const expected: readonly [expression: string, result: unknown][] = [
    ["new Date().toISOString()", "1970-01-01T00:00:01.500Z"],
    ["[new Date() > new Date(3), new Date() - new Date(new Date(500))]", [true, 1_000]],
    ["`${new Date(0)}`", "Thu Jan 01 1970 00:00:00 GMT+0000 (Coordinated Universal Time)"],
    ["Date() === new Date().toLocaleString()", true],
    ["[new Date(1970, 0, 1, 2).getTime(), new Date(0).getHours()]", [7_200_000, 0]],
    ["new Date(0).setSeconds(90) + new Date().getTimezoneOffset()", 90_000],
    ["['1970-01-02', '1970-01-01T00:00:01.001'].map(Date.parse)", [86_400_000, 1_001]],
    ["new Date('1970-01-01T02:00+01:30').getTime()", 1_800_000],
    ["[`${new Date('May 1, 2020')}`, Date.parse('2020-13-01')]", ["Invalid Date", NaN]],
    ["JSON.stringify([new Date(0), new Date(NaN)])", '["1970-01-01T00:00:00.000Z",null]'],
    ["new (class extends Date {})() instanceof Date", true],
  ];

  for (const [expression, result] of expected) {
    assert.deepEqual(start(load(expression), createContext(0, 1_500)).read(), result, expression);
  }
});

Deno.test("a search can copy dates, and tell them apart", () => {
  const keep = () => false;
  const dates = start(load("[new Date(1), new Date(2)]"), "n1").read() as Date[];

  const texts = dates.map((date) => encodeGraph(date, { keep, isOrdered: true }));

  assert.equal(cloneGraph(dates[1], keep).getTime(), 2);
  assert.notEqual(texts[0], texts[1]);
});

Deno.test("programs without a clock or random numbers keep the shared globals", () => {
  const uses = (code: string) => prepare(`export function f(a: any) { ${code} }`).usesNodeGlobals;

  assert.ok(!uses("const { min } = Math; Math.floor(a.random()); a.Date = { performance: 1 };"));
  assert.ok(!uses("let at: Date; globalThis.Map;"));
  for (const code of ["a(Math)", "Math[a]", "a({ Date })", "const { ...b } = globalThis"]) {
    assert.ok(uses(code), code);
  }
});
