import assert from "node:assert/strict";
import type { Outcome } from "@/lib/verdict_change.ts";
import { giveExcuses } from "@/server/classes/due_times/extensions.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import type { Database } from "@/server/db/schema.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { FAKE_EXERCISE } from "@/tests/server/with_fake_site.ts";
import { inClass } from "./in_class.ts";

const { slug } = FAKE_EXERCISE;
const DEFAULT_FILE = "/exports/grades?format=table&exercise=due&missing=0";
const DETAILS = "/exports/grades?format=json";

/** Submits for Ada on a day of January 2020. The exercise is due on the 20th. */
async function submitOn(db: Database, day: number, outcome?: Outcome): Promise<void> {
  const [id, createdAt] = [`s${day}`, `2020-01-${day}T10:00:00.000Z`];
  await enqueueSubmission(db, {
    id,
    learnerId: "ada",
    learnerName: "",
    slug,
    source: "",
    createdAt,
  });
  if (outcome !== undefined) await gradeNext(db, outcome);
}

async function gradeNext(db: Database, outcome: Outcome): Promise<void> {
  const { id } = (await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 }))!;
  await storeVerdict(db, id, "w", { ...outcome, json: "{}", createdAt: new Date().toISOString() });
}

Deno.test("files wait for the grader, with a count, and detailed grades say why a score is missing", () =>
  inClass(async ({ db, ask }) => {
    await submitOn(db, 17, { verdict: "failed", score: 20 });
    await submitOn(db, 18);
    await submitOn(db, 19);

    const count = /2 submissions are still being graded \(Vector clocks\)/;
    assert.match((await ask("/exports")).html, count);
    const files = ["grades?format=canvas", "grades?format=moodle", "programs", "archive"];
    for (const path of [DEFAULT_FILE, ...files.map((file) => `/exports/${file}`)]) {
      const { status, html } = await ask(path);
      assert.equal(status, 409, path);
      assert.match(html, count);
    }
    assert.partialDeepStrictEqual(JSON.parse((await ask(DETAILS)).html).grades, [
      { state: "queued", score: null },
    ]);

    // The other submission cannot improve on full points.
    await gradeNext(db, { verdict: "passed", score: 100 });
    assert.doesNotMatch((await ask("/exports")).html, /have to wait/);
    assert.match((await ask(DEFAULT_FILE)).html, /^ada,,,100\r$/m);
  }));

Deno.test("late work holds an export only if it can earn points", () =>
  inClass(async ({ db, ask }) => {
    await db.updateTable("cohorts").set({ late_rule: "percent", late_percent: 50 }).execute();
    await submitOn(db, 22);
    assert.match((await ask(DEFAULT_FILE)).html, /^ada,,,0\r$/m);

    await submitOn(db, 21);
    assert.equal((await ask(DEFAULT_FILE)).status, 409);
  }));

Deno.test("a grader error holds the gradebook files until staff act, but not the archive", () =>
  inClass(async ({ db, id, ask }) => {
    await submitOn(db, 19, { verdict: "our fault", score: 0 });

    assert.match((await ask(DEFAULT_FILE)).html, /had an error with 1 submission by ada/);
    assert.match((await ask(DETAILS)).html, /"state":"our fault","score":null/);
    assert.equal((await ask("/exports/archive")).status, 200);

    const grade = { state: "passed", score: 90, reason: "Read it", actorId: "owner" } as const;
    await setManualGrade(db, { cohortId: id, learnerId: "ada", slug }, grade);
    assert.match((await ask(DEFAULT_FILE)).html, /^ada,,,90\r$/m);
  }));

