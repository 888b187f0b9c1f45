import assert from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { toJson } from "@/engine/world/to_json.ts";
import { createTestEvent } from "@/explanations/story/create_test_events.ts";
import { findLog, isApplied, type LogField } from "./find_log.ts";

type Fields = Record<string, unknown>;
type Step = [event: Partial<TraceEvent>, fields: Fields];

const [a, b, c] = ["a", "b", "c"].map((command) => ({ term: 1, command }));

/** A leader sends entries, and the node applies some of them. */
function append(prevLogIndex: number, entries: object[], applied: Record<number, string> = {}) {
  const effects = Object.entries(applied).map(([name, payload]) => ({
    kind: "apply" as const,
    name,
    payload,
  }));
  return { kind: "deliver" as const, payload: toJson({ term: 1, prevLogIndex, entries }), effects };
}

function install(lastIncludedIndex: number) {
  return { kind: "deliver" as const, payload: { term: 1, lastIncludedIndex } };
}

function find(start: Fields, steps: Step[], hasLog: true | undefined): LogField | undefined {
  const events = steps.map(([event], place) => createTestEvent(place + 1, event));
  const history = [start, ...steps.map(([, fields]) => fields)]
    .map((fields) => ({ fields: Object(toJson(fields)), isRunning: true }));
  return findLog({ hasLog, events }, [history]);
}

/** Returns the snapshot's index and the entries after the last step: "1 | 2:b 3:c". */
function show(start: Fields, ...steps: Step[]): string | undefined {
  const log = find(start, steps, true)?.read({ fields: Object(toJson(steps.at(-1)![1])) });
  return log &&
    [log.snapshotIndex, "|", ...log.entries.map(({ index, label }) => `${index}:${label}`)].join(
      " ",
    );
}

const SHAPES: Record<string, (offset: number, entries: typeof a[]) => Fields> = {
  "a list": (base, list) => ({ base, list }),
  "the index of the first entry": (base, list) => ({ first: base + 1, list }),
  "a snapshot that begins as null": (base, list) => ({ last: base ? { base } : null, list }),
  "a helper with private fields": (base, list) => ({ "#store": { "#base": base, "#list": list } }),
  "tuples": (base, list) => ({ last: [base, 1], list: list.map(Object.values) }),
  "a placeholder": (base, list) => ({ base, list: [null, ...list] }),
  "a placeholder with the snapshot's index": (base, list) => ({
    list: [{ term: Math.sign(base), command: null }, ...list]
      .map(({ term, command }, place) => ({ at: base + place, epoch: term, job: command })),
  }),
  "a Map": (base, list) => ({
    base,
    map: new Map(list.map((entry, place) => [base + place + 1, entry])),
  }),
  "an object that counts from 0": (base, list) => ({
    base,
    map: Object.fromEntries(list.map((entry, place) => [base + place, entry])),
  }),
};

for (const [name, shape] of Object.entries(SHAPES)) {
  Deno.test(`findLog() numbers a log with ${name}`, () => {
    const start = shape(0, []);
    const first: Step = [append(0, [a, b]), shape(0, [a, b])];
    const installed: Step = [install(5), shape(5, [])];

    assert.equal(show(start, first), "0 | 1:a 2:b");
    assert.equal(show(start, first, [append(2, [c], { 1: "a" }), shape(1, [b, c])]), "1 | 2:b 3:c");
    assert.equal(show(start, first, installed), "5 |");
    assert.equal(show(start, installed, [append(5, [c]), shape(5, [c])]), "5 | 6:c");
  });
}

Deno.test("findLog() finds nothing unless the exercise declares a log", () => {
  assert.equal(find({ log: [] }, [[append(0, [a]), { log: [a] }]], undefined), undefined);
});

Deno.test("findLog() numbers the last entries of a long log", () => {
  const log = Array.from({ length: 70 }, (_, place) => ({ term: 1, command: `x${place + 1}` }));

  assert.match(show({ log: [] }, [append(0, log), { log }])!, /^0 \| 7:x7 .* 70:x70$/);
});

Deno.test("findLog() tells a term from a command that is a number", () => {
  const log = [{ term: 1, command: 1 }, { term: 1, command: 2 }];

  assert.equal(show({ log: [] }, [append(0, log), { log }]), "0 | 1:1 2:2");
});

