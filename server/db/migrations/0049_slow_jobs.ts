import type { Kysely } from "kysely";

/** Remembers which programs are slow, so that they hold up nobody after a restart. */
export async function up(db: Kysely<never>): Promise<void> {
  for (const table of ["submissions", "regrade_jobs"]) {
    await db.schema.alterTable(table)
      .addColumn("is_slow", "integer", (column) => column.notNull().defaultTo(0)).execute();
  }
}
