import assert from "node:assert/strict";
import { parse } from "yaml";
import { ROOT } from "@/files/root.ts";
import { listRaftMistakes } from "./mistakes.ts";
import { compileRaft } from "@/tools/build/mistakes/read_raft_mistakes.ts";
import { chooseDailyTask, findDailyTask, formatDay } from "./daily_task.ts";
import { judgeDailyRun, recordDailyRun } from "./judge_run.ts";

const NOON = Date.UTC(2026, 11, 22, 12);
const tasks = await listRaftMistakes();
Deno.test("every task of the day can be solved, and only because of its mistake", async () => {
  const chosen = parse(await Deno.readTextFile("puzzles/task_of_the_day.yaml"));
  assert.deepEqual(tasks.map(({ id }) => id), Object.keys(chosen));
  for (const task of tasks) {
    assert.equal(await judgeDailyRun(task, task.run), task.run.split(".").length, task.id);
    const correctTask = { ...task, code: (await compileRaft(ROOT, task.id)).correct };
    assert.equal(await judgeDailyRun(correctTask, task.run), undefined, `${task.id}: ${task.run}`);
    assert.match(task.mistake, /^[A-Z].*\.$/);
  }
});

Deno.test("a task is the same all day, in UTC, and stays open for a week", async () => {
  const morning = await findDailyTask("2026-12-22", Date.UTC(2026, 11, 22));
  const later = await findDailyTask("2026-12-22", Date.UTC(2026, 11, 28, 23, 59));
  const next = await findDailyTask("2026-12-23", Date.UTC(2026, 11, 23));

  assert.equal(morning!.id, later!.id);
  assert.notEqual(morning!.id, next!.id);
  assert.equal(formatDay("2026-12-22"), "December 22");
  for (const date of ["2026-12-23", "2026-12-15", "2026-02-30", "today", ""]) {
    assert.equal(await findDailyTask(date, NOON), undefined, date);
  }
});

Deno.test("a new task has its turn in the next round, and changes no day before", () => {
  const list = ["a", "b", "c", "d", "e"].map((id) => ({ id }));
  const idsOf = (tasks: readonly { id: string; since?: string }[], days: readonly number[]) =>
    days.map((day) => chooseDailyTask(tasks, day).id).join("");
  const roundStart = Date.UTC(2026, 11, 18) / 86_400_000;
  const earlierDays = Array.from({ length: 12 }, (_, index) => roundStart + index - 7);
  const laterDays = Array.from({ length: 12 }, (_, index) => roundStart + index + 5);
  assert.equal(idsOf(list, earlierDays), "deabcdeabcde");

  for (const since of ["2026-12-18", "2026-12-22"]) {
    const longerList = [list[0], { id: "X", since }, ...list.slice(1)];
    assert.equal(idsOf(longerList, earlierDays), "deabcdeabcde");
    assert.equal(idsOf(longerList, laterDays), "aXbcdeaXbcde");
  }
  assert.equal(idsOf([{ id: "X", since: "2026-12-22" }], earlierDays), "XXXXXXXXXXXX");
});

Deno.test("each task that was added later has its date", () => {
  // Without a date, a new task would change the tasks of the current week. The oldest have none.
  assert.equal(tasks.filter(({ since }) => since === undefined).length, 61);
  for (const { since = "2026-12-22" } of tasks) assert.match(since, /^\d{4}-\d\d-\d\d$/);
});

Deno.test("recordDailyRun() refuses runs that are invalid or too long", () => {
  const [task] = tasks;

  const calls = recordDailyRun(task, { actions: task.run, untilMs: 2_000 })!;
  assert.ok(calls.length > 10);
  assert.deepEqual(calls.slice(0, 3).map(({ node }) => node), ["n1", "n2", "n3"]);
  for (const untilMs of [-1, 0.5, NaN, 1e9]) {
    assert.equal(recordDailyRun(task, { actions: "", untilMs }), undefined);
  }
  assert.equal(recordDailyRun(task, { actions: "nonsense", untilMs: 100 }), undefined);
});
