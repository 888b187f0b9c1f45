import assert from "node:assert/strict";
import { listPlans } from "@/engine/check_plans.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { cloneGraph, encodeGraph } from "@/engine/schedulers/search/graph.ts";
import type { Data } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import { callGuest } from "@/engine/world/guest.ts";
import { Random } from "@/engine/world/random.ts";
import { toJson } from "@/engine/world/to_json.ts";
import { suite } from "@/graders/gcounter/grader.ts";
import { WORKING_MODULES } from "@/languages/python/modules.ts";
import { createPythonGuest } from "./load_python.ts";

interface Thing {
  call(value?: unknown): Data;
}

const PROGRAM_API = `
from typing import Protocol
class Program(Protocol):
    def call(self, value: object) -> object: ...
`;
const NODE_API = `${PROGRAM_API}
class Context(Protocol):
    id: str
    def now(self) -> float: ...
    def random(self) -> float: ...
    def send(self, to: str, message: object) -> None: ...
    def save(self, key: str, value: object) -> None: ...
    def set_timer(self, name: str, delay_ms: float) -> None: ...
`;

interface Parts {
  readonly top?: string;
  readonly init?: string;
  readonly body?: string;
  readonly api?: string;
  readonly isPrinting?: boolean;
}

/** Loads a program whose class has `init` in its constructor, and `body` in its method `call`. */
function load(
  { top = "", init = "pass", body = "pass", api = NODE_API, isPrinting = true }: Parts,
) {
  const indent = (code: string) => code.replaceAll("\n", "\n    ");
  const source = `${top}\nclass Thing:\n  def __init__(self, context=None):\n    ${indent(init)}` +
    `\n  def call(self, value=None):\n    ${indent(body)}\n`;
  const printed: unknown[] = [];
  const onLog = isPrinting ? (text: unknown) => void printed.push(text) : undefined;
  const guest = createPythonGuest({ source, exports: { Thing: "class" }, api }, { onLog });
  const call = (thing: Thing, value?: unknown) =>
    callGuest(guest, () => copyData(thing.call(value)));
  /** Starts a node. Default: one with the numbers of seed 1. */
  const start = (random = createRandom(1)) => {
    const Class = guest.instantiate(random).Thing as new (...context: unknown[]) => Thing;
    const context = api === NODE_API ? [{ id: "n1", now: () => 90_500, random }] : [];
    return callGuest(guest, () => new Class(...context));
  };
  return { guest, printed, call, start, run: (value?: unknown) => call(start(), value) };
}

function createRandom(seed: number): () => number {
  const random = new Random(seed);
  return () => random.unit();
}

/** Asserts that each expression is true in a handler. */
function assertHold(top: string, expressions: string): void {
  const lines = expressions.trim().split(/\n\s*/);
  const { call, start } = load({
    top,
    body: `return bool([${lines.map((line) => `lambda: ${line}`).join(",")}][value]())`,
  });
  const thing = start();
  const outcomes = lines.map((line, index) => {
    try {
      return call(thing, index) ? [] : [line];
    } catch (error) {
      return [`${line}: ${(error as Error).message}`];
    }
  });
  assert.deepEqual(outcomes.flat(), []);
}

