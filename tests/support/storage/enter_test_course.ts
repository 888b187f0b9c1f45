import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { enterCourse } from "@/server/lti/enter_course.ts";
import { addPlatform, listPlatforms } from "@/server/lti/platforms.ts";
import type { Database } from "@/server/db/schema.ts";
import type { Role } from "@/server/roles.ts";

const SETTINGS = {
  timeZone: "UTC",
  lateRule: "mark",
  latePercent: 0,
  hiddenNames: "all",
  solutionsOpen: "never",
} as const;
export const TEST_PLATFORM = {
  name: "Moodle",
  issuer: "https://moodle.example",
  client_id: "1",
  deployment_id: null,
  login_url: "a",
  token_url: "b",
  token_audience: null,
  keys_url: "https://keys.example",
};

/**
 * Opens a course of a learning platform as somebody who may be new.
 *
 * @returns the id of the course's cohort.
 */
export async function enterTestCourse(
  db: Database,
  { learnerId, role, title, slug }: {
    readonly learnerId: string;
    readonly role: Exclude<Role, "owner">;
    readonly title: string;
    /** The only exercise of the cohort. */
    readonly slug: string;
  },
): Promise<string> {
  await insertLearnerIfMissing(db, { id: learnerId, name: learnerId, createdAt: "" });
  await db.updateTable("learners").set({ account_since: "2026-11-24T00:00:00.000Z" }).where(
    "id",
    "=",
    learnerId,
  ).execute();
  const issuer = `lti:${TEST_PLATFORM.issuer}`;
  await db.insertInto("identities")
    .values({ issuer, subject: `${learnerId}-1`, learner_id: learnerId, created_at: "" })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  await addPlatform(db, TEST_PLATFORM, learnerId);
  const [{ id: platform_id }] = await listPlatforms(db);
  const course = {
    platform_id,
    deployment_id: "1",
    context_id: title,
    title,
    line_items_url: "https://moodle.example/items",
    members_url: null,
  };
  const person = {
    learnerId,
    subject: `${learnerId}-1`,
    name: learnerId,
    role: role === "learner" ? "student" : role,
  } as const;
  const newCohort = { settings: { ...SETTINGS, name: title }, slugs: [slug] };
  return (await enterCourse(db, { person, course }, newCohort))!.cohortId;
}
