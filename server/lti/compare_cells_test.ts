import assert from "node:assert/strict";
import { changeCohortExercises, setCohortExercise } from "@/server/classes/cohorts.ts";
import { removeMember } from "@/server/classes/roster/members.ts";
import { SCOPES } from "@/tests/platform/lti_names.ts";
import {
  addExerciseLink,
  LINKED_SLUG,
  type SchoolCourse,
} from "@/tests/support/storage/open_school_course.ts";
import { SITE_URL, type TestSchool } from "@/tests/support/storage/open_test_school.ts";
import {
  BOTH,
  listScoreRequests,
  testInCourse as test,
} from "@/tests/support/storage/test_in_course.ts";
import { countGradebookDifferences } from "./differences.ts";
import { countFailedScores } from "./failed_scores.ts";
import { createLtiToolUrls } from "./registrations.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const COUNTER = {
  url: `${SITE_URL}/exercises/gcounter`,
  title: "Counters",
  lineItem: { scoreMaximum: 100, resourceId: "gcounter" },
};

function countReadings({ platform }: TestSchool): number {
  return platform.requests.filter(({ url }) => url.includes("/results")).length;
}

async function addStudent({ enroll, launch }: SchoolCourse, name: string) {
  const student = enroll(name);
  await launch(student);
  return student;
}

/** Turns on zeros, and lets an exercise fall due. */
async function sendZeros(school: TestSchool, course: SchoolCourse, slug = LINKED_SLUG) {
  const due_at = new Date(Date.now()).toISOString();
  const exercise = { cohort_id: course.cohortId, slug, opens_at: null, due_at };
  await setCohortExercise(school.db, exercise, "teacher");
  const settings = { deed: "gradebook", course: course.courseId, columns: "on", zeros: "on" };
  await course.post("/settings", settings);
  await school.sendScores(2 * MINUTE_MS);
}

function dropExercise({ db }: TestSchool, { cohortId }: SchoolCourse, slug = LINKED_SLUG) {
  const options = { actorId: "teacher", mayLowerScores: true };
  return changeCohortExercises(db, cohortId, { set: [], removed: [slug] }, options);
}

/** Canvas grants only the scopes of the registration. Moodle grants all, but a proxy may refuse. */
function withholdResults({ platform, intercept }: TestSchool): void {
  if (platform.kind === "moodle") {
    return intercept(({ url }) =>
      url.includes("/results") ? new Response(null, { status: 403 }) : undefined
    );
  }
  const { login, launch, keys } = createLtiToolUrls(SITE_URL);
  const scopes = [SCOPES.columns, SCOPES.scores, SCOPES.members];
  platform.connectTool({
    url: SITE_URL,
    loginUrl: login,
    redirectUris: [launch],
    keysUrl: keys,
    scopes,
  });
}

async function readFirstDifference(course: SchoolCourse) {
  return readFormFields(await course.read("/exports"), 'name="difference"');
}

const NOTICES: Record<string, (school: TestSchool, course: SchoolCourse) => Promise<unknown>> = {
  "within an hour": (school) => school.sendScores(HOUR_MS),
  "when they open a link": (_, { launch, ada }) => launch(ada),
  "when the roster is updated": (_, { post }) => post("/people", { deed: "course" }),
  "on request": (_, { post, courseId }) => post("/exports", { deed: "compare", course: courseId }),
};

for (const [when, notice] of Object.entries(NOTICES)) {
  test(["moodle"], `a student who is enrolled again gets their grades back ${when}`, async (
    school,
    course,
  ) => {
    const { ada, readPoints } = course;
    await course.grade(ada, 55);
    await course.grade(ada, 0, "gcounter");
    await school.sendScores();
    course.course.unenroll(ada);
    course.course.enroll(ada, "student");
    await school.sendScores(MINUTE_MS);
    assert.deepEqual(readPoints(ada), [null]);

    await notice(school, course);
    await school.sendScores();

    assert.deepEqual([readPoints(ada), readPoints(ada, "gcounter")], [[55], [0]]);
  });
}

test(["moodle"], "grades that were refused during an absence arrive with the next visit", async (
  school,
  { course, ada, grade, launch, readPoints },
) => {
  await grade(ada, 55);
  await school.sendScores();
  course.unenroll(ada);
  await school.sendScores(HOUR_MS);
  course.enroll(ada, "student");
  await launch(ada);
  await school.sendScores(1_000);
  assert.deepEqual(readPoints(ada), [55]);
});

