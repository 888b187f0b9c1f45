/** Plays the solution of each game, in time and too late. */
import assert from "node:assert/strict";
import {
  findMissedMoment,
  type MissedMoment,
  PATIENCE_MS,
} from "@/islands/figures/kit/scene/find_missed_moment.ts";
import type { BreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { createLabSetup, createTaskLabState } from "@/lib/raft_lab/lab.ts";
import { decodeActions, encodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { Simulation, type TimedAction } from "@/lib/scene/simulation.ts";
import { BREAK_SOLUTIONS } from "./solutions.ts";

function play(task: string, actions: readonly TimedAction[], waitMs = 3_000): Simulation {
  const simulation = new Simulation(createLabSetup(createTaskLabState(task as BreakTaskName)));
  simulation.load(actions, actions.at(-1)!.atMs + waitMs);
  return simulation;
}

function findMiss(task: string, actions: readonly TimedAction[]): MissedMoment | undefined {
  const search = findMissedMoment(play(task, actions, PATIENCE_MS));
  let result = search.next();
  while (!result.done) result = search.next();
  return result.value;
}

/** Delays the last one, two or three actions. Some of these plays still win. */
function listSlowerPlays(actions: readonly TimedAction[]): TimedAction[][] {
  return [1, 2, 3].slice(0, actions.length).flatMap((count) =>
    [10, 120].map((delayMs) => [
      ...actions.slice(0, -count),
      ...actions.slice(-count).map(({ action, atMs }) => ({ action, atMs: atMs + delayMs })),
    ])
  );
}

Deno.test("no winning play is called too late, and a miss can be won after going back", () => {
  const tasksWithMiss = new Set<string>();
  for (const [task, { run }] of Object.entries(BREAK_SOLUTIONS)) {
    const solution = decodeActions(run)!;
    for (const actions of [solution, ...listSlowerPlays(solution)]) {
      const missed = findMiss(task, actions);
      if (missed === undefined) continue;
      tasksWithMiss.add(task);
      assert.ok(!play(task, actions).isDone, `${task} is won by ${encodeActions(actions)}`);
      assert.ok(play(task, [...missed.kept, ...missed.moved]).isDone, task);
    }
    for (let count = 1; count < solution.length; count++) {
      const pauseMs = solution[count].atMs - solution[count - 1].atMs;
      if (pauseMs >= PATIENCE_MS) assert.equal(findMiss(task, solution.slice(0, count)), undefined);
    }
  }
  assert.ok(tasksWithMiss.size >= 15, [...tasksWithMiss].join());
});

Deno.test("a miss has its reason, and a wrong move is not called late", () => {
  const explain = (run: string, task = "vote-after-restart") =>
    findMiss(task, decodeActions(run)!)?.reason;

  assert.equal(explain("0c13.900x2.920r2"), "n2 had already answered n3");
  assert.equal(explain("0c12.220x3.370r3"), "n3 was still down when n2's message came");
  assert.match(
    explain("300c13.340c14.380c23.420c24", "two-leaders-of-four")!,
    /^n1's message to n3 had/,
  );
  assert.equal(explain("0c12.300x2.320r2"), undefined);
  // This run wins after three seconds.
  assert.equal(explain("400c14.400c34", "two-leaders-of-four"), undefined);
});
