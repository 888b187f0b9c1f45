import assert from "node:assert/strict";
import * as fc from "fast-check";
import type { Data } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import { encode } from "@/engine/world/encode.ts";
import { callGuest } from "@/engine/world/guest.ts";
import { toJson } from "@/engine/world/to_json.ts";
import { loadPython } from "./load_python.ts";

const SOURCE = `
import json
from collections import Counter, OrderedDict, defaultdict, deque
from dataclasses import dataclass, field
from enum import Enum, Flag, IntEnum, StrEnum
from typing import NamedTuple
from api import Vote

class Role(Enum):
    LEADER = (1, 2)
class Order(StrEnum):
    ATTACK = "attack"
class Level(IntEnum):
    HIGH = 3
class Bits(Flag):
    A = 1
    B = 2
class Pair(NamedTuple):
    first: object
    second: object
@dataclass(frozen=True, slots=True)
class Box:
    my_value: object
@dataclass
class Typed[T]:
    type: object
@dataclass(frozen=True)
class LateVote(Vote):
    hints: list[int] = field(default_factory=list)
class Plain:
    def __init__(self, value):
        self.value = value
    def __repr__(self):
        return f"Plain({self.value!r})"
class Table(dict):
    def __repr__(self):
        return f"Table({dict(self)!r})"

def evaluate(text):
    return json.dumps.__self__.__builtins__["eval"](text, evaluate.__globals__)

def call(value):
    return evaluate(value[1:]) if isinstance(value, str) and value[:1] == "=" else value

def show(value):
    return ascii(value)

def total(value):
    return evaluate(value)
`;

const guest = loadPython(SOURCE, { call: "function", show: "function", total: "function" });
const program = guest.instantiate() as Record<string, (value: unknown) => Data>;
/** Copies the result as the engine does, so that Python cannot recognize it. */
const run = (name: string, value: unknown) =>
  callGuest(guest, () => copyData(program[name](value)));

const text = fc.oneof(
  fc.string({ unit: "binary" }),
  fc.constantFrom("\ud800", "\0", "é", "10", "9", "type", "class", "__proto__", "(tuple)", "Box"),
  fc.string({ minLength: 60, maxLength: 70 }),
);

/** Generates the engine's data, apart from what Python cannot tell apart, such as -0 and 0. */
const { data } = fc.letrec<{ data: unknown }>((tie) => ({
  data: fc.oneof(
    { depthSize: "small" },
    fc.oneof(text, fc.boolean(), fc.constant(null), fc.maxSafeInteger()),
    fc.double().filter((value) => !Number.isInteger(value) && !Number.isNaN(value)),
    fc.bigInt().filter((value) => !Number.isSafeInteger(Number(value))),
    fc.array(tie("data"), { maxLength: 4 }),
    fc.dictionary(fc.constantFrom("a", "b", "9", "kind", "__proto__"), tie("data"), { maxKeys: 3 }),
    fc.array(fc.tuple(fc.oneof(fc.integer(), fc.constantFrom("a", "10")), tie("data")), {
      maxLength: 4,
    })
      .map((entries) => new Map(entries)),
  ),
}));

