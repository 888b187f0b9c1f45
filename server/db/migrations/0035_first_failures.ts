import type { Kysely } from "kysely";

/** Lets a submission show its first failing run before it has a verdict. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("submissions").addColumn("first_failure", "text").execute();
  await db.schema.alterTable("submissions")
    .addColumn("is_postponed", "integer", (column) => column.notNull().defaultTo(0)).execute();
}
