import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/**
 * Adds personal links, verified addresses and removals, and lets accounts share an address. Members
 * keep the roster entries that they have, and may now read the reasons that came with them.
 */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.alterTable("roster").addColumn("personal_code", "text").execute();
  await db.schema.alterTable("roster").addColumn("mail_after", id).execute();
  await db.schema.createIndex("roster_by_code").on("roster").column("personal_code").unique()
    .execute();
  await db.schema.createIndex("roster_by_mail_time").on("roster").column("mail_after").execute();
  await db.schema.alterTable("identities").addColumn("verified_email", "text").execute();
  await db.schema.alterTable("memberships").addColumn("claim_rejected_at", id).execute();
  // The exports of a finished class need no new decisions.
  await sql`update memberships set claim_rejected_at = ${new Date().toISOString()}
    where cohort_id in (select id from cohorts where archived_at is not null)`.execute(db);
  await db.schema.createTable("removals")
    .addColumn("cohort_id", id, (key) => key.notNull().references("cohorts.id").onDelete("cascade"))
    .addColumn("learner_id", id, (key) => key.notNull().references("learners.id"))
    .addColumn("removed_at", "text", (column) => column.notNull())
    .addColumn("email", "text")
    .addColumn("entry", "text")
    .addPrimaryKeyConstraint("removals_key", ["learner_id", "cohort_id"])
    .execute();
  for (const table of ["extensions", "overrides"]) {
    await db.schema.alterTable(table).dropColumn("hides_reason").execute();
  }
  await allowSharedAddresses(db);
}

async function allowSharedAddresses(db: Kysely<never>): Promise<void> {
  if (isPostgres(db as never)) {
    await db.schema.alterTable("passwords").dropConstraint("passwords_email_key").execute();
  } else {
    // SQLite cannot drop a constraint.
    await db.schema.alterTable("passwords").renameTo("old_passwords").execute();
    await db.schema.createTable("passwords")
      .addColumn(
        "learner_id",
        "text",
        (key) => key.primaryKey().references("learners.id").onDelete("cascade"),
      )
      .addColumn("email", "text", (column) => column.notNull())
      .addColumn("hash", "text", (column) => column.notNull())
      .addColumn("changed_at", "text", (column) => column.notNull())
      .execute();
    await sql`insert into passwords
      select learner_id, email, hash, changed_at from old_passwords`.execute(db);
    await db.schema.dropTable("old_passwords").execute();
  }
  await db.schema.createIndex("passwords_by_email").on("passwords").column("email").execute();
}
