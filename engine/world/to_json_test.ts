import { deepEqual, equal, ok } from "node:assert/strict";
import * as fc from "fast-check";
import { changesBetween, type Json, toJson } from "./to_json.ts";

Deno.test("toJson() represents values that JSON does not have", () => {
  const shown = toJson({
    map: new Map([["a", 1]]),
    pairs: new Map([[1, "a"]]),
    set: new Set([1, 2]),
    big: 10n,
    odd: [NaN, -0, Infinity, undefined],
    method() {},
  });

  deepEqual(shown, {
    map: { a: 1 },
    pairs: [[1, "a"]],
    set: [1, 2],
    big: "10n",
    odd: ["NaN", "-0", "Infinity", "undefined"],
  });
});

Deno.test("toJson() shortens long and deep values, and marks the cut", () => {
  let deep: unknown = "bottom";
  for (let depth = 0; depth < 20; depth++) deep = [deep];

  ok(JSON.stringify(toJson(deep)).includes("…"));
  equal((toJson(Array.from({ length: 70 }, () => 0)) as Json[])[0], "… 6 more");
  equal((toJson("x".repeat(500)) as string).length, 401);
  deepEqual(
    (toJson(Object.fromEntries(Array.from({ length: 70 }, (_, i) => [`k${i}`, i]))) as {
      [key: string]: Json;
    })["…"],
    "6 more",
  );
});

Deno.test("toJson() distinguishes undefined from null", () => {
  const node = { term: undefined, votedFor: null, nested: { a: undefined } };

  deepEqual(toJson(node), {
    term: "undefined",
    votedFor: null,
    nested: { a: "undefined" },
  });
});

Deno.test("toJson() leaves out hidden parts, and handles cycles and lone surrogates", () => {
  const context = { secret: 1 };
  const cycle: { self?: unknown } = {};
  cycle.self = cycle;

  deepEqual(toJson({ context, a: 1 }, (value) => value === context), { a: 1 });
  ok(JSON.stringify(toJson(cycle)).includes("…"));
  equal(toJson("\ud800"), "\ufffd");
});

Deno.test("toJson() returns valid JSON data, and copies a __proto__ key as data", async () => {
  await fc.assert(
    fc.property(fc.anything({ withMap: true, withSet: true, withBigInt: true }), (value) => {
      const shown = toJson(value);

      deepEqual(JSON.parse(JSON.stringify(shown)), shown);
    }),
  );
  deepEqual(Object.keys(toJson(JSON.parse('{"__proto__":{"a":1}}')) as object), ["__proto__"]);
});

Deno.test("changesBetween() returns the path of each field that differs", () => {
  const before = { term: 1, log: [{ term: 1 }], gone: true, same: { a: [1] } };
  const after = { term: 2, log: [{ term: 1 }, { term: 2 }], same: { a: [1] }, made: {} };

  deepEqual(changesBetween(before, after), [
    { path: "term", before: 1, after: 2 },
    { path: "log.1", before: null, after: { term: 2 } },
    { path: "gone", before: true, after: null, isRemoved: true },
    { path: "made", before: null, after: {} },
  ]);
  deepEqual(changesBetween(before, before), []);
});

Deno.test("changesBetween() returns changes only if two states differ", async () => {
  await fc.assert(fc.property(fc.jsonValue(), fc.jsonValue(), (one, other) => {
    const changes = changesBetween(one as Json, other as Json);

    if (JSON.stringify(one) === JSON.stringify(other)) equal(changes.length, 0);
    // A field that comes or goes with the value null is a change, too.
    for (const { before, after } of changes) ok(before !== after || before === null);
  }));
});