test(BOTH, "an intact gradebook costs a request per page and hour, and one per visit", async (
  school,
  course,
) => {
  for (let count = 0; count < 51; count++) {
    await course.grade(await addStudent(course, `S${count} Reed`), count);
  }
  course.course.editColumn(course.course.readGradebook()[0], { maximum: 7 });
  await course.grade(course.ada, 33);
  await school.sendScores();
  const [readings, scores] = [countReadings(school), listScoreRequests(school).length];

  await course.launch(course.ada);
  for (let count = 0; count < 6; count++) await school.sendScores(10 * MINUTE_MS);

  assert.equal(countReadings(school) - readings, school.platform.kind === "canvas" ? 3 : 2);
  assert.equal(listScoreRequests(school).length, scores);
  assert.equal(await countGradebookDifferences(school.db, course.cohortId), 0);
  assert.match(await course.read("/exports"), /Last compared with Systems/);
});

test(["moodle"], "a reset course gets its scores again, but not over a teacher's", async (
  school,
  course,
) => {
  const { ada, course: moodle } = course;
  const bob = await addStudent(course, "Bob Reed");
  for (const student of [ada, bob]) await course.grade(student, 70, "gcounter");
  await school.sendScores();
  moodle.resetGrades();
  // The teacher enters a grade after the site has found both cells empty.
  school.intercept((request) => {
    if (!request.url.includes("/scores")) return undefined;
    moodle.gradeByHand(moodle.readGradebook()[1], ada, { points: 60 });
    moodle.gradeByHand(moodle.readGradebook()[1], bob, { points: 60 });
    school.intercept(undefined);
  });
  await school.sendScores(HOUR_MS);
  await school.sendScores(HOUR_MS);
  assert.deepEqual([ada, bob].flatMap((each) => course.readPoints(each, "gcounter")), [60, 60]);

  moodle.resetGrades();
  await school.sendScores(HOUR_MS);
  assert.deepEqual([ada, bob].flatMap((each) => course.readPoints(each, "gcounter")), [70, 70]);
});

test(BOTH, "a score that another process sends during a reading is not a difference", async (
  school,
  course,
) => {
  await course.grade(course.ada, 70);
  await school.sendScores();
  school.intercept(async (request) => {
    if (!request.url.includes("/results")) return undefined;
    school.intercept(undefined);
    const oldAnswer = await school.platform.handle(request);
    await course.grade(course.ada, 80);
    await school.createSender().sendDueScores();
    return oldAnswer;
  });
  await school.sendScores(HOUR_MS);
  assert.deepEqual(course.readPoints(course.ada), [80]);
  assert.equal(await countGradebookDifferences(school.db, course.cohortId), 0);

  school.intercept(async (request) => {
    if (!request.url.includes("/results")) return undefined;
    school.intercept(undefined);
    await course.grade(course.ada, 90);
    await school.createSender().sendDueScores();
  });
  await school.sendScores(HOUR_MS);
  assert.equal(await countGradebookDifferences(school.db, course.cohortId), 0);
});

test(BOTH, "a teacher's grade is listed, and stays until staff replace it", async (
  school,
  course,
) => {
  const { ada, course: platform } = course;
  const count = () => countGradebookDifferences(school.db, course.cohortId);
  await course.grade(ada, 95, "gcounter");
  await school.sendScores();
  const column = platform.readGradebook()[1];
  const enter = async (points: number | undefined) => {
    platform.gradeByHand(column, ada, { points });
    await school.sendScores(HOUR_MS);
  };

  await enter(87.5);
  assert.match(
    await course.read("/exports"),
    /Ada Birch.*?Counters.*?Gradebook: 87.5. Truthlab: 95/,
  );
  const oldPage = await readFirstDifference(course);
  await course.post("/exports", { ...oldPage, deed: "keep" });
  await school.sendScores(HOUR_MS);
  assert.deepEqual([await count(), course.readPoints(ada, "gcounter")], [0, [87.5]]);
  await assert.rejects(course.post("/exports", { ...oldPage, deed: "replace" }), /Keep it/);

  await enter(undefined);
  assert.deepEqual([await count(), course.readPoints(ada, "gcounter")], [1, [null]]);
  await assert.rejects(
    course.post("/exports", { ...oldPage, deed: "replace" }),
    /has changed since/,
  );
  await course.post("/exports", { ...await readFirstDifference(course), deed: "replace" });
  await school.sendScores();
  assert.deepEqual([await count(), course.readPoints(ada, "gcounter")], [0, [95]]);
  const audit = await school.db.selectFrom("audit").select("detail").execute();
  assert.match(JSON.stringify(audit), /replacedGrades/);
});

