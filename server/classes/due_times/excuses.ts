/**
 * An excuse frees a person from one exercise. It is stored as an extension without an amount, so it
 * follows the person through joins, merges and deletions in the same way. Their standing stays as
 * it is, and counts again if the excuse is removed.
 */
import { type RawBuilder, sql } from "kysely";

/** Returns the condition that a row's member is excused from its exercise. */
export function hasExcuse(table: "standings" | "overrides"): RawBuilder<boolean> {
  const row = sql.table(table);
  return sql`exists (select 1 from extensions as excuse
    where excuse.cohort_id = ${row}.cohort_id and excuse.learner_id = ${row}.learner_id
      and excuse.slug = ${row}.slug and excuse.is_excuse = 1)`;
}

export const IS_EXCUSED_STANDING: RawBuilder<boolean> = hasExcuse("standings");
