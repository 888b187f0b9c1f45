import { lowerCohortRole, raiseCohortRole } from "@/server/accounts/account_queries.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { isCohortInstructor, storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { isRemovedStaff } from "@/server/classes/removed_staff.ts";
import { revokeInvitations } from "@/server/classes/staff_invitations.ts";
import type { CourseRole } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";
import { type Course, isIdentityAt, touchCourse } from "./courses.ts";

interface CoursePersonKey {
  readonly courseId: string;
  readonly learnerId: string;
}

/** A person's role in a cohort, as it follows from their roles in its courses. */
type CohortRole = "instructor" | "assistant" | "student" | "removed staff" | "none";

export async function findCourseRole(
  db: Database,
  { courseId, learnerId }: CoursePersonKey,
): Promise<CourseRole | undefined> {
  const row = await db.selectFrom("course_people")
    .where("course_id", "=", courseId)
    .where("learner_id", "=", learnerId)
    .select("role")
    .executeTakeFirst();
  return row?.role;
}

export async function storeCourseRole(
  db: Database,
  key: CoursePersonKey,
  role: CourseRole,
): Promise<void> {
  if (await findCourseRole(db, key) === role) return;
  await db.insertInto("course_people")
    .values({ course_id: key.courseId, learner_id: key.learnerId, role })
    .onConflict((conflict) => conflict.columns(["course_id", "learner_id"]).doUpdateSet({ role }))
    .execute();
  await touchCourse(db, key.courseId);
}

/** Lists all accounts from a course's platform, with their last known role in the course. */
export async function listPlatformAccounts(db: Database, course: Course) {
  return await db.selectFrom("identities").where(isIdentityAt(course))
    .leftJoin("course_people", (join) =>
      join.on("course_people.course_id", "=", course.id)
        .onRef("course_people.learner_id", "=", "identities.learner_id"))
    .select(["identities.learner_id as learnerId", "identities.subject", "course_people.role"])
    .execute();
}

/**
 * Stores a person's role in a course, as part of a transaction. Gives them the staff rights that
 * follow from it, and takes away those that followed from their previous role. Rights that somebody
 * gave them by hand stay, and so does a removal from the staff.
 *
 * @returns the highest role that the cohort's courses give them.
 */
export async function followCourseRole(
  transaction: Database,
  course: Course,
  learnerId: string,
  role: CourseRole,
): Promise<CohortRole> {
  const cohortId = course.cohort_id;
  const reason = `Role in ${course.title}`;
  const before = await readCohortRole(transaction, cohortId, learnerId);
  await storeCourseRole(transaction, { courseId: course.id, learnerId }, role);
  const after = await readCohortRole(transaction, cohortId, learnerId);
  if (after === "instructor" || after === "assistant") {
    if (await isRemovedStaff(transaction, cohortId, learnerId)) return "removed staff";
    await raiseCohortRole(transaction, learnerId, after, reason);
  }
  if (after === "assistant") await storeAssistant(transaction, cohortId, learnerId);
  if (after === "instructor" && !await isCohortInstructor(transaction, cohortId, learnerId)) {
    await storeInstructor(transaction, cohortId, learnerId);
  }
  if (before !== after && (before === "instructor" || before === "assistant")) {
    const { numDeletedRows } = await transaction.deleteFrom(`cohort_${before}s`)
      .where("cohort_id", "=", cohortId)
      .where("learner_id", "=", learnerId)
      .$if(before === "assistant", (query) => query.where("is_invited", "=", 0))
      .executeTakeFirst();
    if (before === "assistant" && numDeletedRows === 0n) return after;
    await lowerCohortRole(transaction, learnerId);
    if (before === "instructor") {
      await revokeInvitations(transaction, { cohort_id: cohortId }, learnerId);
    }
    const detail = { from: before, to: after, cohort: cohortId, reason };
    const entry = { actorId: learnerId, action: "role.change", subject: learnerId } as const;
    await recordAudit(transaction, { ...entry, detail });
  }
  return after;
}

async function readCohortRole(
  db: Database,
  cohortId: string,
  learnerId: string,
): Promise<CohortRole> {
  const rows = await db.selectFrom("course_people")
    .innerJoin("courses", "courses.id", "course_people.course_id")
    .where("course_people.learner_id", "=", learnerId)
    .where("courses.cohort_id", "=", cohortId)
    .select("course_people.role")
    .execute();
  const roles = rows.map(({ role }) => role === "administrator" ? "instructor" : role);
  return (["instructor", "assistant", "student"] as const).find((role) => roles.includes(role)) ??
    "none";
}
