import assert from "node:assert/strict";
import { listCohortExercises } from "@/server/classes/cohorts.ts";
import { LINKED_SLUG, openSchoolCourse } from "@/tests/support/storage/open_school_course.ts";
import { openTestSchool } from "@/tests/support/storage/open_test_school.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";

Deno.test("the class that a course creates has no private exercise", () =>
  withDatabase(async (db, { dataDir }) => {
    using school = await openTestSchool(db, dataDir, "moodle");
    school.exercises.push({ ...school.exercises[0], slug: "exam", isPrivate: true });

    const { cohortId } = await openSchoolCourse(school);

    const slugs = (await listCohortExercises(db, cohortId)).map(({ slug }) => slug);
    assert.deepEqual(slugs.sort(), ["gcounter", LINKED_SLUG]);
  }));
