import type { Kysely } from "kysely";

/** Records the section to which an announcement went. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("announcements").addColumn("section", "text").execute();
}
