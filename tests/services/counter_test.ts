import { assertFails, assertPasses, FAULTS, readProgram } from "./grade_service.ts";
import assert from "node:assert/strict";
import { type Edit, serviceSuite } from "@/engine/mod.ts";

const counter = serviceSuite({
  slug: "counter",
  node: "Counter",
  nodes: { min: 3, max: 5 },
  faults: FAULTS,
  promise: "one copy",
  answersWithinMs: 2000,
  commands: { add: { amount: { min: 1, max: 100 } }, read: {} },
  initial: 0,
  updates: { add: (count, { amount }) => [count + amount, "ok"] },
  reads: { read: (count) => count },
});

const ME = "const me = this.context.id;";
const RETRY = "if (this.waiting.size > 0) this.push();";
const MERGE = "this.merge(table);";
const COUNTS_SILENCE: readonly Edit[] = [
  ["table = {};", "table = {};\n silence = {};"],
  [
    RETRY,
    `if (this.waiting.size === 0) return;
  for (const peer of this.context.peers) this.silence[peer] = (this.silence[peer] ?? 0) + 1;
  this.push();`,
  ],
];

/** By what a program does: the check that it must fail, its points, and its edits. */
const WRONG: Record<string, [string, number, readonly Edit[]]> = {
  "does nothing": ["answered", 0, [[ME, `if (id) return; ${ME}`]]],
  "reads its own stale table": ["one-copy", 0, [[
    ME,
    `if (body.op === "read") return this.context.reply(id, sum(this.table)); ${ME}`,
  ]]],
  "retries after 10 seconds": ["answered", 80, [["RETRY_MS = 100", "RETRY_MS = 10_000"]]],
  "handles one command in 500 ms": ["answered", 80, [
    ["table = {};", "table = {};\n queue = [];"],
    [
      "onCommand({ id, body }) {",
      `onCommand(command) {
        if (this.queue.push(command) === 1) this.context.setTimer("next", 500);
      }
      begin({ id, body }) {`,
    ],
    [
      "onTimer() {",
      `onTimer(name) {
        if (name === "next") this.begin(this.queue.shift());
        if (name === "next" && this.queue.length > 0) this.context.setTimer("next", 500);`,
    ],
  ]],
  "restarts its send timer at each command": ["answered", 80, [[
    "votes: new Set() });\n    this.push();",
    'votes: new Set() });\n    this.context.setTimer("retry", 400);',
  ]]],
  "forgets to save": ["one-copy", 40, [['this.context.save("table", this.table);', ""]]],
  "stops after its first command": ["answered", 0, [[
    ME,
    `if (this.isBusy) return; this.isBusy = true; ${ME}`,
  ]]],
  "counts a peer twice after a partition": ["one-copy", 40, [...COUNTS_SILENCE, [
    MERGE,
    `if (this.silence[from] >= 10) {
      this.merge({ [from]: (this.table[from] ?? 0) + (table[from] ?? 0) });
    }
    this.silence[from] = 0; ${MERGE}`,
  ]]],
  "ignores a peer forever after a partition": ["answered", 80, [...COUNTS_SILENCE, [
    MERGE,
    `if (this.silence[from] >= 10) return; this.silence[from] = 0; ${MERGE}`,
  ]]],
};

for (const [does, [check, points, edits]] of Object.entries(WRONG)) {
  Deno.test(`a counter that ${does} fails ${check}, and gets ${points} points`, () => {
    assert.equal(assertFails(counter, readProgram("majority_counter", edits), check), points);
  });
}

Deno.test("counters that wait for a majority or for all nodes pass", () => {
  assertPasses(counter, readProgram("majority_counter"));
  assertPasses(
    counter,
    readProgram("majority_counter", [[
      "2 * (command.votes.size + 1) <=",
      "command.votes.size + 1 <",
    ]]),
  );
});
