import { addUnknownStudents } from "@/tests/support/storage/add_unknown_students.ts";
import { openSchoolCourse } from "@/tests/support/storage/open_school_course.ts";
import { openTestSchool } from "@/tests/support/storage/open_test_school.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { POLL_MS } from "@/server/lti/send_scores.ts";
import type { Benchmark } from "../benchmark.ts";

const REFUSED_COUNT = 5_000;
const HOUR_MS = 3_600_000;

export const benchmark: Benchmark = {
  unit: "ms",
  method: `A test Moodle has refused ${REFUSED_COUNT.toLocaleString("en")} scores of a course, ` +
    "and all are due again. The time from a new grade in that course until its request leaves, " +
    "plus the longest wait for the sender's timer.",
  async measure() {
    const dataDir = await Deno.makeTempDir();
    const db = await openDatabase(dataDir);
    try {
      return POLL_MS + await measureDelayMs(db, dataDir);
    } finally {
      await db.destroy();
      await Deno.remove(dataDir, { recursive: true });
    }
  },
};

async function measureDelayMs(db: Database, dataDir: string): Promise<number> {
  using school = await openTestSchool(db, dataDir, "moodle");
  const course = await openSchoolCourse(school);
  await addUnknownStudents(school, course, REFUSED_COUNT);
  await school.sendScores();
  school.advance(HOUR_MS);
  const sender = school.createSender();
  let delayMs = Infinity;
  const startMs = performance.now();
  school.intercept(async (request) => {
    if (!(await request.text()).includes(`"userId":"${course.ada.id}"`)) return undefined;
    delayMs = performance.now() - startMs;
    sender.close();
  });
  await course.grade(course.ada, 80);
  await sender.sendDueScores();
  return delayMs;
}
