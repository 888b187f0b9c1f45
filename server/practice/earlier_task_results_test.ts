import assert from "node:assert/strict";
import type { BreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import type { State } from "@/server/site/state.ts";
import { BREAK_SOLUTIONS } from "./solutions.ts";
import { readEarlierTaskResults } from "./earlier_task_results.ts";

Deno.test("only tasks whose known run writes to the cluster mention the button Write", async () => {
  const state = { services: { taskRuns: { records: () => [] } } } as unknown as State;
  const hasWrites = async (name: BreakTaskName) =>
    (await readEarlierTaskResults(state, { name, ...BREAK_SOLUTIONS[name] })).hasWrites;

  assert.equal(await hasWrites("two-leaders-one-term"), false);
  assert.equal(await hasWrites("clocks-that-disagree"), false);
  assert.equal(await hasWrites("gap-in-log"), true);
  assert.equal(await hasWrites("messages-out-of-order"), true);
});
