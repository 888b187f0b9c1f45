/** The rows that say what the site knows about a gradebook's cells. */
import type { Nullable, Selectable } from "kysely";
import type { SentScoreTable } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";

export type SentScore = Selectable<SentScoreTable>;
type NewCell = Pick<SentScore, "line_item_id" | "learner_id" | "cohort_id" | "slug">;

const NEVER_TRIED = { is_in_doubt: 0, timestamp_ms: 0, failures: 0, next_try_at_ms: 0 } as const;

/** Adds or changes the row of a cell. */
export async function storeSentScore(db: Database, cell: NewCell, change: Partial<SentScore>) {
  const { line_item_id, learner_id, cohort_id, slug } = cell;
  await db.insertInto("sent_scores")
    .values({ line_item_id, learner_id, cohort_id, slug, ...NEVER_TRIED, ...change })
    .onConflict((conflict) => conflict.columns(["line_item_id", "learner_id"]).doUpdateSet(change))
    .execute();
}

/** Completes the result of a left join with `sent_scores`, which is all null for a new cell. */
export function toSentScore(row: Nullable<SentScore>, cell: NewCell): SentScore {
  if (row.learner_id !== null) return row as SentScore;
  return { ...row, ...cell, ...NEVER_TRIED, is_automatic: 0 };
}
