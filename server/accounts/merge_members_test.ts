import assert from "node:assert/strict";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { findDuplicatePeople } from "@/server/classes/roster/match_members.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { importRoster } from "@/server/classes/roster/roster.ts";
import { separateAccount } from "@/server/classes/roster/roster_entries.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { mergeMembers } from "./merge_members.ts";

const SETTINGS = {
  name: "Autumn",
  timeZone: "UTC",
  lateRule: "mark",
  latePercent: 10,
  hiddenNames: "all",
  solutionsOpen: "due",
} as const;
const BY_EVE = { actorId: "eve" };

Deno.test("mergeMembers() keeps the higher manual grade, and counts a shared extension once", () =>
  withDatabase(async (db) => {
    const cohortId = await createCohort(db, SETTINGS, { ...BY_EVE, slugs: [] });
    const times = { opens_at: null, due_at: "2026-11-20T12:00:00.000Z" };
    await setCohortExercise(db, { cohort_id: cohortId, slug: "sets", ...times }, "eve");
    await importRoster(db, cohortId, [{ name: "Ada", email: "ada@uni.example" }], "eve");
    for (const [id, score] of [["first", 90], ["second", 40]] as const) {
      await insertLearnerIfMissing(db, { id, name: id, createdAt: "2026" });
      await joinCohort(db, (await findCohort(db, cohortId))!.join_code, id, "ada@uni.example");
      const grade = { state: "passed", score, reason: "On paper", ...BY_EVE } as const;
      await setManualGrade(db, { cohortId, learnerId: id, slug: "sets" }, grade);
    }
    const twoDays = { slug: "", days: 2, percent: null, due_at: null, reason: "Outage" };
    await giveExtension(db, cohortId, { ...twoDays, learnerIds: ["first", "second"] }, BY_EVE);
    const readGrades = async () =>
      (await listGrades(db, cohortId)).map((each) => [each.learnerId, each.score, each.dueAt]);
    const expected = [["second", 90, "2026-11-22T12:00:00.000Z"]];

    const [{ first, second }] = await findDuplicatePeople(db, cohortId);
    await mergeMembers(db, cohortId, [first, second], { actorId: "eve" });
    assert.deepEqual(await readGrades(), expected);

    await separateAccount(db, cohortId, first.entryId!, BY_EVE);
    assert.deepEqual(await readGrades(), expected);
  }));
