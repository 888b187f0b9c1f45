import assert from "node:assert/strict";
import { changeCohortExercises, setCohortExercise } from "@/server/classes/cohorts.ts";
import { giveExtension, removeExtension } from "@/server/classes/due_times/extensions.ts";
import { listExtensions } from "@/server/classes/due_times/learner_due_time.ts";
import { removeMember } from "@/tests/support/storage/remove_member.ts";
import { SCOPES } from "@/tests/platform/lti_names.ts";
import {
  addExerciseLink,
  LINKED_SLUG,
  openSchoolCourse,
  type SchoolCourse,
} from "@/tests/support/storage/open_school_course.ts";
import { SITE_URL, type TestSchool } from "@/tests/support/storage/open_test_school.ts";
import {
  BOTH,
  listScoreRequests,
  testWithAddedColumns as test,
} from "@/tests/support/storage/test_in_course.ts";
import { createLtiToolUrls } from "./registrations.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const COUNTER = {
  url: `${SITE_URL}/exercises/gcounter`,
  title: "Counters",
  lineItem: { scoreMaximum: 100, resourceId: "gcounter" },
};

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

/** Canvas grants only the scopes of the registration. Other platforms may lack the service. */
function withholdResults({ platform, intercept }: TestSchool): void {
  if (platform.kind === "moodle") {
    return intercept(({ url }) =>
      url.includes("/results") ? new Response(null, { status: 501 }) : undefined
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

/** Sends a score of Ada to a column that the site adds, and returns that column. */
async function addColumn(school: TestSchool, { course, grade, ada }: SchoolCourse, score = 95) {
  await grade(ada, score, "gcounter");
  await school.sendScores();
  school.advance(1_000);
  return course.readGradebook()[1];
}

function listNotifications({ db }: TestSchool) {
  return db.selectFrom("notifications").where("kind", "=", "gradebook").where("read_at", "is", null)
    .selectAll().execute();
}

test(
  BOTH,
  "a teacher's grade stays until staff replace it, and can be put back",
  async (school, course) => {
    const { ada, course: platform } = course;
    const send = async (score?: number) => {
      if (score !== undefined) await course.grade(ada, score, "gcounter");
      await school.sendScores(1_000);
      return [...course.readPoints(ada, "gcounter"), (await listNotifications(school)).length];
    };
    platform.gradeByHand(await addColumn(school, course), ada, {
      points: 87.5,
      comment: "<See me",
    });
    assert.deepEqual(await send(96), [87.5, 1]);
    assert.match(await course.read(""), /1 decision to make/);

    const oldPage = await course.readChoice("Gradebook: 87.5");
    await course.post("/exports", { ...oldPage, deed: "keep" });
    await assert.rejects(course.post("/exports", { ...oldPage, deed: "replace" }), /changed since/);
    assert.deepEqual([await send(), await send(97)], [[87.5, 0], [87.5, 1]]);

    await course.decide("New since you decided", "replace");
    assert.deepEqual(await send(), [97, 0]);
    assert.match(
      await course.read("/exports/changes?name=ada"),
      /Before: 87.5.*?Sent: 97.*?Eve Elm/,
    );
    assert.match(await course.read("/exports/changes?name=bob"), /No changes/);

    await course.decide("Before: 87.5", "restore", "/exports/changes");
    assert.deepEqual([await send(), await send(98)], [[87.5, 0], [87.5, 1]]);
    assert.equal(platform.readGradebook()[1].grades[ada.id].comment, "<See me");
  },
);

test(BOTH, "an approval covers only the value that staff saw", async (school, course) => {
  const column = await addColumn(school, course);
  course.course.gradeByHand(column, course.ada, { points: 50 });
  await school.sendScores(HOUR_MS);
  await course.decide("Gradebook: 50", "replace");
  course.course.gradeByHand(column, course.ada, { points: 60 });
  await school.sendScores(1_000);
  assert.deepEqual(course.readPoints(course.ada, "gcounter"), [60]);

  await course.decide("Gradebook: 60", "keep");
  assert.match(await course.read("/exports"), /you have kept.*Gradebook: 60/);
});

test(["moodle"], "a grade entered between read and write stays", async (school, course) => {
  const column = await addColumn(school, course);
  school.intercept(async (request) => {
    const answer = await school.platform.handle(request);
    school.advance(2_000);
    course.course.gradeByHand(column, course.ada, { points: 50 });
    school.advance(2_000);
    school.intercept(undefined);
    return answer;
  });
  await course.grade(course.ada, 96, "gcounter");
  await school.sendScores();
  assert.deepEqual(course.readPoints(course.ada, "gcounter"), [50]);
});

const FAILED_READS = [
  [500, "Error"],
  [403, ""],
  [200, "{}"],
  [200, '[{"resultScore":1}]'],
] as const;
for (const [status, body] of FAILED_READS) {
  test(
    ["moodle"],
    `a read that gives ${status} ${body} postpones the write`,
    async (school, course) => {
      const bob = await addStudent(course, "Bob Reed");
      course.course.gradeByHand(await addColumn(school, course), bob, { points: 80 });
      school.intercept(({ url }) =>
        url.includes("/results") ? new Response(body, { status }) : undefined
      );
      await course.grade(course.ada, 96, "gcounter");
      await sendZeros(school, course, "gcounter");
      await school.sendScores(MINUTE_MS);
      assert.equal(listScoreRequests(school).length, 1);
      assert.doesNotMatch(
        await course.read("/exports"),
        /locked|cannot read the grades|Gradebook: empty\./,
      );

      school.intercept(undefined);
      await school.sendScores(4 * MINUTE_MS);
      assert.deepEqual([course.ada, bob].flatMap((each) => course.readPoints(each, "gcounter")), [
        96,
        80,
      ]);
    },
  );
}

const LOSSES = {
  "unenrolling": ({ course, ada }: SchoolCourse) => {
    course.unenroll(ada);
    course.enroll(ada, "student");
  },
  "a new link": ({ course, link }: SchoolCourse) => {
    course.deleteLink(link);
    addExerciseLink(course, LINKED_SLUG);
  },
};
for (const [event, lose] of Object.entries(LOSSES)) {
  test(
    ["moodle"],
    `staff are asked about a kept grade that ${event} loses`,
    async (school, course) => {
      const { ada, course: moodle } = course;
      moodle.gradeByHand(moodle.readGradebook()[0], ada, { points: 0, comment: "Copied" });
      await course.submit(ada, 90);
      await school.sendScores();
      await course.decide("Copied", "keep");
      lose(course);
      await course.submit(ada, 100);
      await school.sendScores(HOUR_MS);
      assert.match(await course.read("/exports"), /are missing.*empty \(was 0, “Copied”\)/);

      await course.decide("Went missing", "restore", "/exports/changes");
      await school.sendScores();
      assert.deepEqual(course.readPoints(ada), [0]);
    },
  );
}

test(
  ["moodle"],
  "a student's lost grades wait for staff only once they are back",
  async (school, course) => {
    await addColumn(school, course);
    course.course.unenroll(course.ada);
    await school.sendScores(HOUR_MS);
    assert.deepEqual(await listNotifications(school), []);
    course.course.enroll(course.ada, "student");
    await school.sendScores(HOUR_MS);
    await course.decide("empty (was 95)", "replace");
    await school.sendScores();
    assert.deepEqual(course.readPoints(course.ada, "gcounter"), [95]);
  },
);

test(["canvas"], "a grade under a merged user's new id is still theirs", async (school, course) => {
  const column = await addColumn(school, course);
  school.platform.mergeUser(course.ada);
  course.course.gradeByHand(column, course.ada, { points: 20 });
  await school.sendScores(HOUR_MS);
  assert.match(await course.read("/exports"), /Gradebook: 20. Truthlab: 95/);
});

test(
  ["canvas"],
  "a zero waits for a confirmation that warns of “Excused”",
  async (school, course) => {
    await sendZeros(school, course);
    assert.deepEqual(listScoreRequests(school), []);
    await course.decide("can overwrite “Excused”", "replace");
    await school.sendScores();
    assert.deepEqual(course.readPoints(course.ada), [0]);
  },
);

test(BOTH, "without the permission to read, scores flow and zeros wait", async (school, course) => {
  const { ada, course: platform } = course;
  withholdResults(school);
  const column = await addColumn(school, course);
  await sendZeros(school, course);
  assert.deepEqual([course.readPoints(ada), course.readPoints(ada, "gcounter")], [[null], [95]]);
  assert.match(await course.read("/exports/changes"), /Before: unknown/);

  platform.gradeByHand(column, ada, {});
  await course.decide("cannot read the grades", "send all");
  await course.decide("Zeros need your confirmation", "replace");
  await school.sendScores(1_000);
  assert.deepEqual([course.readPoints(ada), course.readPoints(ada, "gcounter")], [[0], [95]]);
});

test(
  ["moodle"],
  "without the permission for columns, nothing else pauses",
  async (school, course) => {
    school.platform.setGradeService("sync only");
    await course.grade(course.ada, 70, "gcounter");
    await school.sendScores();
    await course.grade(course.ada, 80);
    await school.sendScores();
    assert.deepEqual(course.readPoints(course.ada), [80]);
    assert.match(await course.read("/exports"), /need a link.*add the gradebook.*1 score/);

    course.course.editColumn(course.course.readGradebook()[0], { maximum: 20 });
    await school.sendScores(HOUR_MS);
    assert.match(await course.read("/exports"), /has a new maximum/);
    await school.sendScores(HOUR_MS);
    assert.deepEqual(await listNotifications(school), []);
  },
);

test(
  ["moodle"],
  "a reset stops all scores, even before the next comparison",
  async (school, course) => {
    await addStudent(course, "Bob Reed");
    await sendZeros(school, course);
    course.course.resetGrades();
    const mia = await addStudent(course, "Mia Ray");
    await school.sendScores(1_000);
    await course.submit(mia, 40);
    await school.sendScores(HOUR_MS);
    assert.equal(listScoreRequests(school).length, 2);

    await course.decide("Has a new term begun?", "resume");
    await school.sendScores(HOUR_MS);
    assert.deepEqual([course.readPoints(mia), course.readPoints(course.ada)], [[40], [null]]);
  },
);

test(["moodle"], "two students who leave are no reset", async (school, course) => {
  const leaving = [await addStudent(course, "Bob Reed"), await addStudent(course, "Cyd Ray")];
  for (const each of leaving) await course.submit(each, 60);
  await course.grade(await addStudent(course, "Mia Ray"), 80, "gcounter");
  await addColumn(school, course);
  for (const each of leaving) course.course.unenroll(each);
  await school.sendScores(HOUR_MS);
  assert.doesNotMatch(await course.read("/exports"), /new term/);
});

test(
  ["moodle"],
  "an edited cell is a question only once it has a score",
  async (school, course) => {
    for (const entry of [{ points: 0 }, {}]) {
      course.course.gradeByHand(course.course.readGradebook()[0], course.ada, entry);
      await school.sendScores(HOUR_MS);
      assert.deepEqual(await listNotifications(school), []);
    }
    await course.submit(course.ada, 40);
    assert.match(await course.read("/exports"), /may hold feedback.*Truthlab: 40/);
  },
);

test(BOTH, "a quiet course gets no score until staff resume it", async (school, course) => {
  await addColumn(school, course);
  school.advance(31 * 24 * HOUR_MS);
  await course.browser.visit(course.course.launchUrl(course.eve, course.link));
  await course.submit(course.ada, 40);
  await school.sendScores();
  assert.deepEqual(course.readPoints(course.ada), [null]);
  await course.decide(
    "Has this course ended?",
    school.platform.kind === "moodle" ? "replace" : "resume",
  );
  await course.submit(course.ada, 60);
  await school.sendScores();
  assert.deepEqual(course.readPoints(course.ada), [60]);
});

test(["moodle"], "a repeating student's work reaches only the new course", async (school, old) => {
  await sendZeros(school, old);
  school.advance(HOUR_MS);
  const next = await openSchoolCourse(school, "Next term");
  next.course.enroll(old.ada, "student");
  await next.launch(old.ada);
  await next.submit(old.ada, 100);
  await school.sendScores();
  assert.deepEqual([old.readPoints(old.ada), next.readPoints(old.ada)], [[0], [100]]);
  assert.match(await old.read("/exports"), /for another class/);
});

test(
  ["moodle"],
  "a course that gets a new class keeps the old one's grades",
  async (school, old) => {
    await sendZeros(school, old);
    const next = await openSchoolCourse(school, "Next term", old.eve);
    await old.post("/settings", { deed: "move course", cohort: next.cohortId });
    await school.sendScores(HOUR_MS);
    assert.match(await next.read("/exports"), /earlier class.*Gradebook: 0/);
  },
);

test(BOTH, "a changed maximum is explained once, and can be corrected", async (school, course) => {
  const bob = await addStudent(course, "Bob Reed");
  await course.grade(bob, 50, "gcounter");
  course.course.editColumn(await addColumn(school, course, 85), { maximum: 20 });
  await school.sendScores(10 * MINUTE_MS);
  await course.decide("It was 100 and is now 20", "send all");
  if (school.platform.kind === "canvas") await course.decide("Most of a column", "replace");
  await school.sendScores();
  assert.deepEqual([course.ada, bob].flatMap((each) => course.readPoints(each, "gcounter")), [
    17,
    10,
  ]);
  assert.doesNotMatch(await course.read(""), /gradebook/);
});

test(
  ["moodle"],
  "a column with a scale is explained, and keeps getting scores",
  async (school, course) => {
    course.course.editColumn(course.course.readGradebook()[0], { scale: 2 });
    for (const [score, step] of [[0, 1], [70, 1], [90, 2]]) {
      await course.submit(course.ada, score);
      await school.sendScores(HOUR_MS);
      assert.deepEqual(course.readPoints(course.ada), [step]);
    }
    assert.match(await course.read("/exports"), /has a scale.*90 became 2 of 2/);
  },
);

test(
  BOTH,
  "a score that another process sends during a reading is not a difference",
  async (school, course) => {
    await addColumn(school, course);
    school.intercept(async (request) => {
      if (!request.url.includes("/results")) return undefined;
      school.intercept(undefined);
      const oldAnswer = await school.platform.handle(request);
      await course.grade(course.ada, 80);
      await school.createSender().sendDueScores();
      return oldAnswer;
    });
    await school.sendScores(HOUR_MS);
    assert.deepEqual([course.readPoints(course.ada), await listNotifications(school)], [[80], []]);
  },
);

test(["moodle"], "a changed link gets the new exercise's scores, and loses the old ones", async (
  school,
  course,
) => {
  const { ada, course: moodle } = course;
  const [bob, cyd] = [await addStudent(course, "Bob Reed"), await addStudent(course, "Cyd Ray")];
  const copy = moodle.duplicateLink(course.link);
  await school.sendScores();
  for (const student of [ada, bob, cyd]) await course.grade(student, 55);
  await course.grade(ada, 20, "gcounter");
  await school.sendScores(10 * MINUTE_MS);
  await removeMember(
    school.db,
    { cohortId: course.cohortId, learnerId: await course.idOf(cyd) },
    "teacher",
  );

  moodle.changeLink(copy, COUNTER);
  await school.sendScores(10 * MINUTE_MS);

  const read = (slug: string) => [ada, bob, cyd].map((each) => course.readPoints(each, slug));
  assert.deepEqual(read("gcounter"), [[20, 20], [null, null], [null, null]]);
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
    post("/settings", { deed: "gradebook", course: courseId, columns: "", zeros: "" }),
  "its students are removed": async ({ db }, { cohortId }) => {
    const members = await db.selectFrom("memberships").select("learner_id as learnerId").execute();
    for (const { learnerId } of members) await removeMember(db, { cohortId, learnerId }, "teacher");
  },
};

for (const [event, end] of Object.entries(ENDS_OF_ZEROS)) {
  test(["moodle"], `only automatic zeros are taken back when ${event}`, async (school, course) => {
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

async function excuseAda(school: TestSchool, { cohortId, idOf, ada }: SchoolCourse) {
  const excuse = { slug: LINKED_SLUG, is_excuse: 1, reason: "Ill" } as const;
  const rest = { days: null, percent: null, due_at: null, learnerIds: [await idOf(ada)] };
  await giveExtension(school.db, cohortId, { ...excuse, ...rest }, { actorId: "teacher" });
  await school.sendScores(1_000);
}

test(BOTH, "an excuse empties the cell, and its end waits for staff", async (school, course) => {
  const { ada, cohortId } = course;
  await course.submit(ada, 40);
  await school.sendScores();
  await excuseAda(school, course);
  assert.match(await course.read("/exports/changes"), /Before: 40.*?Excused in Truthlab/);
  assert.match(await course.read("/exports"), /in the gradebook too.*?(EX|Excluded).*?Ada Birch/);

  course.course.excuse(course.course.readGradebook()[0], ada);
  const [{ id }] = await listExtensions(school.db, { cohortId });
  await removeExtension(school.db, cohortId, id, { actorId: "teacher" });
  await school.sendScores(1_000);
  assert.deepEqual(course.readPoints(ada), [null]);

  await course.decide("No longer excused in Truthlab", "replace");
  await school.sendScores(1_000);
  await course.submit(ada, 60);
  await school.sendScores(1_000);
  assert.deepEqual(course.readPoints(ada), [60]);
});

test(["canvas"], "an excuse does not empty a cell that cannot be read", async (school, course) => {
  withholdResults(school);
  await course.submit(course.ada, 40);
  await school.sendScores();
  await excuseAda(school, course);
  assert.deepEqual(course.readPoints(course.ada), [40]);
  assert.match(await course.read("/exports"), /Scores of excused students/);
});

test(["moodle"], "a zero follows a section's due time, and an excuse", async (school, course) => {
  const { db } = school;
  await sendZeros(school, course, "gcounter");
  const exercise = { cohort_id: course.cohortId, slug: LINKED_SLUG };
  const [now, later] = [0, HOUR_MS].map((ms) => new Date(Date.now() + ms).toISOString());
  await setCohortExercise(db, { ...exercise, opens_at: null, due_at: later }, "teacher");
  await db.insertInto("section_due_times").values({ ...exercise, section: "A", due_at: now })
    .execute();
  await db.updateTable("memberships").set({ section: "A" }).execute();
  await school.sendScores(2 * MINUTE_MS);
  assert.deepEqual(course.readPoints(course.ada), [0]);
  await excuseAda(school, course);
  assert.deepEqual(course.readPoints(course.ada), [null]);
});
