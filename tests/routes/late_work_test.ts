/** Last days, opened solutions and excuses, as a member meets them. */
import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { DEFAULT_COHORT_DRAFT, toCohortValues } from "@/server/classes/CohortForm.tsx";
import { assertSubmissionsOpen } from "@/server/classes/cohort_rules.ts";
import { archiveCohort, findCohort, listCohorts } from "@/server/classes/cohorts.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { findHelpGroups } from "@/server/classes/needs_help/find_help_needs.ts";
import { newId } from "@/server/new_id.ts";
import * as queue from "@/server/submissions/queue/queue.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { createLearnerWithVerdict } from "../server/create_learner_with_verdict.ts";
import { createVisitorHeaders } from "../server/visitors.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";
import { stopClock } from "../support/stop_clock.ts";
import { joinClass } from "../support/storage/join_class.ts";

const { slug } = FAKE_EXERCISE;
const [EXERCISE, SOLUTION] = [`/exercises/${slug}`, `/exercises/${slug}/solution`];
const CODE = /Object\.entries\(other\)/;
const RULES = { slug, solutionsOpen: "due", dueAt: "2027-01-10T12:00:00.000Z" } as const;

/** Runs a test with a member who has failed, two and a half days after the due time. */
function whenLate(body: (actions: Awaited<ReturnType<typeof actIn>>) => Promise<void>) {
  return withFakeSite(async (site) => {
    using clock = stopClock(Date.UTC(2027, 0, 13));
    await body(await actIn(site, () => new Date(clock.nowMs += 1000).toISOString()));
  });
}

async function actIn(site: FakeSite, tick: () => string) {
  const { db, get, post } = site;
  const cookie = await createLearnerWithVerdict(site, { slug, verdict: "failed" });
  const { learnerId } = site.grading.all[0];
  const id = await joinClass(db, learnerId, RULES);
  const token = await createInstructorToken(site.dataDir);
  const signedIn = await post("/teach/open", { body: new URLSearchParams({ token }) });
  const headers = { cookie: signedIn.headers.get("set-cookie")!.split(";")[0] };
  const teach = async (path: string, fields: Record<string, string>) => {
    const url = `/teach/cohorts/${path}`;
    return await post(url, { headers, body: await fillForm(site.get, url, fields, headers) });
  };
  const form = { ...DEFAULT_COHORT_DRAFT.values, ...RULES, name: "A" };
  return {
    ...{ site, db, id, learnerId, teach },
    set: (fields = {}) => teach(`${id}/settings`, { ...form, deed: "change", ...fields }),
    read: async (path: string) => (await get(path, { headers: { cookie } })).text(),
    confirm: () => post(SOLUTION, { headers: { cookie } }),
    score: async (cohortId = id) => (await listGrades(db, cohortId))[0].score,
    isBehind: async () => (await findHelpGroups(db, id)).behind.has(learnerId),
    give(amount: { days: number } | { is_excuse: 1 }) {
      const extension = { slug, days: null, percent: null, due_at: null, reason: "Ill", ...amount };
      return giveExtension(db, id, { ...extension, learnerIds: [learnerId] }, { actorId: "t" });
    },
    /** Stores a graded submission, even if the class would refuse it. */
    async submit(score: number) {
      // Attempts are sorted by id, and the first one begins with "real".
      const submission = { id: `s${newId()}`, learnerId, slug, source: "", createdAt: tick() };
      await queue.enqueueSubmission(db, { ...submission, learnerName: "x" });
      await queue.leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
      const result = { verdict: score === 100 ? "passed" : "failed", score, json: "{}" } as const;
      await queue.storeVerdict(db, submission.id, "w", { ...result, createdAt: tick() });
    },
  };
}

Deno.test("a last day spares earlier work, and moves with an extension", () =>
  whenLate(async ({ db, learnerId, set, read, give, submit, score }) => {
    await submit(40);
    for (const lateDaysMax of ["0", "366", "1.5"]) {
      assert.equal((await set({ lateDaysMax })).status, 422);
    }
    await set({ lateDaysMax: "2" });
    await submit(60);

    assert.equal(await score(), 40);
    await assert.rejects(
      assertSubmissionsOpen(db, { learnerId, slug }),
      /ended 12 Jan 2027, 12:00/,
    );
    await give({ days: 1 });
    assert.match(await read(EXERCISE), /Your last day for late work ends 13 Jan 2027, 12:00/);
    assert.equal((await set({ lateDaysMax: "1" })).status, 200, "asks first");
    assert.equal(await score(), 60);
  }));

