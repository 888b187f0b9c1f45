import assert from "node:assert/strict";
import { suite } from "@/exercises/raft-persistence/examples.ts";
import { TYPESCRIPT } from "@/languages/typescript/language.ts";
import { createLabSetup, parseLabQuery } from "@/lib/raft_lab/lab.ts";
import { findLeader, readLogEntries } from "@/lib/raft_lab/raft_cluster.ts";
import { type SceneAction, Simulation } from "@/lib/scene/simulation.ts";
import { openTypeScript } from "@/sandbox/inner/create_guest.ts";
import type { ClusterRequest, RunAnswer } from "../run/protocol.ts";
import { RunClient, type RunWorker } from "../run/run_client.ts";
import { openRuntime } from "../run/runtime.ts";
import { type RunWorkerScope, serveRuns } from "../run/serve.ts";
import { Recording } from "./recording.ts";

const SOLUTION = await Deno.readTextFile("solutions/raft-persistence/solution.ts");

/** The real worker's code, without a worker. */
function startWorker(): RunWorker {
  const worker: RunWorker = {
    onmessage: null,
    onerror: null,
    postMessage: (data) => scope.onmessage!({ data } as MessageEvent<ClusterRequest>),
    terminate() {},
  };
  const scope: RunWorkerScope = {
    onmessage: null,
    postMessage: (data) =>
      worker.onmessage?.({ data: structuredClone(data) } as MessageEvent<RunAnswer>),
  };
  serveRuns(suite, openRuntime(TYPESCRIPT, openTypeScript), { scope });
  return worker;
}

async function setUp(source: string) {
  const setup = createLabSetup(parseLabQuery(new URLSearchParams("preset=crash&servers=3")));
  const client = new RunClient(startWorker);
  const recording = new Recording({ client, source, setup });
  await recording.record([], setup.startMs!);
  return { recording, setup, close: () => client.close() };
}

Deno.test("a recording goes on after a failure, and stops at its end", async () => {
  const setup = createLabSetup(parseLabQuery(new URLSearchParams()));
  const endings = [{ kind: "our fault", reason: "No network." }, { kind: "cluster", calls: [] }];
  const client = { cluster: () => Promise.resolve(endings.shift() as never) };
  const recording = new Recording({ client, source: "", setup, endMs: 500 });

  await recording.record([], 0);
  assert.equal(recording.failure, "No network.");
  await recording.record([], 0);
  const { failure, recordedUntilMs } = recording;
  assert.deepEqual([failure, recordedUntilMs, recording.mustExtendAt(500)], ["", 500, false]);
});

Deno.test("the page repeats a run of the learner's program, without the program", async () => {
  const { recording, setup, close } = await setUp(SOLUTION);
  const simulation = new Simulation({ ...setup, ...recording.setup });
  const act = async (action: SceneAction) => {
    recording.stopAt(simulation.nowMs);
    const actions = [...simulation.actions, { atMs: Math.floor(simulation.nowMs), action }];
    await recording.record(actions, simulation.nowMs);
    simulation.act(action);
  };

  await act({ kind: "command", node: findLeader(simulation.world)! });
  simulation.advanceTo(300);
  await act({ kind: "crash", node: findLeader(simulation.world)! });
  simulation.advanceTo(800);
  await act({ kind: "restart", node: 0 });
  await act({ kind: "command", node: findLeader(simulation.world)! });
  simulation.advanceTo(1_100);
  close();

  const { world } = simulation;
  assert.notEqual(findLeader(world), 0);
  for (const id of world.nodes) {
    const entries = readLogEntries(world, id).map(({ text, isCommitted }) => [text, isCommitted]);
    assert.deepEqual(entries, [["A", true], ["B", true]], id);
  }
  assert.deepEqual(world.violations.filter((each) => each !== undefined), []);
});

Deno.test("a recorded run stops where the recording ends", async () => {
  const { recording, setup, close } = await setUp(SOLUTION);
  const simulation = new Simulation({ ...setup, ...recording.setup });

  simulation.advanceTo(1_000_000);
  close();

  assert.equal(simulation.nowMs, recording.recordedUntilMs);
  assert.equal(recording.mustExtendAt(simulation.nowMs), true);
});

Deno.test("the lab shows an exception of the learner's program, with its line", async () => {
  const source = `export class RaftNode {
    onMessage() {}
    constructor(context: any) { context.setTimer("election", 100); }
    onTimer() { throw new Error("not yet"); }
  }`;
  const { recording, setup, close } = await setUp(source);

  const simulation = new Simulation({ ...setup, ...recording.setup });
  close();

  assert.match(simulation.caption, /^n1's onTimer threw at step \d+: Error: not yet \(line 4\)\.$/);
});

Deno.test("a program that cannot run gives a reason", async () => {
  for (
    const [source, reason] of [
      ["const a = ;", /^Line 1/],
      ["export class RaftNode { onStart() { for (;;) {} } }", /\w/],
    ] as const
  ) {
    const { recording, close } = await setUp(source);
    close();
    assert.match(recording.failure, reason);
  }
});
