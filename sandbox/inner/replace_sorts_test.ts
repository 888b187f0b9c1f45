import "./lockdown.ts";
import assert from "node:assert/strict";
import { runInNewContext } from "node:vm";
import * as fc from "fast-check";
import { callGuest } from "@/engine/world/guest.ts";
import { createGuest } from "./create_guest.ts";

/** Returns a function that is run as a learner's program, and with V8's own built-ins. */
function compileTwice(code: string): ((input: unknown) => string)[] {
  const text = `(input) => { "use strict"; return JSON.stringify((${code})(input)); }`;
  const guest = createGuest(`export const run = ${text};`, { run: "function" });
  const run = guest.instantiate().run as (input: unknown) => string;
  // In code that runs often, V8 sorts short arrays in another way. The proxy prevents that.
  const v8s = runInNewContext(`Array.prototype.sort = new Proxy([].sort, {}); ${text}`);
  return [(input) => callGuest(guest, () => run(input)), v8s];
}

/** Numbers with many ties, in runs that ascend, descend or have no order. */
const NUMBERS = fc.array(
  fc.tuple(
    fc.array(fc.nat(300), { maxLength: 150, size: "max" }),
    fc.constantFrom(-1, 0, 1),
  ),
  { maxLength: 9 },
).map((runs) => runs.flatMap(([run, order]) => run.sort((a, b) => order * (a - b))));

const SORTS = [
  "[...input].sort(compare)",
  "input.toSorted(compare)",
  "[...Int32Array.from(input).sort(compare)]",
  "[...Int32Array.from(input).toSorted(compare)]",
];
const COMPARISONS = [
  "(a >> 2) - (b >> 2)",
  "a > b",
  "a >> 2 > b >> 2 ? 1 : -1",
  "a >> 2 >= b >> 2 ? 1 : -1",
  "a < b ? '-1' : undefined",
  "calls.length % 97 < 5 ? b - a : a - b",
  "(a * 7 + b * 3) % 5 - 2",
];

for (const sort of SORTS) {
  Deno.test(`${sort} compares and sorts as V8 does, also with a wrong comparison`, async () => {
    const [ours, v8s] = compileTwice(`({ numbers: input, kind }) => {
      const calls = [];
      const comparisons = [${COMPARISONS.map((each) => `(a, b) => ${each}`)}];
      const compare = (a, b) => (calls.push(a, b), comparisons[kind](a, b));
      input = Array.from(input);
      return [${sort}, calls];
    }`);
    const shortNumbers = fc.array(fc.nat(20), { maxLength: 70, size: "max" });
    const inputs = fc.record({
      numbers: fc.oneof(shortNumbers, NUMBERS),
      kind: fc.nat(COMPARISONS.length - 1),
    });

    await fc.assert(fc.property(inputs, (input) => ours(input) === v8s(input)), {
      numRuns: 1000,
      endOnFailure: true,
    });
  });
}

const ODD_CALLS = [
  "Object.entries([3, , undefined, 1, , 2].sort(down))",
  "Object.entries([3, , undefined, 1].toSorted(down))",
  "[].sort.call({ 0: 1, 2: 5, length: '3.5' }, down)",
  "[].toSorted.call('132', down)",
  "[10, 9, 1].sort()",
  "Object.freeze([1]).sort(down)",
  "Object.freeze([1, 2]).sort(down)",
  "Object.freeze([1, 2]).toSorted(down)",
  "[1n, 2n].sort(down).join()",
  "[1, 2].sort(null)",
  "[].sort.call(null, down)",
  "Int8Array.prototype.sort.call([1, 2], down)",
  "new (class extends Int8Array {})([1, 2]).toSorted(down).constructor.name",
  "[[].sort.name, [].sort.length, [].toSorted.name, Object.keys(Array.prototype)]",
  "[[].sort, [].toSorted, new Int8Array().sort].map((f) => /\\[native code]/.test(f))",
  "((a) => a.sort((x, y) => (a.length = 0, y - x)))([1, 2, 3])",
];

for (const call of ODD_CALLS) {
  Deno.test(`${call} has the same result as in V8`, () => {
    const [ours, v8s] = compileTwice(`() => {
      const down = (a, b) => b - a;
      try { return ${call}; } catch (error) { return error.name; }
    }`);

    assert.equal(ours(undefined), v8s(undefined));
  });
}
