/** Findings of the deep check among the members of a class. */
import { selectStaffMemberIds } from "@/server/classes/roster/staff_members.ts";
import type { Database } from "@/server/db/schema.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { rosterName } from "@/server/people/roster_names.ts";

/** A member's newest passing program with a finding. */
export interface ClassFinding {
  /** Id of the learner. */
  readonly id: string;
  readonly name: string;
  readonly submissionId: string;
  readonly hasPassedAgain: boolean;
}

/** Lists the members who have a finding in an exercise, by name. */
export async function listClassFindings(
  db: Database,
  cohortId: string,
  slug: string,
): Promise<ClassFinding[]> {
  const rows = await selectFindings(db, cohortId, [slug])
    .innerJoin("learners", "learners.id", "deep_checks.learner_id")
    .orderBy("submission_id")
    .select(["learners.id", rosterName(cohortId).as("name"), "submission_id", "is_latest"])
    .execute();
  const newest = new Map(rows.map(({ id, name, submission_id, is_latest }) => [
    id,
    { id, name, submissionId: submission_id, hasPassedAgain: is_latest === 0 },
  ]));
  return sortByName([...newest.values()]);
}

/** Counts, by exercise, the members whose latest passing program has a finding. */
export async function countClassFindings(
  db: Database,
  cohortId: string,
  slugs: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  if (slugs.length === 0) return new Map();
  const rows = await selectFindings(db, cohortId, slugs).where("is_latest", "=", 1)
    .groupBy("slug").select((each) => ["slug", each.fn.countAll().as("count")]).execute();
  return new Map(rows.map(({ slug, count }) => [slug, Number(count)]));
}

function selectFindings(db: Database, cohortId: string, slugs: readonly string[]) {
  return db.selectFrom("deep_checks")
    .innerJoin("memberships", "memberships.learner_id", "deep_checks.learner_id")
    .where("memberships.cohort_id", "=", cohortId)
    .where("slug", "in", slugs)
    .where("finding_score", "is not", null)
    .where("deep_checks.learner_id", "not in", selectStaffMemberIds(db, cohortId));
}
