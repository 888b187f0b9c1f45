import assert from "node:assert/strict";
import { setCohortExercise } from "@/server/classes/cohorts.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { removeMember } from "@/tests/support/storage/remove_member.ts";
import { addUnknownStudents } from "@/tests/support/storage/add_unknown_students.ts";
import {
  addExerciseLink,
  LINKED_SLUG,
  openSchoolCourse,
} from "@/tests/support/storage/open_school_course.ts";
import {
  BOTH,
  listScoreRequests,
  testWithAddedColumns as test,
} from "@/tests/support/storage/test_in_course.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

test(BOTH, "changes within one second all arrive, and a withdrawn grade is cleared", async (
  school,
  { ada, grade, submit, readPoints },
) => {
  for (const score of [70, 80, null]) {
    await grade(ada, score);
    await school.sendScores();
    assert.deepEqual(readPoints(ada), [score]);
  }
  for (const score of [10, 20]) {
    await submit(ada, score);
    await school.sendScores();
    assert.deepEqual(readPoints(ada), [score]);
  }
  await school.sendScores(DAY_MS);
  assert.equal(listScoreRequests(school).length, 5);
});

test(BOTH, "a 0 waits while another submission may raise it", async (school, course) => {
  const { db } = school;
  await course.submit(course.ada, 0);
  const [learnerId, createdAt] = [await course.idOf(course.ada), new Date().toISOString()];
  const program = { learnerId, learnerName: "", slug: LINKED_SLUG, source: "" };
  await enqueueSubmission(db, { id: "second", createdAt, ...program });
  await school.sendScores(HOUR_MS);
  assert.deepEqual(listScoreRequests(school), []);

  await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
  await storeVerdict(db, "second", "w", { verdict: "failed", score: 0, json: "{}", createdAt });
  await school.sendScores(MINUTE_MS);
  assert.deepEqual(course.readPoints(course.ada), [0]);
});

test(BOTH, "the grade of a removed member stays", async (school, course) => {
  const { ada, cohortId } = course;
  await course.grade(ada, 70);
  await school.sendScores();
  await removeMember(school.db, { cohortId, learnerId: await course.idOf(ada) }, "teacher");
  await school.sendScores(HOUR_MS);
  assert.deepEqual(course.readPoints(ada), [70]);
});

test(
  BOTH,
  "a duplicated link is reported, and gets older scores once approved",
  async (school, course) => {
    await course.grade(course.ada, 70);
    await school.sendScores();
    // These columns put the copy on a later page of Canvas's list.
    for (let count = 0; count < 60; count++) addExerciseLink(course.course, "unknown");
    course.course.publish(course.course.duplicateLink(course.link));
    await school.sendScores(10 * MINUTE_MS);
    assert.deepEqual(course.readPoints(course.ada), [70, null]);

    await course.decide("“Vector clocks” has 2 columns", "keep column");
    await course.decide("Older scores", "replace");
    await school.sendScores();
    assert.deepEqual(course.readPoints(course.ada), [70, 70]);
    assert.doesNotMatch(await course.read(""), /gradebook/);
  },
);

test(BOTH, "a new score replaces a deleted column", async (school, course) => {
  await course.grade(course.ada, 70, "gcounter");
  await school.sendScores();
  course.course.deleteColumn(course.course.readGradebook()[1]);
  school.advance(1_000);
  await course.grade(course.ada, 80, "gcounter");
  await school.sendScores();
  assert.deepEqual(course.readPoints(course.ada, "gcounter"), [80]);
});

test(["moodle"], "a listed column without a resource id is found by its title", async (
  school,
  { course, ada, grade },
) => {
  addExerciseLink(course, "unknown");
  const { url } = course.readGradebook()[1];
  const listed = { id: url.replace("?", "/?"), label: "Counters", resourceLinkId: "7" };
  school.intercept(({ url }) => url.includes("/lineitems?") ? Response.json([listed]) : undefined);
  await grade(ada, 70, "gcounter");
  await school.sendScores();
  const points = course.readGradebook().map(({ grades }) => grades[ada.id]?.points);
  assert.deepEqual(points, [undefined, 70]);
});

