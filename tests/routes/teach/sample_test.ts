import assert from "node:assert/strict";
import { sql } from "kysely";
import { listSolutionRules } from "@/server/classes/cohort_rules.ts";
import { findCohort, listCohorts } from "@/server/classes/cohorts.ts";
import { findCohortByCode, joinCohort } from "@/server/classes/roster/members.ts";
import { leaseNextMail } from "@/server/notifications/mail_queue.ts";
import { findPeople } from "@/server/people/find_people.ts";
import { removeOutdatedSamples, removeSampleClass } from "@/server/site/sample/sample_classes.ts";
import { createReadMethods } from "@/server/submissions/grading_service.ts";
import { countStaleVerdicts } from "@/server/submissions/regrades/stale_verdicts.ts";
import { createVisitorHeaders, makeCohort, type Visitor } from "@/tests/server/visitors.ts";
import { type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { listFinalPrograms } from "@/server/submissions/similarity/final_programs.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";

const slug = "vector-clock";
const NEW_GRADERS = [{ slug, graderHash: "new", engineHash: "new" }];

async function signIn(site: FakeSite, visitor: Visitor) {
  Object.assign(site.grading, createReadMethods(site.db, Deno.cwd()));
  site.grading.currentGraders = () => [{ slug, graderHash: "", engineHash: "" }];
  const headers = await createVisitorHeaders(site, visitor);
  const send = async (path: string, fields?: Record<string, string>) => {
    const form = fields &&
      { method: "POST", body: await fillForm(site.get, path, fields, headers) };
    return (await site.get(path, { headers, ...form })).status;
  };
  const open = async () => {
    const path = (await site.post("/teach/sample", { headers })).headers.get("location")!;
    const work = await site.db.selectFrom("submissions").selectAll().executeTakeFirstOrThrow();
    return { path, id: path.split("/").at(-1)!, work };
  };
  return { send, open };
}

async function readAllRows({ db }: FakeSite): Promise<string[]> {
  const texts: string[] = [];
  for (const { name } of await db.introspection.getTables()) {
    const { rows } = await sql`select * from ${sql.table(name)}`.execute(db);
    // Sessions and rate limits belong to the instructor, and expire by themselves.
    if (name !== "sessions" && name !== "limits") {
      texts.push(...rows.map((row) => name + JSON.stringify(row)));
    }
  }
  return texts.sort();
}

Deno.test("a used sample class mails nobody, and its removal restores every table", () =>
  withFakeSite(async (site) => {
    const { send, open } = await signIn(site, "owner");
    const realId = await makeCohort(site, "owner");
    const before = await readAllRows(site);
    const [{ id, path, work }, second] = await Promise.all([open(), open()]);
    assert.equal(second.id, id);
    const grade = { exercise: slug, state: "passed", score: "80", reason: "Shown" };
    assert.equal(await send(`${path}/learners/${work.learner_id}`, grade), 303);
    assert.equal(await send(`${path}/announcements`, { title: "A", text: "B" }), 303);
    assert.equal(await send(`/teach/submissions/${work.id}`, { line: "1", text: "Why?" }), 303);
    const times = { nowMs: Date.now() + 1e6, retryMs: 1, ageMsMax: 1e8 };
    assert.equal((await leaseNextMail(site.db, times))!.address, null);

    await removeSampleClass(site.db, realId);
    for (const each of [realId, id, id]) {
      assert.equal(await send(`/teach/sample?remove=${each}`, {}), 303);
    }

    assert.deepEqual(await readAllRows(site), before);
  }));

Deno.test("nobody can enter a sample class, and only its instructor sees it, unless they study", () =>
  withFakeSite(async (site) => {
    const [{ send, open }, owner] = [await signIn(site, "instructor"), await signIn(site, "owner")];
    const { id, path, work } = await open();
    const readCode = async (id: string) => (await findCohort(site.db, id))!.join_code;
    for (const form of ["settings", "people", "people/import", `people/${work.learner_id}`]) {
      assert.equal(await send(`${path}/${form}`, { deed: "invite" }), 403, form);
    }
    assert.equal(await send(`${path}/exports/archive`), 403);
    assert.equal(await send("/student-view", { cohort: id }), 404);
    assert.equal(await owner.send(`/teach/people/${work.learner_id}`, { deed: "make link" }), 403);
    assert.equal(await findCohortByCode(site.db, await readCode(id)), undefined);
    await owner.send(`/teach/sample?remove=${id}`, {});
    assert.notEqual((await owner.open()).id, id);

    const pages = [path, `/teach/similar?cohort=${id}`, `/api/submissions/${work.id}`];
    for (const page of pages) {
      assert.deepEqual([await send(page), await owner.send(page)], [200, 404]);
    }
    await joinCohort(site.db, await readCode(await makeCohort(site, "owner")), "instructor");
    for (const page of pages) assert.equal(await send(page), 404, page);
    assert.equal(await send("/teach/sample", {}), 403);
  }));

Deno.test("a sample class is in no list of the site, and goes when the grader changes", () =>
  withFakeSite(async (site) => {
    const { db, grading } = site;
    const { id } = await (await signIn(site, "owner")).open();
    assert.deepEqual(await grading.newest({ limit: 1 }), []);
    assert.deepEqual(await findPeople(db, "example.edu", undefined), []);
    assert.deepEqual(await listCohorts(db), []);
    assert.deepEqual(await listSolutionRules(db, slug), []);
    assert.deepEqual(await Array.fromAsync(listFinalPrograms(db, { slug })), []);
    const stale = await countStaleVerdicts(db, NEW_GRADERS, { cohortId: null, instructorId: null });
    assert.equal(stale.get(slug)!.all, 0);

    grading.currentGraders = () => NEW_GRADERS;
    await removeOutdatedSamples(site);

    assert.equal(await findCohort(db, id), undefined);
  }));

Deno.test("a sample class stays for a day, and is gone once its next exercise is due", () =>
  withFakeSite(async (site) => {
    using clock = stopClock(Date.now());
    const { id } = await (await signIn(site, "owner")).open();
    const { due_at } = await site.db.selectFrom("cohort_exercises").select("due_at")
      .orderBy("due_at", "desc").executeTakeFirstOrThrow();
    const existsAt = async (ms: number) => {
      clock.nowMs = ms;
      await removeOutdatedSamples(site);
      return await findCohort(site.db, id) !== undefined;
    };
    assert.equal(await existsAt(clock.nowMs + 86_400_000), true);
    assert.equal(await existsAt(Date.parse(due_at!) + 2 * 3_600_000), false);
  }));
