/** Fixed stories about a gradebook. */
import assert from "node:assert/strict";
import { archiveCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { countWaitingScores, notifyOfUnsentScores } from "@/server/lti/gradebook_report.ts";
import { findMailAddress } from "@/server/notifications/mail_queue.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { addExerciseLink, LINKED_SLUG } from "@/tests/support/storage/open_school_course.ts";
import { testInCourse as test } from "@/tests/support/storage/test_in_course.ts";
import { HOUR_MS } from "./calendar.ts";

const WEEK_MS = 7 * 24 * HOUR_MS;

test(["moodle"], "a term with weekly links needs no approval", async (school, course) => {
  const { ada, cohortId: cohort_id } = course;
  const others = Array.from({ length: 11 }, (_, index) => course.enroll(`Kim${index} Lee`));
  const setDue = (slug: string, weeks: number) => {
    const due_at = new Date(Date.now() + weeks * WEEK_MS - HOUR_MS).toISOString();
    return setCohortExercise(school.db, { cohort_id, slug, opens_at: null, due_at }, "teacher");
  };
  const expectAfter = async (ms: number, slug: string, ofAda: number, ofOthers: number | null) => {
    await school.sendScores(ms);
    assert.deepEqual(course.readPoints(ada, slug), [ofAda]);
    for (const each of others) assert.deepEqual(course.readPoints(each, slug), [ofOthers]);
    assert.equal(await countWaitingScores(school.db, cohort_id), 0);
  };
  for (const each of others) await course.launch(each);
  const settings = readFormFields(await course.read("/settings"), "Gradebook of");
  await course.post("/settings", { ...settings, deed: "gradebook", zeros: "on" });
  school.exercises.push({ ...school.exercises[0], slug: "last" });
  for (const [slug, week] of [[LINKED_SLUG, 1], ["gcounter", 2], ["last", 8]] as const) {
    await setDue(slug, week);
    await course.submit(ada, 90, slug);
  }
  await expectAfter(WEEK_MS, LINKED_SLUG, 90, 0);

  addExerciseLink(course.course, "gcounter");
  await setDue(LINKED_SLUG, 1);
  await expectAfter(HOUR_MS, LINKED_SLUG, 90, null);
  const ids: string[] = [];
  for (const each of others) ids.push(await course.submit(each, 40));
  await expectAfter(WEEK_MS, "gcounter", 90, 0);
  for (const id of ids) await course.regrade(id, 60);
  await expectAfter(HOUR_MS, LINKED_SLUG, 90, 60);

  await school.sendScores(5 * WEEK_MS);
  addExerciseLink(course.course, "last");
  await expectAfter(HOUR_MS, "last", 90, null);
  await expectAfter(WEEK_MS, "last", 90, 0);
});

test(["moodle"], "staff hear of a score whose exercise has no link", async (school, course) => {
  await course.submit(course.ada, 90, "gcounter");
  await school.sendScores();
  assert.match(await course.read(""), /1 new notification.*1 score has not reached/s);
  assert.match(await course.read("/exports"), /need a link.*Counters: 1 score/);
  assert.equal(await countWaitingScores(school.db, course.cohortId), 1);
  assert.equal(await findMailAddress(school.db, await course.idOf(course.eve)), course.eve.email);
});

test(["moodle"], "new work after an undo is counted, and stays listed", async (school, course) => {
  const countAfter = async (change: Promise<unknown>) => {
    await change;
    await school.sendScores(HOUR_MS);
    return await countWaitingScores(school.db, course.cohortId);
  };
  await countAfter(course.submit(course.ada, 40));
  await countAfter(course.grade(course.ada, 100));
  await countAfter(course.decide("Sent: 100", "restore", "/exports/changes"));
  assert.equal(await countAfter(course.grade(course.ada, null)), 0);
  assert.equal(await countAfter(course.submit(course.ada, 100)), 1);
  const withoutTick = course.post("/exports", { course: course.courseId, deed: "replace" });
  await assert.rejects(withoutTick, /select at least one.*New since you decided/);
  await archiveCohort(school.db, course.cohortId, { isArchived: true, actorId: "teacher" });
  assert.match(await course.read("/exports"), /restore the class.*Gradebook: 40. Truthlab: 100/);
});

test(["canvas"], "an archived class keeps next term's assistant", async ({ db }, course) => {
  await course.submit(course.ada, 90);
  await course.post("/settings", { deed: "archive" });
  const grades = await listGrades(db, course.cohortId);
  assert(grades.some(({ score }) => score === 90));
  course.course.enroll(course.ada, "assistant");
  await course.launch(course.ada);
  await course.post("/people", { deed: "course" });
  assert.deepEqual(await listGrades(db, course.cohortId), grades);
});

test(
  ["moodle"],
  "staff hear of a score that a deletion keeps from arriving",
  async (school, course) => {
    const [adaId, eveId] = [await course.idOf(course.ada), await course.idOf(course.eve)];
    const listTexts = async () => {
      await notifyOfUnsentScores(school.db, adaId);
      return (await listUnreadNotifications(school.db, eveId)).map(({ text }) => text).join();
    };
    await course.submit(course.ada, 40);
    await school.sendScores();
    assert.equal(await listTexts(), "");
    await course.submit(course.ada, 90);
    assert.match(
      await listTexts(),
      /^Ada .* deleted their account, and .* is missing 1 of their scores/,
    );
  },
);
