import assert from "node:assert/strict";
import type { Node } from "@/engine/types.ts";
import { createRaftClusterSetup, findLeader } from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import CalmElection from "./CalmElection.tsx";
import { TurnTakingNode } from "./calm_election.ts";

/** Time by which the first leader is elected. */
const ELECTED_MS = 250;
const HEARTBEAT_MS = 50;

Deno.test("whenever the leader crashes, the first server to ask for votes wins", () => {
  for (let crashMs = ELECTED_MS; crashMs < ELECTED_MS + 2 * HEARTBEAT_MS; crashMs++) {
    const simulation = new Simulation({
      ...createRaftClusterSetup(3),
      spawn: (context) => new TurnTakingNode(context) as Node,
      seed: crashMs,
      startMs: crashMs,
      goals: [{ text: "" }],
      describe: () => "",
    });
    const { world } = simulation;
    const listCandidates = () =>
      world.nodes.filter((id) => readRaftState(world, id)?.role === "candidate");
    simulation.act({ kind: "crash", node: findLeader(world)! });

    let candidates: string[] = [];
    while (findLeader(world) === undefined) {
      simulation.advanceTo(simulation.nowMs + 1);
      candidates = [...new Set([...candidates, ...listCandidates()])];
    }

    assert.deepEqual(candidates, [world.nodes[findLeader(world)!]], `crash at ${crashMs} ms`);
  }
});

Deno.test("only a crash of the leader leads to a new election", () => {
  const figure = new FigurePlayer(CalmElection);
  figure.reachGoal("Crash the leader");
  figure.press(/^n3: follower/);
  assert.match(figure.caption, /^n3 is down, but .* not the leader/);
  figure.press(/^n3: down/, "leader in term 1");
  figure.reachGoal("Done: A new leader", /^n[23] is the leader in term 2/);
});
