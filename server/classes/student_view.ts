import { createCookieJar } from "@/server/http/cookies.ts";
import type { Learner, RequestContext } from "@/server/learners/request_context.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { newId } from "../new_id.ts";
import { isAtLeast } from "../roles.ts";
import { deliverAnnouncements } from "./announcements.ts";
import { listVisibleCohortIds } from "./cohort_staff.ts";

/**
 * Name of the cookie with the id of the cohort that a staff member sees as a student. Ignored for
 * everybody else.
 */
const STUDENT_VIEW_COOKIE = "student-view";
const STUDENT_VIEW_LIFETIME_SECONDS = 12 * 3600;

/**
 * Matches the pages that change an account. A test student has no account, so these pages show the
 * staff member's own.
 */
const ACCOUNT_PATHS_PATTERN = /^\/(?:account|progress\/delete|api\/passkeys)(?:\/|$)/;

/** Returns the test student if a staff member currently sees the site as one. */
export async function readStudentView(
  ctx: RequestContext,
  staff: Learner | undefined,
): Promise<
  { student: Learner; view: NonNullable<RequestContext["state"]["studentView"]> } | undefined
> {
  if (staff?.sessionId === undefined || !isAtLeast(staff.role, "assistant")) return undefined;
  const cohortId = createViewCookieJar(ctx).read(ctx.req, STUDENT_VIEW_COOKIE);
  if (cohortId === undefined || ACCOUNT_PATHS_PATTERN.test(ctx.url.pathname)) {
    return undefined;
  }
  const { db } = ctx.state.services;
  if (!(await listVisibleCohortIds(db, staff)).includes(cohortId)) return undefined;
  const testStudent = await findTestStudent(db, { cohortId, staffId: staff.id });
  if (testStudent === undefined) return undefined;
  const { id, name, cohort } = testStudent;
  return {
    student: { id, name, role: "learner", hasAccount: false, isTestStudent: true },
    view: { cohortId, cohortName: cohort },
  };
}

/** Returns the Set-Cookie header that lets a staff member see the site as a student of a cohort. */
export function startStudentView(ctx: RequestContext, cohortId: string): string {
  return createViewCookieJar(ctx).createSetCookieHeader(ctx.req, STUDENT_VIEW_COOKIE, {
    value: cohortId,
    maxAge: STUDENT_VIEW_LIFETIME_SECONDS,
  });
}

/** Returns the Set-Cookie header that ends a staff member's view as a student. */
export function endStudentView(ctx: RequestContext): string {
  return createViewCookieJar(ctx).createDeletionHeader(ctx.req, STUDENT_VIEW_COOKIE);
}

/** Identifies a test student by the staff member who uses it and the cohort that they look at. */
export interface TestStudentKey {
  readonly cohortId: string;
  readonly staffId: string;
}

const TEST_STUDENT_NAME = "Test student";

/**
 * Creates a test student, unless there is one. It lets a staff member see a cohort's exercises as
 * its members do. It has the rules and announcements of a member, but does not appear in lists and
 * grades.
 */
export async function createTestStudent(db: Database, key: TestStudentKey): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const existingStudent = await findTestStudent(transaction, key);
    const id = existingStudent?.id ?? newId();
    if (existingStudent === undefined) {
      const createdAt = new Date().toISOString();
      await insertLearnerIfMissing(transaction, { id, name: TEST_STUDENT_NAME, createdAt });
      await transaction.insertInto("student_views")
        .values({ learner_id: id, cohort_id: key.cohortId, staff_id: key.staffId }).execute();
    }
    await deliverAnnouncements(transaction, key.cohortId, id);
  });
}

/** Finds the test student of a staff member for a cohort. */
async function findTestStudent(
  db: Database,
  { cohortId, staffId }: TestStudentKey,
): Promise<{ id: string; name: string; cohort: string } | undefined> {
  return await db.selectFrom("student_views")
    .innerJoin("learners", "learners.id", "student_views.learner_id")
    .innerJoin("cohorts", "cohorts.id", "student_views.cohort_id")
    .where("staff_id", "=", staffId)
    .where("cohort_id", "=", cohortId)
    .select(["learners.id", "learners.name", "cohorts.name as cohort"])
    .executeTakeFirst();
}

function createViewCookieJar({ state }: RequestContext) {
  return createCookieJar(state.services.clientInfo.isSecure);
}
