import assert from "node:assert/strict";
import { addExerciseLink, openSchoolCourse } from "@/tests/support/storage/open_school_course.ts";
import { openTestSchool } from "@/tests/support/storage/open_test_school.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";

Deno.test("a grade with decimals reaches the matrix, the learner, exports and the gradebook exactly", () =>
  withDatabase(async (db, { dataDir }) => {
    using school = await openTestSchool(db, dataDir, "moodle");
    const { ada, course, idOf, post, read, readPoints } = await openSchoolCourse(school);
    addExerciseLink(course, "gcounter");
    const path = `/learners/${await idOf(ada)}`;

    // As doubles, these add up to 87.19999999999999.
    for (const [exercise, score] of [["vector-clock", "87,1"], ["gcounter", "0.10"]]) {
      await post(path, { exercise, state: "passed", score, reason: "Oral" });
    }
    await school.sendScores();

    assert.equal(JSON.parse(await read("/matrix")).rows[0].totalScore, 87.2);
    assert.match(await read("/learners"), />87\.2</);
    assert.match(await read("/exports/grades?format=table&exercise=vector-clock"), /,87\.1\r\n/);
    const texts = await db.selectFrom("notifications").select("text").orderBy("id").execute();
    assert.equal(texts[0].text, "Grade set by hand: passed, 87.1 of 100");
    assert.deepEqual([readPoints(ada), readPoints(ada, "gcounter")], [[87.1], [0.1]]);

    const requestCount = school.platform.requests.length;
    await school.sendScores();
    assert.equal(school.platform.requests.length, requestCount, "nothing is sent twice");
  }));
