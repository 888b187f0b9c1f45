/**
 * A submission's first failing run is shown before its verdict. Under load, each submission gets a
 * short first look, and its whole grading waits until the others have had theirs.
 */
import { type RawBuilder, sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import type { FirstFailure } from "../grader/verdict.ts";

/** CPU time after which a first look starts no further plan. */
export const FIRST_LOOK_MS = 250;
/** Age from which a submission no longer lets others go first, so that its verdict cannot starve. */
export const POSTPONED_MS_MAX = 120_000;

/** A worker's task for a submission that it has leased. */
export interface GradingStage {
  readonly isFirstLook: boolean;
  readonly needsFirstFailure: boolean;
}

/** Returns 1 for a row of `table` that lets the others go first, and 0 for any other. */
export function rankPostponed(table: string, nowMs: number): RawBuilder<number> {
  const isRecent = sql`${sql.ref(`${table}.created_at`)} > ${formatOverdueTime(nowMs)}`;
  return sql`case when ${isRecent} then ${sql.ref(`${table}.is_postponed`)} else 0 end`;
}

export async function chooseStage(db: Database, id: string, nowMs: number): Promise<GradingStage> {
  const row = await db.selectFrom("submissions")
    .where("id", "=", id)
    .where("first_failure", "is", null)
    .select((query) => [
      "created_at",
      "is_postponed",
      "is_slow",
      query.selectFrom("submissions as other")
        // The literal lets SQLite use the partial index.
        .where("other.state", "<>", sql.lit("done"))
        .where("other.lease_owner", "is", null)
        .where("other.is_postponed", "=", 0)
        .where("other.is_slow", "=", 0)
        .select("other.id")
        .limit(1)
        .as("waitingId"),
    ])
    .executeTakeFirst();
  const canWait = row?.is_postponed === 0 && row.is_slow === 0 &&
    row.created_at > formatOverdueTime(nowMs);
  return { isFirstLook: canWait && row.waitingId !== null, needsFirstFailure: row !== undefined };
}

/** Stores the failure, unless the worker has lost its lease. The verdict replaces it. */
export async function storeFirstFailure(
  db: Database,
  id: string,
  workerId: string,
  failure: FirstFailure,
): Promise<void> {
  await updateLeased(db, id, workerId).set({ first_failure: JSON.stringify(failure) }).execute();
}

/** Puts a submission back into the queue after its first look. */
export async function postponeSubmission(
  db: Database,
  id: string,
  workerId: string,
): Promise<void> {
  await updateLeased(db, id, workerId)
    .set({ state: "queued", lease_owner: null, lease_until_ms: null, is_postponed: 1 })
    .execute();
}

function updateLeased(db: Database, id: string, workerId: string) {
  return db.updateTable("submissions")
    .where("id", "=", id)
    .where("state", "=", "running")
    .where("lease_owner", "=", workerId);
}

function formatOverdueTime(nowMs: number): string {
  return new Date(nowMs - POSTPONED_MS_MAX).toISOString();
}
