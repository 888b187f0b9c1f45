import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";

/** Lease time: after this, another worker takes over the job. */
export const LEASE_MS = 6_000;

/**
 * Tables that are queues of grading jobs. A lease reserves a job for one grader process until a
 * given time.
 */
export type LeasedTable = "submissions" | "regrade_jobs";

/** Extends a lease. Returns false if another grader has taken over. */
export async function renewLease(
  db: Database,
  table: LeasedTable,
  id: string,
  lease: { readonly workerId: string; readonly untilMs: number },
): Promise<boolean> {
  const { numUpdatedRows } = await db.updateTable(table)
    .set({ lease_until_ms: lease.untilMs })
    .where("id", "=", id)
    .where("state", "<>", "done")
    .where("lease_owner", "=", lease.workerId)
    .executeTakeFirst();
  return numUpdatedRows > 0n;
}

/** Puts a job back into the queue, without a verdict. */
export async function releaseLease(
  db: Database,
  table: LeasedTable,
  id: string,
  workerId: string,
): Promise<void> {
  await db.updateTable(table)
    .set({ state: "queued", lease_owner: null, lease_until_ms: null })
    .where("id", "=", id)
    .where("state", "<>", "done")
    .where("lease_owner", "=", workerId)
    .execute();
}

/** Marks a job as slow. From then on, only workers in the slow lane can lease it. */
export async function markSlow(db: Database, table: LeasedTable, id: string): Promise<void> {
  await db.updateTable(table).set({ is_slow: 1 }).where("id", "=", id).execute();
}

/**
 * Counts a crash of a grader's child process against the submission. Stored, so that the count
 * survives a restart of the server.
 */
export async function recordCrash(db: Database, table: LeasedTable, id: string): Promise<void> {
  await db.updateTable(table)
    .set({ deaths: sql<number>`deaths + 1` })
    .where("id", "=", id)
    .execute();
}
