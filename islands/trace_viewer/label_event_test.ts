import assert from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { formatOutput, labelEvent, labelNetworkEvent } from "./label_event.ts";
import { createTestEvent } from "@/explanations/story/create_test_events.ts";

const change = (path: string, after: unknown) => ({ path, before: null, after });
const label = (rest: Partial<TraceEvent>) => labelEvent(createTestEvent(1, rest));

Deno.test("labelEvent() describes the effect of a message, and not the message", () => {
  const changes = [change("term", 5), change("role", "follower"), change("votedFor", "n2")];

  assert.deepEqual(label({ kind: "deliver", changes }), ["votedFor: n2"]);
  assert.deepEqual(label({ kind: "deliver", payload: { type: "AppendEntries" } }), []);
});

Deno.test("labelEvent() describes a command by its body and result", () => {
  const update = { add: "milk", quantity: 1 };
  const payload = { id: "c1", client: "a", body: { update, to: ["n2"] } };
  const effects = [{ kind: "note", name: "shows", payload: { milk: 1 } }] as const;

  assert.deepEqual(label({ kind: "command", payload, effects }), [
    "add milk, quantity 1",
    "shows {milk: 1}",
  ]);
});

Deno.test("labelEvent() shows the result that a client gets, or else the command's id", () => {
  const reply = (payload: unknown) =>
    label({ kind: "deliver", effects: [{ kind: "reply", name: "c1", payload }] });

  assert.deepEqual(["added", null, "undefined"].flatMap(reply), [
    "answers “added”",
    "answers null",
    "answers command c1",
  ]);
});

Deno.test("labelEvent() omits what a scripted peer sends, since the arrow shows it", () => {
  const effects = [{ kind: "send", message: "n2>n1#1", to: "n1" }] as const;

  assert.deepEqual(label({ kind: "command", payload: { vote: true, termsAgo: 0 }, effects }), []);
});

Deno.test("labelEvent() names cut links and exceptions", () => {
  const payload = { from: ["n1"], to: ["n2", "n3"] };

  assert.deepEqual(label({ kind: "cut", node: null, payload }), ["cut: n1 → n2, n3"]);
  assert.deepEqual(label({ payload: "election", threw: "Error: no" }), [
    "timer “election”",
    "fails with Error: no",
  ]);
});

Deno.test("labelEvent() shows what a node saved before it crashed, and not its lost fields", () => {
  const save = (name: string, payload: unknown) => ({ kind: "save", name, payload }) as const;
  const crash = { kind: "deliver", torn: true, changes: [change("votedFor", "n1")] } as const;

  assert.deepEqual(label({ ...crash, effects: [save("votedFor", null)] }), [
    "saves votedFor: null,",
    "then crashes",
  ]);
  assert.deepEqual(
    label({ ...crash, effects: [{ ...save("log", []), kind: "write" }] }),
    ["writes log: [],", "then crashes"],
  );
});

Deno.test("labelEvent() shows what a crash inside a handler prevented", () => {
  const effects = [{ kind: "apply", name: "1", payload: { number: "A3", cents: 5 } }] as const;
  const prevented = [{ kind: "note", name: "done" }, { kind: "save", name: "charged" }] as const;

  assert.deepEqual(label({ kind: "deliver", torn: true, effects, prevented }), [
    "charges order A3,",
    "then crashes before save",
  ]);
});

Deno.test("labelEvent() says that a node crashed during its restart", () => {
  const crash = { kind: "restart", torn: true, prevented: [{ kind: "save", name: "b" }] } as const;

  assert.deepEqual(label(crash), ["restarts,", "then crashes before save"]);
  assert.deepEqual(label({ ...crash, effects: [{ kind: "save", name: "a", payload: 1 }] }), [
    "restarts, saves a: 1,",
    "then crashes before save",
  ]);
});

Deno.test("labelEvent() uses the name of the API for a participant's answer", () => {
  const note = { kind: "note", name: "can commit", payload: { id: "t1", isAble: true } } as const;

  assert.deepEqual(label({ kind: "deliver", effects: [note] }), ['canCommit("t1") returns true']);
});

Deno.test("labelEvent() names orders and lists, and has a line for each result", () => {
  const note = (name: string, payload: unknown) => ({ kind: "note", name, payload }) as const;
  const order = { shop: "n2", number: 1, cents: 500 };
  const effects = [
    note("charges", order),
    note("shows", { items: ["eggs", "milk"], updates: ["c1", "c2"] }),
  ];

  assert.deepEqual(label({ kind: "deliver", effects }), [
    "charges n2/1",
    "shows [eggs, milk]",
  ]);
});

Deno.test("labelEvent() names local events, commands without content and numbered timers", () => {
  const command = (body: unknown) =>
    label({ kind: "command", payload: { id: "c1", client: "a", body } });

  assert.deepEqual(command({ op: "work" }), ["local event"]);
  assert.deepEqual(command("line 3"), ["command “line 3”"]);
  assert.deepEqual(command({ id: "a", op: "put", key: "", value: 7 }), ['put "" 7 (id: a)']);
  assert.deepEqual(command({ id: "a", op: "get", shard: 0, key: "k" }), ["get k (id: a, shard 0)"]);
  assert.deepEqual(command(null), ["command c1"]);
  assert.deepEqual(label({ kind: "fire", payload: "0" }), ["timer"]);
});

Deno.test("labelNetworkEvent() says when faults really end, and says it once", () => {
  const event = (kind: TraceEvent["kind"], index: number) =>
    createTestEvent(index + 1, { kind, node: kind === "crash" ? "n1" : null });
  const labelsOf = (...kinds: TraceEvent["kind"][]) => {
    const events = kinds.map(event);
    return events.flatMap(({ kind }, row) =>
      kind === "settle" ? [labelNetworkEvent(events, row)] : []
    );
  };

  assert.deepEqual(labelsOf("crash", "settle", "settle"), [
    "no faults from here on",
    "still no faults",
  ]);
  assert.deepEqual(labelsOf("settle", "crash", "settle"), [
    "all links and nodes work again",
    "no faults from here on",
  ]);
});

Deno.test("labelEvent() shows null and undefined as such, but no data for a note without any", () => {
  const note = (name: string, payload: unknown) => ({ kind: "note", name, payload }) as const;
  const effects = [note("shows", null), note("shows", "undefined"), note("waits", "undefined")];

  assert.deepEqual(label({ kind: "deliver", effects }), ["shows null", "shows undefined", "waits"]);
});

Deno.test("formatOutput() counts a line that is repeated in a row", () => {
  assert.equal(formatOutput([["a"], ["a"], ["b"], ["a"]]), "a (2×); b; a");
});
