import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { finishRegradeJob, leaseRegradeJob } from "@/server/submissions/regrades/regrade_queue.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { applyNextVerdicts } from "@/server/submissions/regrades/regrade.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";

const form = (fields: Record<string, string>): RequestInit => ({
  body: new URLSearchParams(fields),
});

/** Signs in as an owner, and returns functions that send requests. */
async function openTeaching(site: FakeSite) {
  const token = await createInstructorToken(site.dataDir);
  const signedIn = await site.post("/teach/open", form({ token }));
  return browse(site, signedIn.headers.get("set-cookie")!);
}

/** Signs in as an instructor, and returns functions that send requests. */
async function asInstructor(site: FakeSite, id: string) {
  const createdAt = "2026-11-24T00:00:00.000Z";
  await insertLearnerIfMissing(site.db, { id, name: id, createdAt });
  await site.db.updateTable("learners").where("id", "=", id)
    .set({ role: "instructor", account_since: createdAt }).execute();
  const who = { learnerId: id, role: "instructor", means: "password" } as const;
  return browse(site, await site.sessions.signIn(new Request("http://localhost:8000/"), who));
}

function browse({ get, post }: FakeSite, cookie: string) {
  const headers = { cookie: cookie.split(";")[0] };
  const ask = (path: string) => get(path, { headers });
  return {
    ask,
    read: async (path: string) => await (await ask(path)).text(),
    send: (path: string, fields: Record<string, string>) =>
      post(path, { ...form(fields), headers }),
  };
}

/** Applies approved regrades, which the site does by itself. */
async function applyRegrades({ db }: FakeSite): Promise<void> {
  while (await applyNextVerdicts(db, "a process"));
}

const LEASE = { workerId: "w", nowMs: 0, untilMs: 1 };
const HASHES = { submission: "", grader: "grader 2", engine: "engine 2" };

function createVerdict(verdict: VerdictKind, score: number) {
  const checks = [{ name: "merges", verdict, counterexample: null }];
  const json = JSON.stringify({ verdict, score, hashes: HASHES, checks });
  return { verdict, score, json, createdAt: "2026-11-25T10:00:00.000Z" };
}

/** Stores a pass from an older version of the grader. */
async function storeOldPass({ db }: FakeSite): Promise<void> {
  const { slug } = FAKE_EXERCISE;
  const commonFields = { source: "", createdAt: "2026-11-25T09:00:00.000Z" };
  await enqueueSubmission(db, {
    id: "s1",
    learnerId: "ada",
    learnerName: "Ada",
    slug,
    ...commonFields,
  });
  await leaseSubmission(db, LEASE);
  const pass = createVerdict("passed", 100);
  await storeVerdict(db, "s1", "w", {
    ...pass,
    json: pass.json.replace("grader 2", "grader 1"),
    graderHash: "grader 1",
  });
}

Deno.test("/teach/regrade starts a dry run, shows both verdicts, and removes no pass without a reason", () =>
  withFakeSite(async (site) => {
    await storeOldPass(site);
    const { read, send } = await openTeaching(site);
    assert.match(await read("/teach/regrade"), /1 of 1 verdicts, of 1 learner/);

    const regrade = await send("/teach/regrade", { slug: FAKE_EXERCISE.slug, scope: "best" });
    const path = regrade.headers.get("location")!;
    assert.match(await read(path), /0 of 1 tried/);
    const { id } = (await leaseRegradeJob(site.db, LEASE))!;
    await finishRegradeJob(site.db, id, "w", createVerdict("failed", 80));

    const html = await read(path);
    assert.match(html, /Would lose a pass/);
    assert.match(html, /merges<\/span><span[^>]*>: passed, now failed/);
    const apply = { action: "apply", policy: "take passes", reason: "" };
    const refused = await send(path, apply);
    assert.equal(refused.status, 422);
    assert.match(
      await refused.text(),
      /value="take passes"[^>]* checked.*id="reason-error"[^>]*>Give a reason/s,
    );
    assert.equal((await send(path, { ...apply, reason: "A hole." })).status, 303);
    assert.match(await read(path), /Applying.*0 of 1 decided/s);
    assert.equal((await send(path, { ...apply, reason: "Twice." })).status, 409);
    await applyRegrades(site);
    assert.match(await read(path), /Applied to 1 of 1/);
    assert.match(await read("/teach/audit"), /passed, 100 points/);
    assert.match(await read("/teach/regrade"), /None: all verdicts are from/);

    assert.match(await read(path), /1 submission would gain points, and 0 would lose/);
    const unexplained = await send(path, { action: "undo", reason: " " });
    assert.match(await unexplained.text(), /id="reason-error"[^>]*>Give a reason/);
    assert.equal((await send(path, { action: "undo", reason: "No hole." })).status, 303);
    assert.match(await read(path), /Undoing.*0 of 1 decided/s);
    await applyRegrades(site);
    assert.match(await read(path), /Undone.*Reason for undoing: “No hole.”/s);
    assert.match(await read("/teach/regrade"), /1 of 1 verdicts, of 1 learner/);
  }));

