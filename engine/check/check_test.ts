import assert from "node:assert/strict";
import { check, type Context } from "../mod.ts";
import {
  anything,
  assertBothThrow,
  BOTH_MODES,
  checkUntyped,
  Starter,
} from "@/tests/support/check_in_both_modes.ts";

function createLock(remembers: "never" | "after the grant" | "before the grant") {
  class Server {
    holder: unknown;
    constructor(readonly context: Context) {}
    onStart() {
      this.holder = this.context.load("holder");
    }
    onMessage(from: string) {
      if (this.holder !== undefined) return;
      this.holder = from;
      if (remembers === "before the grant") this.context.save("holder", from);
      this.context.send(from, "grant");
      if (remembers === "after the grant") this.context.save("holder", from);
    }
  }
  class Client extends Starter {
    override onStart() {
      this.context.send("server", "acquire");
    }
  }
  return {
    nodes: { server: Server, a: Client, b: Client },
    always: { "one holder": ({ a, b }: { a?: Client; b?: Client }) => !(a?.count && b?.count) },
    faults: { crashes: 1 },
  };
}

Deno.test("a lock passes only if it saves its holder before the grant", () => {
  assertBothThrow(createLock("never"), /^At step 6, "one holder" is false\.\n.*RESTART/s);
  assertBothThrow(createLock("after the grant"), /^At step 5, .*CRASH inside the handler/s);
  assert.ok(check(createLock("before the grant")).states > 1);
  const random = { runs: 50 };
  assert.deepEqual(check({ ...createLock("before the grant"), random }), { states: 0, runs: 50 });
});

function createEpochs(saves: "first" | "last", crashes: number) {
  class Leader {
    constructor(readonly context: Context) {}
    onStart() {
      const epoch = (this.context.load("epoch") as number ?? 0) + 1;
      if (saves === "first") this.context.save("epoch", epoch);
      this.context.send("follower", epoch);
      if (saves === "last") this.context.save("epoch", epoch);
    }
    onMessage() {}
  }
  class Follower {
    epochs: number[] = [];
    onMessage(_from: string, epoch: number) {
      this.epochs.push(epoch);
    }
  }
  const isUnique = ({ follower }: { follower?: Follower }) =>
    new Set(follower?.epochs).size === (follower?.epochs.length ?? 0);
  return {
    nodes: { leader: Leader, follower: Follower },
    always: { isUnique },
    faults: { crashes },
  };
}

Deno.test("with two crashes, a node can lose power while it restarts", () => {
  assertBothThrow(
    createEpochs("last", 2),
    /^At step 5, .*RESTART.*CRASH inside the handler.*not done: save epoch.*RESTART/s,
  );
  for (const mode of BOTH_MODES) {
    checkUntyped({ ...createEpochs("last", 1), ...mode });
    checkUntyped({ ...createEpochs("first", 2), ...mode });
  }
});

Deno.test("a search that gives up throws, and says what to do", () => {
  const lock = createLock("before the grant");
  const { states } = check(lock);
  assert.equal(check({ ...lock, statesMax: states }).states, states);
  assert.throws(() => check({ ...lock, statesMax: states - 1 }), /incomplete.*raise `statesMax`/);
  class Endless extends Starter {
    override onMessage() {
      super.onMessage();
      this.onStart();
    }
  }
  assert.throws(() => check({ nodes: { a: Endless }, always: anything }), /incomplete.*1000 steps/);
  class Flood extends Starter {
    override onMessage() {
      this.onStart();
      this.onStart();
    }
  }
  assert.throws(() => check({ nodes: { a: Flood }, always: anything }), /incomplete.*100 messages/);
});

Deno.test("a search does not guess the time, random numbers, or crashes in a long handler", () => {
  const actions = {
    "calls now": (context: Context) => context.now(),
    "calls random": (context: Context) => context.random(),
    "30 effects": (context: Context) => Array.from({ length: 40 }, () => context.sync()),
  };
  for (const [reason, act] of Object.entries(actions)) {
    class Node extends Starter {
      override onMessage() {
        act(this.context);
      }
    }
    const options = { nodes: { a: Node }, always: anything, faults: { crashes: 1 } };
    assert.throws(() => check(options), new RegExp(`incomplete: .*${reason}`));
    assert.equal(check({ ...options, random: { runs: 3 } }).runs, 3);
  }
});

