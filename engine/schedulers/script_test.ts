import { deepEqual, equal, ok, throws } from "node:assert/strict";
import type { Command, Context, Node, NodeId } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { World } from "../world/world.ts";
import { DELIVERED_MESSAGES_MAX, runScript, ScriptError } from "./script.ts";
import { EXCHANGED_MESSAGES_MAX } from "./script/exchange.ts";
import { ANSWER_MS_MAX } from "./script/patience.ts";

/**
 * Polls every 10 ms, and sends a greeting to the next node at every third tick. Nodes forward
 * greetings.
 */
class Greeter implements Node {
  ticks = 0;
  readonly heard: string[] = [];
  constructor(readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("tick", 10);
  }

  onTimer(): void {
    this.context.setTimer("tick", 10);
    if (++this.ticks % 3 === 0) this.context.send("n2", "hello");
  }

  onMessage(from: NodeId, message: never): void {
    this.heard.push(`${message} from ${from}`);
    if (this.context.id === "n2") this.context.send("n3", message);
  }
}

function play(script: string): { readonly world: World; readonly heard: readonly string[][] } {
  const world = new World({
    nodes: ["n1", "n2", "n3"],
    spawn: (context) => new Greeter(context),
    guest: trustedGuest(() => ({})),
    seed: 1,
  });
  runScript(world, script);
  return { world, heard: world.states.map(({ process }) => (process.node as Greeter).heard) };
}

Deno.test("runScript() lets time pass until a node has sent the expected message", () => {
  const { world, heard } = play("urge n1 > n2\nurge n1 > n2\ndeliver n1>n2");

  deepEqual(heard[1], ["hello from n1"]);
  deepEqual(world.step, 7);
  throws(() => play("urge n1 > n3"), ScriptError);
});

Deno.test("runScript() fires a node's timers for a whole election timeout, even if it ticks every ms", () => {
  /** Checks every millisecond whether 600 ms have passed. */
  class Ticker implements Node {
    constructor(readonly context: Context) {}

    onStart(): void {
      this.context.setTimer("tick", 1);
    }

    onTimer(): void {
      if (this.context.now() >= 600) this.context.send("n2", "hello");
      this.context.setTimer("tick", 1);
    }
  }
  const world = new World({
    nodes: ["n1", "n2"],
    spawn: (context) => new Ticker(context),
    guest: trustedGuest(() => ({})),
    seed: 1,
  });

  runScript(world, "urge n1 > n2");

  equal(world.queue.items.filter(({ kind }) => kind === "message").length, 1);
});

Deno.test("runScript() exchanges messages between the given nodes, and leaves others in transit", () => {
  const { world, heard } = play("urge n1 > n2\nexchange n1 n2");

  deepEqual(heard, [[], ["hello from n1"], []]);
  deepEqual(
    world.queue.items.filter(({ kind, isGone }) => kind === "message" && !isGone).length,
    1,
  );
});

Deno.test("runScript() holds a message back until the faults end", () => {
  const script = "urge n1 > n2\nhold n1>n2\nexchange n1 n2\ndeliver all";

  deepEqual(play(script).heard[1], []);
  deepEqual(play(`${script}\nsettle 30ms`).heard[1].at(0), "hello from n1");
});

// ---- Each verb ----------------------------------------------------------------------------------

/** Sends its number to the others when its timer fires; records received messages and commands. */
class Plain implements Node {
  heard: unknown[] = [];
  readonly disk: unknown;

  constructor(readonly context: Context) {
    this.disk = context.load("key");
  }

  onStart(): void {
    this.context.setTimer("late", 300);
    this.context.setTimer("tick", 100);
  }

  onTimer(name: string): void {
    if (name === "late") this.heard.push("late");
    else for (const peer of this.context.peers) this.context.send(peer, this.context.id);
    this.context.write("key", "written");
  }

  onMessage(_from: NodeId, message: never): void {
    this.heard.push(message);
  }

  onCommand({ id, body }: Command): void {
    this.heard.push([id, body]);
  }
}

function tell(script: string): { heard: unknown[][]; world: World } {
  const world = new World({
    nodes: ["n1", "n2", "n3"],
    spawn: (context) => new Plain(context),
    guest: trustedGuest(() => ({})),
    seed: 1,
  });
  runScript(world, script);
  const nodes = world.states.map(({ process }) => process.node as Plain | undefined);
  return { world, heard: nodes.map((node) => node?.heard ?? []) };
}

const SENT = "timeout n1\n";

