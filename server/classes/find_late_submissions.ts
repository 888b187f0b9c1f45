import type { Database } from "@/server/db/schema.ts";
import { isLate } from "./due_times/due_time.ts";
import { readSchedule } from "./due_times/schedule.ts";

/**
 * Returns the ids of the submissions that came after their learner's own due time, in each of these
 * cohorts that has the learner and the exercise. Excused work is never late.
 */
export async function findLateSubmissions(
  db: Database,
  submissions: readonly { id: string; learnerId: string; slug: string; createdAt: string }[],
  cohortIds: readonly string[],
): Promise<Set<string>> {
  if (submissions.length === 0) return new Set();
  const learnerIds = submissions.map(({ learnerId }) => learnerId);
  const joined = await db.selectFrom("memberships").where("learner_id", "in", learnerIds)
    .select("cohort_id as id").distinct().execute();
  const schedules = await Promise.all(
    joined.filter(({ id }) => cohortIds.includes(id)).map(({ id }) =>
      readSchedule(db, id, learnerIds)
    ),
  );
  const late = submissions.filter(({ learnerId, slug, createdAt }) => {
    const dueTimes = schedules
      .filter(({ personIds, exercises }) =>
        personIds.includes(learnerId) && exercises.some((each) => each.slug === slug)
      )
      .map((each) => each.isExcused(learnerId, slug) ? null : each.dueTimeOf(learnerId, slug));
    return dueTimes.length > 0 && dueTimes.every((at) => at !== null && isLate(createdAt, at));
  });
  return new Set(late.map(({ id }) => id));
}
