import assert from "node:assert/strict";
import { CalmPeriod } from "@/engine/mod.ts";
import { ANSWERED_WITHIN_MS, createGet } from "@/exercises/raft-kv/cluster.ts";
import { everyCommandAnswered } from "@/exercises/raft-kv/monitors.ts";

const SENT_MS = 10_000;

function judgeAnswerAfter(delayMs: number) {
  const monitor = everyCommandAnswered({}, { nodes: ["n1"], deadNodes: [] });
  const calm = new CalmPeriod(1, 0, SENT_MS + 2 * ANSWERED_WITHIN_MS);
  const command = { id: "c1", client: "a", body: createGet("c1") };
  monitor.observe({ node: "n1", step: 2, timeMs: SENT_MS, calm }, { kind: "command", command });
  const reply = { kind: "reply", id: "c1", result: 0 };
  monitor.observe({ node: "n1", step: 3, timeMs: SENT_MS + delayMs, calm }, reply);
  return monitor.finish();
}

Deno.test("the store's answer counts until its deadline, and not later", () => {
  assert.equal(judgeAnswerAfter(ANSWERED_WITHIN_MS), undefined);
  assert.match(judgeAnswerAfter(ANSWERED_WITHIN_MS + 1).message, /got no answer within/);
});
