/** Models that remember the order of updates are the hardest for a checker. None may run out. */
import { assertFails, assertPasses, FAULTS, grade, readProgram } from "./grade_service.ts";
import assert from "node:assert/strict";
import { type Edit, serviceSuite } from "@/engine/mod.ts";

const CLUSTER = {
  slug: "list",
  node: "Service",
  nodes: { min: 2, max: 5 },
  faults: FAULTS,
  promise: "one copy",
  answersWithinMs: 1000,
} as const;
const item = { stem: "job", isUnique: true };

const queue = serviceSuite({
  ...CLUSTER,
  commands: { put: { item }, take: {} },
  initial: [],
  updates: {
    put: (items: string[], { item }) => [[...items, item], "ok"],
    // It changes its argument, and answers undefined if the queue is empty.
    take: (items) => [items, items.shift()],
  },
});

const log = serviceSuite({
  ...CLUSTER,
  commands: { put: { item }, list: {} },
  initial: [],
  updates: { put: (items: string[], { item }) => [[...items, item]] },
  reads: { list: (items) => items },
});

function createList(edits: readonly Edit[] = [], taken = "items.shift() ?? null"): string {
  return `${readProgram("one_owner", edits)}
    const INITIAL = [];
    function run([...items], { op, item }) {
      if (op === "put") return [[...items, item], "ok"];
      return [items, op === "list" ? items : ${taken}];
    }`;
}

Deno.test("a right queue and a right log pass", () => {
  assertPasses(queue, createList());
  assertPasses(
    log,
    createList([[
      "if (!(command.id in disk.answers)) {",
      `if (command.body.op === "list") disk.answers[command.id] = disk.state;
    else if (!(command.id in disk.answers)) {`,
    ]]),
  );
});

Deno.test("a queue fails if it is a stack, or answers for an empty queue", () => {
  assertFails(queue, createList([], "items.pop() ?? null"), "one-copy");
  assertFails(queue, createList([], 'items.shift() ?? ""'), "one-copy");
});

Deno.test("a queue fails if it remembers only its last 200 commands", () => {
  const save = 'this.context.save("disk", disk);';
  const forget = "delete disk.answers[Object.keys(disk.answers).at(-201)];";

  // Its story is as long as the table, so `assertFails` would object.
  assert.equal(grade(queue, createList([[save, forget + save]])).score, 40);
});

Deno.test("a queue fails if it runs a retry again, or saves only after it has answered", () => {
  const save = 'this.context.save("disk", disk);';
  const send = "answer: disk.answers[command.id] });";

  assertFails(queue, createList([["!(command.id in disk.answers)", "true"]]), "one-copy");
  assertFails(queue, createList([[save, ""], [send, send + save]]), "one-copy");
});