Deno.test("each working module does its usual work", () => {
  assertHold(
    `import ${WORKING_MODULES.join(", ")}\nfrom datetime import datetime as Time, date, UTC`,
    `
    array.array("i", [1]).tobytes() == struct.pack("i", 1)
    ast.literal_eval("(1, 'a')") == (1, "a")
    base64.b64encode(b"a") == b"YQ==" and binascii.hexlify(b"a") == b"61"
    decimal.Decimal("0.1") * 3 == fractions.Fraction(3, 10)
    isinstance(fractions.Fraction(1, 2), numbers.Rational)
    list(graphlib.TopologicalSorter({2: [1]}).static_order()) == [1, 2]
    hashlib.md5(b"a").hexdigest()[:4] == "0cc1" and hashlib.sha256(b"a").hexdigest()[:4] == "ca97"
    hashlib.new("sha1", b"a").digest() and zlib.crc32(b"a") == 3904355907
    len(hmac.new(b"k", b"m", hashlib.sha256).digest()) == 32 == len(hmac.digest(b"k", b"", "sha256"))
    list(inspect.signature(Thing.call).parameters) == ["self", "value"]
    print(1, 2, file=(text := io.StringIO())) or text.getvalue() == "1 2\\n"
    os.environ.get("DEBUG", "0") == "0" and os.getenv("DEBUG") is None and len(os.urandom(5)) == 5
    os.path.join(os.path.dirname(os.path.abspath(__file__)), "a") == "/a"
    str(pathlib.Path(__file__).resolve().parent / "a") == "/a"
    type(pickle.loads(pickle.dumps(self))) is Thing
    pprint.pformat({2: 1, 1: "a " * 50}).startswith("{1: ") and reprlib.repr(1) == "1"
    statistics.median([3, 1, 2]) == 2 == statistics.mean([1, 3]) and statistics.stdev([1, 3]) > 1
    sys.maxsize > 2**53 and sys.version_info >= (3, 10) and not sys.path.insert(0, ".")
    textwrap.dedent("  a") == "a" and types.SimpleNamespace(a=1).a == 1
    typing_extensions.Self is typing.Self and weakref.ref(self)() is self
    uuid.uuid4().version == 4 and uuid.uuid5(uuid.NAMESPACE_DNS, "a").version == 5
    len(secrets.token_hex(4)) == 8 and secrets.randbelow(3) < 3
    time.time() == time.monotonic() == 90.5 and time.time_ns() == 90_500_000_000
    time.strftime("%H:%M:%S") == "00:01:30" == Time.now().strftime("%H:%M:%S")
    Time.now(UTC).isoformat() == "1970-01-01T00:01:30.500000+00:00"
    Time.now().timestamp() == 90.5 and date.today().year == 1970
    Time.utcnow() - Time.fromtimestamp(0) == datetime.timedelta(seconds=90.5)
    getattr(sys.modules[__name__], "Thing") is Thing and "os" not in sys.modules
    next(csv.DictReader(["a,b", "1,2"])) == {"a": "1", "b": "2"} and cmath.sqrt(-1) == 1j
    difflib.get_close_matches("vot", ["vote"]) == ["vote"] and fnmatch.fnmatch("n1", "n*")
    gettext.gettext("a") == "a" and unicodedata.normalize("NFC", "e\\u0301") == "\\xe9"
    json.decoder.JSONDecodeError is json.JSONDecodeError
    globals()["Thing"] is Thing and id(self) == id(self) != id(Thing) and id(self) in {id(self)}
    `,
  );
});

Deno.test("any other module of the standard library can be imported and mentioned", () => {
  const top = `
import asyncio, socket, doctest, pytest, unittest.mock, xml.etree.ElementTree as tree
from concurrent.futures import Future, ThreadPoolExecutor
from argparse import *
from dataclasses import dataclass
@dataclass
class Call:
  result: Future[int] | None = None
  peer: None | socket.socket = None
class Test(unittest.TestCase):
  @unittest.skip("slow")
  @unittest.mock.patch("time.time")
  def test(self): pass
@pytest.fixture
def node(): return 1
@pytest.mark.parametrize("n", [1])
def test(n): pass
async def serve():
  await asyncio.sleep(1)
import argparse, atexit, abc
from collections import *
parser = argparse.ArgumentParser()
parser.add_argument_group("a").add_argument("--id")
@atexit.register
def close(): return 2
try:
  import numpy
except ImportError as error:
  missing = str(error)
try:
  {}[1]
except (socket.timeout, asyncio.CancelledError): pass
except KeyError: pass`;
  assertHold(
    top,
    `Call().result is None and not isinstance(1, Future) and node() == 1
    close() == 2 and abc.ABC
    missing.startswith("No module named 'numpy': ")`,
  );
});

