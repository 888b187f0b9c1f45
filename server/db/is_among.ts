import { type RawBuilder, sql, type SqlBool } from "kysely";
import { isPostgres } from "./in_transaction.ts";
import type { Database } from "./schema.ts";

/**
 * Returns SQL that checks whether a column has one of some texts. They are passed as one parameter,
 * so there may be any number of them, or none.
 */
export function isAmong(
  db: Database,
  column: string,
  texts: readonly string[],
): RawBuilder<SqlBool> {
  return isPostgres(db)
    ? sql`${sql.ref(column)} = any(${texts})`
    : sql`${sql.ref(column)} in (select value from json_each(${JSON.stringify(texts)}))`;
}
