import assert from "node:assert/strict";
import { removeMember } from "@/server/classes/roster/members.ts";
import type { Database } from "@/server/db/schema.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { enterTestCourse, TEST_PLATFORM } from "@/tests/support/storage/enter_test_course.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { addPlatform, listPlatforms } from "./platforms.ts";
import {
  countFailedScores,
  listUnsentScores,
  markScoreSent,
  recordSendingFailure,
  reserveScore,
} from "./unsent_scores.ts";

/** Creates a course with an instructor and a learner who has a score of 80. */
async function makeCourse(db: Database): Promise<string> {
  const course = { title: "Distributed Systems", slug: "gcounter" };
  const cohortId = await enterTestCourse(db, { learnerId: "eve", role: "instructor", ...course });
  const adasCohort = await enterTestCourse(db, { learnerId: "ada", role: "learner", ...course });
  assert.equal(adasCohort, cohortId);
  const grade = { state: "passed", score: 80, reason: "", actorId: "eve" } as const;
  await setManualGrade(db, { cohortId, learnerId: "ada", slug: "gcounter" }, grade);
  return cohortId;
}

Deno.test("a score is listed until the gradebook has it, and again when it changes", () =>
  withDatabase(async (db) => {
    const cohortId = await makeCourse(db);
    const list = (dueAtMs?: number) => listUnsentScores(db, { cohortId, nowMs: dueAtMs, limit: 9 });
    const [unsent, ...others] = await list(1_000);
    assert.equal(others.length, 0);
    assert.deepEqual([unsent.subject, unsent.score, unsent.failures], ["ada-1", 80, 0]);

    assert(await reserveScore(db, unsent, { nowMs: 1_000, untilMs: 3_000 }));
    const secondReservation = { nowMs: 2_999, untilMs: 9_000 };
    assert(!await reserveScore(db, unsent, secondReservation), "another process sends it");
    assert.equal((await list(2_999)).length, 0);
    await recordSendingFailure(db, { ...unsent, error: "down" }, 6_000);

    assert.equal((await list(5_999)).length, 0);
    assert.equal(await countFailedScores(db, cohortId, 9), 1);
    const [failed] = await list(6_000);
    assert.deepEqual([failed.error, failed.failures], ["down", 1]);
    assert(await reserveScore(db, failed, { nowMs: 6_000, untilMs: 9_000 }));
    await markScoreSent(db, failed, 6_000);
    assert.equal((await list()).length, 0);
    assert.equal(await countFailedScores(db, cohortId, 9), 0);
    const grade = { state: "passed", score: 90, reason: "", actorId: "eve" } as const;
    await setManualGrade(db, { cohortId, learnerId: "ada", slug: "gcounter" }, grade);
    assert.equal((await list(6_000))[0].score, 90);
  }));

Deno.test("a failed score is not counted once the person has left the cohort", () =>
  withDatabase(async (db) => {
    const cohortId = await makeCourse(db);
    const [unsent] = await listUnsentScores(db, { cohortId, limit: 9 });
    await reserveScore(db, unsent, { nowMs: 1_000, untilMs: 9_000 });
    await recordSendingFailure(db, { ...unsent, error: "unknown person" }, 6_000);

    await removeMember(db, { cohortId, learnerId: "ada" }, "eve");

    assert.equal(await countFailedScores(db, cohortId, 9), 0);
  }));

Deno.test("addPlatform() refuses other keys for a known issuer", () =>
  withDatabase(async (db) => {
    assert(await addPlatform(db, TEST_PLATFORM, "eve"));
    assert(await addPlatform(db, { ...TEST_PLATFORM, client_id: "2" }, "eve"));
    const changedPlatform = { ...TEST_PLATFORM, client_id: "3", keys_url: "https://other.example" };
    assert(!await addPlatform(db, changedPlatform, "eve"));
    assert.equal((await listPlatforms(db)).length, 2);
  }));
