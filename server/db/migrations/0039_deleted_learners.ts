import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/**
 * Lets a manual grade stay with a roster entry when its learner deletes their data, and takes
 * people's names out of the audit log.
 */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("roster").addColumn("account_deleted_at", "text").execute();
  await allowGradesOfEntries(db);
  await removeNamesFromAudit(db);
}

async function allowGradesOfEntries(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  if (isPostgres(db as never)) {
    await sql`alter table overrides alter column learner_id drop not null`.execute(db);
  } else await makeLearnerOptionalInSqlite(db);
  await db.schema.alterTable("overrides")
    .addColumn("entry_id", id, (column) => column.references("roster.id").onDelete("cascade"))
    .execute();
  await db.schema.createIndex("overrides_of_entry").on("overrides").column("entry_id").execute();
}

/** SQLite cannot make a column optional, so the table is copied. */
async function makeLearnerOptionalInSqlite(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("overrides").renameTo("old_overrides").execute();
  await db.schema.createTable("overrides")
    .addColumn("id", "text", (column) => column.primaryKey())
    .addColumn("cohort_id", "text", (column) => column.notNull().references("cohorts.id"))
    .addColumn("learner_id", "text", (column) => column.references("learners.id"))
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("state", "text", (column) => column.notNull())
    .addColumn("score", "integer", (column) => column.notNull())
    .addColumn("reason", "text", (column) => column.notNull())
    .addColumn("author_id", "text", (column) => column.notNull())
    .addColumn("created_at", "text", (column) => column.notNull())
    .addColumn("withdrawn_at", "text")
    .execute();
  const columns = sql`id, cohort_id, learner_id, slug, state, score, reason, author_id, created_at,
    withdrawn_at`;
  await sql`insert into overrides (${columns}) select ${columns} from old_overrides`.execute(db);
  await db.schema.dropTable("old_overrides").execute();
  await db.schema.createIndex("overrides_of_learner").on("overrides")
    .columns(["learner_id", "slug", "cohort_id"]).execute();
}

/** Details in which earlier releases stored who somebody is, by action. */
const PERSONAL_DETAILS: Readonly<Record<string, readonly string[]>> = {
  "account.merge": ["merged"],
  "audit.export": ["person"],
  "reset.use": ["made by"],
  "roster.change": ["name", "email", "studentNumber"],
  "roster.merge": ["name", "email", "studentNumber", "merged"],
  "roster.remove": ["name"],
  "token.make": ["name"],
  "token.revoke": ["name"],
};

/** Learners read which of their tokens staff revoked, so that name stays as long as they do. */
const IS_READ_BY_LEARNER = sql`action = 'token.revoke' and actor_id <> subject
  and subject in (select id from learners)`;

export async function removeNamesFromAudit(db: Kysely<never>): Promise<void> {
  const { rows } = await sql<{ id: string; action: string; subject: string; detail: string }>`
    select id, action, subject, detail from audit
    where action in (${sql.join(Object.keys(PERSONAL_DETAILS))})
      and not (${IS_READ_BY_LEARNER})`.execute(db);
  for (const { id, action, subject, detail: text } of rows) {
    const detail: Record<string, unknown> = JSON.parse(text);
    if (action === "roster.change" || action === "roster.merge") {
      detail.entry ??= await findEntryId(db, subject, detail);
    }
    for (const key of PERSONAL_DETAILS[action]) delete detail[key];
    await sql`update audit set detail = ${JSON.stringify(detail)} where id = ${id}`.execute(db);
  }
}

/** Finds the roster entry that a change was about, if exactly one still has its data. */
async function findEntryId(
  db: Kysely<never>,
  cohortId: string,
  { name, email }: Record<string, unknown>,
): Promise<string | undefined> {
  const { rows } = await sql<{ id: string }>`select id from roster where cohort_id = ${cohortId}
    and name = ${name ?? ""} and coalesce(email, '') = ${email ?? ""}`.execute(db);
  return rows.length === 1 ? rows[0].id : undefined;
}
