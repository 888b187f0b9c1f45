import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { rosterName } from "@/server/people/roster_names.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import type { Schedule } from "../due_times/schedule.ts";
import { listMemberIds } from "../roster/list_member_ids.ts";
import { listMembers } from "../roster/members.ts";
import { IS_STAFF_MEMBER } from "../roster/staff_members.ts";
import { SCORE_MAX } from "./score_max.ts";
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

/** An unfinished exercise that is overdue or closed in a member's new section, unlike in the old one. */
export interface CutExercise {
  /** Name of the member. */
  readonly learner: string;
  readonly slug: string;
  readonly becomes: "overdue" | "closed";
}

export type ScoreLoss = LoweredScore | DroppedExercise | CutExercise;

/** Names the kind of a loss and its exercise, which is what an instructor agrees to. */
export function nameLoss(loss: ScoreLoss): string {
  if ("becomes" in loss) return `cut:${loss.slug}`;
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

/** The scores of a member or of a roster entry. */
interface PersonScores {
  readonly name: string;
  /** Such as "gcounter=80 paxos=100". One text is much quicker to read and compare than rows. */
  readonly scores: string;
  readonly isOfEntry?: true;
}

/** Lists the scores that are lower after a change: members' by name, and then those of entries. */
export function listLoweredScores(
  before: ReadonlyMap<string, PersonScores>,
  after: ReadonlyMap<string, PersonScores>,
): LoweredScore[] {
  const changed = [...before].filter(([id, { scores }]) => scores !== after.get(id)?.scores)
    .map(([id, person]) => ({ ...person, id }));
  const members = sortByName(changed.filter(({ isOfEntry }) => !isOfEntry));
  const entries = changed.filter(({ isOfEntry }) => isOfEntry);
  return [...members, ...entries].flatMap(({ id, name, scores, isOfEntry }) => {
    const newScores = parseScores(after.get(id)?.scores ?? "");
    return [...parseScores(scores)].flatMap(([slug, score]) => {
      // A merge moves an entry's scores to another row.
      if (isOfEntry && !newScores.has(slug)) return [];
      const newScore = newScores.get(slug) ?? 0;
      return newScore < score ? [{ learner: name, slug, before: score, after: newScore }] : [];
    });
  });
}

/** Lists the unfinished exercises that members have no time left for, since they changed sections. */
export function listCutExercises(
  people: ReadonlyMap<string, PersonScores>,
  before: Schedule,
  after: Schedule,
): CutExercise[] {
  const moved = [...people].map(([id, person]) => ({ ...person, id }))
    .filter(({ id, isOfEntry }) => !isOfEntry && before.sectionOf(id) !== after.sectionOf(id));
  return sortByName(moved).flatMap(({ id, name: learner, scores }) => {
    const scoresBySlug = parseScores(scores);
    return after.exercises.flatMap(({ slug }): CutExercise[] => {
      if (scoresBySlug.get(slug) === SCORE_MAX || after.isExcused(id, slug)) return [];
      const hasJustPassed = (time: "dueTimeOf" | "closingTimeOf") =>
        after.hasPassed(after[time](id, slug)) && !before.hasPassed(before[time](id, slug));
      if (hasJustPassed("closingTimeOf")) return [{ learner, slug, becomes: "closed" }];
      return hasJustPassed("dueTimeOf") ? [{ learner, slug, becomes: "overdue" }] : [];
    });
  });
}

/** Returns the scores by exercise, sorted by slug. */
function parseScores(text: string): Map<string, number> {
  const pairs = [...text.matchAll(/(\S+)=(\S+)/g)]
    .map(([, slug, score]) => [slug, Number(score)] as const);
  return new Map(pairs.toSorted(([one], [other]) => one < other ? -1 : 1));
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
const MEMBERS_PER_BATCH = 250;

/** Returns the scores of a cohort's students, by the id of the member or of the roster entry. */
export async function readCohortScores(
  db: Database,
  cohortId: string,
): Promise<Map<string, PersonScores>> {
  const people = new Map<string, PersonScores>();
  const scores = sql<string>`(select coalesce(string_agg(slug || '=' || score, ' '), '')
    from standings where cohort_id = ${cohortId} and learner_id = memberships.learner_id)`;
  const memberIds = (await listMemberIds(db, cohortId)).toSorted();
  for (const batch of splitIntoBatches(memberIds, MEMBERS_PER_BATCH)) {
    const members = await db.selectFrom("memberships")
      .innerJoin("learners", "learners.id", "memberships.learner_id")
      .where("memberships.cohort_id", "=", cohortId)
      .where("memberships.learner_id", "in", batch)
      .where(({ not }) => not(IS_STAFF_MEMBER))
      .orderBy("memberships.learner_id")
      .select(["learners.id", rosterName(cohortId).as("name"), scores.as("scores")])
      .execute();
    for (const member of members) people.set(member.id, member);
  }
  const kept = await listEntryStandings(db, cohortId);
  const entries = kept.length === 0
    ? []
    : await db.selectFrom("roster").where("cohort_id", "=", cohortId).select(["id", "name"])
      .execute();
  const names = new Map(entries.map(({ id, name }) => [id, name]));
  for (const [id, standings] of Map.groupBy(kept, ({ learner_id }) => learner_id)) {
    const scores = standings.map(({ slug, score }) => `${slug}=${score}`).join(" ");
    people.set(id, { name: names.get(id)!, scores, isOfEntry: true });
  }
  return people;
}
