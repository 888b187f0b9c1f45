import assert from "node:assert/strict";
import { createLabSetup, parseLabQuery } from "@/lib/raft_lab/lab.ts";
import { decodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { type SceneAction, Simulation } from "@/lib/scene/simulation.ts";
import { explainNoEffect } from "./use_lab_scene.ts";

/** n1 leads after 120 ms. */
const CLUSTER = createLabSetup(parseLabQuery(new URLSearchParams("preset=crash")));

function explainAfter(actions: string, action: SceneAction) {
  const simulation = new Simulation(CLUSTER);
  simulation.load(decodeActions(actions)!, 200);
  return explainNoEffect(simulation, action);
}

Deno.test("the lab explains why a leader cannot time out, and what a pause prevents", () => {
  assert.equal(
    explainAfter("", { kind: "fire", node: 0 }),
    "n1 leads, and has no election timer.",
  );
  assert.match(explainAfter("150p2", { kind: "fire", node: 1 })!, /^n2 is frozen/);
  assert.match(explainAfter("150p1", { kind: "command", node: 0 })!, /^n1 is frozen/);
});

Deno.test("the lab does not refuse actions that have an effect", () => {
  for (const kind of ["crash", "pause", "command"] as const) {
    assert.equal(explainAfter("", { kind, node: 0 }), undefined, kind);
  }
  assert.equal(explainAfter("", { kind: "fire", node: 1 }), undefined);
  assert.equal(explainAfter("150p1", { kind: "resume", node: 0 }), undefined);
  assert.equal(explainAfter("150x1", { kind: "restart", node: 0 }), undefined);
});

Deno.test("older links with such an action replay unchanged", () => {
  const simulation = new Simulation(CLUSTER);
  const sentMs = () => simulation.messages().map((message) => simulation.findStartMs(message));
  simulation.load(decodeActions("150t1")!, 150);

  // The leader's next timer is the one for heartbeats.
  assert.equal(simulation.actions.length, 1);
  assert.equal(sentMs().filter((atMs) => atMs === 150).length, 4);
});
