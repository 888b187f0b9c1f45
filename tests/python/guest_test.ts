import assert from "node:assert/strict";
import { cloneGraph, encodeGraph, NotCopyableError } from "@/engine/schedulers/search/graph.ts";
import type { Data } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import { callGuest, type Guest, LimitExceededError } from "@/engine/world/guest.ts";
import { toJson } from "@/engine/world/to_json.ts";
import { NEW_OBJECTS_MAX } from "@/languages/python/runtime/object_store.ts";
import { translatePythonResult } from "@/languages/python/translate_result.ts";
import { createPythonGuest, loadPython } from "./load_python.ts";

interface Thing {
  call(value?: unknown): Data;
}

const EXPORTS = { Thing: "class" } as const;

function create(guest: Guest, program = guest.instantiate()): Thing {
  return callGuest(guest, () => new (program.Thing as new () => Thing)());
}

const call = (guest: Guest, thing: Thing, value?: unknown) =>
  callGuest(guest, () => copyData(thing.call(value)));

const writeThing = (init: string, body: string, top = "") =>
  `${top}\nclass Thing:\n  def __init__(self):\n    ${init}\n  def call(self, value):\n    ${body}\n`;

Deno.test("a file that cannot be loaded gets Python's own error, with its place", () => {
  const cases = [
    ["x = 1\nif x\n  pass", /^Line 2, column 5: SyntaxError: expected ':'$/],
    ["x = 1\n{}['a']", /^The file raises an exception while it loads: KeyError: 'a' \(line 2\)$/],
    ["class Things: pass", /must have a class named Thing/],
    ["class Thing:\n  def onStart(self): pass", /name it on_start/],
    ["ids = (n for n in range(9))\nclass Thing: pass", /its own copy of ids/],
  ] as const;
  for (const [source, message] of cases) {
    assert.throws(() => loadPython(source, EXPORTS), { message });
  }
});

Deno.test("an exception names its line, and a similar attribute", () => {
  const guest = loadPython(writeThing("self.count = 1", "return self.cuont"), EXPORTS);
  assert.throws(() => call(guest, create(guest)), {
    message:
      "AttributeError: 'Thing' object has no attribute 'cuont'. Did you mean: 'count'? (line 6)",
    position: { line: 6 },
  });
});

Deno.test("objects of one instance share its globals, and those of another do not", () => {
  const top = "import itertools\nids = itertools.count(1)";
  const guest = loadPython(writeThing("pass", "return next(ids)", top), EXPORTS);
  const program = guest.instantiate();
  const [first, second, other] = [create(guest, program), create(guest, program), create(guest)];
  assert.deepEqual([first, other, second, other].map((each) => call(guest, each)), [1, 1, 2, 2]);
});

Deno.test("the engine sees when a program changes an argument later", () => {
  const body = "self.kept.append(0)\n    self.kept = value";
  const guest = loadPython(writeThing("self.kept = []", body), EXPORTS);
  const thing = create(guest);
  const argument = [7];
  call(guest, thing, argument);
  assert.deepEqual(copyData(argument), [7]);
  call(guest, thing, []);
  assert.deepEqual(copyData(argument), [7, 0]);
});

Deno.test("a mirror works on a frozen argument, and ends with its interpreter", () => {
  const source = writeThing("pass", "value.append(0)");
  const guest = loadPython(source, EXPORTS);
  const argument = Object.freeze([7]);
  call(guest, create(guest), argument);
  assert.deepEqual(copyData(argument), [7, 0]);
  loadPython(source, EXPORTS);
  assert.deepEqual(copyData(argument), [7]);
});

Deno.test("an argument that was passed long ago is copied into Python again", () => {
  const guest = loadPython(writeThing("pass", "value.append(0)\n    return len(value)"), EXPORTS);
  const thing = create(guest);
  const argument = [7];
  assert.deepEqual([call(guest, thing, argument), call(guest, thing, argument)], [2, 3]);
  for (let count = 0; count < 10; count++) call(guest, thing, [1, 2, 3, 4]);
  assert.deepEqual(copyData(argument), [7]);
  assert.equal(call(guest, thing, argument), 2);
});

Deno.test("an argument that a program only reads stays the same, also in the order of a set", () => {
  const guest = loadPython(writeThing("pass", "return len(value)"), EXPORTS);
  const argument = new Set([3, 2, 1]);
  call(guest, create(guest), argument);
  assert.deepEqual([...copyData(argument) as Set<number>], [3, 2, 1]);
});