Deno.test("work counts until the learner confirms opening the solution, and again in a new class", () =>
  whenLate(async ({ site, db, id, learnerId, read, confirm, submit, score }) => {
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "failed" });
    assert.equal((await site.get(SOLUTION, { headers: { cookie } })).status, 403, "signed out");
    assert.doesNotMatch(await read(SOLUTION), CODE);
    assert.match(await read(`/find/${slug}/1`), /Pass the exercise first/);
    await submit(40);
    await confirm();
    assert.match(await read(SOLUTION), CODE);
    await submit(100);

    assert.equal(await score(), 40);
    assert.match(await read(EXERCISE), /It was submitted after opening the solution/);
    const [last] = await db.selectFrom("submissions").select("id").orderBy("id", "desc").execute();
    const verdict = { verdict: "passed", score: 100, checks: [], hashes: {}, stats: {} };
    Object.assign(site.grading.all.find((each) => each.learnerId === learnerId)!, last, {
      verdict,
    });
    assert.match(await read(`/api/submissions/${last.id}`), /"scoreNote":"[^"]*does not count in/);
    await archiveCohort(db, id, { isArchived: true, actorId: "t" });
    const nextId = await joinClass(db, learnerId, RULES);
    await submit(60);
    assert.deepEqual([await score(), await score(nextId)], [40, 60]);
  }));

Deno.test("a learner who has passed gets no warning, and their later work counts", () =>
  whenLate(async ({ read, submit }) => {
    await submit(100);
    assert.match(await read(SOLUTION), CODE);
    await submit(100);

    assert.doesNotMatch(await read(EXERCISE), /not count|earlier work/);
  }));

Deno.test("an assistant needs no pass for a solution that the class can open", () =>
  whenLate(async ({ site }) => {
    const headers = await createVisitorHeaders(site, "assistant");

    assert.match(await (await site.get(SOLUTION, { headers })).text(), CODE);
    assert.match(await (await site.get(EXERCISE, { headers })).text(), /See our solution/);
  }));

Deno.test("a solution stays closed while another section has time", () =>
  whenLate(async ({ db, id, read, submit }) => {
    await submit(100);
    await db.insertInto("section_due_times").values({
      cohort_id: id,
      section: "Friday",
      slug,
      due_at: "2027-01-15T12:00:00.000Z",
    }).execute();

    assert.match(await read(SOLUTION), /passed for the whole class/);
  }));

Deno.test("a closed exercise warns too, since an extension does not undo opening the solution", () =>
  whenLate(async ({ set, read, confirm, give, submit, score, isBehind }) => {
    await set({ lateDaysMax: "2" });
    assert.doesNotMatch(await read(SOLUTION), CODE);
    await confirm();
    await give({ days: 1 });
    await submit(100);

    assert.deepEqual([await score(), await isBehind()], [0, false]);
  }));

Deno.test("a learner is behind only while they can earn points, and never when excused", () =>
  whenLate(async ({ set, read, give, isBehind }) => {
    await set({ lateDaysMax: "2" });
    assert.equal(await isBehind(), false);
    await set({ lateDaysMax: "", lateRule: "percent", latePercent: "34" });
    assert.equal(await isBehind(), false);
    await set({ lateRule: "percent", latePercent: "33" });
    assert.equal(await isBehind(), true);
    await give({ is_excuse: 1 });

    assert.equal(await isBehind(), false);
    assert.match(await read(EXERCISE), /Excused \(Ill\)/);
    assert.match(await read("/exercises"), /Your class<\/h2><p[^>]*><\/p>.*Excused \(Ill\)/s);
  }));

Deno.test("a learner's list shows the score that counts, unless they are excused", () =>
  whenLate(async ({ site, set, read, give, submit }) => {
    await set({ lateRule: "percent", latePercent: "10" });
    await submit(100);
    assert.match(await read("/exercises"), /counts 70 of 100 in A \(late\)/);
    const [shown] = site.grading.all;
    Object.assign(shown, {
      verdict: { verdict: "passed", score: 100, checks: [], hashes: {}, stats: {} },
    });
    assert.match(await read(`/api/submissions/${shown.id}`), /"Your work counts 70 of 100/);
    await give({ is_excuse: 1 });
    assert.doesNotMatch(await read("/exercises"), /\d of 100/);
  }));

Deno.test("a copy of a class has all its rules, and leads to its moved times", () =>
  whenLate(async ({ db, id, set, teach }) => {
    await set({ lateDaysMax: "2", hiddenNames: "none", languages: "python" });

    const { headers } = await teach("new", { name: "A", from: id, days: "7" });

    const copy = (await listCohorts(db)).find((each) => each.id !== id)!;
    assert.deepEqual(toCohortValues(copy), toCohortValues((await findCohort(db, id))!));
    assert.ok(headers.get("location")!.endsWith(`${copy.id}/exercises?from=${id}&days=7`));
  }));