Deno.test("a long timer can fire before a short one that was set later", () => {
  class Node extends Starter {
    fired: string[] = [];
    override onStart() {
      super.onStart();
      this.context.setTimer("long", 100);
    }
    override onMessage() {
      if (this.fired.length === 0) this.context.setTimer("short", 50);
      this.count = this.fired.length === 0 ? 1 : 0;
    }
    onTimer(name: string) {
      this.fired.push(name);
    }
  }
  const always = { p: ({ a }: { a: Node }) => a.count === 0 || a.fired[0] !== "long" };
  assertBothThrow({ nodes: { a: Node }, always }, /^At step 2, "p" is false/);
});

Deno.test("a property sees the order in which a Set was filled", () => {
  class Sender extends Starter {
    override onStart() {
      this.context.send("c", "hello");
    }
  }
  class Collector {
    senders = new Set<string>();
    onMessage(from: string) {
      this.senders.add(from);
    }
  }
  const always = { p: ({ c }: { c: Collector }) => [...c.senders].join() !== "b,a" };
  assertBothThrow({ nodes: { a: Sender, b: Sender, c: Collector }, always }, /^At step 2/);
});

Deno.test("a property fails at the start, if it throws, and if it returns no boolean", () => {
  const nodes = { a: Starter };
  const fails = (p: (nodes: Record<string, Starter>) => unknown, message: RegExp, faults = {}) =>
    assertBothThrow({ nodes, always: { p }, faults }, message);

  fails(({ a }) => a.count > 0, /^At the start, "p" is false\.\n\na: {"count":0}\n$/);
  fails(() => {}, /"p" returned undefined instead of true or false/);
  fails(() => Promise.resolve(true), /"p" returned \[object Promise\]/);
  fails(({ b }) => !b?.count, /There is no node "b": the nodes are a/);
  fails(({ a }) => a.count < 9, /"p" threw TypeError.*a is down, so properties/s, { crashes: 1 });
  assertBothThrow({ nodes, eventually: { p: () => 1 } }, /"p" returned 1/);
});

Deno.test("an exception in a handler fails the check, and is the error's cause", () => {
  const cause = new RangeError("no room");
  class Node extends Starter {
    override onMessage() {
      throw cause;
    }
  }
  class Unborn {
    constructor() {
      throw cause;
    }
  }
  assertBothThrow({ nodes: { a: Unborn } }, /^At the start, a threw RangeError: no room\./);
  for (const mode of BOTH_MODES) {
    const message = /^At step 1, a threw RangeError: no room\./;
    assert.throws(() => check({ nodes: { a: Node }, always: anything, ...mode }), {
      message,
      cause,
    });
  }
});

Deno.test("missing and async handlers, unknown receivers and idle nodes fail the check", () => {
  class Async extends Starter {
    override async onMessage() {
      await Promise.resolve();
      this.context.send("a", "late");
    }
  }
  class NoTimer extends Starter {
    override onMessage() {
      this.context.setTimer("t", 1);
    }
  }
  class Stray extends Starter {
    override onStart() {
      this.context.send("b", "go");
    }
  }
  assertBothThrow({ nodes: { a: Async } }, /a used await.* Handlers must be synchronous/);
  assertBothThrow({ nodes: { a: NoTimer } }, /Add a method onTimer to NoTimer/);
  assertBothThrow({ nodes: { a: Stray } }, /^At the start, a threw .*the nodes are a/);
  assertBothThrow({ nodes: { a: class {} } }, /^Nothing happens/);
  const always = { p: ({ a }: { a: Starter }) => a.onStart() === undefined };
  assertBothThrow({ nodes: { a: Starter }, always }, /a called send\(\) outside of a handler/);
});

