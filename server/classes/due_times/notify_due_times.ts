import { ROOT } from "@/files/root.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { readSchedule } from "./schedule.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { formatInTimeZone } from "./zoned_time.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import type { Database } from "@/server/db/schema.ts";
import { listMemberIds } from "../roster/list_member_ids.ts";
import { memoize } from "./memoize.ts";
import { giveWay } from "@/server/give_way.ts";

const EXCUSED = "excused";

/** Due time of each exercise, or `EXCUSED`. Members of the same kind share one such map. */
type DueTimes = ReadonlyMap<string, string | null>;

/** Number of members whose extensions are read at once. Other requests wait for one such batch. */
const MEMBERS_PER_BATCH = 200;

/**
 * Runs a change of a cohort, and notifies members for whom an exercise is due at another time, or
 * whose excuse begins or ends. Says nothing about a private exercise before it opens.
 *
 * @param learnerIds the only members that the change can affect. Default: all.
 */
export async function notifyOfNewDueTimes(
  transaction: Database,
  cohortId: string,
  change: () => Promise<void>,
  learnerIds?: readonly string[],
): Promise<void> {
  const before = await readDueTimes(transaction, cohortId, learnerIds);
  await change();
  const after = await readDueTimes(transaction, cohortId, learnerIds);
  const { time_zone, archived_at } = await readCohort(transaction, cohortId);
  if (archived_at !== null) return;
  const describe = memoize((due: string) => `Now due ${formatInTimeZone(due, time_zone)}`);
  const describeChange = (old: string | null | undefined, due: string | null): string => {
    if (due === EXCUSED) return "You are excused";
    if (old !== EXCUSED) return due === null ? "Due time removed" : describe(due);
    return `You are no longer excused${due === null ? "" : `. ${describe(due)}`}`;
  };
  const hiddenSlugs = await listHiddenSlugs(transaction, cohortId);
  for (const [times, ids] of Map.groupBy(after.keys(), (id) => after.get(id)!)) {
    for (const [oldTimes, recipientIds] of Map.groupBy(ids, (id) => before.get(id))) {
      await giveWay();
      const notifications = [...times]
        .filter(([slug, due]) => due !== (oldTimes?.get(slug) ?? null))
        .filter(([slug]) => !hiddenSlugs.includes(slug))
        .map(([slug, due]) => {
          const text = describeChange(oldTimes?.get(slug), due);
          return { kind: "due", cohortId, slug, path: `/exercises/${slug}`, text } as const;
        });
      await notifyLearners(transaction, recipientIds, ...notifications);
    }
  }
}

async function readDueTimes(
  db: Database,
  cohortId: string,
  onlyIds?: readonly string[],
): Promise<Map<string, DueTimes>> {
  const learnerIds = onlyIds ?? await listMemberIds(db, cohortId);
  const timesByMember = new Map<string, DueTimes>();
  const timesByKind = new Map<string, DueTimes>();
  for (const batch of splitIntoBatches(learnerIds, MEMBERS_PER_BATCH)) {
    const { exercises, dueTimeOf, isExcused, kindOf } = await readSchedule(db, cohortId, batch);
    for (const id of batch) {
      const read = (slug: string) => isExcused(id, slug) ? EXCUSED : dueTimeOf(id, slug);
      const readAll = () => new Map(exercises.map(({ slug }) => [slug, read(slug)]));
      timesByMember.set(id, timesByKind.getOrInsertComputed(kindOf(id), readAll));
    }
  }
  return timesByMember;
}

async function listHiddenSlugs(db: Database, cohortId: string): Promise<string[]> {
  const unopened = await db.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId)
    .where("opens_at", ">", new Date().toISOString()).select("slug").execute();
  if (unopened.length === 0) return [];
  return (await listExercises(ROOT))
    .filter(({ slug, isPrivate }) => isPrivate && unopened.some((each) => each.slug === slug))
    .map(({ slug }) => slug);
}

async function readCohort(db: Database, cohortId: string) {
  return await db.selectFrom("cohorts").where("id", "=", cohortId)
    .select(["time_zone", "archived_at"]).executeTakeFirstOrThrow();
}
