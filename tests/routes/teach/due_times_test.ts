import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import {
  type CohortSettings,
  createCohort,
  findCohort,
  listCohortExercises,
  setCohortExercise,
} from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { agreeToLosses, fillForm } from "@/tests/support/fill_form.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";

const SLUG = FAKE_EXERCISE.slug;
const SETTINGS: Omit<CohortSettings, "latePercent"> = {
  ...{ name: "Autumn", timeZone: "Europe/Berlin", lateRule: "mark" },
  ...{ hiddenNames: "all", solutionsOpen: "passed", languages: "all" },
};

/** A site with one cohort and exercise, and functions that send requests as its instructor. */
interface CohortPages extends FakeSite {
  readonly id: string;
  /** Sends a form to one of the cohort's pages. */
  readonly send: (page: string, fields: Record<string, string>) => Promise<Response>;
  readonly read: (address: string) => Promise<string>;
}

async function inCohort(body: (pages: CohortPages) => Promise<void>): Promise<void> {
  await withFakeSite(async (site) => {
    const token = await createInstructorToken(site.dataDir);
    const signedIn = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const cookie = signedIn.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
    const headers = { cookie };
    const creation = { actorId: "teacher", slugs: [SLUG] };
    const id = await createCohort(site.db, { ...SETTINGS, latePercent: 10 }, creation);
    await body({
      ...site,
      id,
      async send(name, fields) {
        const url = `/teach/cohorts/${id}/${name}`;
        return await site.post(url, {
          headers,
          body: await fillForm(site.get, url, fields, headers),
        });
      },
      read: async (address) => await (await site.get(address, { headers })).text(),
    });
  });
}

Deno.test("saving stores the times of all exercises, or none if one is invalid", () =>
  inCohort(async ({ db, id, send, read }) => {
    const [use, due] = [`use-${SLUG}`, `due-${SLUG}`];
    await send("exercises", { [due]: "2027-01-01T10:00" });
    const unchanged = readFormFields(await read(`/teach/cohorts/${id}/exercises`), "Save all");

    const refused = await send("exercises", { [use]: "on", [due]: "2027-03-28T02:30" });
    assert.equal(refused.status, 422);
    const html = await refused.text();
    assert.match(html, /Nothing was saved yet/);
    assert.match(html, /value="2027-03-28T02:30"/);
    assert.match(html, /clocks go forward there/);

    const saved = await send("exercises", { [use]: "on", [due]: "2027-03-28T03:30" });
    assert.equal(saved.status, 303);
    const [{ due_at }] = await listCohortExercises(db, id);
    assert.equal(due_at, "2027-03-28T01:30:00.000Z");

    // Somebody else has changed the due time after this page was opened.
    assert.equal((await send("exercises", unchanged)).status, 303);
    assert.equal((await listCohortExercises(db, id))[0].due_at, due_at);
  }));

Deno.test("a cohort uses the exercises that are ticked when its instructor saves", () =>
  inCohort(async ({ db, id, send, read }) => {
    const isTicked = async () =>
      /<input[^>]*name="use-vector-clock"[^>]*>/.exec(
        await read(`/teach/cohorts/${id}/exercises`),
      )![0]
        .includes("checked");
    assert.equal(await isTicked(), true);

    await send("exercises", { [`use-${SLUG}`]: "" });
    assert.deepEqual(await listCohortExercises(db, id), []);
    assert.equal(await isTicked(), false);

    // Another instructor ticks it while this page shows it without a tick.
    const unticked = readFormFields(await read(`/teach/cohorts/${id}/exercises`), "Save all");
    await send("exercises", { [`use-${SLUG}`]: "on" });
    assert.equal((await send("exercises", unticked)).status, 303);
    assert.equal((await listCohortExercises(db, id)).length, 1);
  }));

Deno.test("changing the time zone shows the effect on the due times", () =>
  inCohort(async ({ db, id, send, read }) => {
    const due = { cohort_id: id, slug: SLUG, opens_at: null, due_at: "2026-11-29T22:59:00.000Z" };
    await setCohortExercise(db, due, "teacher");
    const settings = { ...SETTINGS, latePercent: "10", timeZone: "America/New_York" };

    const saved = await send("settings", { ...settings, deed: "change" });

    const html = await read(saved.headers.get("location")!);
    assert.match(
      html,
      /is due 29 Nov 2026, 23:59 \(America\/New_York\), 6 hours later than before/,
    );
  }));

