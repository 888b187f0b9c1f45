// hidden: truthlab-hidden-7f3a
import assert from "node:assert/strict";
import type { Message } from "@/exercises/gossip-membership/api.ts";
import { FewRequests } from "@/exercises/gossip-membership/message_rules.ts";

Deno.test("a node may repeat its requests, but may not ask a fourth helper", () => {
  const rejectsAsking = (...helpers: string[]) => {
    const rule = new FewRequests({ id: "n1", start: { step: 0, timeMs: 0 }, opinions: new Map() });
    const send = (step: number, to: string, message: Message) =>
      rule.judge({ step, timeMs: 60 * step, overdueMs: -1, sends: [{ to, message }], changes: [] });
    send(0, "n2", { type: "ping", seq: 0, news: [] });
    return helpers.some((helper, index) =>
      send(index + 1, helper, { type: "ping-req", seq: 0, target: "n2", news: [] }) !== undefined
    );
  };

  assert.equal(rejectsAsking("n3", "n4", "n3", "n4"), false);
  assert.equal(rejectsAsking("n3", "n4", "n5", "n6"), true);
});
