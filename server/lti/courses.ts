import { type Selectable, sql, type Updateable } from "kysely";
import { newId } from "@/lib/new_id.ts";
import type { Database } from "@/server/db/schema.ts";
import type { CourseTable } from "@/server/db/platform_tables.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";

export type Course = Selectable<CourseTable>;

export type CourseKey = Pick<Course, "platform_id" | "deployment_id" | "context_id">;

/** A course as a launch describes it. An omitted field keeps its stored value. */
export type CourseDescription =
  & CourseKey
  & Pick<Course, "title">
  & Partial<Pick<Course, "product" | "line_items_url" | "members_url">>;

export async function findCourse(db: Database, key: CourseKey): Promise<Course | undefined> {
  return await db.selectFrom("courses")
    .where("platform_id", "=", key.platform_id)
    .where("deployment_id", "=", key.deployment_id)
    .where("context_id", "=", key.context_id)
    .selectAll()
    .executeTakeFirst();
}

export function reloadCourse(db: Database, id: string): Promise<Course | undefined> {
  return db.selectFrom("courses").where("id", "=", id).selectAll().executeTakeFirst();
}

/** Time without a score or a launch after which a course may have ended. */
export const QUIET_DAYS = 30;

export function isLongAgo(time: string | null): boolean {
  return time !== null && Date.parse(time) < Date.now() - QUIET_DAYS * 86_400_000;
}

/** Notes that a course with scores is in use. Once it has been quiet, only staff can say that. */
export async function noteActivity(db: Database, id: string, kind: "score" | "launch") {
  const activeAt = (await reloadCourse(db, id))?.active_at ?? null;
  if (isLongAgo(activeAt) || (activeAt === null && kind === "launch")) return;
  await db.updateTable("courses").set({ active_at: new Date().toISOString() })
    .where("id", "=", id).execute();
}

/** Adds a course, or updates its title and the URLs of its services. */
export async function storeCourse(
  db: Database,
  course: CourseDescription,
  cohortId: string,
): Promise<Course> {
  return await db.insertInto("courses").values({ ...course, id: newId(), cohort_id: cohortId })
    .onConflict((conflict) =>
      conflict.columns(["platform_id", "deployment_id", "context_id"]).doUpdateSet(course)
    )
    .returningAll()
    .executeTakeFirstOrThrow();
}

/** Changes a course, and makes the sender compare its gradebook again. */
export async function touchCourse(
  db: Database,
  courseId: string,
  change: Updateable<CourseTable> = {},
): Promise<void> {
  await db.updateTable("courses")
    .set((each) => ({ ...change, version: each("version", "+", 1) }))
    .where("id", "=", courseId)
    .execute();
}

/** Selects the accounts that have or had a role in a course, with their ids at its platform. */
export function selectCoursePeople(db: Database, course: Course) {
  return db.selectFrom("course_people")
    .innerJoin("identities", "identities.learner_id", "course_people.learner_id")
    .where("course_people.course_id", "=", course.id)
    .where(isIdentityAt(course))
    .select(["course_people.learner_id as learnerId", "identities.subject"]);
}

/** Returns the condition that a row of `identities` is from a course's platform. */
export function isIdentityAt({ platform_id }: Course) {
  // The concatenation keeps SQLite from scanning the issuer's identities once for each person.
  return sql<boolean>`identities.issuer || '' =
    (select 'lti:' || issuer from platforms where id = ${platform_id})`;
}

/** Sets whether the site adds columns to a course's gradebook, and whether it sends zeros. */
export async function changeGradebookSettings(
  db: Database,
  { id, cohort_id, title }: Course,
  settings: { readonly makesColumns: boolean; readonly sendsZeros: boolean },
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    await touchCourse(transaction, id, {
      makes_columns: Number(settings.makesColumns),
      sends_zeros: Number(settings.sendsZeros),
    });
    const detail = { course: title, ...settings };
    await recordAudit(transaction, {
      actorId,
      action: "cohort.change",
      subject: cohort_id,
      detail,
    });
  });
}

/** A course of a learning platform that belongs to a cohort, with the platform's name. */
export interface CohortCourse extends Course {
  readonly platform: string;
  readonly archivedAt: string | null;
}

export async function listCourses(db: Database, cohortId: string): Promise<CohortCourse[]> {
  return await db.selectFrom("courses")
    .innerJoin("platforms", "platforms.id", "courses.platform_id")
    .innerJoin("cohorts", "cohorts.id", "courses.cohort_id")
    .where("cohort_id", "=", cohortId)
    .orderBy("title")
    .orderBy("context_id")
    .selectAll("courses")
    .select(["platforms.name as platform", "cohorts.archived_at as archivedAt"])
    .execute();
}

/**
 * Moves the courses of learning platforms from one cohort to another. Their links then open the
 * other cohort.
 */
export async function moveCoursesToCohort(
  db: Database,
  cohortId: string,
  otherId: string,
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    await transaction.updateTable("courses")
      .set({ cohort_id: otherId, hold: null, active_at: null, notices: null })
      .where("cohort_id", "=", cohortId)
      .execute();
    const detail = { from: cohortId, to: otherId };
    const entry = { actorId, action: "cohort.course", subject: cohortId, detail } as const;
    await recordAudit(transaction, entry);
  });
}
