import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds the keys of recent requests, with the answers that their repeats get. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("request_keys")
    .addColumn("key_hash", id, (column) => column.notNull())
    .addColumn("credential_hash", id, (column) => column.notNull())
    .addColumn("sender_hash", "text", (column) => column.notNull())
    .addColumn("content_hash", "text", (column) => column.notNull())
    // No foreign key: an anonymous learner may have a cookie, but no row yet.
    .addColumn("learner_id", id)
    .addColumn("has_account", "integer", (column) => column.notNull())
    .addColumn("bytes", "integer", (column) => column.notNull())
    .addColumn("running_until_ms", "bigint", (column) => column.notNull())
    .addColumn("expires_ms", "bigint", (column) => column.notNull())
    .addColumn("answer", "text")
    .addPrimaryKeyConstraint("request_keys_key", ["key_hash", "credential_hash"])
    .execute();
  await db.schema.createIndex("request_keys_of_learner").on("request_keys").column("learner_id")
    .execute();
  await db.schema.createIndex("request_keys_by_time").on("request_keys")
    .columns(["has_account", "expires_ms", "bytes"]).execute();
}