test(BOTH, "each of two courses gets the scores of its own students", async (school, first) => {
  const second = await openSchoolCourse(school, "Evening", first.eve);
  await second.post("/settings", { deed: "move course", cohort: first.cohortId });
  await second.launch(second.ada);
  await first.grade(first.ada, 70);
  await first.grade(second.ada, 12);
  await school.sendScores();
  assert.deepEqual([first.readPoints(first.ada), second.readPoints(second.ada)], [[70], [12]]);
  assert.equal(listScoreRequests(school).length, 2);

  second.course.enroll(first.ada, "student");
  await school.sendScores(HOUR_MS);
  assert.deepEqual(second.readPoints(first.ada), [70]);
});

test(["moodle"], "the settings turn columns off and zeros on", async (school, course) => {
  const { ada, cohortId, courseId, readPoints } = course;
  const due_at = new Date(Date.now() + HOUR_MS).toISOString();
  const exercise = { cohort_id: cohortId, slug: LINKED_SLUG, opens_at: null, due_at };
  await setCohortExercise(school.db, exercise, "teacher");
  await school.sendScores(2 * HOUR_MS);
  assert.deepEqual(readPoints(ada), [null]);

  await course.post("/settings", { deed: "gradebook", course: courseId, columns: "", zeros: "on" });
  await course.grade(ada, 70, "gcounter");
  await school.sendScores();
  assert.deepEqual([readPoints(ada), readPoints(ada, "gcounter")], [[0], []]);

  const learnerIds = [await course.idOf(ada)];
  const extension = { learnerIds, slug: "", days: 1, percent: null, due_at: null, reason: "Ill" };
  await giveExtension(school.db, cohortId, extension, { actorId: "teacher" });
  await school.sendScores();
  assert.deepEqual(readPoints(ada), [null]);
  await school.sendScores(DAY_MS);
  assert.deepEqual(readPoints(ada), [0]);
});

test(["canvas"], "only new work uses an attempt, and nothing makes it late", async (
  school,
  course,
) => {
  const { ada, course: canvas } = course;
  const read = async () => {
    await school.sendScores(DAY_MS);
    const { points, attempts, submittedAt } = canvas.readGradebook()[0].grades[ada.id];
    return [points, attempts, submittedAt];
  };
  const firstMs = Date.now();
  canvas.editColumn(canvas.readGradebook()[0], { dueAt: firstMs + HOUR_MS });
  canvas.setLatePolicy({ percent: 10, interval: "day" });
  const first = await course.submit(ada, 50);
  assert.deepEqual(await read(), [50, 1, firstMs]);
  const second = await course.submit(ada, 40);
  await course.regrade(first, 60);
  assert.deepEqual(await read(), [60, 1, firstMs]);
  await course.regrade(second, 65);
  assert.deepEqual(await read(), [65, 1, firstMs]);
  await course.grade(ada, 90);
  assert.deepEqual(await read(), [90, 1, firstMs]);
  await course.grade(ada, null);
  assert.deepEqual(await read(), [65, 1, firstMs]);

  const thirdMs = Date.now();
  await course.submit(ada, 80);
  assert.deepEqual(await read(), [30, 2, thirdMs]);
  // The punctual submission counts again, and only an attempt can tell Canvas.
  await course.regrade(first, 80);
  assert.deepEqual(await read(), [80, 3, firstMs]);
});

test(["moodle"], "refused scores delay no other", async (school, course) => {
  const other = await openSchoolCourse(school, "Other");
  await addUnknownStudents(school, course, 100);
  const positionOf = (score: number) =>
    listScoreRequests(school).findIndex(({ body }) => JSON.parse(body).scoreGiven === score);
  // New scores appear during the first attempts at the refused ones, and during their retries.
  school.intercept(async ({ url }) => {
    if (!url.includes("/scores")) return undefined;
    const count = listScoreRequests(school).length;
    if (count !== 10 && count !== 150) return undefined;
    school.advance(1);
    await course.grade(course.ada, count / 10);
    await other.grade(other.ada, count / 10 + 1);
  });
  await school.sendScores();
  await school.sendScores(MINUTE_MS - 1_000);
  assert.equal(listScoreRequests(school).length, 102);
  await school.sendScores(1_000);

  assert.deepEqual([1, 2].map(positionOf).sort(), [11, 12]);
  assert.deepEqual([15, 16].map(positionOf).sort(), [151, 152]);
  const tokenRequests = school.platform.requests.filter(({ url }) =>
    url === school.platform.urls.token
  );
  assert.equal(tokenRequests.length, 4, "one for each scope");
});