Deno.test("a refusal names the call and its line, with advice that fits the exercise", () => {
  const replicaApi = `${PROGRAM_API}    def state(self, now: int) -> object: ...`;
  const cases = [
    ["time.sleep(1)", /context\.set_timer/, /without waiting/],
    ["threading.Timer(1, print).start()", /context\.set_timer/, /without waiting/],
    ["threading.Event().wait(1)", /context\.set_timer/, /without waiting/],
    ["queue.Queue().get()", /empty queue.*context\.set_timer/, /without waiting/],
    ["asyncio.run(1)", /^RuntimeError: asyncio\.run\(\) is not available/, /without waiting/],
    ["open('a')", /context\.save/, /what state\(\) returns/],
    ["pathlib.Path('a').read_text()", /context\.save/, /what state\(\) returns/],
    ["os.path.exists('a')", /context\.save/, /what state\(\) returns/],
    ["socket.socket()", /context\.send/, /passes your data on/],
    ["os.getpid()", /uuid4/, /uuid4/],
    ["eval('1')", /literal_eval/, /literal_eval/],
    ["unittest.main()", /__main__/, /__main__/],
    ["str(id(self))", /differs from run to run/, /uuid4/],
    ["[lock.acquire() for lock in [threading.Lock()] * 2]", /already held/, /RLock/],
    ["asyncio.Lock().acquire()", /context\.set_timer/, /without waiting/],
    ["concurrent.futures.Future().result()", /context\.set_timer/, /without waiting/],
    ["argparse.ArgumentParser().parse_args()", /__main__/, /__main__/],
  ] as const;
  const top = "import argparse, asyncio, concurrent.futures, os, pathlib, queue, socket, " +
    "threading, time, unittest";
  const body = `[${cases.map(([code]) => `lambda: ${code}`).join(",")}][value]()`;
  const [node, replica] = [NODE_API, replicaApi].map((api) => load({ top, body, api }));
  cases.forEach(([, nodeAdvice, replicaAdvice], index) => {
    const position = { line: 6 };
    assert.throws(() => node.run(index), { message: nodeAdvice, position });
    const message = new RegExp(`^(?!.*context).*${replicaAdvice.source}`);
    assert.throws(() => replica.run(index), { message, position });
  });
  assert.throws(load({ body: "later()", top: "async def later(): pass" }).run, {
    message: /async def later\(\) is not available: .*\(line 1\)$/,
  });
});

Deno.test("logging, the standard streams and warnings go where print goes", () => {
  const { guest, printed, run } = load({
    top: `import logging, sys, warnings
logging.basicConfig(level="INFO", format="%(asctime)s %(name)s:%(lineno)d %(levelname)-5s %(message)s")
log = logging.getLogger("raft")`,
    init: `self.log = log.getChild(f"{id(self):x}")`,
    body: `log.debug("hidden")
self.log.info("%d votes", 2)
try: {}[1]
except KeyError: logging.exception("lost")
log.info("%d", "text")
sys.stderr.write("error\\n")
warnings.warn("old")`,
  });
  run();
  assert.deepEqual(printed, [
    "1970-01-01 00:01:30,500 raft.(address):9 INFO  2 votes",
    "1970-01-01 00:01:30,500 root:11 ERROR lost\nTraceback (most recent call last):\n" +
    '  File "program.py", line 10, in call\nKeyError: 1',
    "Line 12 cannot be logged: TypeError('%d format: a real number is required, not str')",
    "error",
    "UserWarning: old",
  ]);
  assert.ok(guest.withLogListener!(() => {}));
});

Deno.test("a program's own log handler gets its records even if nobody reads the output", () => {
  const { run } = load({
    top: `import logging
class Keeper(logging.Handler):
  def emit(self, record): lines.append(self.format(record))
lines = []`,
    init: "logging.root.addHandler(Keeper())\nlogging.root.setLevel(logging.DEBUG)",
    body: "logging.getLogger('a.b').debug('n%d', 1)\nreturn lines",
    isPrinting: false,
  });
  assert.deepEqual([run(), run()], [["n1"], ["n1"]]);
});

