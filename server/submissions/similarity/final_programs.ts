import { sql } from "kysely";
import type { LanguageName } from "@/languages/languages.ts";
import type { Database } from "@/server/db/schema.ts";
import { isWorkOfCohorts } from "@/server/classes/cohort_staff.ts";
import { isNotWithheldFrom } from "@/server/classes/studying_staff.ts";
import { selectCountedSubmission } from "@/server/classes/grades/grades.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { isRealLearner } from "@/server/people/made_up_learners.ts";

export interface FinalProgram {
  readonly id: string;
  readonly learnerId: string;
  readonly learnerName: string;
  readonly createdAt: string;
  readonly score: number;
  readonly language: LanguageName;
  readonly source: string;
}

export interface ProgramScope {
  readonly slug: string;
  /** Default: all learners. */
  readonly cohortId?: string;
  /** Leaves out the programs that are withheld from this person. */
  readonly studyingStaffId?: string;
  /** Default: all languages. */
  readonly language?: LanguageName;
}

/** Number of programs that one statement reads. */
const PROGRAMS_PER_BATCH = 50;

/**
 * Yields the submission that counts for each member of a cohort. Without a cohort, that is each
 * learner's first one with their best score.
 */
export async function* listFinalPrograms(
  db: Database,
  scope: ProgramScope,
): AsyncGenerator<FinalProgram> {
  const { slug, cohortId } = scope;
  const rows = cohortId === undefined
    ? await db.selectFrom("submissions").where("slug", "=", slug)
      .orderBy("learner_id").select("learner_id").distinct().execute()
    : await db.selectFrom("standings").where("cohort_id", "=", cohortId).where("slug", "=", slug)
      .orderBy("learner_id").select("learner_id").execute();
  for (const batch of splitIntoBatches(rows.map((row) => row.learner_id), PROGRAMS_PER_BATCH)) {
    yield* await findPrograms(db, scope, await listFinalIds(db, scope, batch));
  }
}

async function listFinalIds(
  db: Database,
  scope: ProgramScope,
  learnerIds: readonly string[],
): Promise<string[]> {
  const { slug, cohortId } = scope;
  const rows = cohortId === undefined
    ? await selectGraded(db, scope).where("submissions.slug", "=", slug)
      .where("submissions.learner_id", "in", learnerIds)
      .orderBy("verdicts.score", "desc").orderBy("submissions.id")
      .select(["submissions.learner_id", "submissions.id"]).execute()
    : await db.selectFrom("standings").where("cohort_id", "=", cohortId).where("slug", "=", slug)
      .where("learner_id", "in", learnerIds)
      .select(["learner_id", selectCountedSubmission(cohortId).select("submissions.id").as("id")])
      .execute();
  return [...Map.groupBy(rows, (row) => row.learner_id).values()]
    .flatMap(([first]) => first.id ?? []);
}

/** Finds graded submissions by their ids. Omits those outside the scope. */
export async function findPrograms(
  db: Database,
  scope: ProgramScope,
  ids: readonly string[],
): Promise<FinalProgram[]> {
  if (ids.length === 0) return [];
  return await selectGraded(db, scope)
    .innerJoin("learners", "learners.id", "submissions.learner_id")
    .where("submissions.id", "in", ids)
    .$if(
      scope.language !== undefined,
      (query) => query.where("submissions.language", "=", scope.language!),
    )
    .orderBy("submissions.id")
    .select([
      "submissions.id",
      "submissions.learner_id as learnerId",
      "learners.name as learnerName",
      "submissions.created_at as createdAt",
      "verdicts.score",
      "submissions.language",
      "submissions.source",
    ])
    .execute();
}

function selectGraded(db: Database, { slug, cohortId, studyingStaffId }: ProgramScope) {
  const isOfLearners = cohortId === undefined
    ? isRealLearner("submissions.learner_id")
    : isWorkOfCohorts(cohortId);
  return db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    // Without `coalesce`, SQLite would go through the whole class to find a few ids.
    .where(sql<boolean>`coalesce(submissions.slug = ${slug} and ${isOfLearners}, false)`)
    .where(isNotWithheldFrom(db, studyingStaffId));
}
