import assert from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { describeEvent } from "./describe_event.ts";
import { formatDataBriefly } from "../format_trace_data.ts";

const EVENT: TraceEvent = {
  step: 3,
  timeMs: 10,
  node: "n1",
  kind: "command",
  causes: [],
  payload: { id: "c1", client: "a", body: { op: "post" } },
  effects: [],
  changes: [],
};

Deno.test("describeEvent() describes a command by its content", () => {
  assert.deepEqual(describeEvent(EVENT).action, { text: "gets the command", data: `{op: "post"}` });
});

Deno.test("describeEvent() describes a message to several nodes once", () => {
  const send = (to: string, payload: unknown) => ({ kind: "send", to, payload }) as const;
  const { effects } = describeEvent({
    ...EVENT,
    effects: [send("n2", { a: 1 }), send("n3", { a: 1 }), send("n3", { a: 2 })],
  });

  assert.deepEqual(effects, [
    { text: "sends to n2, n3", data: "{a: 1}" },
    { text: "sends to n3", data: "{a: 2}" },
  ]);
});

Deno.test("describeEvent() does not say that a node restarts if it crashes on the way", () => {
  const { action, effects } = describeEvent({
    ...EVENT,
    kind: "restart",
    torn: true,
    prevented: [{ kind: "save", name: "log" }],
  });

  assert.deepEqual([action.text, effects[0].text], [
    "begins to restart",
    "crashes before it can save log",
  ]);
});

Deno.test("describeEvent() lists an exception last", () => {
  const { effects } = describeEvent({ ...EVENT, threw: "TypeError: no", torn: true });

  assert.deepEqual(effects.map(({ text }) => text), [
    "crashes during this step",
    "fails with TypeError: no",
  ]);
});

Deno.test("formatDataBriefly() leaves strings unchanged, and shortens long values", () => {
  assert.equal(
    formatDataBriefly({ "a": "x,y:z", "b-c": [1, null] }),
    `{a: "x,y:z", b-c: [1, null]}`,
  );
  assert.equal(formatDataBriefly(undefined), "");
  assert.equal(formatDataBriefly("x".repeat(500)).length, 160);
});

Deno.test("formatDataBriefly() shows values that JSON does not have without quotes", () => {
  assert.equal(formatDataBriefly("NaN"), "NaN");
  assert.equal(
    formatDataBriefly({ a: "undefined", b: "-Infinity", c: "10n", d: "10 n", e: "null" }),
    `{a: undefined, b: -Infinity, c: 10n, d: "10 n", e: "null"}`,
  );
});

Deno.test("describeEvent() shows the timestamp that the simulator notes for an event", () => {
  const payload = { event: "n1.1", what: "message", stamp: { time: 1 } };
  const { effects } = describeEvent({
    ...EVENT,
    effects: [{ kind: "note", name: "event", payload }],
  });

  assert.deepEqual(effects, [{ text: "timestamp", data: "{time: 1}" }]);
});

Deno.test("describeEvent() uses the words of the exercise for orders and posts", () => {
  const command = (body: unknown, payload: unknown) =>
    describeEvent({
      ...EVENT,
      payload: { id: "c1", client: "a", body },
      effects: [{ kind: "send", to: "n2", payload }],
    }).action;
  const order = { number: 1, cents: 500 };

  assert.deepEqual(command(order, { type: "request", order }), {
    text: "gets the order",
    data: "{number: 1, cents: 500}",
  });
  assert.deepEqual(command("Q1", { post: "Q1" }), { text: "broadcasts", data: `"Q1"` });
  assert.deepEqual(command("a", { type: "AppendEntries" }), {
    text: "gets the command",
    data: `"a"`,
  });
  assert.equal(command({ to: "n1", message: {} }, {}).text, "follows the test's script");
});

Deno.test("describeEvent() uses words that learners know", () => {
  const textOf = (rest: Partial<TraceEvent>) => {
    const { action, effects } = describeEvent({ ...EVENT, ...rest });
    return [action, ...effects].map(({ text, data }) => `${text} ${data}`.trim()).join(", ");
  };
  const command = (body: unknown) => ({ payload: { id: "c1", client: "a", body } });
  const all = ["n1", "n2", "n3"];

  assert.equal(textOf(command({ op: "work" })), "has a local event");
  assert.equal(textOf(command(null)), `gets the command "c1"`);
  assert.equal(
    textOf({
      kind: "fire",
      payload: "0",
      effects: [{ kind: "setTimer", name: "0", payload: 649.7 }],
    }),
    "handles its timer, sets its timer to 650 ms",
  );
  assert.equal(
    textOf({ kind: "drop", message: "n1>n2#3", payload: "yes" }),
    `a message from n1 to n2 is lost "yes"`,
  );
  assert.equal(
    textOf({ kind: "cut", payload: { from: ["n1"], to: ["n2", "n3"] } }),
    "the links from n1 to n2, n3 are cut",
  );
  assert.equal(textOf({ kind: "heal", payload: { from: all, to: all } }), "all links are healed");
  assert.equal(textOf({ kind: "skew", payload: -500 }), "sees its clock jump by -500 ms");
});

Deno.test("formatDataBriefly() has short forms, and keeps a number after a long list", () => {
  const news = [{ node: "n3", status: "suspect", incarnation: 2 }];
  const writes = Array.from({ length: 60 }, (_, index) => [`key ${index}`, { value: index }]);

  assert.equal(formatDataBriefly({ news }), "{news: [n3 suspect@2]}");
  assert.equal(formatDataBriefly({ op: "move", to: { 0: "n3" } }), "move shard 0 to n3");
  assert.match(
    formatDataBriefly({ writes, number: 3 }),
    /^\{writes: \[…, .*59\}\]\], number: 3\}$/,
  );
});

Deno.test("describeEvent() does not let a node restart that stays down", () => {
  const events = (["crash", "settle", "restart", "deliver"] as const)
    .map((kind, row) => ({ ...EVENT, step: row + 1, node: "n1", from: "n2", kind, payload: 500 }));
  const trace = { events, provided: { n1: { staysDown: true as const } } };

  assert.deepEqual(events.map((event) => describeEvent(event, trace).action.text), [
    "crashes",
    "all links work again: no faults from here on",
    "stays down",
    "is down, and misses a message from n2",
  ]);
});
