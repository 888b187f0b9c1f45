import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds notifications, announcements, and whether a learner wants e-mail. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("announcements")
    .addColumn("id", id, (column) => column.primaryKey())
    .addColumn("cohort_id", id, (column) => column.notNull().references("cohorts.id"))
    .addColumn("audience", "text", (column) => column.notNull())
    .addColumn("slug", "text")
    .addColumn("title", "text", (column) => column.notNull())
    .addColumn("text", "text", (column) => column.notNull())
    .addColumn("author_id", id, (column) => column.notNull())
    .addColumn("created_at", "text", (column) => column.notNull())
    .execute();
  await db.schema.createIndex("announcements_of_cohort").on("announcements")
    .columns(["cohort_id", "id"]).execute();
  await db.schema.createTable("notifications")
    .addColumn("id", id, (column) => column.primaryKey())
    .addColumn("learner_id", id, (column) => column.notNull().references("learners.id"))
    .addColumn("kind", "text", (column) => column.notNull())
    .addColumn("slug", "text")
    .addColumn("path", "text", (column) => column.notNull())
    .addColumn("text", "text", (column) => column.notNull())
    .addColumn("announcement_id", id, (column) => column.references("announcements.id"))
    .addColumn("created_at", "text", (column) => column.notNull())
    .addColumn("read_at", "text")
    .addColumn("mail_after", "text")
    .execute();
  await db.schema.createIndex("notifications_of_learner").on("notifications")
    .columns(["learner_id", "read_at"]).execute();
  await db.schema.createIndex("notifications_to_mail").on("notifications")
    .columns(["mail_after"]).execute();
  await db.schema.createIndex("notifications_of_announcement").on("notifications")
    .columns(["announcement_id"]).execute();
  await db.schema.alterTable("learners")
    .addColumn("wants_mail", "integer", (column) => column.notNull().defaultTo(1))
    .execute();
}
