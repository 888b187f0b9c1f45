/** Regrades with the scope "findings", which make findings of the deep check count. */
import { sql } from "kysely";
import type { LanguageName } from "@/languages/languages.ts";
import type { Database } from "@/server/db/schema.ts";
import { DEEP_SLICE_COUNT } from "../grader/deep_check.ts";
import type { Grader } from "../grader/grader.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";
import {
  type GraderVersion,
  hasCurrentHashes,
  isCountedIn,
  isRegradable,
  OPEN_REGRADE_STATES,
  type RegradableLearners,
} from "./stale_verdicts.ts";

/** Selects the findings for a new regrade: those of the current grader, in no active regrade. */
function selectCountableFindings(
  db: Database,
  grader: GraderVersion,
  learners: RegradableLearners,
) {
  return selectCurrentFindings(db, grader)
    .where(isRegradable(learners, "deep_checks"))
    .where(isCountedIn(learners, "deep_checks.submission_id"))
    .where(({ not, exists, selectFrom }) =>
      not(exists(
        selectFrom("regrade_jobs")
          .innerJoin("regrades", "regrades.id", "regrade_jobs.regrade_id")
          .whereRef("regrade_jobs.submission_id", "=", "deep_checks.submission_id")
          .where("regrades.state", "in", OPEN_REGRADE_STATES)
          .select("regrades.id"),
      ))
    );
}

export async function countCountableFindings(
  db: Database,
  grader: GraderVersion,
  learners: RegradableLearners,
): Promise<number> {
  const { count } = await selectCountableFindings(db, grader, learners)
    .select((each) => each.fn.countAll().as("count")).executeTakeFirstOrThrow();
  return Number(count);
}

/** Stores the jobs of a new regrade as done, since each finding is already a verdict. */
export async function storeFindingsAsJobs(
  transaction: Database,
  regrade: GraderVersion & { readonly id: string; readonly learners: RegradableLearners },
): Promise<void> {
  await transaction.insertInto("regrade_jobs")
    .columns([
      ...[
        "id",
        "regrade_id",
        "submission_id",
        "state",
        "deaths",
        "old_verdict",
        "old_score",
      ] as const,
      ...["verdict", "score", "json", "graded_at", "grader_hash", "engine_hash", "change"] as const,
    ])
    .expression(
      selectCountableFindings(transaction, regrade, regrade.learners)
        .innerJoin("verdicts", "verdicts.submission_id", "deep_checks.submission_id")
        .select([
          sql<string>`${sql.lit(`${regrade.id}-`)} || deep_checks.submission_id`.as("id"),
          sql.lit(regrade.id).as("regrade_id"),
          "deep_checks.submission_id",
          sql.lit("done").as("state"),
          sql.lit(0).as("deaths"),
          "verdicts.verdict as old_verdict",
          "verdicts.score as old_score",
          sql.lit("failed").as("verdict"),
          "finding_score",
          "finding",
          "checked_at",
          "deep_checks.grader_hash",
          "deep_checks.engine_hash",
          sql.lit("loses pass").as("change"),
        ]),
    )
    .execute();
}

/** Returns whether a dry run has a finding that the current grader has not made, or that is gone. */
export async function hasOutdatedFindings(
  db: Database,
  regradeId: string,
  grader: GraderVersion,
): Promise<boolean> {
  const current = selectCurrentFindings(db, grader).select("deep_checks.submission_id");
  const job = await db.selectFrom("regrade_jobs")
    .where("regrade_id", "=", regradeId)
    .where((each) =>
      each.or([
        each.not(hasCurrentHashes("regrade_jobs", [grader])),
        each("submission_id", "not in", current),
      ])
    )
    .select("id").limit(1).executeTakeFirst();
  return job !== undefined;
}

/**
 * Runs the whole deep check, for a later regrade of a program whose finding counts. The ordinary
 * checks alone would return its pass although nothing has changed.
 *
 * @param beforeSlice does more urgent work, since all slices together can take minutes.
 */
export async function repeatDeepCheck(
  grader: Pick<Grader, "checkSlice">,
  { slug, source, language }: { slug: string; source: string; language: LanguageName },
  { checks }: SubmissionVerdict,
  beforeSlice: () => Promise<void>,
): Promise<SubmissionVerdict | undefined> {
  for (let slice = 0; slice < DEEP_SLICE_COUNT; slice++) {
    await beforeSlice();
    const { finding } = await grader.checkSlice(slug, source, { slice, checks, language });
    if (finding !== undefined) return finding;
  }
}

function selectCurrentFindings(db: Database, grader: GraderVersion) {
  return db.selectFrom("deep_checks")
    .where("deep_checks.slug", "=", grader.slug)
    .where("finding_score", "is not", null)
    .where("deep_checks.state", "=", "done")
    .where(hasCurrentHashes("deep_checks", [grader]));
}
