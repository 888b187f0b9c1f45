import type { Kysely } from "kysely";

/** Marks the made-up classes that show a new instructor the dashboards. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("cohorts")
    .addColumn("is_sample", "integer", (column) => column.notNull().defaultTo(0)).execute();
}
