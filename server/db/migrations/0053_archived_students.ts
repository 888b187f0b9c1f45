import { type Kysely, sql } from "kysely";

/** Keeps the present students of archived classes there, whatever role they get later. */
export async function up(db: Kysely<never>): Promise<void> {
  await sql`alter table memberships add column stays_student integer not null default 0`
    .execute(db);
  await sql`update memberships set stays_student = 1
    where cohort_id in (select id from cohorts where counts_until is not null)
      and learner_id not in (select id from learners where role = 'owner')
      and (cohort_id, learner_id) not in (select cohort_id, learner_id from cohort_instructors
        union select cohort_id, learner_id from cohort_assistants)`.execute(db);
}
