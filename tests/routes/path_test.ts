/** The path: what the server knows to be done, and what the pages make of it. */
import assert from "node:assert/strict";
import { findNextStop, type LearnerStop } from "@/lib/path.ts";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { giveExcuses } from "@/server/classes/due_times/extensions.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { listMistakeGroups } from "@/server/practice/mistakes.ts";
import { BREAK_SOLUTIONS } from "@/server/practice/solutions.ts";
import { createLearnerWithVerdict } from "../server/create_learner_with_verdict.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

const { slug } = FAKE_EXERCISE;

async function listDone(site: FakeSite, cookie: string): Promise<string[]> {
  const response = await site.get("/api/path", { headers: { cookie } });
  const stops: LearnerStop[] = (await response.json()).stops;
  return stops.filter(({ isDone }) => isDone).map(({ id }) => id);
}

async function win(
  site: FakeSite,
  cookie: string,
  task: keyof typeof BREAK_SOLUTIONS,
): Promise<void> {
  await site.post(`/api/break/${task}`, {
    headers: { "content-type": "application/json", cookie },
    body: JSON.stringify({ actions: BREAK_SOLUTIONS[task].run }),
  });
}

async function answerMistake(site: FakeSite, cookie: string, lineOffset = 0): Promise<void> {
  const { tasks } = (await listMistakeGroups()).find(({ slug }) => slug === "one-order")!;
  const body = new URLSearchParams({ line: String(tasks[3].lines.at(-1)! + lineOffset) });
  await (await site.post("/find/one-order/4", { body, headers: { cookie } })).text();
}

Deno.test("a pass, a win and a found mistake are done, but only for their learner", () =>
  withFakeSite(async (site) => {
    const other = await createLearnerWithVerdict(site, { slug, verdict: "failed" });
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "passed" });
    await win(site, cookie, "two-leaders-one-term");
    await answerMistake(site, cookie);
    await answerMistake(site, other, 100);

    assert.deepEqual(await listDone(site, cookie), [
      "break/two-leaders-one-term",
      "find/one-order/4",
      "exercise/vector-clock",
    ]);
    assert.deepEqual(await listDone(site, other), []);
    assert.deepEqual(await listDone(site, ""), []);
  }));

Deno.test("without JavaScript, a section shows a done task, and Continue skips it", () =>
  withFakeSite(async (site) => {
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "failed" });
    const open = () => site.get("/chapter/split-brain", { headers: { cookie } });
    const findTarget = (html: string) =>
      html.match(/aria-label="Continue"[^]*?href="([^"]*)"/)?.[1];
    const before = await (await open()).text();
    await win(site, cookie, "two-leaders-of-four");

    const response = await open();
    const after = await response.text();

    assert.deepEqual([before, after].map(findTarget), [
      "/break/two-leaders-of-four",
      "/chapter/clock-skew",
    ]);
    assert.deepEqual([before, after].map((html) => html.includes("You did this.")), [false, true]);
    assert.equal(response.headers.get("cache-control"), "no-store");
  }));

Deno.test("without JavaScript, the front page and the contents continue with the same stop", () =>
  withFakeSite(async (site) => {
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "failed" });
    await site.db.updateTable("submissions").set({ slug: "paxos" }).execute();
    site.grading.exercises = () => Promise.resolve([{ ...FAKE_EXERCISE, slug: "paxos" }]);

    for (const path of ["/", "/chapter", "/progress"]) {
      const html = await (await site.get(path, { headers: { cookie } })).text();
      assert.match(html, /href="\/exercises\/paxos"(?:(?!<\/a>).)*Continue: /s, path);
    }
  }));

/** Puts a learner into a new class that assigns the exercise. */
async function enroll(
  { db }: FakeSite,
  cookie: string,
  { isExcused, times, ...rules },
  slug = FAKE_EXERCISE.slug,
) {
  const learnerId = decodeURIComponent(cookie).match(/learner:([\w-]+)/)![1];
  const id = await createCohort(
    db,
    {
      ...{ name: "Autumn", timeZone: "UTC", lateRule: "refuse", latePercent: 0 },
      ...{ hiddenNames: "all", solutionsOpen: "passed", ...rules },
    },
    { actorId: "eve", slugs: [slug] },
  );
  await setCohortExercise(
    db,
    { cohort_id: id, slug, opens_at: null, due_at: null, ...times },
    learnerId,
  );
  await joinCohort(db, (await findCohort(db, id))!.join_code, learnerId);
  const excuse = { personIds: [learnerId], slugs: [slug], reason: "Ill" };
  if (isExcused) await giveExcuses(db, id, excuse, { actorId: learnerId });
}

