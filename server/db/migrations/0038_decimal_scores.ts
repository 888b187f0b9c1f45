import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

const COLUMNS = [
  ["overrides", "score"],
  ["standings", "score"],
  ["sent_scores", "score"],
  ["sent_scores", "tried_score"],
];

/**
 * Lets manual grades have decimals. SQLite needs no change: an integer column stores a number with
 * a fraction as a double.
 */
export async function up(db: Kysely<never>): Promise<void> {
  if (!isPostgres(db as never)) return;
  for (const [table, column] of COLUMNS) {
    await sql`alter table ${sql.table(table)} alter column ${sql.ref(column)} type double precision`
      .execute(db);
  }
}
