import { type RawBuilder, sql, type SqlBool } from "kysely";
import { isInScope } from "@/server/people/roster_names.ts";

/** An instructor, who reads only the entries about the cohorts that they teach. */
export interface AuditReader {
  readonly id: string;
  readonly cohortIds: readonly string[];
}

/** Returns a condition on a row of `audit`: the instructor may read it. */
export function isReadableBy({ id, cohortIds }: AuditReader): RawBuilder<SqlBool> {
  const memberIds = sql`(select learner_id from memberships
    where ${isInScope("memberships.cohort_id", cohortIds)})`;
  const isTheirRegrade = isInScope("regrades.cohort_id", cohortIds);
  const conditions = [
    // JSON escapes the quotes in a typed text, so only the key `cohort` can match.
    ...cohortIds.map((cohortId) =>
      sql`audit.subject like ${`${cohortId}%`} or audit.detail like ${`%"cohort":"${cohortId}"%`}`
    ),
    sql`audit.subject in (select id from regrades where ${isTheirRegrade})`,
    sql`audit.action = 'verdict.change' and exists (select 1 from regrade_jobs
      join regrades on regrades.id = regrade_jobs.regrade_id
      join submissions on submissions.id = regrade_jobs.submission_id
      where regrade_jobs.submission_id = audit.subject
        and audit.detail like '%' || regrades.id || '%'
        and (${isTheirRegrade} or regrades.cohort_id is null and exists (
          select 1 from standings where ${isInScope("standings.cohort_id", cohortIds)}
            and standings.learner_id = submissions.learner_id and standings.slug = regrades.slug)))`,
    sql`audit.action like 'reset.%' and audit.subject in ${memberIds}`,
    sql`audit.action in ('token.revoke', 'share.revoke', 'audit.export') and audit.actor_id = ${id}`,
  ];
  // No entry about a cohort is older than the cohort. This skips most of a long log quickly.
  const since = sql`(select coalesce(min(created_at), '') from cohorts
    where ${isInScope("cohorts.id", cohortIds)})`;
  return sql`audit.created_at >= ${since} and (${sql.join(conditions, sql` or `)})`;
}
