import assert from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { changesBetween, type Json, toJson } from "@/engine/world/to_json.ts";
import { formatSentence } from "../sentence.ts";
import { createTestCounterexample, createTestEvent } from "./create_test_events.ts";
import { tellStory } from "./tell_story.ts";

interface Options extends Partial<TraceEvent> {
  readonly hasStart?: boolean;
  readonly isNamed?: boolean;
}

/** Returns what the story says of a step in which the fields of n1 change. */
function tell(before: Json, after: Json, options: Options = {}): string {
  const { hasStart = true, isNamed = false, ...rest } = options;
  const changes = changesBetween(rest.kind === "restart" ? {} : before, after);
  const run = createTestCounterexample([createTestEvent(1, { payload: "t", changes, ...rest })], {
    culprit: Number(isNamed),
    ...hasStart && { start: [{ node: "n1", fields: before, timers: [], disk: [] }] },
  });
  const trace = { ...run.trace, hasLog: true as const };
  return formatSentence(tellStory({ ...run, trace }).tellStep(1).sentence)
    .replace(/^n1('s timer `t` fires(, and|:) it)? /, "");
}

Deno.test("a step without effects says what changes, by the shapes of the values", () => {
  assert.deepEqual([
    tell({ a: ["n1"] }, { a: ["n1", "n2"] }),
    tell({ a: [1, 2, 3] }, { a: [2, 3] }),
    tell({ a: { x: {}, y: {} } }, { a: {} }),
    tell({ a: { b: "Ana" } }, { a: { b: "Ben" } }),
    tell({ a: [[7, { n: 1 }]] }, { a: [[7, { n: 2 }]] }),
  ], [
    "adds `n2` to `a`",
    "removes `1` from `a`",
    "empties `a` of `x` and `y`",
    "changes `a.b`: `Ana` becomes `Ben`",
    "now has `a.7.n: 2`",
  ]);
});

Deno.test("a step with effects says what it removes, and if it is named, what it replaces", () => {
  const effects = [{ kind: "reply", name: "c1" }] as const;
  assert.match(tell({ a: [1] }, { a: [] }, { effects }), /, and removes `1` from `a`$/);
  assert.equal(tell({ a: 2 }, { a: 1 }, { effects }), "answers command c1");
  assert.match(tell({ a: 2 }, { a: 1 }, { effects, isNamed: true }), /`2` becomes `1`$/);
});

Deno.test("a step claims no loss of what its trace only leaves out", () => {
  const count = (length: number) => Array.from({ length }, (_, index) => index);
  const toMap = (length: number) => toJson({ a: new Map(count(length).map((n) => [`k${n}`, n])) });
  assert.equal(tell(toMap(70), toMap(71)), "now has `a.k70: 70`");
  assert.equal(tell(toJson({ a: count(70) }), toJson({ a: count(71) })), "now has `a: [71 items]`");
  assert.doesNotMatch(tell({ a: "Ana" }, { a: "…" }), /Ana/);
  assert.equal(tell({ a: "Ana" }, { a: "Ben" }, { hasStart: false }), 'now has `a: "Ben"`');
});

Deno.test("a log's entries are overwritten, dropped or lost", () => {
  const [x, y, z] = [..."xyz"].map((command, index) => ({ term: index + 1, command }));
  const payload = {
    type: "AppendEntries",
    term: 2,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [x, y],
  };
  const effects = [{ kind: "send", to: "n2", message: "n1>n2#1", payload }] as const;
  assert.match(
    tell({ log: [x, y] }, { log: [z] }, { effects }),
    /, overwrites `x`, and drops `y`$/,
  );
  assert.match(
    tell({ log: [x, y] }, { log: [x] }, { effects, kind: "restart" }),
    /^restarts, has lost `y`/,
  );
});
