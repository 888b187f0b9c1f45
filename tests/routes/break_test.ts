/** The tasks of "Break it": submitting runs, and the table. */
import assert from "node:assert/strict";
import { BREAK_TASKS } from "@/lib/raft_lab/break_tasks.ts";
import { formatUtcDate } from "@/server/practice/daily_task.ts";
import { type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

async function submit(
  site: FakeSite,
  actions: unknown,
  { task = "two-leaders-one-term", cookie = "" } = {},
) {
  const headers = { "content-type": "application/json", cookie };
  return await site.post(`/api/break/${task}`, { headers, body: JSON.stringify({ actions }) });
}

Deno.test("a run that breaks a task's program counts, and the table shows the steps", () =>
  withFakeSite(async (site) => {
    const first = await submit(site, "1p1.2u1.160t5");
    const { mistake, ...steps } = await first.json();
    assert.deepEqual([first.status, steps], [200, { steps: 3, own: 3, fewest: 1, previous: 1 }]);
    assert.match(mistake, /^Each server votes for every candidate/);
    const cookie = first.headers.get("set-cookie")!.split(";")[0];
    assert.equal((await (await submit(site, "160t5")).json()).own, 1);
    const secondResult = await (await submit(site, "1p1.160t5.161u1", { cookie })).json();
    assert.deepEqual([secondResult.own, secondResult.fewest], [3, 1]);

    const table = await (await site.get("/break", { headers: { cookie } })).text();
    assert.match(table, /Two leaders in one term.*?<td[^>]*>3<\/td><td[^>]*>1<\/td>/s);
    const showsSolved = async (headers = {}) =>
      (await (await site.get("/break/two-leaders-one-term", { headers })).text()).includes(
        "✓ Solved",
      );
    assert.deepEqual([await showsSolved({ cookie }), await showsSolved()], [true, false]);
    const pageOfOthers = await (await site.get("/break")).text();
    assert.match(pageOfOthers, /Two leaders in one term.*?<td[^>]*>–<\/td><td[^>]*>1<\/td>/s);
  }));

Deno.test("a task's page names the best run of all", () =>
  withFakeSite(async (site) => {
    const first = await submit(site, "0t3.51m3.51m3.93m3", { task: "gap-in-log" });
    const cookie = first.headers.get("set-cookie")!.split(";")[0];
    await site.db.updateTable("task_runs").set({ steps: 3 }).where("task", "=", "gap-in-log")
      .execute();

    assert.match(
      await (await site.get("/break/gap-in-log")).text(),
      /We know a way to break this Raft with (<!--.*?-->)*3 steps/,
    );
    const next = await submit(site, "0t3.51m3.51m3.93m3", { task: "gap-in-log", cookie });
    const { steps, own, fewest, previous } = await next.json();
    assert.deepEqual([steps, own, fewest, previous], [4, 3, 3, 3]);
  }));

Deno.test("the table has every task under its difficulty", () =>
  withFakeSite(async (site) => {
    const table = await (await site.get("/break")).text();

    assert.match(
      table,
      />Easy<.*two-leaders-of-four.*>Medium<.*vote-after-restart.*>Hard<.*figure-8/s,
    );
    for (const task of Object.keys(BREAK_TASKS)) {
      assert.equal(table.split(`"/break/${task}"`).length, 2, task);
    }
  }));

Deno.test("every task's page links to its section of the chapter", () =>
  withFakeSite(async (site) => {
    for (const task of Object.keys(BREAK_TASKS)) {
      const page = await (await site.get(`/break/${task}`)).text();
      const [, section] = page.match(/In the course:.*?"\/chapter\/([\w-]+)"/s) ?? [];

      assert.equal((await site.get(`/chapter/${section}`)).status, 200, task);
      if (task === "vote-after-restart") assert.equal(section, "raft-states");
    }
  }));

Deno.test("runs that break nothing, and unknown tasks, are refused", () =>
  withFakeSite(async (site) => {
    const first = await submit(site, "160t5");
    const cookie = first.headers.get("set-cookie")!.split(";")[0];
    for (const task of ["nope", "constructor"]) {
      assert.equal((await submit(site, "160t5", { task, cookie })).status, 404);
      assert.equal((await site.get(`/break/${task}`)).status, 404);
    }
    for (let count = 1; count < 30; count++) {
      assert.equal((await submit(site, count % 2 ? "5m1" : null, { cookie })).status, 422);
    }
    assert.equal((await submit(site, "160t5", { cookie })).status, 429);
    const storedRuns = await site.db.selectFrom("task_runs").select("steps").execute();
    assert.deepEqual(storedRuns.map(({ steps }) => steps), [1]);
  }));

Deno.test("a task's page does not say what the mistake is, but learners can ask for it", () =>
  withFakeSite(async (site) => {
    const html = await (await site.get("/break/two-leaders-one-term")).text();
    const solution = await (await site.get("/api/break/two-leaders-one-term/solution")).json();
    const daily = await (await site.get(`/api/break/day/${formatUtcDate()}/solution`)).json();

    assert.match(
      html,
      /Get two servers elected.*We know a way to break this Raft with (<!--.*?-->)*1 step/s,
    );
    assert.doesNotMatch(html, /votes-twice|Votes more than once|votes for every/);
    assert.match(solution.mistake, /^Each server votes for every candidate/);
    assert.equal((await (await submit(site, solution.run)).json()).steps, 1);
    assert.deepEqual(Object.keys(daily), ["mistake", "run"]);
    assert.equal((await site.get("/api/break/nope/solution")).status, 404);
  }));

Deno.test("a run past the limits is refused with them, and one at the limits counts", () =>
  withFakeSite(async (site) => {
    const withSteps = (count: number) => ["160t5", ...Array(count - 1).fill("900m1")].join(".");
    const readError = async (actions: string) => (await (await submit(site, actions)).json()).error;

    assert.equal((await submit(site, "160t5.20000x1")).status, 200);
    assert.equal((await submit(site, withSteps(60))).status, 200);
    for (const run of ["11001t5", "100001x1", ...[61, 301, 100_000].map(withSteps)]) {
      assert.match((await readError(run)).message, /within 60 steps and 11 seconds/);
    }
    assert.equal((await readError(withSteps(61))).code, "run-too-long");
    assert.equal((await readError("5m1")).code, "nothing-breaks");
    assert.equal((await readError("160t5.")).code, "invalid-run");
  }));
