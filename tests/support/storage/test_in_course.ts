import assert from "node:assert/strict";
import type { PlatformKind } from "@/tests/platform/create_platform.ts";
import { openSchoolCourse, type SchoolCourse } from "./open_school_course.ts";
import { openTestSchool, type TestSchool } from "./open_test_school.ts";
import { withDatabase } from "./test_storage.ts";

export const BOTH = ["moodle", "canvas"] as const;

/** Registers a test for each kind of platform. It fails if the site sends a malformed request. */
export function testInCourse(
  kinds: readonly PlatformKind[],
  name: string,
  body: (school: TestSchool, course: SchoolCourse) => Promise<void>,
): void {
  for (const kind of kinds) {
    Deno.test(`${kind}: ${name}`, () =>
      withDatabase(async (db, { dataDir }) => {
        using school = await openTestSchool(db, dataDir, kind);
        await body(school, await openSchoolCourse(school));
        assert.deepEqual(school.platform.mistakes, []);
      }));
  }
}

/** Registers a test in a course whose teacher lets the site add columns. */
export const testWithAddedColumns: typeof testInCourse = (kinds, name, body) =>
  testInCourse(kinds, name, async (school, course) => {
    await course.post("/settings", { deed: "gradebook", course: course.courseId, columns: "on" });
    await body(school, course);
  });

export function listScoreRequests({ platform }: TestSchool) {
  return platform.requests.filter(({ url }) => url.includes("/scores"));
}