test(["moodle"], "an override is listed until the site has the same grade", async (
  school,
  { course, ada, grade, read },
) => {
  course.editColumn(course.readGradebook()[0], { maximum: 20 });
  course.gradeByHand(course.readGradebook()[0], ada, { points: 12 });
  const counts = [];
  for (const score of [95, 90, 60]) {
    await grade(ada, score);
    await school.sendScores(1_000);
    counts.push((await read("")).match(/(\d+) differences? in the gradebook/)?.[1]);
  }
  assert.deepEqual(counts, ["1", "1", undefined]);
});

test(["moodle"], "a changed link gets the new exercise's scores, and loses the old ones", async (
  school,
  course,
) => {
  const { ada, course: moodle } = course;
  const [bob, cyd] = [await addStudent(course, "Bob Reed"), await addStudent(course, "Cyd Ray")];
  for (const student of [ada, bob, cyd]) await course.grade(student, 55);
  await course.grade(ada, 20, "gcounter");
  const copy = moodle.duplicateLink(course.link);
  await school.sendScores(10 * MINUTE_MS);
  await removeMember(
    school.db,
    { cohortId: course.cohortId, learnerId: await course.idOf(cyd) },
    "teacher",
  );

  moodle.changeLink(copy, COUNTER);
  await school.sendScores(10 * MINUTE_MS);

  const read = (slug: string) => [ada, bob, cyd].map((each) => course.readPoints(each, slug));
  assert.deepEqual(read("gcounter"), [[20], [null], [null]]);
  assert.deepEqual(read(LINKED_SLUG), [[55], [55], [55]]);
});

test(["moodle"], "a link whose address was edited follows its launches", async (
  school,
  { course, link, ada, grade, launch, readPoints },
) => {
  await grade(ada, 55);
  await grade(ada, 20, "gcounter");
  await school.sendScores();
  course.changeLink(link, { ...COUNTER, lineItem: { scoreMaximum: 100, resourceId: LINKED_SLUG } });
  await launch(ada);
  for (const ms of [1_000, HOUR_MS]) {
    await school.sendScores(ms);
    assert.equal(readPoints(ada)[0], 20);
  }
});

test(["moodle"], "after an upgrade, a changed link is followed and an edited address stays", async (
  school,
  { course, link, ada, grade, launch, readPoints },
) => {
  await grade(ada, 55);
  await grade(ada, 20, "gcounter");
  const copy = course.duplicateLink(link);
  course.changeLink(link, { ...COUNTER, lineItem: { scoreMaximum: 100, resourceId: LINKED_SLUG } });
  await launch(ada);
  await school.sendScores(10 * MINUTE_MS);
  assert.deepEqual(readPoints(ada), [20, 55]);
  course.changeLink(copy, COUNTER);
  // Earlier releases did not have this column.
  await school.db.updateTable("line_items").set({ listed_slug: null }).execute();

  await school.sendScores(10 * MINUTE_MS);

  assert.deepEqual([readPoints(ada)[0], readPoints(ada, "gcounter")], [20, [20]]);
});

const ENDS_OF_ZEROS: Record<
  string,
  (school: TestSchool, course: SchoolCourse) => Promise<unknown>
> = {
  "the exercise is dropped": dropExercise,
  "the due time is removed": ({ db }, { cohortId: cohort_id }) =>
    setCohortExercise(
      db,
      { cohort_id, slug: LINKED_SLUG, opens_at: null, due_at: null },
      "teacher",
    ),
  "zeros are turned off": (_, { post, courseId }) =>
    post("/settings", { deed: "gradebook", course: courseId }),
  "its students are removed": async ({ db }, { cohortId }) => {
    const members = await db.selectFrom("memberships").select("learner_id as learnerId").execute();
    for (const { learnerId } of members) await removeMember(db, { cohortId, learnerId }, "teacher");
  },
};

