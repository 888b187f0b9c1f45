/**
 * The submissions that count for nothing in a cohort: those from after it was archived or the
 * learner opened the solution, those of an earlier cohort, and those that it would have refused. The
 * latter reach a member's account anyway if the learner was signed out, or if another cohort
 * accepted them.
 */
import { type Expression, type RawBuilder, type SelectQueryBuilder, sql } from "kysely";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import type { ClassSubmissionTable, Database, Schema } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { listMemberIds } from "../roster/list_member_ids.ts";
import type { MemberKey } from "../roster/members.ts";

const REASONS = {
  "archived": "was submitted after the class was archived",
  "merged later": "was added to the account after the class was archived",
  "earlier class": "already counted in an earlier class",
  "opening time": "was submitted before the exercise opened",
  "solution": "was submitted after opening the solution",
} as const;

/**
 * Returns SQL for the rule of a cohort that a row of `submissions` breaks; null if the submission
 * counts there. A rule spares the submissions from before it was set, and an opening time also
 * those from before the learner joined. A solution that they opened before joining spares the work
 * from after joining, so that they can repeat the course. No opening of the account affects a
 * result that an archived cohort has kept.
 */
export function selectBrokenRule(
  cohortId: string | Expression<string>,
): RawBuilder<"language" | keyof typeof REASONS | null> {
  const joinedAt = sql`(select joined_at from memberships as own
    where own.cohort_id = ${cohortId} and own.learner_id = submissions.learner_id)`;
  return sql`coalesce(
    (select status from class_submissions as marked
      where marked.submission_id = submissions.id and marked.cohort_id = ${cohortId}
        and status <> 'counted'),
    case
    when submissions.created_at > (select counts_until from cohorts as ended
      where ended.id = ${cohortId})
    then 'archived'
    when exists (select 1 from cohorts as ruling
      where ruling.id = ${cohortId}
        and ruling.languages not in ('all', submissions.language)
        and submissions.created_at >= ruling.languages_since
        and coalesce(submissions.missing_languages, '') not like '%"' || ruling.languages || '"%')
    then 'language'
    when exists (select 1 from cohort_exercises as closed
      where closed.cohort_id = ${cohortId} and closed.slug = submissions.slug
        and submissions.created_at >= closed.closed_since
        and submissions.created_at < closed.opens_at
        and submissions.created_at >= ${joinedAt})
    then 'opening time'
    when exists (select 1 from solution_openings as opening
      where opening.learner_id = submissions.learner_id and opening.slug = submissions.slug
        and opening.opened_at < submissions.created_at
        and coalesce(opening.cohort_id, ${cohortId}) = ${cohortId}
        and (opening.entry_id is not null or
          (opening.opened_at >= ${joinedAt} or submissions.created_at < ${joinedAt})
          and not exists (select 1 from kept_attempts as kept
            where kept.cohort_id = ${cohortId} and kept.id = submissions.id)))
    then 'solution' end)`;
}

type SubmissionQuery = SelectQueryBuilder<Schema, "submissions", Record<never, never>>;

/** Selects a member's submissions that count in a cohort's exercises. */
export function selectCountedWork(
  db: Database,
  { cohortId, learnerId }: MemberKey,
): SubmissionQuery {
  const slugs = db.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId).select("slug");
  return db.selectFrom("submissions").where("submissions.learner_id", "=", learnerId)
    .where("submissions.slug", "in", slugs).where(selectBrokenRule(cohortId), "is", null);
}

/** Gives submissions a status in a cohort. An earlier one stays, except that a merge ends "counted". */
export async function markSubmissions(
  transaction: Database,
  submissions: SubmissionQuery,
  { cohortId, status }: { readonly cohortId: string } & Pick<ClassSubmissionTable, "status">,
): Promise<void> {
  const values = [sql.val(cohortId).as("cohort_id"), sql.val(status).as("status")];
  await transaction.insertInto("class_submissions")
    .columns(["submission_id", "cohort_id", "status"])
    .expression(submissions.select("submissions.id").select(values))
    .onConflict((conflict) =>
      conflict.columns(["submission_id", "cohort_id"]).doUpdateSet({ status })
        .where("class_submissions.status", "=", "counted")
        .where("excluded.status", "=", "merged later")
    )
    .execute();
}

/** A submission that does not count in one of its learner's cohorts. */
export interface UncountedSubmission {
  readonly id: string;
  readonly cohortId: string;
  readonly cohortName: string;
  readonly language: LanguageName;
  /** Completes "It does not count, because it". */
  readonly reason: string;
  readonly isFromEarlierClass: boolean;
}

/** Lists a learner's submissions to an exercise that a cohort with it does not count, newest first. */
export async function listUncountedSubmissions(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<UncountedSubmission[]> {
  const brokenRule = selectBrokenRule(sql.ref("cohorts.id"));
  const rows = await db.selectFrom("memberships")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "cohorts.id")
    .innerJoin("submissions", "submissions.learner_id", "memberships.learner_id")
    .where("memberships.learner_id", "=", learnerId)
    .where("cohort_exercises.slug", "=", slug)
    .where("submissions.slug", "=", slug)
    .where(brokenRule, "is not", null)
    .orderBy("submissions.id", "desc")
    .select(["submissions.id", "cohorts.id as cohortId", "cohorts.name as cohortName"])
    .select(["submissions.language", "cohorts.languages", brokenRule.as("rule")])
    .execute();
  return rows.map(({ rule, languages, ...row }) => ({
    ...row,
    isFromEarlierClass: rule === "earlier class",
    reason: rule === "language"
      ? `is in ${getLanguage(row.language).title}, and the class accepts only ${
        getLanguage(languages as LanguageName).title
      }`
      : REASONS[rule!],
  }));
}

/** Number of members whose work is read at once. Other requests wait for one such batch. */
const MEMBERS_PER_BATCH = 20;

/** Lists the members and exercises of a cohort that have a submission that does not count. */
export async function listUncountedWork(
  db: Database,
  cohortId: string,
  slugs?: readonly string[],
): Promise<{ learner_id: string; slug: string }[]> {
  const work = [];
  for (const learnerIds of splitIntoBatches(await listMemberIds(db, cohortId), MEMBERS_PER_BATCH)) {
    work.push(
      ...await db.selectFrom("submissions")
        .where("learner_id", "in", learnerIds)
        .$if(slugs !== undefined, (query) => query.where("slug", "in", slugs!))
        .where(selectBrokenRule(cohortId), "is not", null)
        .select(["learner_id", "slug"])
        .distinct()
        .execute(),
    );
  }
  return work;
}

/** Lists the cohorts and exercises in which a member has passed, but no pass counts. */
export function listUncountedPasses(
  db: Database,
  learnerId: string,
  slugs: readonly string[],
): Promise<{ cohort_id: string; slug: string }[]> {
  const brokenRule = selectBrokenRule(sql.ref("memberships.cohort_id"));
  return db.selectFrom("memberships")
    .innerJoin("submissions", "submissions.learner_id", "memberships.learner_id")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("memberships.learner_id", "=", learnerId)
    .where("submissions.slug", "in", slugs)
    .where("verdicts.verdict", "=", "passed")
    .groupBy(["memberships.cohort_id", "submissions.slug"])
    .having(sql<boolean>`count(${brokenRule}) = count(*)`)
    .select(["memberships.cohort_id", "submissions.slug"])
    .execute();
}
