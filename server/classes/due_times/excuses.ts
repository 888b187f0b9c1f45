/**
 * An excuse frees a person from one exercise. It is stored as an extension without an amount, so it
 * follows the person through joins, merges and deletions in the same way. Their standing stays as
 * it is, and counts again if the excuse is removed.
 */
import { type RawBuilder, sql } from "kysely";

/** Condition on a row of `standings`: its member is excused from its exercise. */
export const IS_EXCUSED_STANDING: RawBuilder<boolean> =
  sql`exists (select 1 from extensions as excuse
  where excuse.cohort_id = standings.cohort_id and excuse.learner_id = standings.learner_id
    and excuse.slug = standings.slug and excuse.is_excuse = 1)`;
