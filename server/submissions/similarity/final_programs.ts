import type { LanguageName } from "@/languages/languages.ts";
import type { Database } from "@/server/db/schema.ts";
import { isNotWithheldFrom } from "@/server/classes/studying_staff.ts";

/** Choice of the submission to compare for each learner. */
export type SubmissionChoice = "latest" | "best";

export interface FinalProgram {
  readonly id: string;
  readonly learnerId: string;
  readonly learnerName: string;
  readonly createdAt: string;
  readonly score: number;
  readonly language: LanguageName;
  readonly source: string;
}

/** Returns one graded submission per learner, for all learners or for the members of a cohort. */
export async function listFinalPrograms(
  db: Database,
  selection: {
    readonly slug: string;
    readonly which: SubmissionChoice;
    readonly cohortId?: string;
    /** Leaves out the programs that are withheld from this person. */
    readonly studyingStaffId?: string;
  },
): Promise<FinalProgram[]> {
  const { slug, which, cohortId } = selection;
  const rows = await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("submissions.slug", "=", slug)
    .where(isNotWithheldFrom(db, selection.studyingStaffId))
    .$if(
      cohortId !== undefined,
      (query) =>
        query.where(
          "submissions.learner_id",
          "in",
          (each) =>
            each.selectFrom("memberships").where("cohort_id", "=", cohortId!).select("learner_id"),
        ),
    )
    .orderBy("submissions.learner_id")
    .$if(which === "best", (query) => query.orderBy("verdicts.score", "desc"))
    .orderBy("submissions.id", "desc")
    .select(["submissions.id", "submissions.learner_id"])
    .execute();
  const seenLearners = new Set<string>();
  const ids = rows.filter(({ learner_id }) =>
    !seenLearners.has(learner_id) && seenLearners.add(learner_id)
  )
    .map(({ id }) => id);
  return await findPrograms(db, ids);
}

/** Number of ids in one query, since databases limit the number of parameters. */
const IDS_PER_QUERY = 500;

/** Finds submissions by their ids. Omits ids that do not exist. */
async function findPrograms(db: Database, ids: readonly string[]): Promise<FinalProgram[]> {
  const programs: FinalProgram[] = [];
  for (let start = 0; start < ids.length; start += IDS_PER_QUERY) {
    programs.push(
      ...await db.selectFrom("submissions")
        .innerJoin("learners", "learners.id", "submissions.learner_id")
        .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
        .where("submissions.id", "in", ids.slice(start, start + IDS_PER_QUERY))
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
