import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds the cohorts of comments, invitations for one person, removed staff, and undone regrades. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = sql.raw(isPostgres(db as never) ? 'text collate "C"' : "text");
  const cohortId = sql`cohort_id ${id} not null references cohorts (id) on delete cascade`;
  const cohortOfLearner = sql`select min(memberships.cohort_id) from submissions
    join memberships on memberships.learner_id = submissions.learner_id
    where submissions.id = remarks.submission_id`;
  const isAuthors = sql`memberships.cohort_id in (
    select cohort_id from cohort_instructors where learner_id = remarks.author_id
    union select cohort_id from cohort_assistants where learner_id = remarks.author_id)`;
  const assignsIt = sql`memberships.cohort_id in (
    select cohort_id from cohort_exercises where slug = submissions.slug)`;
  const statements = [
    sql`alter table remarks add column cohort_id ${id}`,
    sql`update remarks set cohort_id = coalesce(
      (${cohortOfLearner} and ${isAuthors} and ${assignsIt}),
      (${cohortOfLearner} and ${assignsIt}),
      (${cohortOfLearner} and ${isAuthors}))`,
    sql`create table invitations (code ${id} primary key, ${cohortId},
      expires_at text not null, was_shared integer not null default 0)`,
    sql`insert into invitations select code, cohort_id, expires_at, 1 from staff_invitations`,
    sql`drop table staff_invitations`,
    sql`alter table invitations rename to staff_invitations`,
    sql`create table removed_staff (${cohortId},
      learner_id ${id} not null references learners (id) on delete cascade,
      role text not null, primary key (learner_id, cohort_id))`,
    sql`alter table regrades add column undone_by ${id}`,
    sql`alter table regrades add column undo_reason text`,
    sql`alter table verdict_history add column final_outcome text`,
  ];
  for (const statement of statements) await statement.execute(db);
}
