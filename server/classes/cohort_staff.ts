import { type RawBuilder, sql, type SqlBool } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { isAtLeast } from "../roles.ts";
import { findCohort, listCohorts, type StoredCohort } from "./cohorts.ts";
import { findStudyingStaffId, selectStudiedCohorts } from "./studying_staff.ts";
import type { Learner, RequestContext } from "@/server/learners/request_context.ts";
import type { RosterScope } from "@/server/people/roster_names.ts";
import { isMadeUp } from "@/server/people/made_up_learners.ts";

/** Returns whether the current user may see all cohorts, and the learners who are in none. */
export function isOwner({ state: { learner } }: RequestContext): boolean {
  return learner?.role === "owner";
}

/** Lists the ids of the real cohorts that a staff member may see. */
export async function listVisibleCohortIds(db: Database, staff: Learner): Promise<string[]> {
  const rows = await db.selectFrom("cohorts").where("is_sample", "=", 0)
    .$if(
      staff.role !== "owner",
      (all) => all.where("id", "in", selectCohortIdsOfStaff(db, staff.id)),
    )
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
  if (isOwner(ctx)) return undefined;
  return await listVisibleCohortIds(ctx.state.services.db, ctx.state.learner!);
}

/** Returns the cohorts whose names, comments and reasons the current user sees beside a learner's work. */
export async function findScopeOfWork(
  ctx: RequestContext,
  learnerId: string,
): Promise<RosterScope> {
  const seesAll = learnerId === ctx.state.learner?.id || isMadeUp(learnerId);
  return seesAll ? undefined : await findRosterScope(ctx);
}

/** The submissions that a staff member may see in a list. */
export interface SubmissionScope {
  /** Only the work of this person's cohorts. */
  readonly staffId?: string;
  /** Only those that are not withheld from this person. */
  readonly studyingStaffId?: string;
}

export function findSubmissionScope(ctx: RequestContext): SubmissionScope {
  const staff = ctx.state.learner!;
  return {
    staffId: isOwner(ctx) ? undefined : staff.id,
    studyingStaffId: findStudyingStaffId(ctx),
  };
}

/** A learner's work on an exercise. */
interface Work {
  readonly learnerId: string;
  readonly slug: string;
}

/** Returns whether the current user is staff for some work. `whyWithheld` may still hide it. */
export async function isStaffForWork(ctx: RequestContext, work: Work): Promise<boolean> {
  const { isStaff, learner, services: { db } } = ctx.state;
  if (!isStaff) return false;
  if (isMadeUp(work.learnerId)) {
    return mayHaveSample(learner!) && await isWorkOfStaff(db, work, learner!.id);
  }
  return isOwner(ctx) || await isWorkOfStaff(db, work, learner!.id);
}

/**
 * Returns a condition: the work belongs to one of some cohorts. Its learner must be a member, and an
 * exercise that only the learner's other cohorts assign belongs to those.
 *
 * @param cohortIds one id, or a query for ids.
 * @param work Default: that in a row of `submissions`.
 */
export function isWorkOfCohorts(cohortIds: unknown, work?: Work): RawBuilder<SqlBool> {
  const learnerId = work?.learnerId ?? sql.ref("submissions.learner_id");
  const slug = work?.slug ?? sql.ref("submissions.slug");
  const ids = typeof cohortIds === "string" ? sql`(${cohortIds})` : cohortIds;
  const assigners = sql`select joined.cohort_id from memberships as joined
    join cohort_exercises as assigned on assigned.cohort_id = joined.cohort_id
    where joined.learner_id = ${learnerId} and assigned.slug = ${slug}`;
  return sql`(${learnerId} in (select learner_id from memberships where cohort_id in ${ids})
    and (exists (${assigners} and joined.cohort_id in ${ids}) or not exists (${assigners})))`;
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

/** Returns whether some work belongs to a cohort in which this person is an instructor or assistant. */
export async function isWorkOfStaff(db: Database, work: Work, staffId: string): Promise<boolean> {
  const row = await db.selectFrom("learners").where("id", "=", work.learnerId)
    .where(isWorkOfCohorts(selectCohortIdsOfStaff(db, staffId), work))
    .select("id").executeTakeFirst();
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
