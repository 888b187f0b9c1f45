/** In these programs, `#!` marks the line that must be named. */
import assert from "node:assert/strict";
import { callGuest, type Guest } from "@/engine/world/guest.ts";
import { ROOT } from "@/files/root.ts";
import { locateImage } from "@/languages/images.ts";
import { locateFiles } from "@/languages/languages.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { unpackImage } from "@/languages/python/runtime/image/image_format.ts";
import { listSlips } from "@/languages/python/runtime/list_warnings.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { createPythonGuest } from "./load_python.ts";

const api = await Deno.readTextFile(locateFiles("raft-election", PYTHON).api);
const IMAGE = unpackImage(await Deno.readFile(await locateImage(ROOT, PYTHON)));
const EXPORTS = { RaftNode: "class" } as const;
const REQUEST = {
  type: "RequestVote",
  term: 1,
  candidateId: "n2",
  lastLogIndex: 0,
  lastLogTerm: 0,
};

const INIT = `  def __init__(self, context, log):
    self.context, self.term, self.voted_for, self.id = context, 0, None, context.id`;
const ON_MESSAGE = "  def on_message(self, sender, message):";
const HELPER = "  def persist(self): self.context.note('state', (self.term, self.voted_for))";

const writeClass = (...lines: string[]) =>
  `from api import *\nclass RaftNode:\n${lines.join("\n")}`;
const writeHandler = (body: string, top = "") =>
  `${top}\n${writeClass(INIT, HELPER, ON_MESSAGE, body.replace(/^/gm, "    "))}`;
const load = (source: string) => createPythonGuest({ source, api, exports: EXPORTS });
const findMark = (source: string) =>
  source.split("\n").findIndex((line) => line.includes("#!")) + 1;

/** Starts a node, and sends it a request. Then the timers that it has set fire. */
function run(guest: Guest): { timers: string[]; notes: unknown[] } {
  const timers = new Set<string>();
  const notes: unknown[] = [];
  const context = {
    id: "n1",
    peers: ["n2"],
    setTimer: (name: string) => void timers.add(name),
    clearTimer: (name: string) => void timers.delete(name),
    note: (_label: string, data: unknown) => void notes.push(data),
  };
  type Node = Record<"onMessage" | "onTimer", (...values: unknown[]) => void>;
  const RaftNode = guest.instantiate().RaftNode as new (...values: unknown[]) => Node;
  callGuest(guest, () => {
    const node = new RaftNode(context, []);
    node.onMessage("n2", REQUEST);
    for (const name of timers) node.onTimer(name);
  });
  return { timers: [...timers], notes };
}

function assertWarning(source: string, guest: Guest, hasFailed: boolean, pattern: RegExp): void {
  const warnings = guest.listWarnings!(hasFailed);
  assert.deepEqual(warnings.map(({ line }) => line), [findMark(source)], source);
  assert.match(warnings[0].text, pattern);
}

