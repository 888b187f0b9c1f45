import { learnerDueTime, listExtensionsByMember, type TimedExercise } from "./learner_due_time.ts";
import { formatInTimeZone } from "./zoned_time.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import type { Database } from "@/server/db/schema.ts";

/** Due time of each exercise, by member. */
type DueTimes = ReadonlyMap<string, ReadonlyMap<string, string | null>>;

/** Runs a change of a cohort, and notifies members for whom an exercise is due at another time. */
export async function notifyOfNewDueTimes(
  transaction: Database,
  cohortId: string,
  change: () => Promise<void>,
): Promise<void> {
  const before = await readDueTimes(transaction, cohortId);
  await change();
  const after = await readDueTimes(transaction, cohortId);
  const { time_zone, archived_at } = await readCohort(transaction, cohortId);
  if (archived_at !== null) return;
  const changedDueTimes = [...after].flatMap(([learnerId, times]) =>
    [...times].filter(([slug, due]) => due !== (before.get(learnerId)?.get(slug) ?? null))
      .map(([slug, due]) => ({ learnerId, slug, due }))
  );
  for (const group of Map.groupBy(changedDueTimes, ({ slug, due }) => `${slug} ${due}`).values()) {
    const [{ slug, due }] = group;
    const text = due === null ? "Due time removed" : `Now due ${formatInTimeZone(due, time_zone)}`;
    const notification = { kind: "due", cohortId, slug, path: `/exercises/${slug}`, text } as const;
    await notifyLearners(transaction, group.map(({ learnerId }) => learnerId), notification);
  }
}

async function readDueTimes(db: Database, cohortId: string): Promise<DueTimes> {
  const { time_zone } = await readCohort(db, cohortId);
  const exercises: TimedExercise[] = await db.selectFrom("cohort_exercises")
    .where("cohort_id", "=", cohortId).selectAll().execute();
  const members = await db.selectFrom("memberships").where("cohort_id", "=", cohortId)
    .select("learner_id").execute();
  const extensions = await listExtensionsByMember(db, cohortId);
  return new Map(members.map(({ learner_id: id }) => {
    const ownExtensions = extensions.get(id) ?? [];
    return [
      id,
      new Map(exercises.map((each) => [each.slug, learnerDueTime(each, time_zone, ownExtensions)])),
    ];
  }));
}

async function readCohort(db: Database, cohortId: string) {
  return await db.selectFrom("cohorts").where("id", "=", cohortId)
    .select(["time_zone", "archived_at"]).executeTakeFirstOrThrow();
}
