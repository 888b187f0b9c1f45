/**
 * A submission's first failing run is shown before its verdict. Under load, each submission gets a
 * short first look, and the rest of its grading waits until the others have had theirs.
 */
import { type RawBuilder, sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import type { FirstFailure } from "../grader/verdict.ts";

/** CPU time after which a first look ends, with its current plan. */
export const FIRST_LOOK_MS = 250;
/** Age from which a submission no longer lets others go first, so that its verdict cannot starve. */
export const POSTPONED_MS_MAX = 120_000;

/** Returns 1 for a row of `table` that lets the others go first, and 0 for any other. */
export function rankPostponed(table: string, nowMs: number): RawBuilder<number> {
  const isRecent = sql`${sql.ref(`${table}.created_at`)} > ${formatOverdueTime(nowMs)}`;
  return sql`case when ${isRecent} then ${sql.ref(`${table}.is_postponed`)} else 0 end`;
}

export async function hasFirstFailure(db: Database, id: string): Promise<boolean> {
  const row = await db.selectFrom("submissions")
    .where("id", "=", id)
    .where("first_failure", "is not", null)
    .select("id")
    .executeTakeFirst();
  return row !== undefined;
}

/** Returns whether a submission should let another one have its first look before it goes on. */
export async function shouldPostpone(db: Database, id: string, nowMs: number): Promise<boolean> {
  const waiting = db.selectFrom("submissions as other")
    // The literal lets SQLite use the partial index.
    .where("other.state", "<>", sql.lit("done"))
    .where("other.lease_owner", "is", null)
    .where("other.is_postponed", "=", 0)
    .where("other.is_slow", "=", 0)
    .select("other.id");
  const row = await db.selectFrom("submissions")
    .where("id", "=", id)
    .where("is_postponed", "=", 0)
    .where("is_slow", "=", 0)
    .where("created_at", ">", formatOverdueTime(nowMs))
    .where((each) => each.exists(waiting))
    .select("id")
    .executeTakeFirst();
  return row !== undefined;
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

/**
 * Puts a submission back into the queue after its first look. Its worker keeps the lease, so only
 * the process with the paused grading can continue it.
 */
export async function postponeSubmission(
  db: Database,
  id: string,
  workerId: string,
): Promise<void> {
  await updateLeased(db, id, workerId).set({ state: "queued", is_postponed: 1 }).execute();
}

function updateLeased(db: Database, id: string, workerId: string) {
  return db.updateTable("submissions").where("id", "=", id).where("lease_owner", "=", workerId);
}

function formatOverdueTime(nowMs: number): string {
  return new Date(nowMs - POSTPONED_MS_MAX).toISOString();
}