Deno.test("after a failure, a slip is named with its line and its repair", () => {
  const withHandler = (...lines: string[]) => writeClass(INIT, `${ON_MESSAGE} pass`, ...lines);
  const cases = [
    [writeHandler("voted_for = sender #!"), /local variable `voted_for`.* `self\.voted_for`/],
    [writeHandler("voted_for = sender #!\nprint(voted_for)"), /`self\.voted_for`/],
    [writeHandler("term, voted_for = message.term, sender #!"), /`self\.term`/],
    [writeHandler("for term in [1]:\n  term = term #!"), /`self\.term`/],
    [writeHandler("term += 1 #!"), /`self\.term`/],
    [writeHandler("print(term) #!"), /an attribute.* `self\.term`/],
    [writeHandler("print({id: 1}) #!"), /built-in.* `self\.id`/],
    [writeHandler("persist() #!"), /a method.* `self\.persist`/],
    [writeHandler("self.persist #!"), /`self\.persist\(\)`/],
    [writeHandler("self.persist()\nself.persist = True #!"), /hides the method `persist\(\)`/],
    [writeHandler("self.votedFor = sender #!"), /Did you mean `self\.voted_for`/],
    [writeHandler("getattr(message, 'candidateId', 0) #!"), /named `candidate_id`/],
    [writeHandler("if message.type == RequestVote: pass #!"), /isinstance\(message, RequestVote/],
    [writeHandler("match message:\n  case RequestVote: pass #!"), /`case RequestVote\(\):`/],
    [writeHandler("self.context.set_timer('a', 1) #!"), /Add `def on_timer\(self, name\):`/],
    [writeClass(INIT).replace("Node:", "Node: #!"), /no method `on_message`/],
    [writeClass(INIT, "  def on_mesage(self, a, b): pass #!"), /`on_mesage`.* `def on_message/],
    [writeClass(INIT, "  def handle_msg(self, a, b): pass #!"), /`handle_msg`.* `def on_message/],
    [writeClass(INIT, `  ${ON_MESSAGE} pass #!`), /Indent it/],
    [writeClass(INIT, "  def on_message(sender, message): pass #!"), /lacks `self`/],
    [writeClass(INIT, "  def on_message(self, message): pass #!"), /too few.*sender, message\)/],
    [withHandler("  def on_start(self, context): pass #!"), /too many/],
    [withHandler("  def on_strat(self): pass #!"), /`def on_start\(self\):`/],
    [withHandler("  def vote(to): self.voted_for = to #!"), /`def vote\(self, to\):`/],
    [withHandler().replace("__init__", "_init_").replace("log):", "log): #!"), /`__init__`/],
  ] as const;
  for (const [source, pattern] of cases) assertWarning(source, load(source), true, pattern);
  assert.deepEqual(load(cases[0][0]).listWarnings!(false), []);
});

Deno.test("code that only resembles a slip gets no warning, even after a failure", () => {
  const source = `
import enum, functools
from api import *
MISSING, LEADER = "missing", "leader"
class Role(enum.StrEnum):
  LEADER = "leader"
class Base:
  def on_message(self, sender, message):
    self.receive(message)
  def __hash__(self): return hash("base")
class RaftNode(Base):
  def twice(n): return 2 * n
  LIMIT = twice(2)
  def __init__(self, context, log):
    self.term = self.votes = 0
    self.role, self.state, self.last = Role.LEADER, LEADER, None
    self.receive = self.follow
    self.become(LEADER if log else LEADER)
    self.score = functools.partial(self.score)
  def receive(self, message): pass
  def become(self, state):
    self.state = state
    self.votes = votes = 0
  def score(self, limit=twice(1)): return 1
  @property
  def size(self): return self.votes
  @size.setter
  def size(self, size): self.votes = size
  @staticmethod
  def pair(term): return term, term
  def follow(this, message): this.adopt(message.term)
  def adopt(self, term):
    term = max(term, self.term)
    self.term, self.size = term, self.score()
    term, votes = self.pair(term)
    for _ in range(2):
      if term > 1: print(last)
      last = self.last = term
    first, second = (1, "a"), (2, "b")
    assert self.size and self.role is Role.LEADER and self.state is LEADER
    assert {}.get(1, MISSING) is MISSING and type(term) is int and (term > 0) is not False
    assert [each for each in (first, second) if each is not first] == [second]
    assert (term is self.term or term == self.term) and hash(self) == hash(self) != hash((1, 2))
`;
  const guest = load(source);
  run(guest);
  assert.deepEqual(guest.listWarnings!(true), []);
});

Deno.test("no starter or solution has a slip, and each API says which methods to write", async () => {
  for (const slug of await listExerciseSlugs(ROOT)) {
    const { suite: { exports } } = await import(`@/exercises/${slug}/examples.ts`);
    const files = locateFiles(slug, PYTHON);
    const api = await Deno.readTextFile(files.api);
    const list = (source: string) => listSlips(IMAGE, { source, api, exports });
    for (const path of [files.starter, files.solution]) {
      assert.deepEqual(list(await Deno.readTextFile(path)), [], path);
    }
    const stubs = Object.entries(exports).map(([name, kind]) =>
      kind === "class" ? `class ${name}: pass` : `def ${name}(a, b, c): pass`
    );
    assert.equal(list(stubs.join("\n")).length, stubs.length, slug);
  }
});