Deno.test("a search can copy and compare an object with closures, but not with a generator", () => {
  const init = "total = [0]\n    self.add = lambda n: total.append(total[-1] + n) or total[-1]";
  const guest = loadPython(writeThing(init, "return self.add(value)"), EXPORTS);
  const encode = (thing: Thing) => encodeGraph(thing, { keep: () => false, isOrdered: true });
  const thing = create(guest);
  const copy = cloneGraph(thing, () => false);
  assert.equal(call(guest, thing, 2), 2);
  assert.notEqual(encode(copy), encode(thing));
  assert.equal(call(guest, copy, 2), 2);
  assert.equal(encode(copy), encode(thing));

  const other = loadPython(writeThing("self.ids = (n for n in [1])", "pass"), EXPORTS);
  assert.throws(() => cloneGraph(create(other), () => false), NotCopyableError);
});

Deno.test("a refusal names the value and its place, and no exception", () => {
  const cases = [
    ["{'log': [0, Box(lambda: 1)]}", "call()['log'][1].item is the lambda in line 10. Only data"],
    [
      "[defaultdict(lambda: self)]",
      "call()[0].default_factory is the lambda in line 10, which uses",
    ],
    ["Box(n for n in [])", "call().item is a generator, which computes its items later"],
    ["[self.__dict__.setdefault('me', self)]", "call()[0] refers to itself"],
  ];
  const top = "from collections import defaultdict\nfrom dataclasses import dataclass\n" +
    "@dataclass\nclass Box:\n  item: object";
  const body = `return (${cases.map(([value]) => `lambda: ${value}`).join()})[value]()`;
  const guest = loadPython(writeThing("pass", body, top), EXPORTS);
  for (const [index, [, text]] of cases.entries()) {
    const expected = `a value that the simulator cannot copy: ${text}`;
    assert.throws(() => call(guest, create(guest), index), ({ message }: Error) => {
      assert.equal(message.slice(0, expected.length), expected);
      const result = translatePythonResult({ message: `n1 threw at step 2: ${message}` }, "");
      assert.equal(result.message, `n1 was stopped at step 2 by ${message}`);
      return true;
    });
  }
});

Deno.test("each node gets its own copy of whatever can change outside of its objects", () => {
  const top = `import functools, json
def counted(f):
  def wrapper():
    wrapper.calls += 1
    return wrapper.calls
  wrapper.calls = 0
  return wrapper
def define():
  class Hidden: pass
  return Hidden
count = counted(None)
add = functools.partial(lambda items: items.append(0) or len(items), [])
table = {"encode": json.dumps, "class": define()}
keys = table.keys()`;
  const body = "table[len(table)] = 0\n" +
    "    return [count(), add(), len(keys), table['encode']([]), table['class']()]";
  const guest = loadPython(writeThing("pass", body, top), EXPORTS);
  const expected = [1, 1, 3, "[]", { type: "define.<locals>.Hidden" }];
  assert.deepEqual([1, 2].map(() => call(guest, create(guest))), [expected, expected]);
});

Deno.test("an object keeps sharing with its globals after a sweep, and in a search's copy", () => {
  const top = "class Missing: pass\nMISSING = Missing()\nTABLE = {'log': []}";
  const init = "self.value, self.log = MISSING, TABLE['log']";
  const body = "self.log.append(0)\n    return [self.value is MISSING, len(TABLE['log'])]";
  const guest = loadPython(writeThing(init, body, top), EXPORTS);
  const thing = create(guest);
  for (let count = 0; count < 3 * NEW_OBJECTS_MAX; count++) create(guest);
  assert.deepEqual(call(guest, thing), [true, 1]);
  const copy = cloneGraph(thing, () => false);
  assert.deepEqual([copy, copy, thing].map((each) => call(guest, each)), [
    [true, 2],
    [true, 3],
    [true, 2],
  ]);
});

Deno.test("only data goes through a class's own __getstate__, and a node's copy does not", () => {
  const top = "class Cache:\n  def __getstate__(self): return {'size': 0}";
  const init = "self.cache = Cache()\n    self.cache.size = 5";
  const guest = loadPython(writeThing(init, "return value.size if value else self.cache", top), {
    Thing: "class",
  });
  const copy = cloneGraph(create(guest), () => false);
  assert.equal(call(guest, copy, call(guest, copy)), 0);
  assert.deepEqual(toJson(copy), { cache: { size: 5 } });
});

Deno.test("later copies of a class's objects keep their slots as well as their attributes", () => {
  const top = "class Slot:\n  __slots__ = ('size',)\nclass Both(Slot): pass";
  const init = "self.both = Both()\n    self.both.size, self.both.name = 5, 'a'";
  const body = "return [self.both.size, self.both.name]";
  const guest = loadPython(writeThing(init, body, top), EXPORTS);
  for (let count = 0; count < 3; count++) {
    assert.deepEqual(call(guest, cloneGraph(create(guest), () => false)), [5, "a"]);
  }
});

Deno.test("an object can change its class", () => {
  const source = writeThing("pass", "self.__class__ = Used\n    return 1") +
    "class Used(Thing):\n  def call(self, value): return 2";
  const guest = loadPython(source, EXPORTS);
  const thing = create(guest);
  assert.deepEqual([call(guest, thing), call(guest, cloneGraph(thing, () => false))], [1, 2]);
});

