import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { listAudit } from "@/server/audit/audit.ts";
import {
  archiveCohort,
  changeCohort,
  type CohortSettings,
  createCohort,
  findCohort,
  listCohortExercises,
  listCohorts,
  renewJoinCode,
  setCohortExercise,
} from "./cohorts.ts";
import { listCohortRules } from "./cohort_rules.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { joinCohort, WRONG_CODE_MESSAGE } from "./roster/members.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  type NewFailure,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { importRoster, listRoster } from "./roster/roster.ts";
import type { Database } from "@/server/db/schema.ts";

const SETTINGS: CohortSettings = {
  name: "Autumn",
  timeZone: "Europe/Berlin",
  lateRule: "mark",
  latePercent: 10,
  hiddenNames: "all",
  solutionsOpen: "passed",
};
const CREATION = { actorId: "teacher", slugs: ["vector-clock"] };

async function inCohort(
  body: (db: Database, id: string, code: string) => Promise<void>,
): Promise<void> {
  await withDatabase(async (db) => {
    for (const name of ["Ada", "Bob"]) {
      await insertLearnerIfMissing(db, { id: name.toLowerCase(), name, createdAt: at("09:00") });
    }
    const id = await createCohort(db, SETTINGS, CREATION);
    await body(db, id, (await findCohort(db, id))!.join_code);
  });
}

const at = (time: string, day = 23) => `2026-11-${day}T${time}:00.000Z`;

interface Attempt {
  readonly id: string;
  readonly createdAt: string;
  readonly score?: number;
  readonly failures?: readonly NewFailure[];
}

/** Submits as Ada, and stores a verdict if a score is given. */
async function attempt(db: Database, { id, createdAt, score, failures }: Attempt): Promise<void> {
  const learner = { learnerId: "ada", learnerName: "Ada" };
  await enqueueSubmission(db, { id, ...learner, slug: "vector-clock", source: "", createdAt });
  if (score === undefined) return;
  await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 1 });
  const verdict = score === 100 ? "passed" : "failed";
  await storeVerdict(db, id, "worker", { verdict, score, json: "{}", createdAt, failures });
}

const standingsOf = (db: Database) => db.selectFrom("standings").selectAll().execute();

Deno.test("createCohort() creates a cohort with a join code, and logs it", () =>
  inCohort(async (db, id, code) => {
    const joined = await joinCohort(db, ` ${code.toLowerCase().replace("-", " ")} `, "ada");

    assert.deepEqual({ ...joined }, { id, name: "Autumn" });
    assert.match(code, /^[A-Z2-9]{4}-[A-Z2-9]{4}$/);
    assert.equal((await findCohort(db, id))!.members, 1);
    assert.deepEqual(await joinCohort(db, "AAAA-AAAA", "ada"), { message: WRONG_CODE_MESSAGE });
    const actions = (await listAudit(db, { limit: 9 })).map(({ action }) => action);
    assert.deepEqual(actions, ["member.add", "cohort.create"]);
  }));

Deno.test("joinCohort() twice changes nothing", () =>
  inCohort(async (db, id, code) => {
    await joinCohort(db, code, "ada");

    assert.equal((await joinCohort(db, code, "ada"))?.id, id);

    assert.equal((await findCohort(db, id))!.members, 1);
  }));

Deno.test("renewJoinCode() and archiveCohort() invalidate the join code", () =>
  inCohort(async (db, id, code) => {
    await renewJoinCode(db, id, "teacher");
    assert.deepEqual(await joinCohort(db, code, "ada"), { message: WRONG_CODE_MESSAGE });

    const { join_code } = (await findCohort(db, id))!;
    await archiveCohort(db, id, { isArchived: true, actorId: "teacher" });
    assert.deepEqual(await joinCohort(db, join_code, "ada"), { message: WRONG_CODE_MESSAGE });

    await archiveCohort(db, id, { isArchived: false, actorId: "teacher" });
    assert.equal((await joinCohort(db, join_code, "ada"))?.id, id);
  }));

Deno.test("listCohorts() returns the newest first and the archived last", () =>
  inCohort(async (db, id) => {
    const otherCohort = await createCohort(db, { ...SETTINGS, name: "Spring" }, CREATION);
    await archiveCohort(db, otherCohort, { isArchived: true, actorId: "teacher" });

    assert.deepEqual((await listCohorts(db)).map((cohort) => cohort.id), [id, otherCohort]);
  }));

Deno.test("joinCohort() takes no roster entry for a typed address or name", () =>
  inCohort(async (db, id, code) => {
    const people = [
      { name: "Somebody", email: "Ada@Example.org" },
      { name: "Bob", email: "bob@example.org" },
      { name: " bob ", email: null },
    ];
    assert.equal(await importRoster(db, id, people, "teacher"), 3);
    assert.equal(await importRoster(db, id, people, "teacher"), 0);

    await joinCohort(db, code, "ada", "ada@example.org");
    await joinCohort(db, code, "bob");

    const entries = (await listRoster(db, id)).map(({ name, learner_id }) => [name, learner_id]);
    assert.deepEqual(entries, [[" bob ", null], ["Bob", null], ["Somebody", null]]);
  }));

