import { deepEqual, equal, match } from "node:assert/strict";
import { isSameEvent } from "../counterexamples/abridge_events.ts";
import { formatTrace } from "../counterexamples/format_trace.ts";
import { runScript } from "../schedulers/script.ts";
import { type Command, type Context, type Node, type NodeId, TRACE_VERSION } from "../types.ts";
import { Recorder } from "./recorder.ts";
import { trustedGuest } from "./trusted_guest.ts";
import { World } from "./world.ts";

/** Requests each effect when its timer fires, and throws if it receives a message. */
class Everything implements Node {
  term = 0;
  log: unknown[] = [];
  constructor(readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("tick", 10);
  }

  onTimer(): void {
    this.term++;
    this.log.push({ term: 1 });
    const { context } = this;
    context.send("n2", { ask: "x".repeat(10) });
    context.setTimer("tick", 20);
    context.clearTimer("tick");
    context.save("saved", 1);
    context.write("written", 2);
    context.sync();
    context.apply(1, "first");
    context.reply("c1", true);
    context.note("label", null);
  }

  onCommand(_command: Command): void {}

  onMessage(_from: NodeId, _message: never): void {
    throw new Error("no words for this");
  }
}

function record(script: string, eventsMax?: number, faults = {}) {
  const guest = trustedGuest(() => ({}));
  const recorder = new Recorder(guest, { eventsMax });
  const world = new World({
    nodes: ["n1", "n2"],
    spawn: (context) => new Everything(context),
    guest,
    seed: 1,
    faults,
    recorder,
  });
  runScript(world, script);
  return { recorder, world, trace: recorder.trace("slug", 1, world) };
}

Deno.test("a trace contains the details of each effect, and each field that has changed", () => {
  const { trace: { events: [fire], ...rest } } = record("timeout n1");

  deepEqual(rest, { version: TRACE_VERSION, slug: "slug", seed: 1, nodes: ["n1", "n2"] });
  deepEqual(fire, {
    step: 1,
    timeMs: 10,
    node: "n1",
    kind: "fire",
    causes: [],
    effects: [
      { kind: "send", message: "n1>n2#1", to: "n2", payload: { ask: "xxxxxxxxxx" } },
      { kind: "setTimer", name: "tick", payload: 20 },
      { kind: "clearTimer", name: "tick" },
      { kind: "save", name: "saved", payload: 1 },
      { kind: "write", name: "written", payload: 2 },
      { kind: "sync" },
      { kind: "apply", name: "1", payload: "first" },
      { kind: "reply", name: "c1", payload: true },
      { kind: "note", name: "label", payload: null },
    ],
    changes: [
      { path: "term", before: 0, after: 1 },
      { path: "log.0", before: null, after: { term: 1 } },
    ],
    payload: "tick",
  });
});

Deno.test("a delivery lists its causes and its exception", () => {
  const { trace: { events }, world } = record("command n2 1\n timeout n1\n deliver n1>n2");
  const delivery = events[2];

  deepEqual(delivery.causes, [1, 2]);
  deepEqual([delivery.from, delivery.message], ["n1", "n1>n2#1"]);
  equal(delivery.threw, "Error: no words for this");
  equal(world.exception?.message, "n2 threw at step 3: Error: no words for this.");
});

Deno.test("a crash removes the node's fields, and a restart adds them all again", () => {
  const { trace: { events } } = record("timeout n1\n crash n1\n restart n1");

  deepEqual(events.map(({ kind }) => kind), ["fire", "crash", "restart"]);
  deepEqual(events[2].changes, [
    { path: "term", before: null, after: 0 },
    { path: "log", before: null, after: [] },
  ]);
});

Deno.test("a crash inside a handler records the effects that it prevented", () => {
  const { trace } = record("timeout n1, crash after 3");
  const [{ effects, prevented = [], keepsCache }] = trace.events;

  deepEqual(effects.map(({ kind }) => kind), ["send", "setTimer", "clearTimer"]);
  deepEqual(prevented.map(({ kind }) => kind), ["save", "write", "sync", "apply", "reply", "note"]);
  deepEqual(prevented[0], { kind: "save", name: "saved" });
  equal(keepsCache, undefined);
  match(formatTrace(trace), /clear timer tick.*\n +CRASH.*\n +not done: save saved +\|/);
});

Deno.test("a crash inside a handler records whether the disk's cache survived", () => {
  const { trace } = record("timeout n1, crash after 5", undefined, { tornKeepsCache: true });

  equal(trace.events[0].keepsCache, true);
});

Deno.test("an event is the same as in an older trace, without details and with null", () => {
  const { prevented, ...older } = record("timeout n1, crash after 1").trace.events[0];
  const event = { ...older, prevented, payload: { outcome: "undefined" } };

  equal(isSameEvent({ ...older, payload: { outcome: null } }, event), true);
  equal(isSameEvent({ ...older, payload: { outcome: "abort" } }, event), false);
});

Deno.test("formatTrace() names each column by its role, and has room for nine", () => {
  const { trace } = record("timeout n2");
  const nodes = ["n1", "n3", "n4", "n5", "n6", "n7", "n8", "n9", "n2"];
  const text = formatTrace({ ...trace, nodes, roles: { n1: "Bank", others: "Participant" } });

  match(text, /^step +time +Bank n1 +Participant n3 Participant n4 /);
  match(text, /\| +! tick\n/);
});

Deno.test("events of a settling phase are in the trace, but not in the schedule", () => {
  const { recorder } = record("settle 15ms");

  deepEqual(recorder.schedule.map(({ kind }) => kind), ["settle"]);
  deepEqual(recorder.events.map(({ kind }) => kind).slice(0, 2), ["settle", "fire"]);
  equal(recorder.steps[0], 1);
});

Deno.test("a shortened trace has the same first events and the complete schedule", () => {
  const script = "timeout n1\n skew n2 +5ms\n duplicate n1>n2\n drop n1>n2\n cut n1 > n2\n" +
    "crash n2\n restart n2\n command n1 1\n settle 15ms";
  const whole = record(script).recorder;

  equal(whole.events.length > 9, true);
  for (let eventsMax = 0; eventsMax <= whole.events.length; eventsMax++) {
    const { recorder } = record(script, eventsMax);

    deepEqual(recorder.events, whole.events.slice(0, eventsMax));
    deepEqual(recorder.schedule, whole.schedule);
    deepEqual(recorder.steps, whole.steps);
  }
});

Deno.test("formatTrace() wraps long lines within their column, and marks events without an effect", () => {
  const { trace } = record(
    "timeout n1\n duplicate n1>n2\n drop n1>n2\n cut n1 > n2\n skew n1 +5ms\n heal\n deliver n1>n2",
  );

  const text = formatTrace(trace, { culprit: 7 });

  equal(text.split("\n").every((line) => line.length <= 100), true);
  for (
    const part of [
      "= n1>n2#1 is duplicated",
      "x n1>n2#1 is lost",
      "--- cut n1 > n2",
      "clock jumps by 5 ms",
      "threw Error: no words for this",
      "save saved 1",
    ]
  ) equal(text.includes(part), true, part);
  equal(text.split("\n").some((line) => line.startsWith(">  7")), true);
});
