import { sql } from "kysely";
import { isPostgres } from "./in_transaction.ts";
import type { Database } from "./schema.ts";

/**
 * Commits without waiting for the disk. A power failure may lose these writes, but no other data.
 * The next regular commit also writes them (https://sqlite.org/pragma.html#pragma_synchronous). In
 * PostgreSQL this changes nothing: an unlogged table has a similar effect there.
 */
export async function commitWithoutSync<Result>(
  db: Database,
  body: (connection: Database) => Promise<Result>,
): Promise<Result> {
  if (isPostgres(db)) return await body(db);
  // Keep the connection, so that no other statement runs with the changed setting.
  return await db.connection().execute(async (connection) => {
    await sql`pragma synchronous = normal`.execute(connection);
    try {
      return await body(connection);
    } finally {
      await sql`pragma synchronous = full`.execute(connection);
    }
  });
}