Deno.test("Continue passes by an exercise unless one of the learner's classes still takes it", () =>
  withFakeSite(async (site) => {
    const past = { due_at: "2020-01-01T00:00:00.000Z" };
    const future = { opens_at: "2999-01-01T00:00:00.000Z" };
    for (const rules of [{ isExcused: true }, { times: past }, { times: future }]) {
      const cookie = await createLearnerWithVerdict(site, { slug, verdict: "failed" });
      const read = async () =>
        await (await site.get("/find/one-order/4", { headers: { cookie } })).text();

      await enroll(site, cookie, rules);
      assert.match(await read(), /href="\/chapter\/unknown-outcome"[^>]*>Skip/);

      await enroll(site, cookie, { times: past, lateRule: "mark" });
      assert.match(await read(), /#exercise-vector-clock"[^>]*>Skip/);
    }
  }));

Deno.test("the project's page and its download say what is missing in which language", () =>
  withFakeSite(async (site) => {
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "passed" });
    await site.db.updateTable("submissions").set({ slug: "raft-kv" }).execute();
    await site.db.updateTable("verdicts").set({ json: '{"stats":{"schedules":1}}' }).execute();
    site.grading.exercises = () => Promise.resolve([{ ...FAKE_EXERCISE, slug: "raft-kv" }]);
    const read = async (path: string) => {
      const response = await site.get(path, { headers: { cookie } });
      return `${response.status} ${await response.text()}`;
    };

    assert.match(await read("/progress/tracks/raft"), /Your store has passed in TypeScript/);
    assert.match(await read("/progress/project?language=python"), /^404 .*store, in Python/s);
    assert.match(await read("/progress/project?language=go"), /^400 .*typescript\S+ or \S+python/s);
  }));

Deno.test("Continue leads to a track's optional exercise only if a class assigns it", () =>
  withFakeSite(async (site) => {
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "failed" });
    site.grading.exercises = () => Promise.resolve([{ ...FAKE_EXERCISE, slug: "lamport-clock" }]);
    const findStart = async () => {
      const { stops } = await (await site.get("/api/path", { headers: { cookie } })).json();
      return findNextStop(stops.filter(({ track }) => track === "leaderless"))?.id;
    };
    assert.equal(await findStart(), "section/causal-delivery");

    await enroll(site, cookie, { times: { due_at: "2999-01-01T00:00:00.000Z" } }, "lamport-clock");

    assert.equal(await findStart(), "exercise/lamport-clock");
  }));

Deno.test("the contents and the lesson announce a pass's puzzles only while they are open", () =>
  withFakeSite(async (site) => {
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "passed" });
    const { tasks } = (await listMistakeGroups()).find((group) => group.slug === slug)!;
    const findAnnouncements = () =>
      Promise.all(
        ["/chapter", "/chapter/vector-clocks"].map(async (path) =>
          (await (await site.get(path, { headers: { cookie } })).text()).includes(
            `>${tasks.length} optional puzzles<`,
          )
        ),
      );
    assert.deepEqual(await findAnnouncements(), [true, true]);

    await enroll(site, cookie, { solutionsOpen: "never" });

    assert.deepEqual(await findAnnouncements(), [false, false]);
  }));

Deno.test("a site without a section's exercise still shows the section, also in print", () =>
  withFakeSite(async (site) => {
    assert.equal((await site.get("/chapter/split-brain")).status, 200);
    const printed = await (await site.get("/chapter/print")).text();
    assert.match(printed, /on the site at <a href="\/break\/two-leaders-of-four"/);
    assert.match(printed, /on the site at <a href="\/exercises\/vector-clock"/);
  }));
