import { PostgresAdapter, sql } from "kysely";
import type { Database } from "./schema.ts";
import { takeWriterLock, waitForWriterTurn } from "./writer_lock.ts";

/**
 * Runs statements in a transaction, and no two transactions at the same time. SQLite has a single
 * writer anyway. In PostgreSQL, two transactions could read the same state and both write, so a
 * lock serializes them as well: each touches few rows, and one simple rule is easier to trust than
 * finer locks (https://www.postgresql.org/docs/15/explicit-locking.html, section 13.3.5).
 *
 * If `db` is a transaction, the statements become part of it, and an error undoes only them.
 */
export async function inTransaction<Result>(
  db: Database,
  body: (transaction: Database) => Promise<Result>,
): Promise<Result> {
  if (db.isTransaction) return await inSavepoint(db, body);
  if (!isPostgres(db)) return await db.transaction().execute(body);
  // A stricter level would take the snapshot before the lock is granted. The connection's own
  // default is not enough, since a pooler may pass each transaction to another connection.
  return await waitForWriterTurn(
    db,
    () =>
      db.transaction().setIsolationLevel("read committed").execute(async (transaction) => {
        await takeWriterLock(db, transaction);
        return await body(transaction);
      }),
  );
}

/** Runs queries that all see the same state of the database, without holding up any writer. */
export async function inSnapshot<Result>(
  db: Database,
  body: (snapshot: Database) => Promise<Result>,
): Promise<Result> {
  return await db.transaction().setIsolationLevel("repeatable read").setAccessMode("read only")
    .execute(body);
}

async function inSavepoint<Result>(
  transaction: Database,
  body: (transaction: Database) => Promise<Result>,
): Promise<Result> {
  await sql`savepoint nested`.execute(transaction);
  let result: Result;
  try {
    result = await body(transaction);
  } catch (error) {
    // After a full disk, SQLite has no savepoint left. The caller needs the first error.
    await sql`rollback to savepoint nested`.execute(transaction)
      .then(() => sql`release savepoint nested`.execute(transaction)).catch(() => {});
    throw error;
  }
  await sql`release savepoint nested`.execute(transaction);
  return result;
}

/** Returns whether the database is PostgreSQL instead of SQLite. A few statements differ. */
export function isPostgres(db: Database): boolean {
  return db.getExecutor().adapter instanceof PostgresAdapter;
}
