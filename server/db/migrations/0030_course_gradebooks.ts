import { type ColumnDefinitionBuilder, type Kysely, sql } from "kysely";
import { newId } from "../../new_id.ts";
import { isPostgres } from "../in_transaction.ts";

/** Keeps people, gradebook columns and sent scores by course instead of by cohort. */
export async function up(db: Kysely<never>): Promise<void> {
  await extendCourses(db);
  for (const table of ["line_items", "sent_scores"]) {
    await sql`create table ${sql.table(`old_${table}`)} as select * from ${sql.table(table)}`
      .execute(db);
    await db.schema.dropTable(table).execute();
  }
  await createTables(db);
  await copyLineItems(db);
  await copySentScores(db);
  await fillCoursePeople(db);
  await db.schema.dropTable("old_line_items").execute();
  await db.schema.dropTable("old_sent_scores").execute();
}

/** Ids are compared by their bytes: see 0018_text_order.ts. */
function idType(db: Kysely<never>) {
  return isPostgres(db as never) ? sql`text collate "C"` : "text";
}

async function extendCourses(db: Kysely<never>): Promise<void> {
  const courses = db.schema.alterTable("courses");
  await courses.addColumn("id", idType(db), (column) => column.notNull().defaultTo("")).execute();
  for (const name of ["product", "columns_error", "outage_error", "update_findings"]) {
    await courses.addColumn(name, "text").execute();
  }
  const numbers = [
    ["makes_columns", "integer", 1],
    ["sends_zeros", "integer", 0],
    ["version", "integer", 0],
    ["outages", "integer", 0],
    ["columns_due_at_ms", "bigint", 0],
    ["adding_until_ms", "bigint", 0],
    ["paused_until_ms", "bigint", 0],
  ] as const;
  for (const [name, type, value] of numbers) {
    await courses.addColumn(name, type, (column) => column.notNull().defaultTo(value)).execute();
  }
  const { rows } = await sql<Record<string, string>>`
    select platform_id, deployment_id, context_id from courses order by 1, 2, 3`.execute(db);
  for (const { platform_id, deployment_id, context_id } of rows) {
    await sql`update courses set id = ${newId()} where platform_id = ${platform_id}
      and deployment_id = ${deployment_id} and context_id = ${context_id}`.execute(db);
  }
  await db.schema.createIndex("courses_by_id").on("courses").column("id").unique().execute();
}

async function createTables(db: Kysely<never>): Promise<void> {
  const id = idType(db);
  const required = (column: ColumnDefinitionBuilder) => column.notNull();
  const partOf = (table: string) => (column: ColumnDefinitionBuilder) =>
    column.notNull().references(`${table}.id`).onDelete("cascade");
  await db.schema.createTable("course_people")
    .addColumn("course_id", id, partOf("courses"))
    .addColumn("learner_id", id, partOf("learners"))
    .addColumn("role", "text", required)
    .addPrimaryKeyConstraint("course_people_key", ["course_id", "learner_id"])
    .execute();
  await db.schema.createTable("line_items")
    .addColumn("id", id, (column) => column.primaryKey())
    .addColumn("course_id", id, partOf("courses"))
    .addColumn("url", "text", required)
    .addColumn("slug", "text", required)
    .addColumn("has_link", "integer", required)
    .addColumn("was_listed", "integer", required)
    .addUniqueConstraint("line_items_url", ["course_id", "url"])
    .execute();
  await db.schema.createIndex("line_items_of_exercise").on("line_items")
    .columns(["course_id", "slug"]).execute();
  await db.schema.createTable("sent_scores")
    .addColumn("line_item_id", id, partOf("line_items"))
    .addColumn("learner_id", id, partOf("learners"))
    .addColumn("cohort_id", id, (column) => column.notNull().references("cohorts.id"))
    .addColumn("slug", "text", required)
    .addColumn("score", "integer")
    .addColumn("sent_at", "text")
    .addColumn("submitted_at", "text")
    .addColumn("is_in_doubt", "integer", required)
    .addColumn("tried_score", "integer")
    .addColumn("timestamp_ms", "bigint", required)
    .addColumn("refusal", "text")
    .addColumn("error", "text")
    .addColumn("failures", "integer", required)
    .addColumn("next_try_at_ms", "bigint", required)
    .addPrimaryKeyConstraint("sent_scores_key", ["line_item_id", "learner_id"])
    .execute();
  for (const table of ["course_people", "sent_scores"]) {
    await db.schema.createIndex(`${table}_of_learner`).on(table).column("learner_id").execute();
  }
}

