/** Writes people's sections inside a larger change, which checks and announces the result. */
import { isAmong } from "@/server/db/is_among.ts";
import type { Database } from "@/server/db/schema.ts";
import { refreshLateStandings } from "../grades/standings.ts";

export interface SectionMove {
  /** Ids of members or of roster entries. */
  readonly personIds: readonly string[];
  /** Null for no section. */
  readonly section: string | null;
}

/**
 * Gives members the section of their roster entry, or the entry theirs if it has none. Part of each
 * transaction that links the two or changes an entry's section.
 */
export async function syncSections(transaction: Database, cohortId: string): Promise<void> {
  const rows = await transaction.selectFrom("roster")
    .innerJoin("memberships", "memberships.learner_id", "roster.learner_id")
    .where("roster.cohort_id", "=", cohortId)
    .where("memberships.cohort_id", "=", cohortId)
    .whereRef("roster.section", "is distinct from", "memberships.section")
    .select(["memberships.learner_id as id", "roster.section", "memberships.section as own"])
    .execute();
  for (const [section, members] of Map.groupBy(rows, (row) => row.section ?? row.own ?? null)) {
    await storeSection(transaction, cohortId, { personIds: members.map(({ id }) => id), section });
  }
}

/** Stores people's section and recomputes their late scores, as part of a transaction. */
export async function storeSection(
  transaction: Database,
  cohortId: string,
  { personIds, section }: SectionMove,
): Promise<void> {
  const isChosen = (column: string) => isAmong(transaction, column, personIds);
  await transaction.updateTable("memberships").set({ section }).where("cohort_id", "=", cohortId)
    .where(isChosen("learner_id")).execute();
  await transaction.updateTable("roster").set({ section }).where("cohort_id", "=", cohortId)
    .where(({ or }) => or([isChosen("id"), isChosen("learner_id")])).execute();
  const slugs = transaction.selectFrom("section_due_times").where("cohort_id", "=", cohortId)
    .select("slug");
  const exercises = await transaction.selectFrom("cohort_exercises")
    .where("cohort_id", "=", cohortId).where("slug", "in", slugs).selectAll().execute();
  await refreshLateStandings(transaction, cohortId, exercises, personIds);
}
