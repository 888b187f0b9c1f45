import { type Expression, type RawBuilder, sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";

/**
 * Returns SQL for the name by which a cohort's staff know a learner: the name on the roster,
 * otherwise the learner's own. Every staff page names people with it.
 *
 * @param learners the query's name for the table `learners`.
 */
export function rosterName(
  cohortId: string | Expression<string>,
  learners = "learners",
): RawBuilder<string> {
  return sql<string>`coalesce((select entry.name from roster as entry
    where entry.learner_id = ${sql.ref(`${learners}.id`)} and entry.cohort_id = ${cohortId}
    order by entry.id limit 1), ${sql.ref(`${learners}.name`)})`;
}

/** Returns `rosterName` for all members of a cohort, by id. */
export async function readRosterNames(
  db: Database,
  cohortId: string,
): Promise<Map<string, string>> {
  const rows = await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .where("memberships.cohort_id", "=", cohortId)
    .select(["learners.id", rosterName(cohortId).as("name")])
    .execute();
  return new Map(rows.map(({ id, name }) => [id, name]));
}