/**
 * Gives each column to a course of its cohort: the one whose list of columns has a URL that the
 * column's starts with, or otherwise the first.
 */
async function copyLineItems(db: Kysely<never>): Promise<void> {
  const { rows } = await sql<
    { cohort_id: string; slug: string; url: string; id: string; line_items_url: string | null }
  >`select old.cohort_id, old.slug, old.url, courses.id, courses.line_items_url
    from old_line_items as old join courses on courses.cohort_id = old.cohort_id
    order by courses.id, old.slug`.execute(db);
  for (const candidates of Map.groupBy(rows, (row) => `${row.cohort_id} ${row.slug}`).values()) {
    const { id, url, slug } =
      candidates.find(({ url, line_items_url }) =>
        line_items_url !== null && url.startsWith(line_items_url.replace(/\/?(\?.*)?$/, "/"))
      ) ?? candidates[0];
    await sql`insert into line_items (id, course_id, url, slug, has_link, was_listed)
      values (${newId()}, ${id}, ${url.replace(/\/+(?=\?|$)/, "")}, ${slug}, 0, 0)
      on conflict do nothing`.execute(db);
  }
}

/** Copies the scores. Failed ones are tried again at once, which finds out their cause. */
async function copySentScores(db: Kysely<never>): Promise<void> {
  await sql`insert into sent_scores (line_item_id, learner_id, cohort_id, slug, score, sent_at,
      submitted_at, is_in_doubt, tried_score, timestamp_ms, refusal, error, failures, next_try_at_ms)
    select line_items.id, old.learner_id, old.cohort_id, old.slug, old.score, old.sent_at,
      case when standings.score = old.score then standings.counted_at end, 0, standings.score, 0,
      case when old.error is not null then 'unknown' end, old.error, old.failures, 0
    from old_sent_scores as old
    join courses on courses.cohort_id = old.cohort_id
    join line_items on line_items.course_id = courses.id and line_items.slug = old.slug
    left join standings on standings.cohort_id = old.cohort_id
      and standings.learner_id = old.learner_id and standings.slug = old.slug`.execute(db);
}

/**
 * Derives roles in courses from the cohort's people who came from the course's platform. If a
 * cohort has several courses, an accepted score shows which one a member belongs to. The site finds
 * the other members in the lists of participants.
 */
async function fillCoursePeople(db: Kysely<never>): Promise<void> {
  const isStudent = sql`courses.members_url is null
    or (select count(*) from courses as other where other.cohort_id = courses.cohort_id) = 1
    or exists (select 1 from sent_scores join line_items on line_items.id = line_item_id
      where line_items.course_id = courses.id and sent_scores.learner_id = people.learner_id
        and sent_scores.score is not null)`;
  const sources = [
    ["cohort_instructors", "instructor", sql`learners.role in ('instructor', 'owner')`],
    ["cohort_assistants", "assistant", sql`learners.role != 'learner'`],
    ["memberships", "student", isStudent],
  ] as const;
  for (const [table, role, condition] of sources) {
    await sql`insert into course_people (course_id, learner_id, role)
      select distinct courses.id, people.learner_id, ${sql.lit(role)}
      from courses
      join platforms on platforms.id = courses.platform_id
      join ${sql.table(table)} as people on people.cohort_id = courses.cohort_id
      join learners on learners.id = people.learner_id
      join identities on identities.learner_id = people.learner_id
        and identities.issuer = 'lti:' || platforms.issuer
      where ${condition}
      on conflict do nothing`.execute(db);
  }
}
