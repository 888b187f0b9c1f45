import { isAmong } from "@/server/db/is_among.ts";
import type { Database } from "@/server/db/schema.ts";
import type { Schedule } from "../due_times/schedule.ts";
import type { ExportedWork } from "./export_obstacles.ts";
import { listEntryStandings } from "./standings.ts";
import { giveWay } from "@/server/give_way.ts";

/**
 * Lists the exercises whose columns are complete: no section's due time is still ahead, and everybody
 * has a score, an excuse or a missed due time. In any other column, an empty cell could clear a grade.
 */
export async function listDueExercises<Exercise extends { readonly slug: string }>(
  db: Database,
  { cohort, people, schedule }: Omit<ExportedWork, "exercises"> & { readonly schedule: Schedule },
  exercises: readonly Exercise[],
): Promise<Exercise[]> {
  const { hasPassed } = schedule;
  const personIds = people.filter(({ hasErasedScores }) => !hasErasedScores).map((
    { member, entryId },
  ) => member?.id ?? entryId!);
  const sections = [...new Set(personIds.map(schedule.sectionOf))];
  const kept = await listEntryStandings(db, cohort.id);
  const dueExercises: Exercise[] = [];
  for (const exercise of exercises) {
    await giveWay();
    const { slug } = exercise;
    const dueTimes = sections.map((section) => schedule.sectionDueTime(section, slug));
    if (dueTimes.some((dueAt) => dueAt !== null && !hasPassed(dueAt))) continue;
    const openIds = new Set(
      personIds.filter((id) =>
        !schedule.isExcused(id, slug) && !hasPassed(schedule.dueTimeOf(id, slug))
      ),
    );
    for (const each of kept) if (each.slug === slug) openIds.delete(each.learner_id);
    if (openIds.size <= await countStandings(db, cohort.id, slug, [...openIds])) {
      dueExercises.push(exercise);
    }
  }
  return dueExercises;
}

/** Counts those who have a score, or whose score the export will wait for. */
async function countStandings(
  db: Database,
  cohortId: string,
  slug: string,
  learnerIds: readonly string[],
): Promise<number> {
  if (learnerIds.length === 0) return 0;
  const { count } = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("slug", "=", slug)
    .where(isAmong(db, "learner_id", learnerIds))
    .select(({ fn }) => fn.countAll().as("count"))
    .executeTakeFirstOrThrow();
  return Number(count);
}
