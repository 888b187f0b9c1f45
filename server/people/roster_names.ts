import { type RawBuilder, sql, type SqlBool } from "kysely";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database } from "@/server/db/schema.ts";

/** The rosters that a page may use: that of one cohort, those of several, or all if undefined. */
export type RosterScope = string | readonly string[] | undefined;

/** Returns SQL that checks whether a column has the id of a cohort in the scope. */
export function isInScope(column: string, scope: RosterScope): RawBuilder<SqlBool> {
  if (scope === undefined) return sql`1 = 1`;
  const ids = typeof scope === "string" ? [scope] : scope;
  return ids.length === 0 ? sql`1 = 0` : sql`${sql.ref(column)} in (${sql.join(ids)})`;
}

/** Like `isInScope`, but also true for a row that belongs to no cohort. */
export function isInScopeOrNone(column: string, scope: RosterScope): RawBuilder<SqlBool> {
  return sql`(${sql.ref(column)} is null or ${isInScope(column, scope)})`;
}

/**
 * Returns SQL for the name by which staff know a learner: the name in their newest roster entry,
 * otherwise their own. Every staff page names learners with it.
 *
 * @param learners the query's name for the table `learners`.
 */
export function rosterName(scope: RosterScope, learners = "learners"): RawBuilder<string> {
  return sql<string>`coalesce((select entry.name from roster as entry
    where entry.learner_id = ${sql.ref(`${learners}.id`)} and ${isInScope("entry.cohort_id", scope)}
    order by entry.id desc limit 1), ${sql.ref(`${learners}.name`)})`;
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

/** Returns `rosterName` for one learner; undefined if there is no such learner. */
export async function findRosterName(
  db: Database,
  learnerId: string,
  scope: RosterScope,
): Promise<string | undefined> {
  return (await readNamesOf(db, [learnerId], scope)).get(learnerId);
}

/** Returns copies of some rows, with `rosterName` in place of each learner's own name. */
export async function withRosterNames<Row extends { learnerId: string; learnerName: string }>(
  db: Database,
  rows: readonly Row[],
  scope: RosterScope,
): Promise<Row[]> {
  const names = await readNamesOf(db, rows.map(({ learnerId }) => learnerId), scope);
  return rows.map((row) => ({ ...row, learnerName: names.get(row.learnerId) ?? row.learnerName }));
}

async function readNamesOf(
  db: Database,
  learnerIds: readonly string[],
  scope: RosterScope,
): Promise<Map<string, string>> {
  const rows = await db.selectFrom("learners").where(isAmong(db, "learners.id", learnerIds))
    .select(["learners.id", rosterName(scope).as("name")]).execute();
  return new Map(rows.map(({ id, name }) => [id, name]));
}
