import { type Kysely, sql } from "kysely";

/** Keeps later work out of archived classes, and private reasons from whoever claims an entry. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("cohorts").addColumn("counts_until", "text").execute();
  // Work since archiving has counted so far, and an upgrade changes no grade.
  await sql`update cohorts set counts_until = ${new Date().toISOString()}
    where archived_at is not null and import_percent is null`.execute(db);

  const addressed = await readAddressedReasons(db);
  for (const table of ["extensions", "overrides"]) {
    await db.schema.alterTable(table)
      .addColumn("hides_reason", "integer", (column) => column.notNull().defaultTo(0)).execute();
    const { rows } = await sql<Record<"id" | "learner_id" | "reason", string>>`
      select id, learner_id, reason from ${sql.table(table)} where learner_id is not null`
      .execute(db);
    for (const { id, learner_id, reason } of rows) {
      if (addressed.has(`${learner_id} ${reason}`)) continue;
      await sql`update ${sql.table(table)} set hides_reason = 1 where id = ${id}`.execute(db);
    }
  }
}

/** Returns each reason behind the id of the account or roster entry for which staff wrote it. */
async function readAddressedReasons(db: Kysely<never>): Promise<Set<string>> {
  const { rows } = await sql<Record<"subject" | "detail", string>>`select subject, detail from audit
    where action in ('extension.give', 'excuse.give', 'grade.override')`.execute(db);
  return new Set(rows.map(({ subject, detail }) => `${subject} ${JSON.parse(detail).reason}`));
}
