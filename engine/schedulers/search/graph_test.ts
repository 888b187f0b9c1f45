import { deepEqual, equal, notEqual, throws } from "node:assert/strict";
import * as fc from "fast-check";
import { cloneGraph, Cloner, encodeGraph, NotCopyableError } from "./graph.ts";
import { isSameGraph } from "./is_same_graph.ts";

const KEEP_NONE = () => false;
const ordered = (value: unknown) => encodeGraph(value, { keep: KEEP_NONE, isOrdered: true });
const unordered = (value: unknown) => encodeGraph(value, { keep: KEEP_NONE, isOrdered: false });

class Entry {
  constructor(public term: number, public command: unknown) {}

  get isFirst() {
    return this.term === 1;
  }
}

class Other {
  constructor(public term: number, public command: unknown) {}
}

const state = fc.letrec((tie) => ({
  leaf: fc.oneof(
    fc.integer(),
    fc.string(),
    fc.bigInt(),
    fc.boolean(),
    fc.constantFrom(null, undefined, -0, NaN),
  ),
  any: fc.oneof(
    { maxDepth: 3 },
    tie("leaf"),
    tie("array"),
    tie("object"),
    tie("map"),
    tie("set"),
    tie("entry"),
  ),
  array: fc.array(tie("any"), { maxLength: 3 }),
  object: fc.dictionary(fc.constantFrom("a", "b", "c"), tie("any"), { noNullPrototype: true }),
  map: fc.array(fc.tuple(tie("leaf"), tie("any")), { maxLength: 3 }).map((list) => new Map(list)),
  set: fc.array(tie("any"), { maxLength: 3 }).map((list) => new Set(list)),
  entry: fc.tuple(fc.integer({ min: 0, max: 2 }), tie("any")).map(([term, command]) =>
    new Entry(term, command)
  ),
})).any;

Deno.test("encodeGraph() returns the same text only for equal states", async () => {
  await fc.assert(
    fc.property(state, state, (one, other) => {
      equal(ordered(one) === ordered(other), isSame(one, other));
      equal(ordered(cloneGraph(one, KEEP_NONE)), ordered(one));
    }),
    { numRuns: 500 },
  );
});

Deno.test("isSameGraph() is true for a copy, and only for equal states", async () => {
  await fc.assert(
    fc.property(state, state, (one, other) => {
      equal(isSameGraph(one, other), isSame(one, other));
      equal(isSameGraph(one, cloneGraph(one, KEEP_NONE)), true);
    }),
    { numRuns: 500 },
  );
  const similar = [
    [new Entry(1, 0), new Other(1, 0)],
    [{ a: 1 }, { b: 1 }],
    [new Set([1, 2]), new Set([2, 1])],
    [new Map([[1, 2]]), new Map([[1, 3]])],
    [[0], [-0]],
  ];
  for (const [one, other] of similar) equal(isSameGraph(one, other), false);
});

/** Returns whether a program can see no difference in classes, order or values. */
function isSame(one: unknown, other: unknown): boolean {
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) {
    return Object.is(one, other);
  }
  if (Object.getPrototypeOf(one) !== Object.getPrototypeOf(other)) return false;
  const listOf = (value: object): unknown[] =>
    value instanceof Map || value instanceof Set ? [...value] : Object.entries(value).flat();
  const [ones, others] = [listOf(one), listOf(other)];
  return ones.length === others.length && ones.every((part, place) => isSame(part, others[place]));
}

Deno.test("cloneGraph() copies everything, and methods of the copy work", () => {
  const original = { log: [new Entry(1, { op: "put" })], votes: new Set(["n1"]) };

  const copy = cloneGraph(original, KEEP_NONE);
  copy.log[0].term = 2;
  copy.votes.add("n2");

  deepEqual(original, { log: [new Entry(1, { op: "put" })], votes: new Set(["n1"]) });
  equal(copy.log[0].isFirst, false);
});

Deno.test("cloneGraph() and encodeGraph() preserve aliases and cycles", () => {
  const shared = { a: 1 };
  const aliased = { one: shared, other: shared };
  const apart = { one: { a: 1 }, other: { a: 1 } };
  const cycle: { self?: unknown } = {};
  cycle.self = cycle;

  const copy = cloneGraph(aliased, KEEP_NONE);

  equal(copy.one, copy.other);
  notEqual(ordered(aliased), ordered(apart));
  const copied = cloneGraph(cycle, KEEP_NONE);
  equal(copied.self, copied);
  equal(ordered(copied), ordered(cycle));
});