Deno.test("/teach/regrade rejects invalid choices", () =>
  withFakeSite(async (site) => {
    await storeOldPass(site);
    const { send } = await openTeaching(site);

    const { slug } = FAKE_EXERCISE;
    assert.equal((await send("/teach/regrade", { slug, scope: "constructor" })).status, 400);
    assert.equal((await send("/teach/regrade", { slug: "other", scope: "all" })).status, 400);
    assert.equal((await send("/teach/regrade/none", { action: "apply" })).status, 404);
    const regrade = await send("/teach/regrade", { slug, scope: "all" });
    const path = regrade.headers.get("location")!;
    assert.equal((await send(path, { action: "apply", policy: "toString" })).status, 400);
    assert.equal((await send(path, { action: "resume" })).status, 409);
    assert.equal((await send(path, { action: "cancel" })).status, 303);
    assert.equal((await send("/teach/regrade", { slug, scope: "all" })).status, 303);
  }));

Deno.test("/teach/regrade/ID/events reports the progress, and rejects unknown regrades", () =>
  withFakeSite(async (site) => {
    await storeOldPass(site);
    const { send, ask } = await openTeaching(site);
    const regrade = await send("/teach/regrade", { slug: FAKE_EXERCISE.slug, scope: "all" });

    const stream = await ask(`${regrade.headers.get("location")}/events`);
    assert.equal(stream.headers.get("content-type"), "text/event-stream");
    let text = "";
    for await (const part of stream.body!.pipeThrough(new TextDecoderStream())) {
      text += part;
      if (text.includes("event: progress")) break;
    }
    assert.match(
      text,
      /event: progress\ndata: \{"state":"running","all":2,"tried":1,"decided":0\}/,
    );
    assert.equal((await ask("/teach/regrade/none/events")).status, 404);
  }));

const SETTINGS = {
  ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: 0 } as const,
  ...{ hiddenNames: "all", solutionsOpen: "never" } as const,
};

/** Creates a cohort of an instructor, with the learner of `storeOldPass`. */
async function makeCohort({ db }: FakeSite, actorId = "Eve"): Promise<string> {
  const id = await createCohort(db, SETTINGS, { actorId, slugs: [FAKE_EXERCISE.slug] });
  await joinCohort(db, (await findCohort(db, id))!.join_code, "ada");
  return id;
}

Deno.test("a cohort's instructors learn once of a changed grader or a new language", () =>
  withFakeSite(async (site) => {
    await storeOldPass(site);
    const [eve, max] = [await asInstructor(site, "Eve"), await asInstructor(site, "Max")];
    await makeCohort(site);
    await site.db.updateTable("cohorts").set({ new_language: "python", languages: "typescript" })
      .execute();
    const [grading, language] = [/The grading of .* has changed/, /accepts only TypeScript/];

    assert.match(await eve.read("/teach"), grading);
    assert.match(await eve.read("/teach"), language);
    assert.doesNotMatch(await max.read("/teach"), /What has changed/);
    assert.equal((await eve.send("/teach", {})).status, 303);
    assert.doesNotMatch(await eve.read("/teach"), /What has changed/);

    const next = { slug: FAKE_EXERCISE.slug, graderHash: "grader 3", engineHash: "engine 2" };
    Object.assign(site.grading, { currentGraders: () => [next] });
    assert.match(await eve.read("/teach"), grading);
    assert.doesNotMatch(await eve.read("/teach"), language);
  }));