Deno.test("standings include submissions and verdicts from before the learner joined", () =>
  inCohort(async (db, id, code) => {
    const failures = [{ check: "merge" }, { check: "order" }];
    await attempt(db, { id: "s1", createdAt: at("10:00"), score: 40, failures });
    await joinCohort(db, code, "ada");
    await attempt(db, { id: "s2", createdAt: at("11:00"), score: 30, failures });
    const [failing] = await standingsOf(db);
    await attempt(db, { id: "s3", createdAt: at("12:00"), score: 100 });
    await attempt(db, { id: "s4", createdAt: at("13:00") });

    assert.deepEqual([failing.state, failing.score, failing.attempts], ["failed", 40, 2]);
    assert.deepEqual([failing.failing_check, failing.failing_run], ["merge", 2]);
    const { updated_at: _, ...passed } = (await standingsOf(db))[0];
    assert.deepEqual(passed, {
      cohort_id: id,
      learner_id: "ada",
      slug: "vector-clock",
      state: "passed",
      score: 100,
      is_late: 0,
      attempts: 4,
      first_at: at("10:00"),
      last_at: at("13:00"),
      passed_at: at("12:00"),
      attempts_to_pass: 3,
      counted_at: "2026-11-23T12:00:00.000Z",
      failing_check: null,
      failing_run: 0,
      stalled_attempts: 0,
      override_id: null,
    });
  }));

Deno.test("late scores follow the due time and the late policy", () =>
  inCohort(async (db, id, code) => {
    await joinCohort(db, code, "ada");
    await attempt(db, { id: "s1", createdAt: at("10:00"), score: 40 });
    await attempt(db, { id: "s2", createdAt: at("12:00", 25), score: 100 });
    const scores: [number, number][] = [];
    const recordScore = async () => {
      const [{ score, is_late }] = await standingsOf(db);
      scores.push([score, is_late]);
    };

    const exercise = { cohort_id: id, slug: "vector-clock", opens_at: null };
    await setCohortExercise(db, { ...exercise, due_at: at("12:00", 24) }, "teacher");
    await recordScore();
    // Submissions that are exactly one day late lose the percentage of one day.
    await changeCohort(db, id, { ...SETTINGS, lateRule: "percent" }, { actorId: "teacher" });
    await recordScore();
    await setCohortExercise(db, { ...exercise, due_at: at("12:00", 25) }, "teacher");
    await recordScore();

    assert.deepEqual(scores, [[100, 1], [90, 1], [100, 0]]);
  }));

Deno.test("late work that was accepted keeps its score once late work is refused", () =>
  inCohort(async (db, id, code) => {
    await joinCohort(db, code, "ada");
    const due = { cohort_id: id, slug: "vector-clock", opens_at: null, due_at: at("12:00") };
    await setCohortExercise(db, due, "teacher");
    const change = (settings: Partial<CohortSettings>, time: string) =>
      changeCohort(
        db,
        id,
        { ...SETTINGS, ...settings },
        { actorId: "teacher", nowMs: Date.parse(at(time)) },
      );
    const score = async () => (await standingsOf(db))[0].score;

    await attempt(db, { id: "s1", createdAt: at("13:00"), score: 80 });
    await change({ lateRule: "percent", latePercent: 50 }, "14:00");
    assert.equal(await score(), 40);
    await change({ lateRule: "refuse", latePercent: 90 }, "15:00");
    assert.equal(await score(), 40);
    // Another cohort may have accepted this submission.
    await attempt(db, { id: "s2", createdAt: at("16:00"), score: 100 });
    assert.equal(await score(), 40);
    await change({ name: "Winter", lateRule: "refuse" }, "17:00");
    assert.equal(await score(), 40);
    await change({ lateRule: "mark" }, "18:00");
    assert.equal(await score(), 100);
  }));

Deno.test("opening and due times keep their clock time in a new time zone, and scores follow", () =>
  inCohort(async (db, id, code) => {
    await joinCohort(db, code, "ada");
    // Set the due time to 23:59 in Berlin, which is 22:59 in UTC.
    const due = { cohort_id: id, slug: "vector-clock", opens_at: at("07:00"), due_at: at("22:59") };
    await setCohortExercise(db, due, "teacher");
    await attempt(db, { id: "s1", createdAt: at("23:30"), score: 80 });
    const isLate = async () => (await standingsOf(db))[0].is_late === 1;
    assert.equal(await isLate(), true);

    const settings = { ...SETTINGS, timeZone: "America/New_York" };
    await changeCohort(db, id, settings, { actorId: "teacher" });

    const [{ opens_at, due_at }] = await listCohortExercises(db, id);
    assert.deepEqual([opens_at, due_at], [at("13:00"), at("04:59", 24)]);
    assert.equal(await isLate(), false);
  }));

Deno.test("listCohortRules() returns the rules of cohorts that are not archived", () =>
  inCohort(async (db, id, code) => {
    await joinCohort(db, code, "ada");
    await setCohortExercise(
      db,
      { cohort_id: id, slug: "vector-clock", opens_at: null, due_at: at("12:00") },
      "teacher",
    );

    const [rule] = await listCohortRules(db, "ada", "vector-clock");

    assert.deepEqual([rule.cohortName, rule.dueAt], ["Autumn", at("12:00")]);
    assert.deepEqual(await listCohortRules(db, "ada", "gcounter"), []);
    assert.deepEqual(await listCohortRules(db, "bob", "vector-clock"), []);
    await archiveCohort(db, id, { isArchived: true, actorId: "teacher" });
    assert.deepEqual(await listCohortRules(db, "ada", "vector-clock"), []);
  }));
