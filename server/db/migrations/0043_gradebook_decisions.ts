import { type ColumnDefinitionBuilder, type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Stores staff's decisions about a gradebook's cells, and a record of every change to them. */
export async function up(db: Kysely<never>): Promise<void> {
  await addColumns(db);
  await createCellChanges(db);
  await sql`update sent_scores set found_score = score
    where finding is null or finding = 'missing'`.execute(db);
  await sql`update sent_scores set finding = 'changed', decision = 'keep', decided_score = score
    where finding = 'kept'`.execute(db);
  await sql`update line_items set is_double_accepted = 1 where replacement = 'declined'`
    .execute(db);
  // An old error does not say whether a permission is missing. The next comparison finds out.
  await sql`update line_items set results_error = null, compare_at_ms = 0`.execute(db);
  await sql`update courses set hold = 'upgrade', columns_due_at_ms = 0,
    active_at = (select max(sent_at) from sent_scores
      join line_items on line_items.id = line_item_id where course_id = courses.id)`.execute(db);
  // Launches were not recorded, but a class with work still to come has not ended.
  const now = new Date().toISOString();
  await sql`update courses set active_at = ${now} where active_at is not null
    and cohort_id in (select cohort_id from cohort_exercises where due_at > ${now})`.execute(db);
  await db.schema.alterTable("line_items").dropColumn("replacement").execute();
  await db.schema.dropIndex("course_people_who_returned").execute();
  await db.schema.alterTable("course_people").dropColumn("has_returned").execute();
}

/** Ids are compared by their bytes: see 0018_text_order.ts. */
function idType(db: Kysely<never>) {
  return isPostgres(db as never) ? sql`text collate "C"` : "text";
}

async function addColumns(db: Kysely<never>): Promise<void> {
  const optionalColumns = [
    ["courses", "hold", "text"],
    ["courses", "active_at", "text"],
    ["courses", "notices", "text"],
    ["line_items", "label", "text"],
    ["line_items", "link_id", idType(db)],
    ["line_items", "maximum", "double precision"],
    ["line_items", "earlier_maximum", "double precision"],
    ["line_items", "sent_elsewhere_at", "text"],
    ["line_items", "results_refusal", "text"],
    ["line_items", "unreadable_at_ms", "bigint"],
    ["sent_scores", "found_feedback", "text"],
    ["sent_scores", "decision", "text"],
    ["sent_scores", "decided_score", "double precision"],
    ["sent_scores", "decided_feedback", "text"],
    ["sent_scores", "decided_by", "text"],
  ] as const;
  for (const [table, name, type] of optionalColumns) {
    await db.schema.alterTable(table).addColumn(name, type).execute();
  }
  const numbers = [
    ["line_items", "is_deleted"],
    ["line_items", "is_double_accepted"],
  ] as const;
  for (const [table, name] of numbers) {
    await db.schema.alterTable(table)
      .addColumn(name, "integer", (column) => column.notNull().defaultTo(0)).execute();
  }
}

async function createCellChanges(db: Kysely<never>): Promise<void> {
  const id = idType(db);
  const required = (column: ColumnDefinitionBuilder) => column.notNull();
  const partOf = (table: string) => (column: ColumnDefinitionBuilder) =>
    column.notNull().references(`${table}.id`).onDelete("cascade");
  await db.schema.createTable("cell_changes")
    .addColumn("id", id, (column) => column.primaryKey())
    .addColumn("line_item_id", id, partOf("line_items"))
    .addColumn("learner_id", id, partOf("learners"))
    .addColumn("slug", "text", required)
    .addColumn("old_score", "double precision")
    .addColumn("old_feedback", "text")
    .addColumn("was_read", "integer", required)
    .addColumn("new_score", "double precision")
    .addColumn("reason", "text", required)
    .addColumn("decided_by", id)
    .addColumn("timestamp_ms", "bigint")
    .addColumn("created_at", "text", required)
    .execute();
  await db.schema.createIndex("cell_changes_of_column").on("cell_changes")
    .columns(["line_item_id", "id"]).execute();
  await db.schema.createIndex("cell_changes_of_learner").on("cell_changes")
    .columns(["learner_id", "line_item_id"]).execute();
}
