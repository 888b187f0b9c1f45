/**
 * The solutions that members opened without having passed. `selectBrokenRule` keeps their later work
 * from counting. An opening after a pass is not stored, so that the learner can still repair a
 * program that a regrade or the deep check breaks.
 */
import type { Database } from "@/server/db/schema.ts";

/** Earlier submissions still count, so no standing changes. */
export async function storeSolutionOpening(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<void> {
  await db.insertInto("solution_openings")
    .values({ learner_id: learnerId, slug, opened_at: new Date().toISOString() }).execute();
}

/** Returns a function that says when a learner first opened a solution since joining a cohort. */
export async function readSolutionOpenings(
  db: Database,
  learnerId: string,
): Promise<(exercise: { readonly cohortId: string; readonly slug: string }) => string | undefined> {
  const rows = await db.selectFrom("solution_openings")
    .leftJoin("memberships", "memberships.learner_id", "solution_openings.learner_id")
    .where("solution_openings.learner_id", "=", learnerId)
    .orderBy("slug").orderBy("opened_at")
    .select(["cohort_id", "joined_at", "slug", "opened_at"]).execute();
  // A test student has no membership.
  const current = rows.filter(({ opened_at, joined_at }) => opened_at >= (joined_at ?? ""));
  return ({ cohortId, slug }) =>
    current.find((row) => row.slug === slug && (row.cohort_id ?? cohortId) === cohortId)?.opened_at;
}