Deno.test("each node has its own settings of the library, and its own objects from it", () => {
  const { call, start } = load({
    top: `import decimal, io, logging, queue, random, threading, types
log, handler, lock, jobs = logging.getLogger("a"), logging.StreamHandler(), threading.Lock(), queue.Queue()
text, box, dice = io.StringIO(), types.SimpleNamespace(n=0), random.Random(1)`,
    body: `if value:
  log.setLevel(5); handler.setLevel(5); lock.acquire(); jobs.put(1); text.write("a"); box.n = 1
  dice.random(); random.seed(1); decimal.getcontext().prec = 5
return [log.level, handler.level, lock.locked(), jobs.qsize(), text.getvalue(), box.n,
  dice.getstate() == random.Random(1).getstate(), random.getstate() is None, decimal.getcontext().prec]`,
  });
  const [first, second] = [start(), start()];
  const changed = [5, 5, true, 1, "a", 1, false, false, 5];
  const unchanged = [0, 0, false, 0, "", 0, true, true, 28];
  assert.deepEqual(
    [call(first, true), call(second), call(first), call(start())],
    [changed, unchanged, changed, unchanged],
  );
});

Deno.test("random values come from the node's numbers, with a context or without", () => {
  for (const api of [NODE_API, PROGRAM_API]) {
    const { call, start, printed } = load({
      top: `import dataclasses, random, secrets, uuid
random.seed(42)
dice = random.Random()
@dataclasses.dataclass
class Tag:
  id: str = dataclasses.field(default_factory=lambda: uuid.uuid4().hex)`,
      body: "return [random.random(), dice.randint(1, 10**12), Tag().id, secrets.token_hex()]",
      api,
    });
    const [first, again, other] = [1, 1, 2].map((seed) =>
      call(start(createRandom(seed))) as Data[]
    );
    assert.deepEqual(first, again);
    assert.equal(first[0], createRandom(1)());
    first.forEach((value, index) => assert.notEqual(value, other[index]));
    assert.match(String(printed[0]), /^random\.seed\(\) at the top level counts only there/);
  }
});

Deno.test("replicas without a context get different ids from uuid, also after a restart", async () => {
  const source = `import uuid
class GCounter:
  def __init__(self, id): self.name, self.own, self.counts = uuid.uuid4().hex, 0, {}
  def increment(self, amount):
    self.own += amount
    self.counts[self.name] = self.own
  def value(self): return sum(self.counts.values())
  def state(self): return dict(self.counts)
  def merge(self, state):
    for name, count in state.items(): self.counts[name] = max(count, self.counts.get(name, 0))`;
  const api = await Deno.readTextFile("exercises/gcounter/python/api.py");
  const guest = createPythonGuest({ source, api, exports: suite.exports });
  const only = ["counts-all", "survives-restart"];

  const { checks } = runSuite(suite, guest, { seed: 1, only });

  const verdicts = only.map((name) => checks.find((check) => check.name === name)?.verdict);
  assert.deepEqual(verdicts, ["passed", "passed"]);
});

Deno.test("a seed gives CPython's own numbers", () => {
  assertHold(
    "import random",
    `random.Random(42).random() == 0.6394267984578837
    random.seed(42) or [random.randint(1, 100) for _ in range(3)] == [82, 15, 4]`,
  );
});

Deno.test("drawing ends, and stays in range, if all numbers are the same, as in a search", () => {
  const { call, start } = load({
    top: "import random",
    body: `first = random.randint(1, 5)
while random.randint(1, 5) == first: pass
return [first, len(set(random.sample(range(100), 5)))]`,
  });
  assert.deepEqual(
    [0, 0.5, 0.5, 1 - 2 ** -32].map((number) => call(start(() => number))),
    [[1, 5], [3, 5], [3, 5], [5, 5]],
  );
});

Deno.test("each node repeats the assignments of random values at the top level", () => {
  const { call, guest, start } = load({
    top: `import dataclasses, random
def draw(): return random.random()
LOW = draw()
HIGH: float = LOW + 1
class Timeouts:
  election = random.uniform(150, 300)
@dataclasses.dataclass
class Config:
  jitter: float = random.random()
demo = {}
demo[0] = first = draw()
seen = demo.pop(0) + draw()`,
    body: "return [HIGH, Timeouts.election, Config().jitter]",
  });
  const [first, again, other] = [1, 1, 2].map((seed) => call(start(createRandom(seed))) as Data[]);
  assert.deepEqual(first, again);
  assert.equal(first[0], createRandom(1)() + 1);
  assert.deepEqual(first.map((value, index) => value === other[index]), [false, false, true]);
  assert.deepEqual(guest.listWarnings!(false), []);
  assert.deepEqual(guest.listWarnings!(true).map(({ line }) => line), [9, 11]);
});

