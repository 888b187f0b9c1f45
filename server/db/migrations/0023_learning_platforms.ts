import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds learning platforms, which open the site by LTI, their courses, and scores sent to them. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("platforms")
    .addColumn("id", id, (column) => column.primaryKey())
    .addColumn("name", "text", (column) => column.notNull())
    .addColumn("issuer", "text", (column) => column.notNull())
    .addColumn("client_id", id, (column) => column.notNull())
    .addColumn("deployment_id", id)
    .addColumn("login_url", "text", (column) => column.notNull())
    .addColumn("token_url", "text", (column) => column.notNull())
    .addColumn("token_audience", "text")
    .addColumn("keys_url", "text", (column) => column.notNull())
    .addColumn("added_at", "text", (column) => column.notNull())
    .addUniqueConstraint("platforms_client", ["issuer", "client_id"])
    .execute();
  await db.schema.createTable("courses")
    .addColumn(
      "platform_id",
      id,
      (column) => column.notNull().references("platforms.id").onDelete("cascade"),
    )
    .addColumn("deployment_id", id, (column) => column.notNull())
    .addColumn("context_id", id, (column) => column.notNull())
    .addColumn("cohort_id", id, (column) => column.notNull().references("cohorts.id"))
    .addColumn("title", "text", (column) => column.notNull())
    .addColumn("line_items_url", "text")
    .addColumn("members_url", "text")
    .addPrimaryKeyConstraint("courses_key", ["platform_id", "deployment_id", "context_id"])
    .execute();
  await db.schema.createIndex("courses_of_cohort").on("courses").column("cohort_id").execute();
  await db.schema.createTable("line_items")
    .addColumn("cohort_id", id, (column) => column.notNull().references("cohorts.id"))
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("url", "text", (column) => column.notNull())
    .addPrimaryKeyConstraint("line_items_key", ["cohort_id", "slug"])
    .execute();
  await db.schema.createTable("sent_scores")
    .addColumn("cohort_id", id, (column) => column.notNull().references("cohorts.id"))
    .addColumn(
      "learner_id",
      id,
      (column) => column.notNull().references("learners.id").onDelete("cascade"),
    )
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("score", "integer")
    .addColumn("sent_at", "text")
    .addColumn("error", "text")
    .addColumn("failures", "integer", (column) => column.notNull())
    .addColumn("next_try_at_ms", "bigint", (column) => column.notNull())
    .addPrimaryKeyConstraint("sent_scores_key", ["cohort_id", "learner_id", "slug"])
    .execute();
  await db.schema.createIndex("sent_scores_of_learner").on("sent_scores").column("learner_id")
    .execute();
}
