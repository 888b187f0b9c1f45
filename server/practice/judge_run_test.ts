import assert from "node:assert/strict";
import { CORE } from "@/content/course_plan.ts";
import { type BreakTaskName, isBreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { createLabSetup, createTaskLabState, findOnlyTool } from "@/lib/raft_lab/lab.ts";
import { decodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { judgeTaskRun } from "./judge_run.ts";
import { BREAK_SOLUTIONS } from "./solutions.ts";

for (const [task, { run }] of Object.entries(BREAK_SOLUTIONS)) {
  const name = task as BreakTaskName;
  Deno.test(`the task ${name} can be solved, and only because of its mistake`, async () => {
    assert.equal(await judgeTaskRun(name, run), run.split(".").length);

    const setup = createLabSetup({ ...createTaskLabState(name), program: "raft" });
    const simulation = new Simulation({ ...setup, opening: decodeActions(run) });
    simulation.advanceTo(2_000);
    assert.deepEqual(simulation.world.violations.filter((each) => each !== undefined), []);
  });
}

Deno.test("the last hints of the core's tasks win, also for a learner who clicks late", async () => {
  assert.equal(await judgeTaskRun("two-leaders-of-four", "0c13.0c14.0c23.0c24"), 4);
  for (let atMs = 195; atMs <= 295; atMs += 10) {
    const run = `0c12.${atMs}x3.${atMs + 20}r3`;
    assert.equal(await judgeTaskRun("vote-after-restart", run), 3, run);
  }
});

Deno.test("a run still wins if it uses a tool that its task does not show", async () => {
  assert.equal(await judgeTaskRun("vote-after-restart", "0t3.13t2.22x1.22r1"), 4);
});

Deno.test("the core's tasks have one tool, and their solutions need no other", () => {
  const stops = CORE.parts.flatMap(({ lessons }) => lessons).flatMap(({ tasks = [] }) => tasks);
  const names = stops.map((id) => id.replace("break/", "")).filter(isBreakTaskName);
  assert.notEqual(names.length, 0);
  for (const name of names) {
    const onlyTool = findOnlyTool(createTaskLabState(name));
    assert.notEqual(onlyTool, undefined, name);
    for (const { action: { kind } } of decodeActions(BREAK_SOLUTIONS[name].run)!) {
      const tool = kind === "restart" ? "crash" : kind;
      assert.ok([onlyTool, "cut", "heal"].includes(tool), `${name}: ${kind}`);
    }
  }
});

Deno.test("judgeTaskRun() counts only actions before the failure", async () => {
  assert.equal(
    await judgeTaskRun(
      "two-leaders-one-term",
      `${BREAK_SOLUTIONS["two-leaders-one-term"].run}.900m1.950m1`,
    ),
    1,
  );
});

Deno.test("judgeTaskRun() refuses runs that break nothing, are invalid or too long", async () => {
  const runs = ["", "5m1", "160t5.", "9999999t5", "20000t5", Array(61).fill("0p9").join(".")];

  for (const run of runs) assert.equal(await judgeTaskRun("figure-8", run), undefined, run);
});