test(["moodle"], "lasting refusals are explained, and retried rarely or on request", async (
  school,
  course,
) => {
  const { ada, course: moodle, courseId } = course;
  const bob = course.enroll("Bob Reed");
  await course.launch(bob);
  moodle.unenroll(bob);
  moodle.lock(moodle.readGradebook()[0], ada);
  await course.grade(ada, 70);
  await course.grade(bob, 60);
  for (let minute = 0; minute < 120; minute++) await school.sendScores(MINUTE_MS);
  assert.equal(listScoreRequests(school).length, 2 * 5);
  assert.match(await course.read(""), /2 scores have not reached/);
  const html = await course.read("/exports");
  assert.match(html, /probably locked.*?Unlock it.*?Ada Birch.*?Truthlab: 70/);
  assert.match(html, /students of the course.*?Bob Reed.*?Truthlab: 60/);

  moodle.unlock(moodle.readGradebook()[0], ada);
  await course.post("/exports", { deed: "compare", course: courseId });
  await school.sendScores();
  assert.deepEqual(course.readPoints(ada), [70]);

  await course.post("/people", { deed: "course" });
  assert.doesNotMatch(await course.read(""), /not reached/);
  moodle.enroll(bob, "student");
  await school.sendScores(HOUR_MS);
  assert.deepEqual(course.readPoints(bob), [60]);
});

test(["canvas"], "each refusal is explained, and ends with its cause", async (school, course) => {
  const { ada, course: canvas, link } = course;
  const setAttempts = (allowedAttempts: number) =>
    canvas.editColumn(canvas.readGradebook()[0], { allowedAttempts });
  const causes = [
    [/not published/, (isOn: boolean) => canvas.publish(link, !isOn)],
    [/no more attempts/, (isOn: boolean) => setAttempts(isOn ? 1 : 99)],
    [/is closed/, (isOn: boolean) => canvas.conclude(isOn)],
  ] as const;
  for (const [index, [explanation, setCause]] of causes.entries()) {
    setCause(true);
    await course.submit(ada, 10 + index);
    await school.sendScores();
    assert.match(await course.read("/exports"), explanation);
    setCause(false);
    await school.sendScores(HOUR_MS);
    assert.deepEqual(course.readPoints(ada), [10 + index]);
    assert.doesNotMatch(await course.read("/exports"), /not reached/);
  }
});

test(BOTH, "an outage pauses the platform for as long as it asks", async (school, course) => {
  const { platform } = school;
  await course.grade(course.ada, 60);
  await school.sendScores();
  await course.grade(course.ada, 70);
  await course.grade(course.ada, 80, "gcounter");
  platform.setOutage("rate limit");
  const requestCount = platform.requests.length;
  await school.sendScores();
  platform.setOutage(undefined);
  await school.sendScores(59_000);
  assert.equal(platform.requests.length, requestCount + 1);
  assert.match(await course.read("/exports"), /2 scores have not reached.*platform is down/);

  await school.sendScores(1_000);
  assert.deepEqual(course.readPoints(course.ada), [70]);
  assert.deepEqual(course.readPoints(course.ada, "gcounter"), [80]);

  platform.setOutage("maintenance");
  await course.grade(course.ada, 90);
  for (let count = 0; count < 9; count++) await school.sendScores(HOUR_MS);
  assert.match(await course.read(""), /1 new notification/);
});

test(BOTH, "a score whose answer was lost is cleared when it is withdrawn", async (
  school,
  { ada, grade, readPoints },
) => {
  await grade(ada, 70, "gcounter");
  await school.sendScores();
  school.platform.failRequests(({ url }) => url.includes("/scores") ? "lost answers" : undefined);
  await grade(ada, 70);
  await school.sendScores();
  assert.deepEqual(readPoints(ada), [70]);
  await grade(ada, null);
  school.platform.failRequests(undefined);
  await school.sendScores(MINUTE_MS);
  assert.deepEqual(readPoints(ada), [null]);
});

test(["moodle"], "a revoked token is replaced at once", async (school, course) => {
  await course.grade(course.ada, 70);
  await school.sendScores();
  school.intercept(() => {
    school.intercept(undefined);
    return new Response(null, { status: 401 });
  });
  await course.grade(course.ada, 80);
  await school.sendScores();
  assert.deepEqual(course.readPoints(course.ada), [80]);
});

test(["moodle"], "two processes add a column and send a score once", async (school, course) => {
  await course.grade(course.ada, 70, "gcounter");
  await Promise.all([school.sendScores(), school.createSender().sendDueScores()]);
  assert.deepEqual(course.readPoints(course.ada, "gcounter"), [70]);
  assert.equal(listScoreRequests(school).length, 1);
});
