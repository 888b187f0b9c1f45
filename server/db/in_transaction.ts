import { PostgresAdapter } from "kysely";
import type { Database } from "./schema.ts";
import { takeWriterLock, waitForWriterTurn } from "./writer_lock.ts";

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
  if (!isPostgres(db)) return await db.transaction().execute(body);
  return await waitForWriterTurn(db, () =>
    db.transaction().execute(async (transaction) => {
      await takeWriterLock(db, transaction);
      return await body(transaction);
    }));
}

/** Returns whether the database is PostgreSQL instead of SQLite. A few statements differ. */
export function isPostgres(db: Database): boolean {
  return db.getExecutor().adapter instanceof PostgresAdapter;
}