Deno.test("an export waits for a regrade that is being applied or undone, but not for a dry run", () =>
  inClass(async ({ db, ask, passOn }) => {
    await passOn(19);
    const versions = { grader_hash: "", engine_hash: "" };
    const regrade = { id: "r", slug, created_at: "", created_by: "", reason: "", ...versions };
    await db.insertInto("regrades").values({ ...regrade, scope: "all", state: "running" })
      .execute();
    const job = {
      id: "j",
      regrade_id: "r",
      submission_id: "s19",
      state: "done",
      deaths: 0,
    } as const;
    await db.insertInto("regrade_jobs").values({
      ...job,
      old_verdict: "passed",
      old_score: 100,
      verdict: "failed",
      score: 60,
      change: "loses pass",
    }).execute();
    assert.equal((await ask(DEFAULT_FILE)).status, 200);

    await db.updateTable("regrades").set({ state: "applying" }).execute();
    assert.match((await ask(DEFAULT_FILE)).html, /1 submission is being regraded/);

    await db.updateTable("regrades").set({ state: "undoing" }).execute();
    assert.equal((await ask(DEFAULT_FILE)).status, 200);
    await db.updateTable("verdicts").set({ verdict: "failed", score: 60 }).execute();
    await db.updateTable("regrade_jobs").set({ decision: "applied" }).execute();
    assert.match((await ask(DEFAULT_FILE)).html, /1 submission is being regraded/);
  }));

Deno.test("the default file leaves out an exercise that would have an empty cell", () =>
  inClass(async ({ db, id, ask, passOn }) => {
    const readHeader = async () => (await ask(DEFAULT_FILE)).html.split("\r\n")[0];
    const exercises = [
      { cohort_id: id, slug: "future", due_at: "2999-01-01T10:00:00.000Z" },
      { cohort_id: id, slug: "past", due_at: "2020-02-01T10:00:00.000Z" },
      { cohort_id: id, slug: "undated", due_at: null },
    ];
    await db.insertInto("cohort_exercises").values(exercises).execute();
    assert.match((await ask("/exports")).html, /name="exercise"[^>]*><option value="due"/);
    assert.match(await readHeader(), /number,Vector clocks,past$/);

    const extension = { id: "e", cohort_id: id, learner_id: "ada", slug, reason: "Ill" };
    await db.insertInto("extensions")
      .values({ ...extension, due_at: "2999-01-01T10:00:00.000Z", author_id: "", created_at: "" })
      .execute();
    assert.match(await readHeader(), /number,past$/);
    assert.match(
      (await ask("/exports")).html,
      /Not yet due for everybody: Vector clocks; future; undated/,
    );

    await passOn(19);
    assert.match(await readHeader(), /number,Vector clocks,past$/);

    await db.updateTable("cohort_exercises").set({ due_at: null }).execute();
    assert.match((await ask(DEFAULT_FILE)).html, /No exercise is due for everybody yet/);
  }));

Deno.test("an excuse completes a column, also without a due time", () =>
  inClass(async ({ db, id, ask, passOn }) => {
    await passOn(19);
    await db.updateTable("cohort_exercises").set({ due_at: null }).execute();
    const absent = await db.selectFrom("roster").where("learner_id", "is", null).select("id")
      .execute();
    const excuse = { personIds: absent.map(({ id }) => id), slugs: [slug], reason: "Ill" };

    await giveExcuses(db, id, excuse, { actorId: "owner" });

    assert.match((await ask(DEFAULT_FILE)).html, /number,Vector clocks\r\n.*,Excused\r/s);
  }));

Deno.test("only a class without a roster exports typed addresses, and none that two members typed", () =>
  inClass(async ({ db, ask, join }) => {
    for (const name of ["ben", "mel"]) await join(name);
    await db.updateTable("memberships").set({ email: "ben@uni.example" }).execute();
    await db.updateTable("memberships").set({ email: "ada@uni.example" })
      .where("learner_id", "=", "ada").execute();
    const readAddresses = async (format: string) =>
      (await ask(`/exports/grades?format=${format}`)).html.match(/\w+@uni.example/g);
    assert.deepEqual(await readAddresses("moodle"), ["pia@uni.example"]);

    await db.deleteFrom("roster").execute();
    for (const format of ["moodle", "canvas", "table"]) {
      assert.deepEqual(await readAddresses(format), ["ada@uni.example"]);
    }
  }));
