import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import { callGuest, GuestError } from "@/engine/world/guest.ts";
import { suite } from "@/exercises/raft-persistence/examples.ts";
import { locateFiles } from "@/languages/languages.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { createPythonGuest, loadPython } from "./load_python.ts";

const NODE_COUNT = 100;
const PRELUDE = `import copy, dataclasses, enum, json, operator, pickle, typing
import api
class Role(enum.Enum): A = 1
class Box:
    def __init__(self): self.items = {}
    def __eq__(self, other): return True
    def __hash__(self): return 0
def helper(): pass
`;
const CALL_LINE = PRELUDE.split("\n").length + 1;

/** Each node runs `body` with its own number as `value`. */
function runNodes(body: string, topLevel = ""): void {
  const source = `${PRELUDE}class Node:\n    def call(self, value):\n        ${body}\n${topLevel}`;
  const guest = loadPython(source, { Node: "class" });
  for (let number = 0; number < NODE_COUNT; number++) {
    const Node = guest.instantiate().Node as new () => { call(value: number): unknown };
    callGuest(guest, () => new Node().call(number));
  }
}

/** By the way to it: an expression for a dict that all nodes share. */
const SHARED_DICTS = {
  "a function's globals": "helper.__globals__",
  "the built-ins": "__builtins__",
  "a frame": "(each for each in ()).gi_frame.f_globals",
  "a name built at run time": "operator.attrgetter('__glo' + 'bals__')(copy.copy.__self__)",
  "pickle": "pickle.loads(b'csys\\nmodules\\n.')",
  "an annotation":
    "typing.get_type_hints(type('A', (), {'__annotations__': {'a': '__import__'}}))" +
    "['a'].__self__.__dict__",
  "a module's dict": "vars(json)",
  "a class of the API": "api.Vote.__dataclass_fields__",
  "an enum's member": "vars(Role.A)",
  "a cache of the library": "typing.Literal[Box()].__args__[0].items",
};

for (const [way, shared] of Object.entries(SHARED_DICTS)) {
  Deno.test(`a program is refused if its nodes share data through ${way}`, () => {
    assert.throws(
      () => runNodes(`return (${shared}).setdefault('first', value)`),
      { name: "GuestError", message: RegExp(`^Line ${CALL_LINE}: A node behaves differently`) },
    );
  });
}

Deno.test("a twin that exceeds a limit counts as different", () => {
  const body = "if vars(json).setdefault('first', value) != 0: self.call(value)";
  assert.throws(() => runNodes(body), GuestError);
});

const OWN_STATE = `import functools, itertools, random
def count(calls):
    calls.append(1)
    return len(calls)
@dataclasses.dataclass(kw_only=True)
class Ticket:
    number: int = dataclasses.field(default_factory=itertools.count(1).__next__)
    numbers: object = itertools.count(1)
    @property
    def count(self, calls=[]): return count(calls)
class Pair(typing.NamedTuple):
    calls: list = []
class Outer:
    __count = 0
    class Inner: count = 0
    def count_privately(self):
        Outer.__count += 1
        return self.__count
    def count_inside(self):
        Outer.Inner.count += 1
        return self.Inner.count
@dataclasses.dataclass(frozen=True)
class Config:
    @functools.cached_property
    def calls(self): return []
CONFIG = Config()
partial = functools.partial(lambda calls=[]: count(calls))
cached = functools.cache(lambda calls=[]: count(calls))
dispatch = functools.singledispatch(helper)
dispatch.register(int, lambda _, calls=[]: count(calls))`;

/** By the place of its state: an expression that gives 1 the first time that a process runs it. */
const FIRST_COUNTS = {
  "a default factory": "Ticket().number",
  "a dataclass's default": "next(Ticket().numbers)",
  "a named tuple's default": "count(Pair().calls)",
  "a property's default": "Ticket().count",
  "a private class attribute": "Outer().count_privately()",
  "a nested class's attribute": "Outer().count_inside()",
  "a class attribute set by name": "setattr(Box, 'n', getattr(Box, 'n', 0) + 1) or Box.n",
  "a constant's cached property": "count(CONFIG.calls)",
  "a partial function's default": "partial()",
  "a cached function's default": "cached()",
  "a registered function's default": "dispatch(0)",
};

Deno.test("each node has its own state outside of objects, so none is refused", () => {
  const checks = Object.entries(FIRST_COUNTS)
    .map(([place, count]) => `assert (${count}) == 1, "${place}"`);
  runNodes([...checks, "return random.random()"].join("; "), OWN_STATE);
});

Deno.test("a class that a dataclass with slots has replaced is gone before the first node", () => {
  runNodes(
    "assert Box.__subclasses__() == [Slim]",
    "@dataclasses.dataclass(slots=True)\nclass Slim(Box): pass",
  );
});

Deno.test("no hash or repr shows an address", () => {
  runNodes(`class Local: pass
        values = [object(), Local(), lambda: 1, self.call, [].append, iter(()), KeyError()]
        assert {hash(each) for each in values} == {0}
        assert '0x' not in repr(values) + object.__repr__(self)`);
});

Deno.test("a Raft that keeps its state in the interpreter instead of saving it is refused", async () => {
  const files = locateFiles("raft-persistence", PYTHON);
  const api = await Deno.readTextFile(files.api);
  const source = "import json\n" + (await Deno.readTextFile(files.solution))
    .replace('context.load("state")', 'context.load("state") and vars(json)[context.id]')
    .replace(
      /self.context.save\("state", (.*)\)/,
      'vars(json)[self.context.id] = $1; self.context.save("state", True)',
    );
  const guest = createPythonGuest({ source, api, exports: suite.exports });

  assert.throws(() => runSuite(suite, guest, { seed: 1 }), /Line \d+: A node behaves differently/);
});
