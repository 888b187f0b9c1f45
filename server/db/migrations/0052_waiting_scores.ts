import { type Kysely, sql } from "kysely";

const QUIET_MS = 30 * 86_400_000;

/** Fewer changes need approval from now on. Those that are waiting for it keep waiting. */
export async function up(db: Kysely<never>): Promise<void> {
  await sql`alter table course_people add column email text`.execute(db);
  await sql`alter table courses add column waiting_count integer not null default 0`.execute(db);
  await sql`alter table courses add column linked_at text not null default ''`.execute(db);
  const longAgo = new Date(Date.now() - QUIET_MS).toISOString();
  await sql`update courses set linked_at = ${longAgo}`.execute(db);
  await sql`update courses set hold = 'upgrade' where hold = 'many'`.execute(db);
  await sql`update courses set hold = 'quiet'
    where active_at < ${longAgo} and coalesce(hold, '') != 'reset' and cohort_id in (
      select cohort_id from cohort_exercises where due_at >= ${longAgo}
      union select cohort_id from section_due_times where due_at >= ${longAgo})`.execute(db);
}
