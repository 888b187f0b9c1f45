import type { Database } from "@/server/db/schema.ts";
import { isAtLeast, siteRoleOf } from "../roles.ts";
import { findCohort, listCohorts, type StoredCohort } from "./cohorts.ts";
import { findStudyingStaffId, selectStudiedCohorts } from "./studying_staff.ts";
import type { Learner, RequestContext } from "@/server/learners/request_context.ts";
import type { RosterScope } from "@/server/people/roster_names.ts";
import { isMadeUp } from "@/server/people/made_up_learners.ts";

/**
 * Returns whether the current user may see everything in all cohorts. Staff who were invited to a
 * cohort, came from a learning platform or study in a cohort may not.
 */
export function isSiteStaff({ state: { learner } }: RequestContext): boolean {
  return learner !== undefined && hasSiteRole(learner) && learner.studiedCohortIds === undefined;
}

function hasSiteRole(user: Learner): boolean {
  return isAtLeast(siteRoleOf(user), "assistant");
}

/** Lists the ids of the real cohorts that a staff member may see. */
export async function listVisibleCohortIds(db: Database, staff: Learner): Promise<string[]> {
  const rows = await db.selectFrom("cohorts").where("is_sample", "=", 0)
    .$if(!hasSiteRole(staff), (all) => all.where("id", "in", selectCohortIdsOfStaff(db, staff.id)))
    .select("id").execute();
  return rows.map(({ id }) => id).filter((id) => !staff.studiedCohortIds?.includes(id));
}

/** Lists the cohorts that the current user may see, newest first, and then their sample class. */
export async function listVisibleCohorts(ctx: RequestContext): Promise<StoredCohort[]> {
  const { learner, services: { db } } = ctx.state;
  const visibleIds = new Set(await listVisibleCohortIds(db, learner!));
  const cohorts = (await listCohorts(db)).filter(({ id }) => visibleIds.has(id));
  const sampleId = await findSampleId(db, learner!);
  const sample = sampleId && await findCohort(db, sampleId);
  return sample ? [...cohorts, sample] : cohorts;
}

/** A sample class contains solutions, so it is only for instructors who study nowhere. */
export function mayHaveSample(user: Learner): boolean {
  return isAtLeast(user.role, "instructor") && user.studiedCohortIds === undefined;
}

/** Returns the id of a user's sample class, if they have one and may still see it. */
export async function findSampleId(db: Database, user: Learner): Promise<string | undefined> {
  if (!mayHaveSample(user)) return undefined;
  const sample = await db.selectFrom("cohorts").where("is_sample", "=", 1)
    .where("id", "in", selectCohortIdsOfStaff(db, user.id)).select("id").executeTakeFirst();
  return sample?.id;
}

/** Returns the rosters that the current user may see, for pages that are not about one cohort. */
export async function findRosterScope(ctx: RequestContext): Promise<RosterScope> {
  if (isSiteStaff(ctx)) return undefined;
  return await listVisibleCohortIds(ctx.state.services.db, ctx.state.learner!);
}

/** The submissions that a staff member may see in a list. */
export interface SubmissionScope {
  /** Only those of learners in this person's cohorts. */
  readonly staffId?: string;
  /** Only those that are not withheld from this person. */
  readonly studyingStaffId?: string;
}

export function findSubmissionScope(ctx: RequestContext): SubmissionScope {
  const staff = ctx.state.learner!;
  return {
    staffId: hasSiteRole(staff) ? undefined : staff.id,
    studyingStaffId: findStudyingStaffId(ctx),
  };
}

/** Returns whether the current user is staff of a learner. `whyWithheld` may still hide work. */
export async function isStaffOfLearner(ctx: RequestContext, learnerId: string): Promise<boolean> {
  const { isStaff, learner, services: { db } } = ctx.state;
  if (isStaff && isMadeUp(learnerId)) {
    return mayHaveSample(learner!) && await isInCohortOfStaff(db, learnerId, learner!.id);
  }
  return isStaff && (hasSiteRole(learner!) || await isInCohortOfStaff(db, learnerId, learner!.id));
}

/**
 * Returns those of the exercises that a person has to solve as a student of a cohort. Being staff
 * of another cohort gives them no rights for these.
 */
export async function listStudiedSlugs(
  db: Database,
  personId: string,
  slugs: readonly string[],
): Promise<string[]> {
  if (slugs.length === 0) return [];
  const rows = await selectStudiedCohorts(db, personId)
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "memberships.cohort_id")
    .where("cohort_exercises.slug", "in", slugs)
    .select("cohort_exercises.slug")
    .distinct()
    .execute();
  return rows.map(({ slug }) => slug);
}

/** Returns whether the current user is staff, and does not have to solve this exercise. */
export async function isStaffForExercise(
  { isStaff, learner, services: { db } }: RequestContext["state"],
  slug: string,
): Promise<boolean> {
  return isStaff && (await listStudiedSlugs(db, learner!.id, [slug])).length === 0;
}

/** Returns the id of the person behind a request: for a test student, that of the staff member. */
export async function findPersonId(
  { learner, studentView, services: { db } }: RequestContext["state"],
): Promise<string | undefined> {
  if (learner === undefined || studentView === undefined) return learner?.id;
  const view = await db.selectFrom("student_views").where("learner_id", "=", learner.id)
    .select("staff_id").executeTakeFirst();
  return view?.staff_id;
}

/** Selects the ids of the cohorts in which a person is an instructor or assistant. */
export function selectCohortIdsOfStaff(db: Database, staffId: string) {
  return db.selectFrom("cohort_instructors").where("learner_id", "=", staffId).select("cohort_id")
    .union(
      db.selectFrom("cohort_assistants").where("learner_id", "=", staffId).select("cohort_id"),
    );
}

/** Returns whether a learner is in a cohort in which this person is an instructor or assistant. */
export async function isInCohortOfStaff(
  db: Database,
  learnerId: string,
  staffId: string,
): Promise<boolean> {
  const row = await db.selectFrom("memberships")
    .where("learner_id", "=", learnerId)
    .where("cohort_id", "in", selectCohortIdsOfStaff(db, staffId))
    .select("cohort_id")
    .limit(1)
    .executeTakeFirst();
  return row !== undefined;
}

export async function isCohortAssistant(
  db: Database,
  cohortId: string,
  learnerId: string,
): Promise<boolean> {
  const row = await db.selectFrom("cohort_assistants")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId)
    .select("added_at")
    .executeTakeFirst();
  return row !== undefined;
}

/** Makes a person an assistant of a cohort, as part of a transaction. */
export async function storeAssistant(
  transaction: Database,
  cohortId: string,
  learnerId: string,
): Promise<void> {
  await transaction.insertInto("cohort_assistants")
    .values({ cohort_id: cohortId, learner_id: learnerId, added_at: new Date().toISOString() })
    .onConflict((conflict) => conflict.columns(["cohort_id", "learner_id"]).doNothing())
    .execute();
}
