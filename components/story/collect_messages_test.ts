import assert from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { collectMessages } from "./collect_messages.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";

const SEND = { kind: "send", message: "n1>n2#1", to: "n2", payload: "hello" } as const;

const flightsOf = (...events: TraceEvent[]) =>
  collectMessages(createTestCounterexample(events).trace);

Deno.test("collectMessages() follows a message from its send to its arrival", () => {
  const [flight] = flightsOf(
    createTestEvent(1, { effects: [SEND] }),
    createTestEvent(2, {
      node: "n2",
      kind: "deliver",
      from: "n1",
      message: "n1>n2#1",
      causes: [1],
    }),
  );

  assert.deepEqual(flight, {
    name: "n1>n2#1",
    from: "n1",
    to: "n2",
    sentRow: 0,
    endRow: 1,
    fate: "delivered",
    payload: "hello",
  });
});

Deno.test("collectMessages() distinguishes lost messages from those in transit", () => {
  const flights = flightsOf(
    createTestEvent(1, { effects: [SEND, { ...SEND, message: "n1>n2#2" }] }),
    createTestEvent(2, { node: null, kind: "drop", from: "n1", message: "n1>n2#1", causes: [1] }),
  );

  assert.deepEqual(flights.map(({ name, fate, endRow }) => [name, fate, endRow]), [
    ["n1>n2#1", "lost", 1],
    ["n1>n2#2", "under way", undefined],
  ]);
});

Deno.test("collectMessages() draws a duplicate from the send of the original", () => {
  const flights = flightsOf(
    createTestEvent(1, { effects: [SEND] }),
    createTestEvent(2, {
      node: null,
      kind: "duplicate",
      from: "n1",
      message: "n1>n2#1",
      causes: [1],
    }),
    createTestEvent(3, { node: "n2", kind: "fire" }),
    createTestEvent(4, {
      node: "n2",
      kind: "deliver",
      from: "n1",
      message: "n1>n2#2",
      causes: [3, 1],
    }),
  );

  const copy = flights.find(({ name }) => name === "n1>n2#2");
  assert.deepEqual([copy?.sentRow, copy?.endRow], [0, 3]);
});

Deno.test("collectMessages() knows duplicates that are still in transit", () => {
  const flights = flightsOf(
    createTestEvent(1, { effects: [SEND, { ...SEND, message: "n1>n2#2" }] }),
    createTestEvent(2, {
      node: null,
      kind: "duplicate",
      from: "n1",
      message: "n1>n2#1",
      causes: [1],
    }),
    createTestEvent(3, {
      node: "n2",
      kind: "deliver",
      from: "n1",
      message: "n1>n2#1",
      causes: [1],
    }),
  );

  assert.deepEqual(flights.map(({ name, fate }) => [name, fate]), [
    ["n1>n2#1", "delivered"],
    ["n1>n2#2", "under way"],
    ["n1>n2#3", "under way"],
  ]);
});

Deno.test("collectMessages() draws messages from before the first event from the top", () => {
  const [flight] = flightsOf(
    createTestEvent(1, { node: "n2", kind: "deliver", from: "n1", message: "n1>n2#1", causes: [] }),
  );

  assert.equal(flight.sentRow, -1);
});

Deno.test("collectMessages() ignores messages that a crash kept from being sent", () => {
  assert.deepEqual(flightsOf(createTestEvent(1, { effects: [{ ...SEND, message: null }] })), []);
});