Deno.test("an instructor can regrade only their own cohort", () =>
  withFakeSite(async (site) => {
    await storeOldPass(site);
    const [eve, max] = [await asInstructor(site, "Eve"), await asInstructor(site, "Max")];
    const cohort = await makeCohort(site);
    const try_ = { slug: FAKE_EXERCISE.slug, scope: "all" };

    assert.match(await eve.read("/teach/regrade"), /1 of 1 verdicts, of 1 learner/);
    assert.match(await max.read("/teach/regrade"), /You are not an instructor of any class/);
    assert.equal((await max.ask(`/teach/regrade?cohort=${cohort}`)).status, 403);
    assert.equal((await eve.ask("/teach/regrade?cohort=none")).status, 404);
    assert.equal((await max.send("/teach/regrade", { ...try_, cohort })).status, 403);
    assert.equal((await eve.send("/teach/regrade", { ...try_, cohort: "" })).status, 403);
    const regrade = await eve.send("/teach/regrade", { ...try_, cohort });
    assert.equal(regrade.status, 303);
    const path = regrade.headers.get("location")!;
    const isWaiting = async () =>
      /A regrade to apply/.test(await eve.read(`/teach/cohorts/${cohort}`));
    assert.equal(await isWaiting(), false);
    await finishRegradeJob(
      site.db,
      (await leaseRegradeJob(site.db, LEASE))!.id,
      "w",
      createVerdict("failed", 80),
    );

    assert.equal(await isWaiting(), true);
    assert.equal((await max.ask(path)).status, 404);
    const apply = { action: "apply", policy: "take passes", reason: "A hole." };
    for (const action of ["cancel", "resume", "apply", "undo"]) {
      assert.equal((await max.send(path, { ...apply, action })).status, 404, action);
    }
    assert.equal((await eve.send(path, apply)).status, 303);
    await applyRegrades(site);
    assert.match(await eve.read(path), /Applied to 1 of 1/);
    assert.equal(await isWaiting(), false);
  }));

Deno.test("only an owner can regrade learners who are also in another cohort, and the page explains it", () =>
  withFakeSite(async (site) => {
    await storeOldPass(site);
    const eve = await asInstructor(site, "Eve");
    await asInstructor(site, "Max");
    const cohort = await makeCohort(site);
    await makeCohort(site, "Max");

    assert.match(
      await eve.read("/teach/regrade"),
      /1 more belong to learners who also do it in another/,
    );
    const regradeFields = { slug: FAKE_EXERCISE.slug, scope: "all", cohort };
    assert.equal((await eve.send("/teach/regrade", regradeFields)).status, 409);
    const owner = await openTeaching(site);
    assert.equal((await owner.send("/teach/regrade", regradeFields)).status, 303);
    assert.match(await owner.read("/teach/regrade"), /A dry run for Autumn is not finished/);
  }));

Deno.test("only an instructor of a cohort can add another one", () =>
  withFakeSite(async (site) => {
    await insertLearnerIfMissing(site.db, { id: "ada", name: "Ada", createdAt: "" });
    const [eve, max] = [await asInstructor(site, "Eve"), await asInstructor(site, "Max")];
    const path = `/teach/cohorts/${await makeCohort(site)}/settings`;

    const add = { deed: "add instructor", instructor: "Max" };
    assert.equal((await max.send(path, add)).status, 404);
    assert.doesNotMatch(await max.read(path), /Add a colleague/);
    assert.match(await eve.read(path), /<option value="Max">Max \(instructor\)<\/option>/);
    assert.equal((await eve.send(path, { ...add, instructor: "ada" })).status, 409);
    assert.equal((await eve.send(path, add)).status, 303);
    assert.equal((await eve.send(path, add)).status, 303, "A double click is refused");
    const remove = { deed: "remove instructor", instructor: "Eve" };
    assert.equal((await max.send(path, remove)).status, 303);
    assert.equal((await max.send(path, remove)).status, 303, "A double click is refused");
    assert.equal((await eve.send(path, add)).status, 404);
  }));
