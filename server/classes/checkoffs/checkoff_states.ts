/** Decides who needs a checkoff and which mark counts, for all pages and exports. */
import { isAmong } from "@/server/db/is_among.ts";
import type { CheckoffTable, Database } from "@/server/db/schema.ts";
import type { Schedule } from "../due_times/schedule.ts";

/**
 * A student's newest mark, or "unmarked" if they have none and one of their programs passed. A
 * manual grade leaves nothing to ask about. "gone": they were to come back, but deleted their account.
 */
export type CheckoffState = CheckoffTable["mark"] | "unmarked" | "gone";

/** States by slug and student. An excused student has no state. */
export type CheckoffStates = ReadonlyMap<string, ReadonlyMap<string, CheckoffState>>;

export function needsCheckoff(state: CheckoffState | undefined): boolean {
  return state === "unmarked" || state === "come back";
}

interface CheckoffQuery {
  readonly schedule: Schedule;
  /**
   * The only exercise to read. Default: those in which anybody in the cohort has a mark, since most
   * classes hold checkoffs for few exercises or none.
   */
  readonly slug?: string;
  /** Ids of members, or of roster entries without one. Default: every student. */
  readonly learnerIds?: readonly string[];
}

export async function readCheckoffStates(
  db: Database,
  cohortId: string,
  { schedule, slug, learnerIds = schedule.personIds }: CheckoffQuery,
): Promise<CheckoffStates> {
  const checkoffs = db.selectFrom("checkoffs").where("cohort_id", "=", cohortId);
  const slugs = slug === undefined
    ? (await checkoffs.select("slug").distinct().execute()).map((row) => row.slug)
    : [slug];
  const states = new Map(slugs.map((each) => [each, new Map<string, CheckoffState>()]));
  if (slugs.length === 0) return states;
  const isListed = isAmong(db, "learner_id", learnerIds);
  const passes = await db.selectFrom("standings").where("cohort_id", "=", cohortId)
    .where("slug", "in", slugs).where(isListed).where("passed_at", "is not", null)
    .select(["slug", "learner_id"]).execute();
  const marksOldestFirst = await checkoffs.where("slug", "in", slugs).where(isListed)
    .orderBy("id").select(["slug", "learner_id", "mark"]).$narrowType<{ learner_id: string }>()
    .execute();
  const keptMarks = await checkoffs.where("slug", "in", slugs).where("entry_id", "is not", null)
    .where(isAmong(db, "entry_id", learnerIds)).orderBy("id")
    .select(["slug", "entry_id as learner_id", "mark"]).$narrowType<{ learner_id: string }>()
    .execute();
  const setState = ({ slug, learner_id }: (typeof passes)[number], state: CheckoffState): void => {
    if (!schedule.isExcused(learner_id, slug)) states.get(slug)!.set(learner_id, state);
  };
  for (const row of passes) setState(row, "unmarked");
  for (const row of marksOldestFirst) setState(row, row.mark);
  for (const row of keptMarks) setState(row, row.mark === "come back" ? "gone" : row.mark);
  return states;
}
