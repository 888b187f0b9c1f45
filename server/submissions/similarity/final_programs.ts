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
}

/**
 * Returns the submission that counts for each member of a cohort. Without a cohort, that is each
 * learner's first one with their best score.
 */
export async function listFinalPrograms(
  db: Database,
  scope: ProgramScope,
): Promise<FinalProgram[]> {
  const { slug, cohortId } = scope;
  const rows = cohortId === undefined
    ? await selectGraded(db, scope).orderBy("verdicts.score", "desc").orderBy("submissions.id")
      .select(["submissions.learner_id", "submissions.id"]).execute()
    : await db.selectFrom("standings").where("cohort_id", "=", cohortId).where("slug", "=", slug)
      .select(["learner_id", selectCountedSubmission(cohortId).select("submissions.id").as("id")])
      .execute();
  const ids = [...Map.groupBy(rows, (row) => row.learner_id).values()]
    .flatMap(([first]) => first.id ?? []);
  return await findPrograms(db, scope, ids);
}

/** Finds graded submissions by their ids. Omits those outside the scope. */
export async function findPrograms(
  db: Database,
  scope: ProgramScope,
  ids: readonly string[],
): Promise<FinalProgram[]> {
  const programs: FinalProgram[] = [];
  for (const batch of splitIntoBatches(ids)) {
    programs.push(
      ...await selectGraded(db, scope)
        .innerJoin("learners", "learners.id", "submissions.learner_id")
        .where("submissions.id", "in", batch)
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
        .execute(),
    );
  }
  return programs;
}

function selectGraded(db: Database, { slug, cohortId, studyingStaffId }: ProgramScope) {
  const graded = db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("submissions.slug", "=", slug)
    .where(isNotWithheldFrom(db, studyingStaffId));
  if (cohortId === undefined) return graded.where(isRealLearner("submissions.learner_id"));
  return graded.where(isWorkOfCohorts(cohortId));
}
