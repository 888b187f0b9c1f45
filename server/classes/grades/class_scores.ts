import { sql } from "kysely";
import type { Database, StandingState } from "@/server/db/schema.ts";

/** The grade of a learner in an exercise of a cohort. */
export interface ClassScore {
  readonly cohort_id: string;
  readonly cohortName: string;
  readonly isArchived: boolean;
  readonly slug: string;
  /** "not begun" if none of their work counts there. */
  readonly state: StandingState | "not begun" | "excused";
  readonly score: number;
  readonly isLate: boolean;
  /** True if the score comes from an account that they have deleted. */
  readonly isKept: boolean;
}

const IS_EXCUSED = sql<boolean>`exists (select 1 from extensions as excuse
  where excuse.cohort_id = cohorts.id and excuse.learner_id = memberships.learner_id
    and excuse.slug = cohort_exercises.slug and excuse.is_excuse = 1)`;

const IS_KEPT = sql<boolean>`(standings.override_id is null
  and exists (select 1 from kept_attempts as kept
    where kept.learner_id = standings.learner_id and kept.slug = standings.slug
      and kept.created_at = standings.counted_at
      and not exists (select 1 from submissions where submissions.id = kept.id)))`;

/** Lists a learner's grade in each exercise of their cohorts, including archived ones. */
export async function listClassScores(
  db: Database,
  learnerId: string,
  slug?: string,
): Promise<ClassScore[]> {
  const rows = await db.selectFrom("memberships")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "cohorts.id")
    .leftJoin("standings", (join) =>
      join.onRef("standings.cohort_id", "=", "cohorts.id")
        .onRef("standings.learner_id", "=", "memberships.learner_id")
        .onRef("standings.slug", "=", "cohort_exercises.slug"))
    .where("memberships.learner_id", "=", learnerId)
    .$if(slug !== undefined, (query) => query.where("cohort_exercises.slug", "=", slug!))
    .orderBy("cohorts.id")
    .select(["cohorts.id as cohort_id", "name as cohortName", "cohort_exercises.slug"])
    .select(["archived_at", "state", "score", "is_late"])
    .select([IS_EXCUSED.as("isExcused"), IS_KEPT.as("isKept")])
    .execute();
  return rows.map(({ archived_at, state, score, is_late, isExcused, isKept, ...row }) => ({
    ...row,
    isArchived: archived_at !== null,
    state: isExcused ? "excused" : state ?? "not begun",
    score: score ?? 0,
    isLate: is_late === 1,
    isKept: Boolean(isKept),
  }));
}

export function describeClassScore({ score, cohortName, isLate }: ClassScore): string {
  return `${score} of 100 in ${cohortName}${isLate ? " (late)" : ""}`;
}
