import type { Kysely } from "kysely";

/** Adds the kind of a shared link. All existing ones lead to runs. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("shares")
    .addColumn("kind", "text", (column) => column.notNull().defaultTo("run"))
    .execute();
}
