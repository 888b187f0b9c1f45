import { PostgresAdapter, sql } from "kysely";
import type { Database } from "./schema.ts";

/** An arbitrary number for the advisory lock. It spells "truth". */
const WRITER_LOCK_ID = 0x7472757468;

/**
 * Runs statements in a transaction, and no two transactions at the same time. SQLite has a single
 * writer anyway. In PostgreSQL, two transactions could read the same state and both write, so a
 * lock serializes them as well: each touches few rows, and one simple rule is easier to trust than
 * finer locks (https://www.postgresql.org/docs/15/explicit-locking.html, section 13.3.5).
 */
export async function inTransaction<Result>(
  db: Database,
  body: (transaction: Database) => Promise<Result>,
): Promise<Result> {
  return await db.transaction().execute(async (transaction) => {
    if (isPostgres(db)) {
      await sql`select pg_advisory_xact_lock(${sql.lit(WRITER_LOCK_ID)})`.execute(transaction);
    }
    return await body(transaction);
  });
}

/** Returns whether the database is PostgreSQL instead of SQLite. A few statements differ. */
export function isPostgres(db: Database): boolean {
  return db.getExecutor().adapter instanceof PostgresAdapter;
}