const TOLD: Record<string, [script: string, heard: unknown[][]]> = {
  "timeout fires the next timer": [SENT + "deliver all", [[], ["n1"], ["n1"]]],
  "timeout fires the timer that it names": ["timeout n1 late", [["late"], [], []]],
  "deliver lets the oldest on one link arrive": [SENT + "deliver n1>n2", [[], ["n1"], []]],
  "deliver all lets everything on the link arrive": [
    SENT + "duplicate n1>n2\n deliver n1>n2 all",
    [[], ["n1", "n1"], []],
  ],
  "drop loses": [SENT + "drop n1>n2\n deliver all", [[], [], ["n1"]]],
  "run lets what is due happen, and no more": ["run 120ms", [
    ["n2", "n3"],
    ["n1", "n3"],
    ["n1", "n2"],
  ]],
  "partition cuts both ways": [
    "partition n1 | n2 n3\n run 120ms",
    [[], ["n3"], ["n2"]],
  ],
  "partition with more than two groups": ["partition n1 | n2 | n3\n run 120ms", [[], [], []]],
  "cut is one-way": ["cut n1 > n2 n3\n run 120ms", [["n2", "n3"], ["n3"], ["n2"]]],
  "heal mends one way": [
    "partition n1 | n2 n3\n heal n1 > n2\n run 120ms",
    [[], ["n1", "n3"], ["n2"]],
  ],
  "heal mends all": ["partition n1 | n2 n3\n heal\n run 120ms", [
    ["n2", "n3"],
    ["n1", "n3"],
    ["n1", "n2"],
  ]],
  "crash stops a node, and what is sent to it is lost": [
    "crash n2\n run 120ms",
    [["n3"], [], ["n1"]],
  ],
  "pause lets a node wait, and resume come to it": [
    "pause n2\n run 150ms\n resume n2\n run 100ms",
    [["n3", "n2"], ["n1", "n3"], ["n1", "n2"]],
  ],
  "command asks, as JSON": ['command n1 {"op":"put"}', [[["c1", { op: "put" }]], [], []]],
  "settle heals, restarts and runs fairly": [
    "partition n1 | n2 n3\n crash n3\n pause n2\n settle 120ms",
    [["n2", "n3"], ["n1", "n3"], ["n1", "n2"]],
  ],
  "a line that cannot happen is passed over where it ends in ?": ["deliver n1>n2 ?\n# nothing", [
    [],
    [],
    [],
  ]],
};

for (const [name, [script, heard]] of Object.entries(TOLD)) {
  Deno.test(`runScript() delivers the expected messages: ${name}`, () => {
    const sorted = (lists: unknown[][]) =>
      lists.map((list) => list.map((each) => JSON.stringify(each)).sort());

    deepEqual(sorted(tell(script).heard), sorted(heard));
  });
}

Deno.test("restart reads the disk, without unsynced writes after a power failure", () => {
  const diskAfter = (how: string) => {
    const { world } = tell(`${SENT}${how} n1\n restart n1`);
    return (world.states[0].process.node as Plain).disk;
  };

  deepEqual([diskAfter("crash"), diskAfter("power off")], ["written", undefined]);
});

Deno.test("skew moves a clock forward and back", () => {
  deepEqual(tell("skew n1 +500ms").world.localNowMs(0), 500);
  deepEqual(tell("skew n1 500ms\n skew n1 -20ms").world.localNowMs(0), 480);
});

Deno.test("an invalid script reports the line, and what was expected", () => {
  const WRONG: Record<string, RegExp> = {
    "\n jump n1": /Line 2: unknown verb "jump": expected run,/,
    "timeout n9": /Line 1: no node "n9": expected n1, n2, n3/,
    "run soon": /Line 1: expected a time such as 300ms, not "soon"/,
    "deliver n1": /expected "deliver n1>n2"/,
    "partition n1": /expected "partition n1 \| n2 n3"/,
    "cut n1": /expected "cut n1 > n2 n3"/,
    "command n1 {": /expected a command as JSON/,
    "skew n1": /expected a time/,
    "constructor n1": /unknown verb/,
  };

  for (const [script, message] of Object.entries(WRONG)) {
    throws(
      () => tell(script),
      (error) => error instanceof SyntaxError && message.test(error.message),
    );
  }
});

Deno.test("a script with an impossible step reports where it stopped", () => {
  for (
    const script of [
      "restart n1",
      "crash n1\ncrash n1",
      "resume n1",
      "deliver n1>n2",
      "timeout n1 none",
    ]
  ) {
    throws(() => tell(script), /cannot happen at step \d/);
  }
});

