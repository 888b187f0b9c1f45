import assert from "node:assert/strict";
import { createLabSetup, createTaskLabState } from "@/lib/raft_lab/lab.ts";
import { decodeActions, encodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { listIsolationActions } from "./isolate_server.ts";

/** Returns the actions of a click on n2, in a cluster of four. */
function clickAfter(actions: string): string {
  const simulation = new Simulation(createLabSetup(createTaskLabState("two-leaders-of-four")));
  simulation.load(decodeActions(actions)!, 0);
  return encodeActions(
    listIsolationActions(simulation.world, 1).map((action) => ({ atMs: 0, action })),
  );
}

Deno.test("isolating a server is one step for each link that is not cut yet", () => {
  assert.equal(clickAfter(""), "0c12.0c23.0c24");
  assert.equal(clickAfter("0c23"), "0c12.0c24");
});

Deno.test("reconnecting a server leaves other isolated servers alone, unless all are", () => {
  assert.equal(clickAfter("0c12.0c23.0c24"), "0h12.0h23.0h24");
  assert.equal(clickAfter("0c12.0c23.0c24.0c13.0c14"), "0h23.0h24");
  assert.equal(clickAfter("0c12.0c23.0c24.0c13.0c14.0c34"), "0h12.0h23.0h24");
});