Deno.test("a copy that does not load stops the program, and does not count as its exception", () => {
  const top = "from dataclasses import dataclass\n" +
    "class Owner: pass\n@dataclass(frozen=True)\nclass Key:\n  owner: Owner";
  const init = "self.key = Key(Owner())\n    self.key.owner.keys = {self.key}";
  const guest = loadPython(writeThing(init, "pass", top), EXPORTS);
  const copy = cloneGraph(create(guest), () => false);
  assert.throws(() => call(guest, copy), { name: "RanOut", message: /copy of an object does not/ });
});

Deno.test("objects that cannot be pickled leave when the memory is full, the oldest first", () => {
  const init = "self.ids, self.ballast = (n for n in [1]), bytes(400_000)";
  const guest = loadPython(writeThing(init, "return next(self.ids)"), EXPORTS);
  const things = Array.from({ length: 600 }, () => create(guest));
  assert.equal(call(guest, things.at(-1)!), 1);
  assert.throws(() => call(guest, things[0]), {
    name: "RanOut",
    message: /self\.ids is a generator/,
  });
});

Deno.test("a trace shows an object's attributes", () => {
  const top = "import collections, enum\nRole = enum.Enum('Role', 'LEADER')";
  const init =
    "self.role, self.votes, self.log = Role.LEADER, {'b', 'a'}, collections.deque([(1, 2)])";
  const guest = loadPython(writeThing(init, "pass", top), EXPORTS);
  assert.deepEqual(toJson(create(guest)), { role: "LEADER", votes: ["a", "b"], log: [[1, 2]] });
});

Deno.test("dropped objects leave Python's memory, and idle ones stay usable", () => {
  const init = "self.count, self.ballast = 0, bytes(40_000)";
  const guest = loadPython(writeThing(init, "self.count += 1\n    return self.count"), EXPORTS);
  const idle = create(guest);
  call(guest, idle);
  // Together, these are larger than the memory.
  for (let count = 0; count < 3_000; count++) create(guest);
  assert.equal(call(guest, idle), 2);
});

Deno.test("after a limit, old objects stay stopped, and new ones run", () => {
  const guest = loadPython(writeThing("pass", "return self.call(value) if value else 1"), EXPORTS);
  const program = guest.instantiate();
  const old = create(guest, program);
  assert.throws(() => call(guest, old, true), { limit: "depth", position: { line: 6 } });
  assert.throws(() => call(guest, old, false), LimitExceededError);
  assert.equal(call(guest, create(guest, program), false), 1);
});

Deno.test("listeners get the lines that run, and what is printed", () => {
  const heard: unknown[] = [];
  const listener = (value: unknown) => void heard.push(value);
  const source = writeThing("pass", "if value:\n      print('n', value)");
  const guest = loadPython(source, EXPORTS, { onLine: listener, onLog: listener });
  call(guest, create(guest), [1]);
  assert.deepEqual(heard, [4, 6, 7, "n [1]"]);
});

Deno.test("the numbers in a program are those of its code, not of its comments", () => {
  assert.deepEqual(loadPython("class Thing:\n  x = 50 // 7  # 99", EXPORTS).literals, [50, 7]);
});

function loadComparison(source: string): (one: unknown, other: unknown) => unknown {
  const api = "from typing import Protocol\nclass Program(Protocol):\n" +
    "  def compare(self, one: object, other: object) -> int: ...";
  const guest = createPythonGuest({ source, api, exports: { compare: "function" } });
  const compare = guest.instantiate().compare as (one: unknown, other: unknown) => unknown;
  return (one, other) => callGuest(guest, () => compare(one, other));
}

const toTuple = (...items: unknown[]) => ({ "(tuple)": items });

Deno.test("a remembered comparison tells arguments apart by content, order and identity", () => {
  const compare = loadComparison("def compare(a, b): return 7 if a is b else a[0] - b[0]");
  // More values than there are ids, and more pairs than there are places.
  for (let count = 0; count < 20_000; count++) {
    const [one, other] = [toTuple(count), toTuple(count % 7)];
    const answers = [[one, other], [other, one], [one, one], [one, toTuple(count)], [one, other]]
      .map(([a, b]) => compare(a, b));
    const difference = count - count % 7;
    assert.equal(answers.join(), [difference, -difference, 7, 0, difference].join());
  }
});

Deno.test("a comparison runs again if the program has variables, or can change an argument", () => {
  const counting = loadComparison(
    "calls = []\ndef compare(a, b): return calls.append(0) or len(calls)",
  );
  assert.deepEqual([1, 2].map(() => counting(toTuple(1), toTuple(2))), [1, 2]);
  const changing = loadComparison("def compare(a, b): return a[0].append(0) or 0");
  for (const argument of [toTuple([]), toTuple([])]) {
    changing(argument, toTuple(1));
    assert.deepEqual(copyData(argument), toTuple([0]));
  }
});
