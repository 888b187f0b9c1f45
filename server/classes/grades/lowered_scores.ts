import type { Database } from "@/server/db/schema.ts";

/**
 * A score that a change of the cohort lowers: a member's score in an exercise, before and after the
 * change.
 */
export interface LoweredScore {
  /** Name of the member. */
  readonly learner: string;
  readonly slug: string;
  readonly before: number;
  readonly after: number;
}

/** Thrown when a change would lower scores and the instructor has not confirmed that. */
export class LoweredScoresError extends Error {
  override readonly name = "LoweredScoresError";

  constructor(readonly scores: readonly LoweredScore[]) {
    super("The change would lower scores");
  }
}

/** Scores of a cohort's members, by member and exercise. */
type ScoresByExercise = Awaited<ReturnType<typeof readCohortScores>>;

/**
 * Compares the scores before and after a change.
 *
 * @throws LoweredScoresError if a score is lower than before.
 */
export function assertScoresNotLower(before: ScoresByExercise, after: ScoresByExercise): void {
  const loweredScores = [...before].flatMap(([key, { learner, slug, score }]) => {
    const newScore = after.get(key)?.score ?? 0;
    return newScore < score ? [{ learner, slug, before: score, after: newScore }] : [];
  });
  if (loweredScores.length > 0) throw new LoweredScoresError(loweredScores);
}

/** Returns the scores of all members of a cohort. */
export async function readCohortScores(db: Database, cohortId: string) {
  const rows = await db.selectFrom("standings")
    .innerJoin("learners", "learners.id", "standings.learner_id")
    .where("cohort_id", "=", cohortId)
    .orderBy("learners.name")
    .orderBy("learners.id")
    .orderBy("slug")
    .select(["learners.id", "learners.name as learner", "slug", "score"])
    .execute();
  return new Map(rows.map((row) => [`${row.id} ${row.slug}`, row]));
}
