import { type Selectable, sql, type Updateable } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import type { CourseTable } from "@/server/db/platform_tables.ts";
import { newId } from "../new_id.ts";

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

/** Time without a score, a launch or a due time after which a course may have ended. */
export const QUIET_DAYS = 30;

export function isLongAgo(time: string | null): boolean {
  return time !== null && Date.parse(time) < Date.now() - QUIET_DAYS * 86_400_000;
}

/** Returns the hold that stops all changes to a course's gradebook, if it has one. */
export async function findStop(db: Database, course: Course): Promise<"reset" | "quiet" | null> {
  if (course.hold === "reset" || course.hold === "quiet") return course.hold;
  if (!isLongAgo(course.active_at)) return null;
  const selectFrom = (table: "cohort_exercises" | "section_due_times") =>
    db.selectFrom(table).where("cohort_id", "=", course.cohort_id).select("due_at");
  const rows = await selectFrom("cohort_exercises").union(selectFrom("section_due_times"))
    .execute();
  return rows.every(({ due_at }) => due_at === null || isLongAgo(due_at)) ? "quiet" : null;
}

/** Notes that a course with scores is in use. While it is stopped, only staff can say that. */
export async function noteActivity(db: Database, id: string, kind: "score" | "launch") {
  const course = await reloadCourse(db, id);
  if (course === undefined || (course.active_at === null && kind === "launch")) return;
  if (await findStop(db, course) !== null) return;
  await db.updateTable("courses").set({ active_at: new Date().toISOString() })
    .where("id", "=", id).execute();
}

/** Adds a course, or updates its title and the URLs of its services. */
export async function storeCourse(
  db: Database,
  course: CourseDescription,
  cohortId: string,
): Promise<Course> {
  return await db.insertInto("courses")
    .values({ ...course, id: newId(), cohort_id: cohortId, linked_at: new Date().toISOString() })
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
