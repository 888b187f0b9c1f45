import { type RawBuilder, type RootOperationNode, sql } from "kysely";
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

/** Runs a function, and returns the database's plan for its last statement. */
export async function explainLastStatement(
  db: Database,
  run: (db: Database) => Promise<unknown>,
): Promise<string> {
  let statement: RootOperationNode | undefined;
  await run(db.withPlugin({
    transformQuery: ({ node }) => statement = node,
    transformResult: ({ result }) => Promise.resolve(result),
  }));
  const query = db.getExecutor().compileQuery(statement!, { queryId: "explained" });
  const explain = isPostgres(db) ? "explain" : "explain query plan";
  const { rows } = await inTransaction(db, async (transaction) => {
    // PostgreSQL would scan small tables completely.
    if (isPostgres(db)) await sql`set local enable_seqscan = off`.execute(transaction);
    return await transaction.executeQuery({ ...query, sql: `${explain} ${query.sql}` });
  });
  return JSON.stringify(rows);
}
