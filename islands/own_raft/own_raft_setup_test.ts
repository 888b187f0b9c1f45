import assert from "node:assert/strict";
import { TYPESCRIPT } from "@/languages/typescript/language.ts";
import { findLeader } from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { type SceneAction, Simulation } from "@/lib/scene/simulation.ts";
import { openTypeScript } from "@/sandbox/inner/create_guest.ts";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { readSolutions } from "@/server/submissions/solutions/read_solutions.ts";
import { Recording } from "../raft_lab/recording.ts";
import type { RunClient } from "../run/run_client.ts";
import { openRuntime } from "../run/runtime.ts";
import { runCluster } from "../run/serve_cluster.ts";
import { createOwnRaftSetup, IDLE_SETUP, RAFT_EXERCISE, RUN_MS_MAX } from "./own_raft_setup.ts";

const { solution, variants } = (await readSolutions(RAFT_EXERCISE))!;
const runtime = openRuntime(TYPESCRIPT, openTypeScript);
const client: Pick<RunClient, "cluster"> = {
  cluster: (source, run) =>
    Promise.resolve(runCluster(runtime, { kind: "cluster", id: 1, source, run })),
};

async function start(source: string) {
  const recording = new Recording({ client, source, setup: IDLE_SETUP });
  await recording.record([], 0);
  const simulation = new Simulation(createOwnRaftSetup(recording));
  /** Acts, and plays as much of what follows as the recording has. */
  const act = async (action: SceneAction) => {
    const { actions, nowMs } = simulation;
    await recording.record([...actions, { atMs: nowMs, action }], nowMs);
    simulation.act(action);
    simulation.advanceTo(Infinity);
  };
  return { recording, simulation, act };
}

Deno.test("every right program reaches each goal in turn, wherever it keeps its state", async (t) => {
  for (const { name, source } of [solution, ...variants]) {
    await t.step(name, async () => {
      const { simulation, act } = await start(source);
      const { world } = simulation;
      const readTerm = (node: number) => readRaftState(world, world.nodes[node])!.term;
      assert.match(simulation.caption, /^There is no leader yet/);

      simulation.advanceTo(Infinity);
      assert.match(simulation.goal.text, /Now crash it/);
      const oldLeader = findLeader(world)!;
      const oldTerm = readTerm(oldLeader);

      await act({ kind: "crash", node: oldLeader });
      assert.match(simulation.goal.text, /has replaced it/);
      assert.ok(readTerm(findLeader(world)!) > oldTerm);
      assert.ok(simulation.captions.some(({ text }) => /asks the others/.test(text)));

      await act({ kind: "restart", node: oldLeader });
      assert.match(simulation.goal.text, /^All five agree/);
      assert.equal(readRaftState(world, world.nodes[oldLeader])!.role, "follower");
    });
  }
});

Deno.test("a program that elects nobody reaches no goal", async () => {
  const { simulation } = await start(
    "export class RaftNode { onStart() {} onMessage() {} onTimer() {} }",
  );

  simulation.advanceTo(Infinity);

  assert.equal(simulation.goalIndex, 0);
});

Deno.test("a winner that is unseated before its first heartbeat does not count", async () => {
  // Voters do not restart their timers, so one of them fires just after the first election.
  const source = applyEdits(solution.source, [
    ["ELECTION_MS + ELECTION_MS * this", "150 + 300 * this"],
    ["      this.save();\n      this.waitForLeader();\n", "      this.save();\n"],
  ]);
  const { simulation } = await start(source);
  const winners = new Set<number | undefined>();

  while (simulation.goalIndex === 0 && simulation.nowMs < 1_000) {
    simulation.advanceTo(simulation.nowMs + 1);
    winners.add(findLeader(simulation.world));
  }

  winners.delete(undefined);
  assert.equal(winners.size, 2);
  assert.equal(findLeader(simulation.world), [...winners][1]);
});

Deno.test("a leader that is crashed the moment it wins counts as crashed", async () => {
  const { simulation, act } = await start(solution.source);
  while (findLeader(simulation.world) === undefined && simulation.nowMs < 1_000) {
    simulation.advanceTo(simulation.nowMs + 1);
  }

  await act({ kind: "crash", node: findLeader(simulation.world)! });

  assert.match(simulation.goal.text, /has replaced it/);
});

Deno.test("a run ends at its limit, however much has been recorded", async () => {
  const { recording, simulation } = await start(solution.source);
  await recording.record([], RUN_MS_MAX);

  simulation.advanceTo(Infinity);

  assert.equal(recording.failure, "");
  assert.equal(simulation.nowMs, RUN_MS_MAX);
});
