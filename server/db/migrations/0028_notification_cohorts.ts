import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Records which cohort a notification is about. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.alterTable("notifications")
    .addColumn("cohort_id", id, (column) => column.references("cohorts.id"))
    .execute();
  await sql`update notifications
    set cohort_id = (select cohort_id from announcements where id = notifications.announcement_id)
    where announcement_id is not null`.execute(db);
}
