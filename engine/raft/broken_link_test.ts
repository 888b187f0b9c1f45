import { equal, match } from "node:assert/strict";
import { withCalmPeriods } from "@/tests/support/with_calm_periods.ts";
import type { Data, NodeId } from "../types.ts";
import { withBrokenLink } from "./broken_link.ts";

const HEARTBEAT = { type: "AppendEntries", term: 1, prevLogTerm: 1, entries: [] };

/** Explains a stall in which n1 sends AppendEntries with these values of `prevLogIndex` to n2. */
function explain(indices: readonly number[], answers: readonly boolean[]): string | undefined {
  const awaited = { what: "apply it", name: "apply", nodes: ["n2"], sinceStep: 0 };
  const stall = withBrokenLink({ message: "", steps: [], nodes: ["n1", "n2"], awaited }, "");
  const finder = withCalmPeriods(stall.investigate!(stall));
  let step = 0;
  const transmit = (from: NodeId, to: NodeId, message: Data) => {
    finder.observe({ node: from, step: ++step, timeMs: 0 }, { kind: "send", to, message });
    finder.observe({ node: to, step: ++step, timeMs: 0 }, { kind: "deliver", from, message });
  };
  for (const [place, prevLogIndex] of indices.entries()) {
    transmit("n1", "n2", { ...HEARTBEAT, prevLogIndex });
    const success = answers[place];
    if (success !== undefined) {
      transmit("n2", "n1", { type: "AppendEntriesReply", term: 1, success });
    }
  }
  return finder.finish()?.message;
}

Deno.test("withBrokenLink() blames a leader only if it keeps retrying where it was refused", () => {
  match(explain([3, 3, 3], [false]) ?? "", /after entry 3, but none of its next 2 tries/);
  equal(explain([3, 3, 2], [false]), undefined, "the leader went back");
  equal(explain([3, 3], [false]), undefined, "the leader retried only once");
  equal(explain([3, 3, 3, 3], [true, false]), undefined, "the follower had accepted that entry");
});