Deno.test("if nodes act differently in the same steps, the error says whether a property is why", () => {
  for (const mode of BOTH_MODES) {
    let uses = 0;
    class Shared extends Starter {
      override onMessage() {
        this.count = uses++;
      }
    }
    assert.throws(
      () => check({ nodes: { a: Shared }, always: anything, harmlessVariables: ["uses"], ...mode }),
      /same result: (a\.count differs|a acts differently)\. .*review `harmlessVariables`/,
    );
  }
  const always = { p: ({ a }: { a: Starter }) => a.count++ >= 0 };
  assertBothThrow({ nodes: { a: Starter }, always }, /a property changes them: a\.count differs/);
});

Deno.test("a search finds a closure's variable that is first used after many steps", () => {
  let uses = 0;
  class Late extends Starter {
    isFirst = false;
    override onMessage() {
      if (++this.count < 70) this.onStart();
      else this.isFirst = uses++ === 0;
    }
  }
  const options = { nodes: { a: Late }, always: anything, harmlessVariables: ["uses"] };
  assert.throws(() => check(options), /a acts differently/);
});

Deno.test("private fields and functions in fields need random runs", () => {
  class Private extends Starter {
    #count = 0;
    override onMessage() {
      this.count = ++this.#count;
    }
  }
  class Arrow extends Starter {
    override onMessage = () => void this.count++;
  }
  for (const a of [Private, Arrow]) {
    assert.throws(
      () => check({ nodes: { a }, always: anything }),
      /^Error: Cannot check .*: a\.(#count is private|onMessage is a function)\./,
    );
    const always = { p: ({ a }: { a: Starter }) => a.count === 0 };
    assert.throws(() => check({ nodes: { a }, always, random: { runs: 9 } }), /At step 1/);
  }
});

Deno.test("wrong options are errors that say what is expected", () => {
  const fails = (options: object, message: RegExp) =>
    assert.throws(() => checkUntyped({ nodes: { a: Starter }, always: anything, ...options }), {
      message,
    });

  fails({ crashes: 1 }, /Unknown name "crashes" in the options: expected nodes, always/);
  fails({ faults: { crash: 1 } }, /Unknown name "crash" in `faults`: expected crashes, losses/);
  fails({ faults: { losses: true } }, /Expected `losses` to be a whole number from 0/);
  fails({ harmlessVariables: "log" }, /Expected `harmlessVariables` to be a list of names/);
  fails({ random: {} }, /Expected `runs` to be a whole number from 1/);
  fails({ always: () => true }, /Expected `always` to be an object such as/);
  fails({ always: undefined }, /There is nothing to check/);
  fails({ nodes: [Starter] }, /Expected `nodes` to be an object such as/);
  fails({ nodes: {} }, /0 nodes: expected 1 to 9/);
});

const counted = { counted: ({ a }: { a: Starter }) => a.count > 0 };

Deno.test("eventually needs a retry if a message is lost, and waits for it up to settleMs", () => {
  class Retrying extends Starter {
    override onStart() {
      super.onStart();
      this.context.setTimer("retry", 5_000);
    }
    onTimer() {
      if (this.count === 0) this.onStart();
    }
  }
  const options = { eventually: counted, faults: { losses: 2, timeouts: 1 } };

  assert.equal(check({ nodes: { a: Starter }, eventually: counted }).states, 2);
  assertBothThrow({ nodes: { a: Starter }, ...options }, /stays false for 10000 ms.*is lost/s);
  for (const mode of BOTH_MODES) check({ nodes: { a: Retrying }, ...options, ...mode });
  assertBothThrow({ nodes: { a: Retrying }, ...options, settleMs: 4_000 }, /false for 4000 ms/);
});

Deno.test("eventually does not count a property that was only true at the start", () => {
  const eventually = { p: ({ a }: { a: Starter }) => a.count === 0 };
  assertBothThrow({ nodes: { a: Starter }, eventually }, /"p" stays false/);
});

Deno.test("eventually finds a node that polls forever for a lost message", () => {
  class Polling extends Starter {
    override onStart() {
      super.onStart();
      this.context.send("a", "poll");
    }
    override onMessage(_from?: string, message?: unknown) {
      if (message === "go") this.count++;
      else if (this.count === 0) this.context.send("a", "poll");
    }
  }
  const options = { nodes: { a: Polling }, eventually: counted, settleMs: 500 };

  check(options);
  assertBothThrow({ ...options, faults: { losses: 1 } }, /"counted" stays false/);
});