Deno.test("a program that passes is warned of what separate processes would not forgive", () => {
  const cases = [
    ["assert sender is message.candidate_id #!", /two strings/],
    ["assert not sender is not 'n2' #!", /two strings/],
    ["assert sender is PEER #!", /two strings/],
    ["assert message.term is self.term + 1 #!", /two numbers/],
    ["assert hash((1, sender)) == hash((1, 'n' + str(2))) #!", /differs between real processes/],
  ] as const;
  for (const [body, pattern] of cases) {
    const source = writeHandler(body, "PEER = 'n2'");
    const guest = load(source);
    run(guest);
    assertWarning(source, guest, false, pattern);
  }
});

Deno.test("`is` between equal tuples is named only after a failure", () => {
  const source = writeHandler("assert (1, sender) is not (message.term, 'n2') #!");
  const guest = load(source);
  run(guest);
  assert.deepEqual(guest.listWarnings!(false), []);
  assertWarning(source, guest, true, /two equal values/);
});

Deno.test("an exception says what to write instead, and has a line", () => {
  const cases = [
    [writeHandler("message['candidateId'] #!"), /not a dict.* \.candidate_id /],
    [writeHandler("message.get('term') #!"), /not a dict/],
    [writeHandler("'term' in message #!"), /not a dict.* \.term /],
    [writeHandler("{'term': 1}.term #!"), /brackets: \['term'\]/],
    [writeHandler("self.set_timer('a', 1) #!"), /Did you mean: 'context\.set_timer'/],
    [writeHandler("message.lastLogIndex #!"), /Did you mean: 'last_log_index'/],
    [writeHandler("RequestVoteReply(term=1, voteGranted=True) #!"), /Did you mean 'vote_granted'/],
    [writeHandler("{'from_': sender}['from'] #!"), /Did you mean: 'from_'/],
    [
      writeHandler("pass").replace("None,", "None, {},").replace(
        "self.id =",
        "self.on_message, self.id =",
      ).replace("context.id", "context.id #!"),
      /'on_message' hides/,
    ],
    [writeClass(INIT, "  def on_message(self, message): pass #!"), /api\.py lists/],
    [writeClass("  def __init__(self): pass #!"), /api\.py lists/],
    [writeClass("  def init(self): pass").replace("Node:", "Node: #!"), /no constructor/],
  ] as const;
  for (const [source, message] of cases) {
    assert.throws(() => run(load(source)), { message, position: { line: findMark(source) } });
  }
});

Deno.test("the error for a file that cannot be loaded says what to write instead", () => {
  const cases = [
    [writeHandler("print(message.from) #!"), /write 'from_'/],
    [writeHandler("dict(from=sender) #!"), /write 'from_'/],
    [writeHandler("from = sender #!"), /write 'from_'/],
    [writeClass("  def on_message(self, from, message): pass #!"), /write 'from_'/],
    [writeClass("  from: str #!"), /write 'from_'/],
    [writeHandler("from api imprt Entry #!"), /^(?!.*from_)/],
    [writeHandler("if sender && message: pass #!"), /Write 'and'/],
    [writeClass("  @property #!", "  def on_start(self): pass"), /^Line 3: .*Remove @property/],
    [writeClass("  def onTimer(self, name): pass #!"), /^Line 3: .*name it on_timer/],
  ] as const;
  for (const [source, message] of cases) {
    assert.throws(() => load(source), (error: Error & { position: { line: number } }) => {
      assert.match(error.message, message);
      return error.position.line === findMark(source);
    });
  }
});

Deno.test("on_timer gets the enum's member back, unless it expects the member's string", () => {
  const runTimers = (values: string, test: string) =>
    run(load(
      writeHandler(
        "for each in Timer: self.context.set_timer(each, 1)\nself.context.clear_timer(name=Timer.B)",
        `import enum\nclass Timer(enum.Enum):\n  A, B = ${values}`,
      ) + `\n  def on_timer(self, name): self.context.note('fired', ${test})`,
    ));
  assert.deepEqual(runTimers("1, 2", "name is Timer.A"), { timers: ["Timer.A"], notes: [true] });
  assert.deepEqual(runTimers("'a', 'b'", "name == Timer.A").notes, [true]);
  assert.deepEqual(runTimers("'a', 'b'", "name == Timer.A.value"), {
    timers: ["a"],
    notes: [true],
  });
  assert.deepEqual(runTimers("'a', 'b'", "Timer(name) == Timer.A").notes, [true]);
});
