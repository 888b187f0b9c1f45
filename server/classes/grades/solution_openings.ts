/**
 * The solutions that members opened without having passed. `selectBrokenRule` keeps their later work
 * from counting. An opening after a pass is not stored, so that the learner can still repair a
 * program that a regrade or the deep check breaks.
 */
import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";

/** A test student has no membership, and so no time of joining. */
const APPLIES_TO_MEMBERSHIP = sql<boolean>`(opening.cohort_id = memberships.cohort_id
  and opening.entry_id is not null
  or opening.cohort_id is null and opening.opened_at >= coalesce(memberships.joined_at, ''))`;

/** Earlier submissions still count, so no standing changes. */
export async function storeSolutionOpening(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<void> {
  await db.insertInto("solution_openings")
    .values({ learner_id: learnerId, slug, opened_at: new Date().toISOString() }).execute();
}

/** Selects the openings that cost members of a cohort their later work in its exercises. */
export function selectOpeningsInCohort(db: Database, cohortId: string) {
  const slugs = db.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId).select("slug");
  return db.selectFrom("memberships")
    .innerJoin("solution_openings as opening", "opening.learner_id", "memberships.learner_id")
    .where("memberships.cohort_id", "=", cohortId).where("opening.slug", "in", slugs)
    .where(APPLIES_TO_MEMBERSHIP)
    .select(["memberships.learner_id", "opening.slug", "opening.opened_at"]);
}

/** Returns a function that says when a learner first opened a solution since joining a cohort. */
export async function readSolutionOpenings(
  db: Database,
  learnerId: string,
): Promise<(exercise: { readonly cohortId: string; readonly slug: string }) => string | undefined> {
  const rows = await db.selectFrom("solution_openings as opening")
    .leftJoin("memberships", "memberships.learner_id", "opening.learner_id")
    .where("opening.learner_id", "=", learnerId)
    .where(APPLIES_TO_MEMBERSHIP)
    .orderBy("slug").orderBy("opened_at")
    .select(["memberships.cohort_id", "slug", "opened_at"]).execute();
  return ({ cohortId, slug }) =>
    rows.find((row) => row.slug === slug && (row.cohort_id ?? cohortId) === cohortId)?.opened_at;
}
