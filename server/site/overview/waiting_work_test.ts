import assert from "node:assert/strict";
import { testInCourse } from "@/tests/support/storage/test_in_course.ts";

testInCourse(
  ["moodle"],
  "a class's pages count waiting scores on a tab",
  async (school, course) => {
    const { ada, cohortId, course: moodle } = course;
    assert.match(await course.read("/people"), />Grades<\/a>/);

    moodle.lock(moodle.readGradebook()[0], ada);
    await course.grade(ada, 70);
    await school.sendScores();

    for (const path of ["", "/people", "/settings", `/../../regrade?cohort=${cohortId}`]) {
      assert.match(await course.read(path), />Grades<span[^>]*> \(1 waiting\)/, path);
    }
    assert.match(await course.read("/settings"), /waiting for 1 score, and an archived class/);
  },
);
