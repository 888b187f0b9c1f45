/** Decides who may see a private exercise. `server/site/hide_private_exercises.ts` enforces it. */
import type { Database } from "@/server/db/schema.ts";
import { findLearner } from "@/server/learners/learners.ts";
import { selectCohortIdsOfStaff } from "./cohort_staff.ts";
import { selectStudiedCohorts } from "./studying_staff.ts";

/**
 * Returns those of some private exercises that a person may see.
 *
 * - Students see one from its opening time in one of their cohorts. They keep it when that cohort is
 *   archived, unless a current cohort of theirs has yet to open it.
 * - Staff see all. If they also study, they see those of the cohorts that they teach, except the
 *   ones that they have to solve: for these, they are students.
 */
export async function listOpenedExercises(
  db: Database,
  personId: string,
  slugs: readonly string[],
): Promise<string[]> {
  if (slugs.length === 0) return [];
  // The request does not tell the role, since a token always has that of a learner.
  const { role = "learner" } = await findLearner(db, personId) ?? {};
  if (role === "owner") return [...slugs];
  const isStaff = role !== "learner";
  if (isStaff && !await isStudying(db, personId)) return [...slugs];

  const now = new Date().toISOString();
  const assigned = await listAssigned(db, personId, slugs);
  const taught = isStaff ? await listTaughtSlugs(db, personId) : [];
  return slugs.filter((slug) => {
    const rows = assigned.filter((row) => row.slug === slug);
    const current = rows.filter(({ archived_at }) => archived_at === null);
    if (current.length === 0 && taught.includes(slug)) return true;
    return (current.length > 0 ? current : rows)
      .some(({ opens_at, archived_at }) => opens_at === null || opens_at <= (archived_at ?? now));
  });
}

async function isStudying(db: Database, personId: string): Promise<boolean> {
  const cohort = await selectStudiedCohorts(db, personId).select("cohorts.id").executeTakeFirst();
  return cohort !== undefined;
}

/** Lists the exercises in the cohorts of a member or a test student. */
async function listAssigned(db: Database, learnerId: string, slugs: readonly string[]) {
  const cohortIds = db.selectFrom("memberships").where("learner_id", "=", learnerId)
    .select("cohort_id")
    .unionAll(
      db.selectFrom("student_views").where("learner_id", "=", learnerId).select("cohort_id"),
    );
  return await db.selectFrom("cohort_exercises")
    .innerJoin("cohorts", "cohorts.id", "cohort_exercises.cohort_id")
    .where("cohorts.id", "in", cohortIds)
    .where("slug", "in", slugs)
    .select(["slug", "opens_at", "archived_at"])
    .execute();
}

async function listTaughtSlugs(db: Database, staffId: string): Promise<string[]> {
  const rows = await db.selectFrom("cohort_exercises")
    .where("cohort_id", "in", selectCohortIdsOfStaff(db, staffId)).select("slug").execute();
  return rows.map(({ slug }) => slug);
}