Deno.test("aliases count in small graphs and in large ones", () => {
  for (const length of [1, 300]) {
    const createList = () => Array.from({ length }, () => ({ a: 1 }));
    const [aliased, apart] = [createList(), createList()];
    aliased.push(aliased[length - 1]);
    apart.push({ a: 1 });

    const copy = cloneGraph(aliased, KEEP_NONE);

    equal(copy[length], copy[length - 1]);
    deepEqual([isSameGraph(aliased, copy), isSameGraph(aliased, apart)], [true, false]);
    notEqual(ordered(aliased), ordered(apart));
  }
});

Deno.test("Cloner keeps aliases, cycles and unusual fields in every copy", () => {
  const shared = [new Entry(1, new Map([["n1", new Set([1])]]))];
  const hidden = Object.defineProperty({}, "count", { value: 1, enumerable: false });
  const original = { one: shared, other: shared, frozen: Object.freeze([1]), hidden, self: {} };
  original.self = original;
  const cloner = new Cloner(original, KEEP_NONE);

  for (const copy of [cloner.clone(), cloner.clone(), cloner.clone()]) {
    equal(ordered(copy), ordered(original));
    notEqual(copy.one[0].command, shared[0].command);
    equal(Object.isFrozen(copy.frozen), true);
    equal(Object.getOwnPropertyDescriptor(copy.hidden, "count")?.value, 1);
  }
});

Deno.test("encodeGraph() can ignore the order of keys and elements, but not their classes", () => {
  equal(unordered({ a: 1, b: 2 }), unordered({ b: 2, a: 1 }));
  equal(unordered(new Set([1, 2])), unordered(new Set([2, 1])));
  notEqual(unordered([1, 2]), unordered([2, 1]));
  notEqual(ordered(new Set([1, 2])), ordered(new Set([2, 1])));
  notEqual(unordered(new Entry(1, 0)), unordered(new Other(1, 0)));
});

Deno.test("encodeGraph() can ignore the order in which a Map or Set was filled, and no other", () => {
  let reordered = 0;
  const encode = (value: unknown) =>
    encodeGraph(value, { keep: KEEP_NONE, isOrdered: true, onReorder: () => reordered++ });
  const shared = { a: 1 };
  const entries: [unknown, unknown][] = [["y", shared], ["x", shared], [2, 0], [10, 0], ["2", 0]];

  equal(encode(new Set(["a", "b"])), encode(new Set(["b", "a"])));
  equal(reordered, 1);
  equal(encode(new Map(entries)), encode(new Map(entries.toReversed())));
  notEqual(
    encode(new Map([["x", shared], ["y", shared]])),
    encode(new Map([["x", { a: 1 }], ["y", { a: 1 }]])),
  );
  notEqual(encode(["a", "b"]), encode(["b", "a"]));
  notEqual(encode({ a: 1, b: 2 }), encode({ b: 2, a: 1 }));
  notEqual(encode(new Set([{ a: 1 }, { b: 1 }])), encode(new Set([{ b: 1 }, { a: 1 }])));
});

Deno.test("encodeGraph() distinguishes texts that contain quotes and commas", () => {
  notEqual(ordered(["a", "b"]), ordered(['a,1"b']));
  notEqual(ordered(["1"]), ordered([1]));
  notEqual(ordered([1, 2]), ordered([12]));
});

Deno.test("encodeGraph() renames nodes in values and keys", () => {
  const swap = new Map([["n1", "n2"], ["n2", "n1"]]);
  const encode = (value: unknown, rename?: ReadonlyMap<string, string>) =>
    encodeGraph(value, { keep: KEEP_NONE, isOrdered: false, rename });

  equal(
    encode({ votes: new Set(["n1"]), next: { n1: 3, n2: 4 } }, swap),
    encode({
      votes: new Set(["n2"]),
      next: { n2: 3, n1: 4 },
    }),
  );
});

Deno.test("cloneGraph() rejects values that it cannot copy", () => {
  const accessor = {
    get now() {
      return 1;
    },
  };

  for (
    const value of [() => 1, { f() {} }, new Date(0), /x/, new WeakMap(), accessor, {
      [Symbol("s")]: 1,
    }]
  ) {
    throws(() => cloneGraph({ field: value }, KEEP_NONE), NotCopyableError);
  }
  class Odd extends Map {}
  throws(() => cloneGraph(new Odd(), KEEP_NONE), /a subclass of Map/);
});