Deno.test("refusing late work requires confirmation if an exercise is past its due time", () =>
  inCohort(async ({ db, id, send }) => {
    const due = { cohort_id: id, slug: SLUG, opens_at: null, due_at: "2020-11-29T22:59:00.000Z" };
    await setCohortExercise(db, due, "teacher");
    const settings = { ...SETTINGS, latePercent: "10", lateRule: "refuse", deed: "change" };

    const confirmation = await send("settings", settings);

    assert.equal(confirmation.status, 200);
    assert.match(
      await confirmation.text(),
      new RegExp(`past their due time[^<]*${FAKE_EXERCISE.title}`),
    );
    assert.equal((await findCohort(db, id))!.late_rule, "mark");
    assert.equal((await send("settings", { ...settings, confirmed: "refuse" })).status, 303);
    assert.equal((await findCohort(db, id))!.late_rule, "refuse");
  }));

/** Adds a member with a submission that passed. */
async function submitAt({ db, id }: CohortPages, createdAt: string): Promise<void> {
  await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt });
  await joinCohort(db, (await findCohort(db, id))!.join_code, "ada");
  const learner = { learnerId: "ada", learnerName: "Ada" };
  await enqueueSubmission(db, { id: "s1", ...learner, slug: SLUG, source: "", createdAt });
  await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
  const verdict = { verdict: "passed", score: 100, json: "{}", createdAt, failures: [] } as const;
  await storeVerdict(db, "s1", "w", verdict);
}

Deno.test("a late rule or an earlier due time lowers scores only after confirmation", () =>
  inCohort(async (pages) => {
    const { db, id, send } = pages;
    await submitAt(pages, "2026-11-24T10:00:00.000Z");
    const score = async () => (await listGrades(db, id))[0].score;
    const percent = { ...SETTINGS, latePercent: "30", lateRule: "percent", deed: "change" };
    assert.equal((await send("settings", percent)).status, 303);

    const earlierDue = { [`use-${SLUG}`]: "on", [`due-${SLUG}`]: "2026-11-24T08:00" };
    const confirmation = await send("exercises", earlierDue);
    const html = await confirmation.text();
    assert.match(html, /Lower 1 score\?/);
    assert.match(html, /Ada<\/bdi>, Vector clocks: 70 instead of 100/);
    assert.match(html, /value="2026-11-24T08:00"/);
    assert.equal((await listCohortExercises(db, id))[0].due_at, null);
    assert.equal(await score(), 100);
    const unlisted = await send("exercises", { ...earlierDue, lower: "yes" });
    assert.match(await unlisted.text(), /Lower 1 score\?/, "Only listed losses can be agreed to");
    assert.equal(await score(), 100);
    assert.equal((await send("exercises", agreeToLosses(html))).status, 303);
    assert.equal(await score(), 70);

    const higherPercent = { ...percent, latePercent: "50" };
    const question = await (await send("settings", higherPercent)).text();
    assert.match(question, /50 instead of 70/);
    assert.equal(await score(), 70);
    assert.equal((await send("settings", agreeToLosses(question))).status, 303);
    assert.equal(await score(), 50);
  }));

Deno.test("times are copied from another cohort with a shift, and saved only after a look", () =>
  inCohort(async ({ db, id, send, read }) => {
    const settings: CohortSettings = { ...SETTINGS, timeZone: "UTC", latePercent: 10 };
    const oldCohort = await createCohort(db, settings, { actorId: "teacher", slugs: [SLUG] });
    const times = { opens_at: "2025-10-20T08:00:00.000Z", due_at: "2025-10-27T23:59:00.000Z" };
    await setCohortExercise(db, { cohort_id: oldCohort, slug: SLUG, ...times }, "teacher");

    const html = await read(`/teach/cohorts/${id}/exercises?from=${oldCohort}&days=364`);

    assert.match(html, /These times are not saved yet/);
    assert.match(html, /value="2026-10-19T08:00"/);
    assert.match(html, /value="2026-10-26T23:59"/);
    const readDueTime = async () => (await listCohortExercises(db, id))[0].due_at;
    assert.equal(await readDueTime(), null);
    await send("exercises", readFormFields(html, "Save all"));
    assert.equal(await readDueTime(), "2026-10-26T22:59:00.000Z");

    // The exercises that the other cohort does not use are unticked.
    const empty = await createCohort(db, settings, { actorId: "teacher", slugs: [] });
    const unticked = await read(`/teach/cohorts/${id}/exercises?from=${empty}&days=0`);
    assert.match(unticked, /<input(?![^>]* checked)[^>]*name="use-vector-clock"/);
  }));