Deno.test("the engine's data comes back from Python unchanged", async () => {
  await fc.assert(
    fc.property(data, (value) => {
      const list = copyData([value] as Data);
      fc.pre(!/"kind":"/.test(encode(list)));
      assert.equal(encode(run("call", list)), encode(list));
    }),
    { numRuns: 500 },
  );
});

const literal = fc.oneof(
  text.map((each) => JSON.stringify(each)),
  fc.bigInt().map(String),
  fc.integer({ min: -3, max: 3 }).map(String),
  fc.constantFrom("None", "True", "0.5", "float('inf')", "10**400", "b'\\xff'", "Role.LEADER"),
  fc.constantFrom("Order.ATTACK", "Level.HIGH", "Bits.A | Bits.B", "(1, 'n1')", "frozenset([1])"),
);

/** Generates expressions of Python. `_` stands for a part, and `K` for a key. */
const { expression } = fc.letrec<{ expression: string }>((tie) => ({
  expression: fc.oneof(
    { depthSize: "small" },
    literal,
    fc.tuple(
      fc.constantFrom(
        ...[
          "[_, _]",
          "(_, _)",
          "()",
          "{K: _, K: _}",
          "{'type': 'x', K: _}",
          "{'type': 'Box', 'my_value': _}",
        ],
        ...[
          "{K}",
          "Pair(_, _)",
          "Box(_)",
          "Typed(_)",
          "Plain(_)",
          "Table({K: _})",
          "deque([_], 3)",
        ],
        ...["Counter({K: 2})", "OrderedDict({K: _})", "defaultdict(list, {K: [_]})"],
        "LateVote(True, ['n1'], [_])",
      ),
      fc.array(tie("expression"), { minLength: 2, maxLength: 2 }),
      fc.array(literal, { minLength: 2, maxLength: 2 }),
    ).map(([form, parts, keys]) =>
      form.replace(/\b[_K]\b/g, (mark) => (mark === "_" ? parts : keys).pop()!)
    ),
  ),
}));

Deno.test("Python's data keeps its types and its order on the way through the engine", async () => {
  await fc.assert(
    fc.property(expression, (source) => {
      assert.equal(run("show", run("call", `=[${source}]`)), run("call", `=ascii([${source}])`));
    }),
    { numRuns: 500 },
  );
});

Deno.test("ints keep their value where they need another digit, or a bigint", () => {
  const ints = [1, 2 ** 15, 2 ** 30 - 1, 2 ** 30, 2 ** 31, 2 ** 53 - 1, 2n ** 53n, 2n ** 1_024n];
  const expected = [0, ...ints, ...ints.map((each) => -each)];
  assert.deepEqual(run("call", `=[${expected.join()}]`), expected);
});

Deno.test("lists and sets of any size keep their items and their order, also after removals", () => {
  for (const size of [0, 1, 5, 40, 128, 129]) {
    for (const item of ["n", "str(n)", "'é' * n", "n << 40", "(n, 1)[n % 2] * 7"]) {
      const items = `[${item} for n in range(${size})]`;
      const thinned = `(lambda all: (all.difference_update(${items}[::3]), all)[1])(set(${items}))`;
      for (const source of [items, `set(${items})`, thinned]) {
        const read = (each: string) => [...run("call", `=${each}`) as Iterable<Data>];
        // A list that contains None is read through Python's own functions.
        assert.deepEqual(read(source), read(`[*${source}, None]`).slice(0, -1), source);
      }
    }
  }
});

Deno.test("a list that occurs twice stays one list, among few others and among many", () => {
  for (const count of [1, 100]) {
    const source = `(lambda row: [row, *([] for _ in range(${count})), row])([1])`;
    const rows = run("call", `=${source}`) as object[];
    assert.deepEqual(
      [rows[0], rows[1], rows.at(-1)],
      [{ "(shared 0)": [1] }, [], {
        "(same 0)": [1],
      }],
    );
  }
});

Deno.test("checks see the API's messages with the names and types of api.ts", () => {
  assert.deepEqual(run("call", "=Vote(True, ('n1',))"), {
    type: "Vote",
    isGranted: true,
    voters: ["n1"],
  });
  assert.deepEqual(run("total", "Counter(a=2)"), new Map([["a", 2]]));
  assert.throws(() => run("call", "={'type': 'Vote'}"), /Use the class Vote of api.py/);
});

Deno.test("checks see a whole float as a number, and one list twice as two lists", () => {
  const vote = run("call", "=[Vote(True, [2.0] + [[]] * 2)]");
  assert.deepEqual(vote, [{ type: "Vote", isGranted: true, voters: [2, [], []] }]);
  assert.deepEqual(run("total", "{'a': 2.0}"), new Map([["a", 2]]));
});

Deno.test("an instance of a generic class is sent without its type arguments", () => {
  assert.deepEqual(run("call", "=Typed[int | None](1)"), { class: "Typed", type: 1 });
});

Deno.test("the labels in the files of released versions keep their meaning", () => {
  const entries = new Map([["a", 1]]);
  const cases = [
    ["deque None", [1], "deque([1])"],
    ["defaultdict ", entries, "defaultdict(None, {'a': 1})"],
    ["defaultdict Box", entries, "defaultdict(<class 'program.Box'>, {'a': 1})"],
    ["Counter", entries, "Counter({'a': 1})"],
    ["Table", entries, "Table({'a': 1})"],
    ["frozenset", new Set([1]), "frozenset({1})"],
    ["bytes", [97], "b'a'"],
    ["Role", "LEADER", "<Role.LEADER: (1, 2)>"],
    ["Bits", 3, "<Bits.A|B: 3>"],
  ] as const;
  for (const [label, content, text] of cases) {
    assert.equal(run("show", { [`(${label})`]: content }), text);
  }
});

Deno.test("a scripted message gets the program's subclass, with its defaults", () => {
  const shown = run("show", { type: "Vote", isGranted: false, voters: [] });
  assert.equal(shown, "LateVote(is_granted=False, voters=[], hints=[])");
});

Deno.test("a trace shows tuples and enums without their labels", () => {
  const value = run("call", "=Box((Role.LEADER, 2))");
  assert.deepEqual(toJson(value), { type: "Box", my_value: ["LEADER", 2] });
});
