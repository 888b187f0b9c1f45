import assert from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { findScriptedPeers } from "./scripted_peers.ts";
import { createTestEvent } from "@/explanations/story/create_test_events.ts";

function command(node: string, body: unknown): TraceEvent {
  const payload = { id: "c1", client: "story", body };
  return {
    step: 1,
    timeMs: 0,
    node,
    kind: "command",
    payload,
    causes: [],
    effects: [],
    changes: [],
  };
}

Deno.test("findScriptedPeers() finds nodes that get instructions, and silent ones", () => {
  const events = [command("n1", { op: "put" }), command("n2", { to: "n1", message: {} })];
  const start = [
    { node: "n1", fields: { term: 0 }, timers: [] },
    { node: "n3", fields: { asked: [], repeated: [] }, timers: [] },
  ];

  assert.deepEqual([...findScriptedPeers(events, start)], ["n2", "n3"]);
});

Deno.test("findScriptedPeers() finds silent nodes of a shared run by their changes", () => {
  const asks = { ...createTestEvent(1, {}), changes: [{ path: "term", before: 0, after: 1 }] };
  const isAsked = createTestEvent(2, {
    node: "n2",
    changes: [{ path: "asked.0.term", before: null, after: 1 }],
  });

  assert.deepEqual([...findScriptedPeers([asks, isAsked], [])], ["n2"]);
});
