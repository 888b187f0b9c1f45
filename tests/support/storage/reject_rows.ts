import { sql } from "kysely";
import { isPostgres } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";

/**
 * Lets the database reject some rows of a table. Returns a function that ends this.
 *
 * @param condition SQL that starts with the name of a column.
 */
export async function rejectRows(db: Database, table: string, condition: string) {
  const events = ["insert", "update"];
  const run = async (statements: string[]) => {
    for (const statement of statements) await sql.raw(statement).execute(db);
  };
  if (isPostgres(db)) {
    await run([`alter table ${table} add constraint rejects check (not (${condition}))`]);
    return () => run([`alter table ${table} drop constraint rejects`]);
  }
  await run(
    events.map((
      event,
    ) => `create trigger rejects_${event} before ${event} on ${table} when new.${condition}
     begin select raise(abort, 'rejected'); end`),
  );
  return () => run(events.map((event) => `drop trigger rejects_${event}`));
}
