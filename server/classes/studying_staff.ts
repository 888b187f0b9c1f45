/**
 * Limits for staff who are also students of a cohort. They end when that cohort is archived.
 *
 * A submission belongs to its learner and counts in all their cohorts, so closing the cohort's pages
 * is not enough. For each of its exercises, two kinds of work are withheld on every staff page:
 * that of the cohort's members, and everybody's until the staff member has passed the exercise.
 * So is a classmate's work that none of their cohorts assigns, since it may be next week's exercise.
 */
import { HttpError } from "fresh";
import { type RawBuilder, sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import type { Learner, RequestContext } from "@/server/learners/request_context.ts";
import { siteRoleOf } from "../roles.ts";
import { IS_STAFF_MEMBER } from "./roster/staff_members.ts";

/**
 * Adds the cohorts in which a staff member studies. Such a person is at most an assistant on the
 * whole site, since the audit log, records and reset links reach into every cohort.
 */
export async function limitStudyingStaff(db: Database, user: Learner): Promise<Learner> {
  if (user.role === "learner" || user.role === "owner") return user;
  const cohorts = await selectStudiedCohorts(db, user.id).select("cohorts.id").execute();
  if (cohorts.length === 0) return user;
  const siteRole = siteRoleOf(user) === "instructor" ? "assistant" : user.siteRole;
  return { ...user, siteRole, studiedCohortIds: cohorts.map(({ id }) => id) };
}

/** Returns the current user's id if they are staff and study in a cohort. */
export function findStudyingStaffId({ state: { learner } }: RequestContext): string | undefined {
  return learner?.studiedCohortIds === undefined ? undefined : learner.id;
}

/** Selects a person's memberships as a student, with their cohorts. */
export function selectStudiedCohorts(db: Database, personId: string) {
  return db.selectFrom("memberships")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .where("memberships.learner_id", "=", personId)
    .where("cohorts.archived_at", "is", null)
    .where(({ not }) => not(IS_STAFF_MEMBER));
}

/** Returns a condition on a row of `submissions`: it is not withheld from this person, if any. */
export function isNotWithheldFrom(db: Database, personId: string | undefined): RawBuilder<boolean> {
  if (personId === undefined) return sql`1 = 1`;
  const reasons = selectReasons(db, personId, sql`(submissions.learner_id)`)
    .where("cohort_exercises.slug", "=", sql.ref<string>("submissions.slug"));
  const row = { learnerId: sql.ref("submissions.learner_id"), slug: sql.ref("submissions.slug") };
  return sql`(not exists ${reasons} and not exists ${selectIfUnassigned(db, personId, row)})`;
}

/** The work for an exercise, that of one learner for it, or all work of a cohort. */
type Work = { readonly slug: string; readonly learnerId?: string } | { readonly cohortId: string };

/** Returns why some of this work is withheld from the current user, or undefined. */
export async function whyWithheld(ctx: RequestContext, work: Work): Promise<string | undefined> {
  const personId = findStudyingStaffId(ctx);
  if (personId === undefined) return undefined;
  const { db } = ctx.state.services;
  const [authorIds, slugs] = "slug" in work ? [sql`(${work.learnerId ?? ""})`, [work.slug]] : [
    db.selectFrom("memberships").where("cohort_id", "=", work.cohortId).select("learner_id"),
    db.selectFrom("cohort_exercises").where("cohort_id", "=", work.cohortId).select("slug"),
  ];
  let cohort = await selectReasons(db, personId, authorIds)
    .where("cohort_exercises.slug", "in", slugs).executeTakeFirst();
  if ("learnerId" in work) {
    cohort ??= await selectIfUnassigned(db, personId, work).executeTakeFirst();
  }
  return cohort && `You are a student of ${cohort.name}. Staff pages show you no work from that ` +
      "class, and other work on its exercises only after you have passed. Ask a colleague to " +
      "take over, or that class's instructor to remove you if you do not study there.";
}

/** @throws HttpError 403 if some of this work is withheld from the current user. */
export async function assertNotWithheld(ctx: RequestContext, work: Work): Promise<void> {
  const reason = await whyWithheld(ctx, work);
  if (reason !== undefined) throw new HttpError(403, reason);
}

/** Selects a person's exercises that they have not passed, or share with one of the authors. */
function selectReasons(db: Database, personId: string, authorIds: unknown) {
  const hasPassed = sql`exists (select 1 from standings as own
    where own.cohort_id = cohorts.id and own.learner_id = ${personId}
      and own.slug = cohort_exercises.slug and own.state = 'passed')`;
  const hasAuthor = sql`exists (select 1 from memberships as classmate
    where classmate.cohort_id = cohorts.id and classmate.learner_id in ${authorIds})`;
  return selectStudiedCohorts(db, personId)
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "cohorts.id")
    .where(sql<boolean>`(not ${hasPassed} or ${hasAuthor})`)
    .select("cohorts.name");
}

/** Selects the cohorts that a person shares with a learner, if no cohort assigned them this exercise. */
function selectIfUnassigned(
  db: Database,
  personId: string,
  { learnerId = "", slug }: { readonly learnerId?: unknown; readonly slug: unknown },
) {
  const cohortIds = sql`(select cohort_id from memberships as author
    where author.learner_id = ${learnerId})`;
  const isAssigned = sql`exists (select 1 from cohort_exercises as assigned
    where assigned.cohort_id in ${cohortIds} and assigned.slug = ${slug})`;
  return selectStudiedCohorts(db, personId)
    .where(sql<boolean>`cohorts.id in ${cohortIds} and not ${isAssigned}`)
    .select("cohorts.name");
}
