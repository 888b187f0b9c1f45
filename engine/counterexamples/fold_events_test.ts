import { deepEqual, equal, ok } from "node:assert/strict";
import * as fc from "fast-check";
import type { TraceEvent } from "../types.ts";
import { foldEvents, type TraceRow } from "./fold_events.ts";

type Draft = Partial<TraceEvent>;

const ORDER: Draft = { kind: "command", payload: { body: { cents: 1 } } };
const RETRY: Draft = { kind: "fire", payload: "retry", effects: [{ kind: "send" }] };
const LOSS: Draft = { kind: "drop", node: null, message: "n2>n1#1" };
const POLL: Draft = { kind: "fire", node: "n1", payload: "poll" };
const CRASH: Draft = { kind: "crash" };

const repeat = (count: number, ...round: Draft[]) => Array(count).fill(round).flat();

/** Folds events that are 100 ms apart. The last one is the culprit. */
function fold(drafts: readonly Draft[], message?: string): TraceRow[] {
  const events = drafts.map((draft, index): TraceEvent => ({
    ...{ step: index + 1, timeMs: 100 * index, node: "n2", kind: "fire" },
    ...{ causes: [], effects: [], changes: [], ...draft },
  }));
  const trace = { version: 1, slug: "", seed: 1, nodes: ["n1", "n2"], events } as const;
  return foldEvents({ trace, culprit: events.length }, message);
}

const describeRows = (rows: readonly TraceRow[]) =>
  rows.map((row) => row.kind === "fold" ? `${row.title}: ${row.summary}` : row.step);

Deno.test("foldEvents() shows the first round of a loop, and folds the others", () => {
  const rows = fold([ORDER, ...repeat(50, RETRY, LOSS), CRASH]);

  deepEqual(describeRows(rows), [
    ...[1, 2, 3],
    "Steps 4 to 99: like steps 2 and 3, 48 more times, 48 messages lost, for 9.6 s",
    ...[100, 101, 102],
  ]);
});

Deno.test("foldEvents() leaves a short trace as it is", () => {
  equal(fold(repeat(30, RETRY)).length, 30);
  equal(fold(repeat(31, RETRY)).length, 3);
});

Deno.test("foldEvents() ignores values and numbers in names, but not types of messages", () => {
  const round = (number: number, type: string): Draft[] => [
    { kind: "fire", payload: `retry ${number}` },
    { kind: "deliver", message: `n1>n2#${number}`, payload: { type, number } },
  ];
  const drafts = Array.from({ length: 40 }, (_, index) => round(index, index === 20 ? "b" : "a"));

  const rows = describeRows(fold(drafts.flat()));

  deepEqual(rows.filter(Number.isInteger), [1, 2, 41, 42, 80]);
});

Deno.test("foldEvents() shows the round in which a node starts to act differently", () => {
  const rows = fold([...repeat(20, RETRY), ...repeat(20, { ...RETRY, effects: [] })]);

  deepEqual(describeRows(rows).filter(Number.isInteger), [1, 21, 40]);
});

Deno.test("foldEvents() folds a wait without a fixed order, and counts its lost messages", () => {
  const wait = [3, 1, 4, 1, 5, 9, 2, 6].flatMap((count) => [RETRY, LOSS, ...repeat(count, POLL)]);

  deepEqual(describeRows(fold([...wait, CRASH])), [
    ...[1, 2, 3],
    "Steps 4 to 40: more like those above, 6 messages lost, for 3.7 s",
    ...[41, 42],
    "Steps 43 to 47: like step 42, 5 more times, for 500 ms",
    48,
  ]);
});

/** Returns a command and its request, at nodes that no other call uses. */
const serve = (client: number): Draft[] => [
  { ...ORDER, node: `n${client}` },
  { kind: "deliver", message: `n${client}>n1#1`, payload: { type: "request" } },
];
const serveAll = (from: number, count: number) =>
  Array.from({ length: count }, (_, index) => serve(from + index)).flat();

Deno.test("foldEvents() folds the longest stretches of the same work at other nodes", () => {
  const rows = fold([...serveAll(1, 4), CRASH, ...serveAll(5, 20)], "It began at step 12.");

  deepEqual(describeRows(rows), [
    ...[1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12],
    "Steps 13 to 45: more like those above, 16 commands, for 3.3 s",
    ...[46, 47, 48, 49],
  ]);
});

Deno.test("foldEvents() shows a message that arrives long after it was sent", () => {
  const exchange = (number: number): Draft[] => [
    { kind: "fire", node: "n1", effects: [{ kind: "send", message: `n1>n2#${number}` }] },
    { kind: "deliver", from: "n1", message: `n1>n2#${number}` },
  ];
  const [send, late, ...others] = Array.from({ length: 40 }, (_, index) => exchange(index)).flat();

  const rows = describeRows(fold([send, ...others.toSpliced(50, 0, late)]));

  ok(rows.includes(52) && !rows.includes(49));
});

Deno.test("foldEvents() leaves a long run of different events long", () => {
  const types = [..."abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMN"];

  equal(fold(types.map((type) => ({ kind: "deliver", payload: { type } }))).length, 40);
});

Deno.test("foldEvents() keeps every event, and folds no named step and no crash", async () => {
  const round = fc.array(fc.constantFrom(ORDER, RETRY, LOSS, POLL, CRASH, { ...POLL, torn: true }));
  const loops = fc.array(fc.tuple(fc.nat(30), round), { minLength: 1 });
  await fc.assert(fc.property(loops, fc.nat(100), (loops, namedStep) => {
    const drafts = loops.flatMap(([count, round]) => repeat(count, ...round));

    const rows = fold(drafts, `n2 answered at step ${namedStep}.`);

    const steps = rows.flatMap((row) => row.kind === "fold" ? row.events : [row]);
    deepEqual(steps.map(({ step }) => step), drafts.map((_, index) => index + 1));
    for (const { events } of rows.filter((row) => row.kind === "fold")) {
      ok(events.every(({ step }) => step !== namedStep && step !== drafts.length));
      ok(events.every(({ kind, torn }) => kind !== "crash" && !torn));
    }
  }));
});
