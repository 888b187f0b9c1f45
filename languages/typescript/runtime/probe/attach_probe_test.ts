import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { callGuest } from "@/engine/world/guest.ts";
import { FULL_LENGTH_MAX, type Outline, type ProbedValue } from "@/languages/probe.ts";
import { createGuest, type GuestOptions } from "@/sandbox/inner/create_guest.ts";

/** Code, and a part of its reports: `=` is a write, `~` a change, `<` and `>` a function. */
const PROGRAMS: readonly (readonly [string, string])[] = [
  ["let x\nx = 1n\nx++\nx ??= 5; x &&= 7", "x=undefined x=1n x=2n x=7"],
  ["const a = { get b() { return 1 }, set b(c) {} }; a.b += 2", "<b > <b c=3 > a.b=3"],
  ["const a = [1, 2]; [a[0], a[1]] = [a[1], a[0]]; return a", "a[0]=2 a[1]=1"],
  ["out: for (const [k, v = 2] of [[1]]) { const k = 3; continue out }", "k=1 v=2 k=3"],
  ["try { throw { a: 1 } } catch ({ a }) {} finally {}", "a=1"],
  ["const a = { b: [] }; a?.b.push(1); a.c?.d.push(2); delete a?.b", "a?.b~[1] a~{} >"],
  ["({ add() {} }).add(); new Set().add(1)", "<add > new Set()~Set {1}"],
  ["let f; f ??= () => 1; return [f.name, new class { g = () => 2 }().g.name]", "g=function g"],
  ["class A { #a\n constructor() { [this.#a] = [1] } } new A", "<constructor this.#a=1"],
  ["new class extends Map { b = 2; constructor(public a) { super() } }(1)", "a=1 b=2 this.a=1"],
  ["function* g() { try { yield } finally { let a } } const [b] = g()", "<g > <g a=undefined >"],
  ["const __proto__ = { Map }; return [new __proto__.Map, { __proto__ }, typeof Deno]", ""],
  ["enum A { B } const f = (n) => n ? f(n - 1) : (n, A.B); return f(1)", "<f n=1 <f n=0 > >"],
  ["const a = { b: [] }; a\n.b\n.add(1)", ""],
  ["const a = { b: [1] }; try { a.b[0].c() } catch (error) { return error.message }", ""],
  ["const a = [1]; a.map(String).first()", ""],
  ["const a = {}; for (const b of a.c);", ""],
  ["const a = new Map(); for (const b of a.get(1));", ""],
  ["const a = new Map(); const { b } = a.get(1)", ""],
  ["let a; const [b] = a", ""],
  ["let a; for (const b of a?.c);", ""],
  ["const f = () => f(); f()", ""],
];

/** Expressions and their briefs. Any call of their code would use fuel. */
const VALUES: readonly (readonly [string, string])[] = [
  ["[-0, NaN, 2n ** 9999n, '\\u202e\\u2066\\n']", '[-0, NaN, …n, "\\u202e\\u2066\\n"]'],
  ["{ get a() { return 1 }, toJSON() {} }", "{a: …, toJSON: function toJSON}"],
  ["new class extends Map { entries() {} get size() {} }([['a', 1]])", 'Map {"a" => 1}'],
  ["new class { static get name() {} get [Symbol.toStringTag]() {} }", "{}"],
  ["[Object.create(Set.prototype), new class A { #b }]", "[{}, A {…}]"],
  ["{ log: Array(50).fill(1000), term: 1 }", "{log: [… 47 more, 1000, 1000, 1000], term: 1}"],
  ["Object.assign([], { [4e9]: 1 })", "[… 3999999998 more, undefined, undefined, 1]"],
  [
    "{ entries: [1], type: 'AppendEntries', term: 3, at: 2 }",
    '{type: "AppendEntries", term: 3, at: 2, …}',
  ],
  ["{}; value.a = value", "{a: {…}}"],
  ["[]; for (let i = 0; i < 99; i++) value = [value]", "[[[[[[[[[…]]]]]]]]]"],
  ["'😀'.repeat(99)", `"${"😀".repeat(22)}…"`],
];

for (const [code, reports] of PROGRAMS) {
  Deno.test(`a probe changes nothing in: ${JSON.stringify(code)}`, () => {
    const { log } = record(code);
    assert.ok(log.includes(reports), log);
  });
}

for (const [code, brief] of VALUES) {
  Deno.test(`a probe describes: ${code}`, () => {
    const value = record(`let value = ${code}; value`).values.at(-1)!;
    assert.equal(value.brief, brief);
    assert.ok((value.full ?? "").length <= FULL_LENGTH_MAX);
  });
}

Deno.test("an outline has the scopes and the columns of the learner's file", () => {
  const { sites } = record("let a: 1; { a; let a = `${1}` }\nlet b: number; a").outline;
  const variables = sites.filter(({ name }) => name === "a").map(({ variable }) => variable);
  assert.deepEqual(variables, [3, 8, 8, 3]);
  assert.deepEqual([sites.at(-2)!.line, sites.at(-2)!.column], [2, 15]);
});

/** Runs code with and without a probe, and checks that its result and its fuel are the same. */
function record(code: string): { outline: Outline; log: string; values: ProbedValue[] } {
  let outline: Outline = { code: "", sites: [] };
  const log: string[] = [];
  const values: ProbedValue[] = [];
  const note = (sign: string) => (site: number, { brief }: ProbedValue) =>
    log.push(outline.code.slice(outline.sites[site].start, outline.sites[site].end) + sign + brief);
  const probe: GuestOptions["probe"] = {
    wants: "contents",
    onOutline: (reported) => outline = reported,
    onEnter: (site) => log.push(`<${outline.sites[site].name}`),
    onLeave: () => log.push(">"),
    onStatement: () => {},
    onValue: (_, value) => values.push(value),
    onWrite: note("="),
    onChange: note("~"),
  };
  for (const tracksLines of [false, true]) {
    assert.deepEqual(run(code, { tracksLines, probe }), run(code, { tracksLines }));
  }
  return { outline, log: log.join(" "), values };
}

function run(code: string, options: GuestOptions): unknown {
  const guest = createGuest(`export function run() {${code}}`, { run: "function" }, options);
  try {
    return [callGuest(guest, guest.instantiate().run as () => unknown), guest.countOwnWork!()];
  } catch (error) {
    return (error as Error).message;
  }
}