Deno.test("deliver all and exchange end even if nodes answer each other forever", () => {
  const answering = (context: Context): Node => ({
    onMessage: (from) => context.send(from, null as never),
    onCommand: () => context.send("n2", null as never),
  });
  const stepsOf = (line: string) => {
    const guest = trustedGuest(() => ({}));
    const world = new World({ nodes: ["n1", "n2"], spawn: answering, guest, seed: 1 });
    runScript(world, `command n1 {}\n${line}`);
    return world.step - 1;
  };

  equal(stepsOf("deliver all"), DELIVERED_MESSAGES_MAX);
  equal(stepsOf("exchange n1 n2"), EXCHANGED_MESSAGES_MAX);
});

Deno.test("await and exchange give a node time to answer with a timer", () => {
  const answeringLater = (context: Context): Node => ({
    onMessage(_from, message: never) {
      if (message === "question") context.setTimer("answer", 5);
    },
    onTimer: () => context.send("n1", "answer"),
    onCommand: () => context.send("n2", "question"),
  });
  const play = (script: string) => {
    const guest = trustedGuest(() => ({}));
    const world = new World({ nodes: ["n1", "n2"], spawn: answeringLater, guest, seed: 1 });
    runScript(world, `command n1 {}\n${script}`);
    return world;
  };

  const awaited = play("deliver n1>n2\nawait n2 > n1\nawait n2 > n1");
  deepEqual([awaited.step, awaited.nowMs], [3, 5]);
  equal(play("deliver n1>n2\nawait n1 > n2").nowMs, ANSWER_MS_MAX);
  equal(play("exchange n1 n2").step, 4);
  const reacted = play("await n1\ndeliver n1>n2\nawait n2\nawait n2");
  deepEqual([reacted.step, reacted.nowMs], [3, 5]);
});

Deno.test("exchange waits for a node that syncs at its next tick, but only once for one that never does", () => {
  const stepsOf = (syncs: boolean) => {
    const spawn = (context: Context): Node => ({
      onStart: () => context.setTimer("tick", 40),
      onMessage: () => context.write("key", 1),
      onTimer() {
        context.setTimer("tick", 40);
        if (syncs && context.id === "n1") return context.sync();
        if (syncs) context.sync();
        context.send(context.peers[0], "again");
      },
      onCommand: () => context.send("n2", "question"),
    });
    const world = new World({
      nodes: ["n1", "n2"],
      spawn,
      guest: trustedGuest(() => ({})),
      seed: 1,
    });
    runScript(world, "command n1 {}\nexchange n1 n2");
    return world.step;
  };

  // The command, a message and a tick for each node, and a last tick in case n1 has more to say.
  equal(stepsOf(true), 6);
  ok(stepsOf(false) < 10);
});

Deno.test("runScript() can pick a message, name a command, wait, and crash a node inside a handler", () => {
  const seen: string[] = [];
  const spawn = (context: Context): Node => ({
    onCommand({ id, client, body }: Command) {
      for (const text of [id, client, body]) context.send("n2", text);
    },
    onMessage: (_from, text) => seen.push(`${text} at ${context.now()}`),
  });
  const world = new World({ nodes: ["n1", "n2"], spawn, guest: trustedGuest(() => ({})), seed: 1 });

  runScript(world, `command n1 id=t1 client=ann 5, crash after 2 ?\nwait 70ms\ndeliver n1>n2#2`);
  runScript(world, "deliver all");

  deepEqual(seen, ["ann at 70", "t1 at 70"]);
  equal(world.isRunning(0), false);
  throws(() => runScript(world, "deliver all, crash after 1"), /needs one handler/);
});

Deno.test("runScript() lingers like it runs, until the nodes get too busy", () => {
  deepEqual(play("linger 6000ms").heard, play("run 6000ms").heard);

  const { world } = play("pause n3\nlinger 300000ms");

  equal(world.nowMs, 300_000);
  equal(world.step < 15_000, true);
  deepEqual(world.states.map(({ isPaused }) => isPaused), [false, false, true]);
});

Deno.test("a line waits for a late answer, and an expectation for as long as it says", () => {
  const missOf = (delayMs: number, script: string) => {
    const spawn = (context: Context): Node => ({
      onCommand: () => context.setTimer("work", delayMs),
      onTimer: () => context.send("n2", "done"),
    });
    const guest = trustedGuest(() => ({}));
    const world = new World({ nodes: ["n1", "n2"], spawn, guest, seed: 1 });
    runScript(world, `command n1 {}\n${script}`);
    return world.miss;
  };

  equal(missOf(ANSWER_MS_MAX, "deliver n1>n2\nexpect n2 deliver"), undefined);
  throws(() => missOf(ANSWER_MS_MAX + 1, "deliver n1>n2"), ScriptError);
  equal(missOf(300, "expect any deliver within 400ms"), undefined);
  ok(missOf(300, "expect any deliver within 200ms")?.includes("does not hold"));
});
