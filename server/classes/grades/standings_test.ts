import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { setManualGrade, withdrawManualGrade } from "./manual_grades.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { listFinalPrograms } from "@/server/submissions/similarity/final_programs.ts";
import { createCohort, findCohort, setCohortExercise } from "../cohorts.ts";
import { joinCohort } from "../roster/members.ts";
import { refreshStandings } from "./standings.ts";

const COMMON = { timeZone: "Europe/Berlin", hiddenNames: "all", solutionsOpen: "passed" } as const;
const CREATION = { actorId: "teacher", slugs: ["clocks", "sets"] };
const DUE = "2026-11-23T12:00:00.000Z";
const LATE = "2026-11-23T13:00:00.000Z";
const EARLY = "2026-11-23T11:00:00.000Z";

/** Provides two cohorts with a common learner and the same exercises, but different rules. */
async function inTwoClasses(body: (db: Database, autumn: string, spring: string) => Promise<void>) {
  await withDatabase(async (db) => {
    const make = async (name: string, latePercent: number, members: readonly string[]) => {
      const settings = { ...COMMON, name, lateRule: "percent", latePercent } as const;
      const id = await createCohort(db, settings, CREATION);
      const { join_code } = (await findCohort(db, id))!;
      for (const learner of members) {
        await insertLearnerIfMissing(db, { id: learner, name: learner, createdAt: EARLY });
        await joinCohort(db, join_code, learner);
      }
      return id;
    };
    const autumn = await make("Autumn", 10, ["ada", "bob"]);
    const spring = await make("Spring", 50, ["ada", "cleo"]);
    const exercise = { cohort_id: autumn, slug: "clocks", opens_at: null, due_at: DUE };
    await setCohortExercise(db, exercise, "teacher");
    await setCohortExercise(db, { ...exercise, cohort_id: spring, slug: "sets" }, "teacher");
    await body(db, autumn, spring);
  });
}

/** Stores a submission and its verdict. 100 points are a pass. */
async function attempt(
  db: Database,
  { id, learnerId, slug, score, createdAt }: {
    readonly id: string;
    readonly learnerId: string;
    readonly slug: string;
    readonly score: number;
    readonly createdAt: string;
  },
): Promise<void> {
  await enqueueSubmission(db, {
    id,
    learnerId,
    learnerName: learnerId,
    slug,
    source: "",
    createdAt,
  });
  await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 1 });
  const verdict = score === 100 ? "passed" : "failed";
  await storeVerdict(db, id, "worker", { verdict, score, json: "{}", createdAt });
}

/** Returns each standing as `cohort learner exercise: state score, late or not, attempts`. */
async function describeStandings(db: Database): Promise<string[]> {
  const rows = await db.selectFrom("standings")
    .innerJoin("cohorts", "cohorts.id", "standings.cohort_id")
    .orderBy("cohorts.name").orderBy("standings.learner_id").orderBy("standings.slug")
    .select(["name", "learner_id", "slug", "state", "score", "is_late", "attempts"])
    .execute();
  return rows.map((row) =>
    `${row.name} ${row.learner_id} ${row.slug}: ${row.state} ${row.score}` +
    `${row.is_late === 1 ? " late" : ""}, ${row.attempts}`
  );
}

Deno.test("standings change only for the affected cohort, learner and exercise", () =>
  inTwoClasses(async (db, autumn, spring) => {
    const onTime = { createdAt: EARLY };
    const late = { createdAt: LATE };
    await attempt(db, { id: "s1", learnerId: "ada", slug: "clocks", score: 60, ...onTime });
    await attempt(db, { id: "s2", learnerId: "ada", slug: "clocks", score: 80, ...late });
    await attempt(db, { id: "s3", learnerId: "ada", slug: "sets", score: 100, ...late });
    await attempt(db, { id: "s4", learnerId: "bob", slug: "clocks", score: 20, ...late });
    await attempt(db, { id: "s5", learnerId: "cleo", slug: "sets", score: 40, ...onTime });
    await attempt(db, { id: "s6", learnerId: "cleo", slug: "clocks", score: 30, ...late });
    const grade = { state: "failed", reason: "Copied.", actorId: "teacher" } as const;
    const bobs = { cohortId: autumn, learnerId: "bob", slug: "clocks" };
    await setManualGrade(db, bobs, { ...grade, score: 1 });
    await setManualGrade(db, bobs, { ...grade, score: 2 });
    const adas = { cohortId: spring, learnerId: "ada", slug: "sets" };
    await setManualGrade(db, adas, { ...grade, score: 5 });
    const cleos = { cohortId: spring, learnerId: "cleo", slug: "clocks" };
    await setManualGrade(db, cleos, { ...grade, score: 7 });
    await withdrawManualGrade(db, cleos, "teacher");
    const expected = [
      "Autumn ada clocks: failed 72 late, 2",
      "Autumn ada sets: passed 100, 1",
      "Autumn bob clocks: failed 2, 1",
      "Spring ada clocks: failed 80, 2",
      "Spring ada sets: failed 5, 1",
      "Spring cleo clocks: failed 30, 1",
      "Spring cleo sets: failed 40, 1",
    ];

    assert.deepEqual(await describeStandings(db), expected);

    // Refreshing any scope gives the same result, and leaves the others unchanged.
    const scopes = [
      { cohortId: autumn },
      { cohortId: spring, slug: "sets" },
      { learnerId: "ada" },
      { cohortId: spring, learnerId: "cleo", slug: "clocks" },
    ];
    for (const scope of scopes) {
      await inTransaction(db, (transaction) => refreshStandings(transaction, scope));
      assert.deepEqual(await describeStandings(db), expected, JSON.stringify(scope));
    }
  }));

Deno.test("the time of submission counts, however late and in whatever order verdicts arrive", () =>
  inTwoClasses(async (db) => {
    const work = { learnerId: "bob", learnerName: "bob", slug: "clocks", source: "" };
    await enqueueSubmission(db, { ...work, id: "s1", createdAt: EARLY });
    await leaseSubmission(db, { workerId: "slow", nowMs: 0, untilMs: 1 });
    await attempt(db, { ...work, id: "s2", score: 100, createdAt: LATE });
    assert.deepEqual(await describeStandings(db), ["Autumn bob clocks: passed 90 late, 2"]);

    const closing = { late_rule: "refuse", late_refused_since: EARLY } as const;
    await db.updateTable("cohorts").set(closing).execute();
    const createdAt = "2026-12-24T12:00:00.000Z";
    await storeVerdict(db, "s1", "slow", { verdict: "passed", score: 100, json: "{}", createdAt });

    assert.deepEqual(await describeStandings(db), ["Autumn bob clocks: passed 100, 2"]);
    assert.equal((await Array.fromAsync(listFinalPrograms(db, { slug: "clocks" })))[0].id, "s1");
  }));

Deno.test("refreshStandings() requires a cohort or a learner", () =>
  inTwoClasses(async (db) => {
    await assert.rejects(refreshStandings(db, { slug: "sets" }), /name a class or a learner/);
  }));