Deno.test("findLog() shows where a wrong program has really put an entry", () => {
  const start = { log: [], commit: 0 };
  const first: Step = [append(0, [a]), { log: [a], commit: 0 }];

  assert.equal(show(start, [append(3, [c]), { log: [c], commit: 3 }]), "0 | 1:c");
  assert.equal(
    show(start, first, [append(1, [b], { 1: "b" }), { log: [b], commit: 1 }]),
    "0 | 1:b",
  );
});

Deno.test("findLog() gives no numbering if it is unsure", () => {
  const start = { log: [], one: 0, other: 0 };
  const both: Step = [append(0, [a, b], { 1: "a" }), { ...start, log: [a, b] }];

  assert.equal(
    show(start, [append(0, [a]), { log: [a] }], [append(1, [b]), { log: [b, a] }]),
    undefined,
  );
  assert.equal(show(start, [append(0, [a, b]), { log: [b, a] }]), undefined);
  assert.equal(show(start, both, [{}, { ...start, log: [b] }]), undefined);
  assert.equal(
    show(start, [install(5), start], [append(5, [c]), { ...start, log: [c] }]),
    undefined,
  );
  assert.equal(
    show(start, both, [install(4), both[1]], [install(5), { log: [], one: 4, other: 5 }]),
    undefined,
  );
});

Deno.test("a log on the disk has no numbering without its offset", () => {
  const log = find({ base: 0, list: [] }, [
    [install(5), { base: 5, list: [] }],
    [append(5, [c]), {
      base: 5,
      list: [c],
    }],
  ], true)!;

  assert.equal(log.read({ fields: { list: [c] } }), undefined);
});

Deno.test("isApplied() needs the entry's command, or its body, at the entry's index", () => {
  const command = { id: "c1", client: "Ana", body: "a" };
  const entry = { index: 1, key: "0", value: a, command, label: "a" };
  const isAppliedBy = (index: number, applied: unknown) =>
    isApplied(entry, { applied: new Map([[index, applied]]) });

  assert.ok(isAppliedBy(1, command) && isAppliedBy(1, "a"));
  assert.ok(
    !isAppliedBy(2, "a") && !isAppliedBy(1, "b") && !isAppliedBy(1, { ...command, id: "c2" }),
  );
});

Deno.test("findLog() survives the data of a forged link", () => {
  const deep = Array.from({ length: 50_000 }).reduce((inner) => [inner], []);
  const values = [null, "…", 1e300, deep, { term: 1, command: deep }, [deep, a], {
    toString: 1,
    valueOf: 1,
  }];
  for (const value of values) {
    const fields = {
      log: ["… 99999999999999999999 more", value, a],
      other: [a, { term: value, command: value }],
      value,
    };
    const payload = { term: value, prevLogIndex: 0, entries: [a, value], lastIncludedIndex: value };
    const events = [
      createTestEvent(1, {
        kind: "deliver",
        payload,
        effects: [{ kind: "apply", name: "1e9", payload: value }],
      }),
    ];

    findLog({ hasLog: true, events }, [[{}, fields].map((fields) => ({ fields, isRunning: true }))])
      ?.read({ fields });
  }
});

Deno.test("a compaction keeps the indices, even if the program then sends an entry at a wrong one", () => {
  const send = {
    kind: "send" as const,
    payload: toJson({ term: 1, prevLogIndex: 0, entries: [c] }),
  };
  const applies = append(0, [], { 1: "a", 2: "b" }).effects;
  const compacted = { list: [c], gone: 2 };
  const log = find({ list: [], gone: 0 }, [
    [append(0, [a, b, c]), { list: [a, b, c], gone: 0 }],
    [{ kind: "fire", effects: applies }, compacted],
    [{ kind: "fire", effects: [send] }, compacted],
  ], true);

  assert.deepEqual(log?.read({ fields: compacted })?.entries.map(({ index }) => index), [3]);
});

Deno.test("findLog() finds the offset of a node that crashes inside the handler that compacts", () => {
  const committing = append(1, [b], { 1: "a", 2: "b" });
  const start = { base: 0, log: [] };
  const filled: Step = [append(0, [a]), { base: 0, log: [a] }];
  const compacted = { base: 2, log: [] };
  const crashed: Step = [{ ...committing, effects: [], prevented: committing.effects }, compacted];
  const restarted: Step = [{ kind: "restart" }, { base: 0, log: [a] }];

  assert.equal(show(start, filled, crashed, restarted, [committing, compacted]), "2 |");
});