for (const [event, end] of Object.entries(ENDS_OF_ZEROS)) {
  test(BOTH, `only automatic zeros are taken back when ${event}`, async (school, course) => {
    const [bob, cyd] = [await addStudent(course, "Bob Reed"), await addStudent(course, "Cyd Ray")];
    const read = () => [course.ada, bob, cyd].flatMap((each) => course.readPoints(each));
    await sendZeros(school, course);
    assert.deepEqual(read(), [0, 0, 0]);
    await course.submit(bob, 0);
    await school.sendScores(1_000);
    course.course.gradeByHand(course.course.readGradebook()[0], cyd, { points: 60 });

    await end(school, course);
    await school.sendScores(1_000);

    assert.deepEqual(read(), [null, 0, 60]);
  });
}

test(["moodle"], "an automatic zero replaces no grade of a teacher", async (school, course) => {
  const bob = await addStudent(course, "Bob Reed");
  await course.grade(bob, 70, "gcounter");
  await school.sendScores();
  course.course.gradeByHand(course.course.readGradebook()[1], course.ada, { points: 50 });
  await sendZeros(school, course, "gcounter");
  assert.deepEqual(course.readPoints(course.ada, "gcounter"), [50]);
  assert.match(await course.read("/exports"), /Gradebook: 50. Truthlab: 0/);
});

const TOUCHES = {
  "another grade": { points: 60 },
  "feedback": { points: 95, comment: "See me" },
  "feedback without a grade": { comment: "See me" },
};

for (const [touch, entered] of Object.entries(TOUCHES)) {
  test(
    BOTH,
    `a column with ${touch} stays when the exercise gets a link`,
    async (school, course) => {
      const { ada, course: platform, courseId } = course;
      await course.grade(ada, 95, "gcounter");
      await school.sendScores();
      platform.gradeByHand(platform.readGradebook()[1], ada, entered);
      const before = platform.readGradebook()[1];

      addExerciseLink(platform, "gcounter");
      await school.sendScores(HOUR_MS);

      assert.deepEqual(platform.readGradebook()[1], before);
      const html = await course.read("/exports");
      assert.match(html, /Counters has an extra column/);
      const count = await countGradebookDifferences(school.db, course.cohortId);
      const column = html.match(/name="column" value="(.*?)"/)![1];
      await course.post("/exports", { deed: "keep column", course: courseId, column });
      await school.sendScores(HOUR_MS);
      assert.equal(await countGradebookDifferences(school.db, course.cohortId), count - 1);
    },
  );
}

test(["moodle"], "a column stays if it has a grade of somebody whom the site does not know", async (
  school,
  { course, ada, grade, enroll },
) => {
  await grade(ada, 95, "gcounter");
  await school.sendScores();
  course.gradeByHand(course.readGradebook()[1], enroll("Bob Reed"), { points: 50 });
  addExerciseLink(course, "gcounter");
  await school.sendScores(HOUR_MS);
  assert.equal(course.readGradebook().length, 3);
});

test(BOTH, "without the permission to read, scores flow and no column is deleted", async (
  school,
  course,
) => {
  const { ada, course: platform, courseId } = course;
  withholdResults(school);
  await course.grade(ada, 70, "gcounter");
  await sendZeros(school, course);
  addExerciseLink(platform, "gcounter");
  await school.sendScores(10 * MINUTE_MS);
  assert.deepEqual([course.readPoints(ada), course.readPoints(ada, "gcounter")], [[0], [70, 70]]);
  assert.equal(await countFailedScores(school.db, course.cohortId), 0);
  assert.match(await course.read("/exports"), /cannot read the grades.*Send all scores again/);

  platform.gradeByHand(platform.readGradebook()[1], ada, {});
  await course.post("/exports", { deed: "send all", course: courseId });
  assert.match(await course.read("/exports?sending"), /sending all scores again/);
  await school.sendScores(1_000);
  assert.deepEqual(course.readPoints(ada, "gcounter"), [70, 70]);

  await dropExercise(school, course);
  await school.sendScores(1_000);
  assert.deepEqual(course.readPoints(ada), [null]);
});

test(
  ["moodle"],
  "an answer that is not a list of grades changes nothing",
  async (school, course) => {
    await course.grade(course.ada, 70);
    await school.sendScores();
    for (const answer of [{}, [{ resultScore: 1 }], [{ userId: "1", resultScore: "A" }]]) {
      school.intercept(({ url }) => url.includes("/results") ? Response.json(answer) : undefined);
      await school.sendScores(HOUR_MS);
      assert.match(await course.read("/exports"), /cannot read the grades/);
    }
    assert.equal(listScoreRequests(school).length, 1);
    school.intercept(undefined);
    await school.sendScores(HOUR_MS);
    assert.doesNotMatch(await course.read("/exports"), /cannot read the grades/);
  },
);