Deno.test("a clock without a context shows 0 and __del__ is never called, each with a warning", () => {
  const { guest, printed, run } = load({
    top: "import time\nclass Late:\n  def __del__(self): print('gone')",
    body: "Late()\ntime.time()\nreturn time.time() == 0",
    api: PROGRAM_API,
  });
  assert.deepEqual([run(), printed], [true, []]);
  const warnings = guest.listWarnings!(false);
  assert.deepEqual(warnings.map(({ line }) => line), [2, 9]);
  assert.match(warnings[1].text, /always 0/);
});

Deno.test("after one refusal, the others in the source are listed", () => {
  const top = `import time, threading as threads
from socket import socket
async def serve(): socket().bind(1)
def main(): input()`;
  const body = "time.sleep(1)\nthreads.Timer(1, print).start()\ntime.sleep(time.time())";
  const { guest, run } = load({ top, body });

  assert.throws(run, { message: /time\.sleep\(\) is not available/ });
  const warnings = guest.listWarnings!(true);
  assert.deepEqual(warnings.map(({ line }) => line), [3, 9, 10]);
  assert.match(warnings[1].text, /^`time\.sleep\(\)` .*set_timer\(\)\. It is also in line 11\.$/);
  assert.throws(() => load({ top: "import log\nfrom . import rpc", body: "open('a')" }), {
    message: /'log'.*\(line 1\)\n\nLine 2: `import \.`.*\n\nLine 7: `open\(\)`.*context\.save/,
  });
});

Deno.test("deepcopy shares no changeable part, keeps aliases, and calls a class's own methods", () => {
  const top = `from collections import Counter, defaultdict, namedtuple
from copy import deepcopy
Pair = namedtuple("Pair", "a b")
class Box:
  def __init__(self, part): self.part = part
  def __eq__(self, other): return self.part == other.part
class Own:
  def __deepcopy__(self, memo): return "own"
def wrap(row):
  return [row, ((row,),), (((row,),),), Pair(1, row), {1: row}, Counter(a=row), Box(row),
    defaultdict(list, a=row), [Pair(1, (row,))]]`;
  const body = `row = [1]
original = wrap(row)
copies = [deepcopy(each) for each in original], deepcopy(original)
row.append(2)
were_apart = copies == (wrap([1]), wrap([1]))
copies[1][0].append(3)
return [were_apart, copies[1] == wrap([1, 3]), deepcopy([Own()]), copies[0][7]["new"]]`;

  assert.deepEqual(load({ top, body }).run(), [true, true, ["own"], []]);
});

Deno.test("a program can drive its own coroutines and futures, but no handler is awaited", () => {
  const top = `from concurrent.futures import Future
class Answer:
  def __await__(self): return (yield)
async def double(): return 2 * await Answer()`;
  const body = `future, seen, task = Future(), [], double()
future.add_done_callback(lambda done: seen.append(done.result()))
task.send(None)
try: task.send(21)
except StopIteration as end: future.set_result(end.value)
return seen`;
  assert.deepEqual(load({ top, body }).run(), [42]);
  const endless = "async def serve():\n  while True: print(await pause())\n" +
    "import types\n@types.coroutine\ndef pause(): return (yield 1)";
  assert.equal(load({ top: endless, body: "return serve().send(None)" }).run(), 1);
  const named = "class Link:\n  async def send(self): pass\n  async def call(self): yield";
  const drive = "try: Link().send().send(None)\nexcept StopIteration: return bool(Link().call())";
  assert.equal(load({ top: named, body: drive }).run(), true);
  const source = "class Thing:\n  async def call(self, value): StopIteration";
  const guest = createPythonGuest({ source, exports: { Thing: "class" }, api: PROGRAM_API });
  const Thing = guest.instantiate().Thing as new () => Thing;
  assert.throws(() => callGuest(guest, () => new Thing().call(1)), {
    message: /async def call\(\) is not available.*\(line 2\)$/,
  });
});

