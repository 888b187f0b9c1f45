import { type RawBuilder, sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { inTransaction, isPostgres } from "@/server/db/in_transaction.ts";

/** Returns the database's plan for a query, which names the indexes that it uses. */
export async function explainQuery(db: Database, query: RawBuilder<unknown>): Promise<string> {
  if (!isPostgres(db)) {
    const { rows } = await sql<{ detail: string }>`explain query plan ${query}`.execute(db);
    return rows.map(({ detail }) => detail).join("\n");
  }
  return await inTransaction(db, async (transaction) => {
    // PostgreSQL would scan small tables completely.
    await sql`set local enable_seqscan = off`.execute(transaction);
    const { rows } = await sql<{ "QUERY PLAN": string }>`explain ${query}`.execute(transaction);
    return rows.map((row) => row["QUERY PLAN"]).join("\n");
  });
}
