import type { Database } from "@/server/db/schema.ts";
import { IS_EXCUSED_STANDING } from "../due_times/excuses.ts";

/** The score that counts for a learner in an exercise of a cohort. */
export interface ClassScore {
  readonly cohort_id: string;
  readonly cohortName: string;
  readonly slug: string;
  readonly score: number;
  readonly is_late: number;
}

/** Lists a learner's scores, except in archived cohorts and where they are excused. */
export async function listClassScores(
  db: Database,
  learnerId: string,
  slug?: string,
): Promise<ClassScore[]> {
  return await db.selectFrom("memberships")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "cohorts.id")
    .innerJoin("standings", "standings.cohort_id", "cohorts.id")
    .whereRef("standings.slug", "=", "cohort_exercises.slug")
    .where("standings.learner_id", "=", learnerId)
    .where("memberships.learner_id", "=", learnerId)
    .where("cohorts.archived_at", "is", null)
    .where(({ not }) => not(IS_EXCUSED_STANDING))
    .$if(slug !== undefined, (query) => query.where("standings.slug", "=", slug!))
    .orderBy("cohorts.id")
    .select(["standings.cohort_id", "name as cohortName", "standings.slug", "score", "is_late"])
    .execute();
}

export function describeClassScore({ score, cohortName, is_late }: ClassScore): string {
  return `${score} of 100 in ${cohortName}${is_late ? " (late)" : ""}`;
}