Deno.test("in a search, each start of a node gets new globals", async () => {
  const { suite } = await import("@/graders/raft-election/grader.ts");
  const [solution, api] = await Promise.all(
    ["solutions/raft-election/python/solution.py", "exercises/raft-election/python/api.py"]
      .map((path) => Deno.readTextFile(path)),
  );
  const source = `${solution}
starts = []
class RaftNode(RaftNode):
  def __init__(self, *values):
    starts.append(0)
    print(len(starts))
    super().__init__(*values)`;
  const counts: unknown[] = [];
  const onLog = (count: unknown) => void counts.push(count);
  const guest = createPythonGuest({ source, api, exports: suite.exports }, { onLog });
  const check = suite.checks.find((each) =>
    listPlans([each]).some(({ kind }) => kind === "search")
  )!;
  const plans = listPlans([check]).filter(({ kind }) => kind === "search").slice(0, 1);

  runSuite({ ...suite, scoring: undefined, checks: [{ ...check, plans }] }, guest, { seed: 1 });

  assert.ok(counts.length > 10);
  assert.deepEqual(new Set(counts), new Set(["1"]));
});

Deno.test("a search can copy and compare a node with objects of the library", () => {
  const changes = [
    "self.lock.acquire()",
    "self.event.set()",
    "self.jobs.put(1)",
    "self.dice.random()",
    "self.id = uuid.uuid4()",
    "self.box.n += 1",
    "self.time += datetime.timedelta(1)",
  ];
  const { call, start } = load({
    top: "import datetime, logging, queue, random, socket, sys, threading, time, types, uuid",
    init: `self.lock, self.event, self.jobs = threading.Lock(), threading.Event(), queue.Queue()
self.dice, self.id, self.box = random.Random(1), uuid.uuid4(), types.SimpleNamespace(n=0)
self.time, self.log = datetime.datetime.now(), logging.LoggerAdapter(logging.getLogger("a"))
self.others = [threading.Condition(self.lock), threading.Timer(1, print), logging.StreamHandler(),
  random.Random(), random.choice, time.time, uuid.uuid4, socket.socket, sys.stderr, logging.root]`,
    body: changes.map((change, index) => `if value == ${index}: ${change}`).join("\n"),
  });
  const thing = start();
  const encode = (each: Thing) => encodeGraph(each, { keep, isOrdered: true });
  const keep = (value: unknown) => typeof value === "function";
  changes.forEach((change, index) => {
    const copy = cloneGraph(thing, keep);
    call(copy, -1);
    assert.equal(encode(copy), encode(thing));
    call(copy, index);
    assert.notEqual(encode(copy), encode(thing), change);
  });
});

Deno.test("values of the library keep their type when they are sent or saved", () => {
  const { run } = load({
    top: `import datetime, decimal, fractions, uuid
VALUES = [{uuid.UUID(int=5): 1}, {uuid.UUID(int=6)}, decimal.Decimal("1.10"), fractions.Fraction(1, 3),
  datetime.datetime(2020, 1, 2, 3, tzinfo=datetime.UTC), datetime.date(2020, 1, 2), datetime.timedelta(1, 2, 3)]`,
    body: "return VALUES if value is None else repr(value) == repr(VALUES) and value == VALUES",
  });
  assert.equal(run(run()), true);
});

Deno.test("a trace shows the state of locks, queues and namespaces", () => {
  const { start } = load({
    top: "import queue, threading, types",
    init:
      `self.lock, self.jobs, self.box = threading.Lock(), queue.Queue(), types.SimpleNamespace(n=1)
self.lock.acquire(); self.jobs.put(7)`,
  });
  assert.deepEqual(toJson(start()), {
    lock: "Lock(held=1)",
    jobs: { maxsize: 0, queue: [7], unfinished_tasks: 1 },
    box: { n: 1 },
  });
});
