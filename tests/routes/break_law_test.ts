/** Plays runs as a task's page does, and checks that the server saves exactly those that it calls won. */
import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Recording } from "@/islands/raft_lab/recording.ts";
import type { BreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { createDailyLabState, createLabSetup, createTaskLabState } from "@/lib/raft_lab/lab.ts";
import {
  DAILY_RUN_END_MS,
  findTaskOutcome,
  type TaskOutcome,
} from "@/lib/raft_lab/task_outcome.ts";
import { decodeActions, encodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { formatUtcDate, loadDailyTask } from "@/server/practice/daily_task.ts";
import { BREAK_SOLUTIONS } from "@/server/practice/solutions.ts";
import { playAtRandom } from "@/tests/support/play_at_random.ts";
import { type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

function post(site: FakeSite, path: string, body: object): Promise<Response> {
  const headers = { "content-type": "application/json" };
  return site.post(`/api/break/${path}`, { headers, body: JSON.stringify(body) });
}

function playToEnd(simulation: Simulation): TaskOutcome {
  while (findTaskOutcome(simulation).kind === "open") {
    simulation.advanceTo(simulation.nowMs + 333.3);
  }
  return findTaskOutcome(simulation);
}

/** Compares the page's verdict on a run with the server's. */
async function judge(
  site: FakeSite,
  task: string,
  simulation: Simulation,
): Promise<TaskOutcome["kind"]> {
  const { kind, actions } = playToEnd(simulation);
  const run = encodeActions(actions);
  const response = await post(site, task, { actions: run });
  const expected = kind === "won" ? [200, actions.length] : [422, undefined];
  assert.deepEqual([response.status, (await response.json()).steps], expected, `${task}: ${run}`);
  return kind;
}

function startTask(task: string, run: string): Simulation {
  const simulation = new Simulation(createLabSetup(createTaskLabState(task as BreakTaskName)));
  simulation.load(decodeActions(run)!, 0);
  return simulation;
}

Deno.test("all 24 winning openings of the first game are saved", () =>
  withFakeSite(async (site) => {
    const [task, cuts] = ["two-leaders-of-four", ["0c12", "0c13", "0c14", "0c23", "0c24", "0c34"]];
    const wins = Array.from(
      { length: 2 ** cuts.length },
      (_, bits) => startTask(task, cuts.filter((_, bit) => bits >> bit & 1).join(".")),
    )
      .filter((simulation) => playToEnd(simulation).kind === "won");

    assert.equal(wins.length, 24);
    for (const simulation of wins) await judge(site, task, simulation);
  }));

Deno.test("the page and the server agree on random runs of every task", async () => {
  const kinds = new Set<string>();
  for (const [task, { run }] of Object.entries(BREAK_SOLUTIONS)) {
    await withFakeSite(async (site) => {
      const random = new Random(1, task);
      for (const moveCount of [3, 12, 65]) {
        const simulation = startTask(task, run);
        playAtRandom(simulation, random, moveCount);
        kinds.add(await judge(site, task, simulation));
      }
    });
  }
  assert.deepEqual([...kinds].sort(), ["too long", "won"]);
});

Deno.test("a win stays a win when the learner plays on past the limits", () => {
  const simulation = startTask("two-leaders-of-four", "0c14.0c34");
  simulation.advanceTo(2_000);
  simulation.seek(simulation.goalTimes[0]);
  for (let count = 0; count < 70; count++) simulation.act({ kind: "command", node: 0 });
  simulation.advanceTo(12_000);

  const { kind, actions } = findTaskOutcome(simulation);
  assert.deepEqual([kind, encodeActions(actions)], ["won", "0c14.0c34"]);
});

Deno.test("the page's recording of a day's task agrees with the server, up to its end", async () => {
  for (let age = 0; age < 2; age++) {
    const task = await loadDailyTask(formatUtcDate(Date.now() - age * 86_400_000));
    const name = `day/${task.date}`;
    await withFakeSite(async (site) => {
      const setup = createLabSetup(createDailyLabState(task));
      const cluster = async (_source, { actions, untilMs }) => {
        const response = await post(site, `${name}/calls`, {
          actions: encodeActions(actions),
          untilMs,
        });
        return { kind: "cluster", calls: (await response.json()).calls } as const;
      };
      const recording = new Recording({
        client: { cluster },
        source: "",
        setup,
        endMs: DAILY_RUN_END_MS,
      });
      const stranger = new Simulation(setup);
      playAtRandom(stranger, new Random(age, "day"), 20);
      for (const actions of [decodeActions(task.run)!, stranger.actions]) {
        await recording.record(actions, DAILY_RUN_END_MS);
        const simulation = new Simulation({ ...setup, ...recording.setup });
        simulation.load(actions, 0);
        await judge(site, name, simulation);
        assert.equal(simulation.world.exception, undefined);
      }
    });
  }
});
