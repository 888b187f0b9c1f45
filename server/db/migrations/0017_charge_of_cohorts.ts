import { type Kysely, sql } from "kysely";

/**
 * Restricts changes of a cohort to its instructors. Until now every instructor could change every
 * cohort, so all of them become instructors of all existing cohorts: nobody loses access in the
 * middle of a term. A cohort's settings list them, and can remove them.
 */
export async function up(db: Kysely<never>): Promise<void> {
  await sql`
    insert into cohort_instructors (cohort_id, learner_id, added_at)
    select cohorts.id, learners.id, ${new Date().toISOString()}
    from cohorts
    cross join learners
    where learners.role = 'instructor' and not exists (
      select 1 from cohort_instructors as known
      where known.cohort_id = cohorts.id and known.learner_id = learners.id)`.execute(db);
}
