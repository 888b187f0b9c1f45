import assert from "node:assert/strict";
import type { PendingEvent } from "@/engine/world/world.ts";
import { Simulation } from "../scene/simulation.ts";
import {
  createRaftClusterSetup,
  describeMissingMajority,
  listReachableServers,
  readLogEntries,
  styleRaftMessage,
} from "./raft_cluster.ts";

const nameOf = (payload: unknown) => styleRaftMessage({ payload } as PendingEvent).name;

Deno.test("styleRaftMessage() names an AppendEntries after its last entry", () => {
  const entries = [{ term: 1, command: "A" }, { term: 1, command: { id: "c1", body: "B" } }];

  assert.equal(nameOf({ type: "AppendEntries", entries }), "B");
  assert.equal(nameOf({ type: "AppendEntries", entries: [] }), "heartbeat");
  assert.equal(nameOf({ type: "AppendEntries", entries: [{ term: 1, command: null }] }), "–");
});

Deno.test("styleRaftMessage() accepts whatever a learner's program sends", () => {
  const odd = { toString: 1, valueOf: 1 };
  const payloads = [
    ...[null, undefined, 3, "x", [], {}, { type: odd }, { type: "AppendEntries" }],
    ...[null, 3, [null], [3], [{ command: odd }]]
      .map((entries) => ({ type: "AppendEntries", entries })),
  ];

  for (const payload of payloads) assert.doesNotThrow(() => nameOf(payload));
});

Deno.test("a cluster lacks a majority when half of its servers or more are down", () => {
  const simulation = new Simulation({
    ...createRaftClusterSetup(4),
    seed: 1,
    goals: [{ text: "" }],
    describe: () => "",
  });
  const { world } = simulation;
  assert.equal(describeMissingMajority(world), undefined);
  simulation.act({ kind: "crash", node: 1 });
  assert.equal(describeMissingMajority(world), undefined);
  assert.deepEqual(listReachableServers(world, 0), ["n3", "n4"]);
  simulation.act({ kind: "crash", node: 2 });
  assert.match(describeMissingMajority(world)!, /^n2 and n3 are down/);
  assert.match(describeMissingMajority(world, ["n2", "n3"])!, /^All servers are down/);
});

Deno.test("a log shows which entries its server knew to be committed before a crash", () => {
  const simulation = new Simulation({
    ...createRaftClusterSetup(3),
    seed: 1,
    goals: [{ text: "" }],
    describe: () => "",
    commandBody: () => "A",
  });
  const read = (field: "isCommitted" | "wasCommitted") =>
    readLogEntries(simulation.world, "n1").map((entry) => entry[field]);
  simulation.act({ kind: "fire", node: 0 });
  simulation.advanceTo(100);
  simulation.act({ kind: "command", node: 0 });
  simulation.advanceTo(200);
  simulation.act({ kind: "command", node: 0 });
  assert.deepEqual(read("isCommitted"), [true, false]);

  for (const kind of ["crash", "restart", "crash"] as const) {
    simulation.act({ kind, node: 0 });
    assert.deepEqual(read("wasCommitted"), [true, false], kind);
    assert.deepEqual(read("isCommitted"), [false, false], "it must hear it from a leader again");
  }

  simulation.seek(199);
  assert.deepEqual(read("wasCommitted"), [false]);
});
