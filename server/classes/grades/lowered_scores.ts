import type { Database } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { listMembers, listNamedMembers } from "../roster/members.ts";
import { listEntryStandings } from "./standings.ts";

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

/** An exercise that a change takes out of the cohort, and the results that leave its exports. */
export interface DroppedExercise {
  readonly slug: string;
  /** Number of people who have a submission or a manual grade. */
  readonly grades: number;
  /** Number of people who have a checkoff's mark. */
  readonly checkoffs: number;
}

export type ScoreLoss = LoweredScore | DroppedExercise;

/** Names the kind of a loss and its exercise, which is what an instructor agrees to. */
export function nameLoss(loss: ScoreLoss): string {
  return `${"learner" in loss ? "lower" : "drop"}:${loss.slug}`;
}

/** Thrown when a change would lower or drop scores and the instructor has not confirmed that. */
export class LoweredScoresError extends Error {
  override readonly name = "LoweredScoresError";

  constructor(readonly scores: readonly ScoreLoss[]) {
    super("The change would lower scores");
  }
}

/** @throws LoweredScoresError unless the instructor has agreed to each of the losses. */
export function assertLossesAgreed(losses: readonly ScoreLoss[], agreed: readonly string[]): void {
  if (losses.some((loss) => !agreed.includes(nameLoss(loss)))) throw new LoweredScoresError(losses);
}

/** Scores of a cohort's members, by member and exercise. */
type ScoresByExercise = Awaited<ReturnType<typeof readCohortScores>>;

/** Lists the scores that are lower after a change than before. */
export function listLoweredScores(
  before: ScoresByExercise,
  after: ScoresByExercise,
): LoweredScore[] {
  return [...before].flatMap(([key, { learner, slug, score, isOfEntry }]) => {
    // A merge moves an entry's scores to another row.
    if (isOfEntry && !after.has(key)) return [];
    const newScore = after.get(key)?.score ?? 0;
    return newScore < score ? [{ learner, slug, before: score, after: newScore }] : [];
  });
}

/** Counts the results of exercises that have left a cohort. Leaves out those without any. */
export async function listDroppedExercises(
  db: Database,
  cohortId: string,
  slugs: readonly string[],
): Promise<DroppedExercise[]> {
  if (slugs.length === 0) return [];
  const memberIds = new Set((await listMembers(db, cohortId)).map(({ id }) => id));
  const listResults = async (table: "standings" | "checkoffs") =>
    (await db.selectFrom(table).where("cohort_id", "=", cohortId).where("slug", "in", slugs)
      .select(["learner_id", "slug"]).distinct().execute())
      .filter(({ learner_id }) => learner_id === null || memberIds.has(learner_id));
  const [standings, checkoffs] = [await listResults("standings"), await listResults("checkoffs")];
  const grades = [...standings, ...await listEntryStandings(db, cohortId)];
  return slugs.map((slug) => ({
    slug,
    grades: grades.filter((row) => row.slug === slug).length,
    checkoffs: checkoffs.filter((row) => row.slug === slug).length,
  })).filter(({ grades, checkoffs }) => grades + checkoffs > 0);
}

/** Number of members whose scores are read at once. Other requests wait for one such batch. */
const MEMBERS_PER_BATCH = 100;

/** Returns the scores of a cohort's members, sorted by name, and then those that entries hold. */
export async function readCohortScores(db: Database, cohortId: string) {
  const scores = new Map<
    string,
    { learner: string; slug: string; score: number; isOfEntry?: true }
  >();
  for (const members of splitIntoBatches(await listNamedMembers(db, cohortId), MEMBERS_PER_BATCH)) {
    const rows = await db.selectFrom("standings")
      .where("cohort_id", "=", cohortId)
      .where("learner_id", "in", members.map(({ id }) => id))
      .orderBy("learner_id")
      .orderBy("slug")
      .select(["learner_id", "slug", "score"])
      .execute();
    const rowsByMember = Map.groupBy(rows, ({ learner_id }) => learner_id);
    for (const { id, name } of members) {
      for (const { slug, score } of rowsByMember.get(id) ?? []) {
        scores.set(`${id} ${slug}`, { learner: name, slug, score });
      }
    }
  }
  const kept = await listEntryStandings(db, cohortId);
  const entries = kept.length === 0
    ? []
    : await db.selectFrom("roster").where("cohort_id", "=", cohortId).select(["id", "name"])
      .execute();
  const names = new Map(entries.map(({ id, name }) => [id, name]));
  for (const { learner_id: id, slug, score } of kept) {
    scores.set(`${id} ${slug}`, { learner: names.get(id)!, slug, score, isOfEntry: true });
  }
  return scores;
}
