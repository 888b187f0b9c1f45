import { readSchedule } from "./schedule.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { formatInTimeZone } from "./zoned_time.ts";
import { storeNotifications } from "@/server/notifications/notifications.ts";
import type { Database } from "@/server/db/schema.ts";
import { listMemberIds } from "../roster/list_member_ids.ts";
import { memoize } from "./memoize.ts";

const EXCUSED = "excused";

/** Due time of each exercise, or `EXCUSED`, by member. */
type DueTimes = ReadonlyMap<string, ReadonlyMap<string, string | null>>;

/** Number of members whose extensions are read at once. Other requests wait for one such batch. */
const MEMBERS_PER_BATCH = 50;

/**
 * Runs a change of a cohort, and notifies members for whom an exercise is due at another time, or
 * whose excuse begins or ends.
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
  const notifications = [...after].flatMap(([learnerId, times]) =>
    [...times].filter(([slug, due]) => due !== (before.get(learnerId)?.get(slug) ?? null))
      .map(([slug, due]) => {
        const text = describeChange(before.get(learnerId)?.get(slug), due);
        const path = `/exercises/${slug}`;
        return { learnerId, notification: { kind: "due", cohortId, slug, path, text } as const };
      })
  );
  await storeNotifications(transaction, notifications);
}

async function readDueTimes(
  db: Database,
  cohortId: string,
  onlyIds?: readonly string[],
): Promise<DueTimes> {
  const learnerIds = onlyIds ?? await listMemberIds(db, cohortId);
  const dueTimes = new Map<string, Map<string, string | null>>();
  for (const batch of splitIntoBatches(learnerIds, MEMBERS_PER_BATCH)) {
    const { exercises, dueTimeOf, isExcused } = await readSchedule(db, cohortId, batch);
    for (const id of batch) {
      const read = (slug: string) => isExcused(id, slug) ? EXCUSED : dueTimeOf(id, slug);
      dueTimes.set(id, new Map(exercises.map(({ slug }) => [slug, read(slug)])));
    }
  }
  return dueTimes;
}

async function readCohort(db: Database, cohortId: string) {
  return await db.selectFrom("cohorts").where("id", "=", cohortId)
    .select(["time_zone", "archived_at"]).executeTakeFirstOrThrow();
}
