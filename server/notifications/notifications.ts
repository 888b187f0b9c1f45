import type { Database, NotificationTable } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { waitBriefly } from "@/server/db/wait_briefly.ts";
import { newId } from "../new_id.ts";

/** A notification for one or more learners. */
export interface NewNotification
  extends Pick<NotificationTable, "kind" | "slug" | "path" | "text"> {
  /** Id of the cohort that it is about; null if it is not about a single one. */
  readonly cohortId: string | null;
  readonly announcementId?: string;
  /** Id of the notification, if there is a single learner. Default: a new id. */
  readonly id?: string;
}

/** Kinds of notifications that replace earlier unread ones of the same kind and exercise. */
const REPLACING_KINDS: readonly NotificationTable["kind"][] = [
  "due",
  "grade",
  "checkoff",
  "finding",
];
/** Time to wait before sending an e-mail, so that it can contain several notifications. */
const MAIL_DELAY_MS = 2 * 60_000;

/** Notifies learners. Call it in the transaction of the change that they should know about. */
export async function notifyLearners(
  db: Database,
  learnerIds: readonly string[],
  notification: NewNotification,
): Promise<void> {
  await storeNotifications(db, learnerIds.map((learnerId) => ({ learnerId, notification })));
}

/** A notification for one learner. */
export interface AddressedNotification {
  readonly learnerId: string;
  readonly notification: NewNotification;
}

/**
 * Like `notifyLearners`, for notifications that differ between learners. It is fastest if those of
 * one learner are next to each other.
 */
export async function storeNotifications(
  db: Database,
  notifications: readonly AddressedNotification[],
): Promise<void> {
  const nowMs = Date.now();
  const [createdAt, mailAfter] = [nowMs, nowMs + MAIL_DELAY_MS]
    .map((ms) => new Date(ms).toISOString());
  for (const batch of splitIntoBatches(notifications)) {
    const rows = batch.map(({ learnerId, notification }): NotificationTable => ({
      id: notification.id ?? newId(),
      learner_id: learnerId,
      kind: notification.kind,
      slug: notification.slug,
      path: notification.path,
      text: notification.text,
      cohort_id: notification.cohortId,
      announcement_id: notification.announcementId ?? null,
      created_at: createdAt,
      read_at: null,
      // A finding changes no grade, and may be about a program from a term that has long ended.
      mail_after: notification.kind === "finding" ? null : mailAfter,
    }));
    await deleteReplacedNotifications(db, rows);
    await db.insertInto("notifications").values(rows).execute();
  }
}

async function deleteReplacedNotifications(
  db: Database,
  newRows: readonly NotificationTable[],
): Promise<void> {
  const replacing = newRows.filter(({ kind }) => REPLACING_KINDS.includes(kind));
  if (replacing.length === 0) return;
  const topicOf = (row: Pick<NotificationTable, "learner_id" | "kind" | "slug" | "cohort_id">) =>
    `${row.learner_id} ${row.kind} ${row.slug} ${row.cohort_id}`;
  const topics = new Set(replacing.map(topicOf));
  const unread = await db.selectFrom("notifications")
    .where("learner_id", "in", [...new Set(replacing.map(({ learner_id }) => learner_id))])
    .where("slug", "in", [...new Set(replacing.map(({ slug }) => slug))])
    .where("read_at", "is", null)
    .select(["id", "learner_id", "kind", "slug", "cohort_id"])
    .execute();
  const ids = unread.filter((row) => topics.has(topicOf(row))).map(({ id }) => id);
  if (ids.length > 0) await db.deleteFrom("notifications").where("id", "in", ids).execute();
}

/** Deletes a learner's notifications about something that is no longer true. */
export async function withdrawNotifications(
  db: Database,
  learnerId: string,
  topic: Pick<NotificationTable, "kind" | "path">,
): Promise<void> {
  await db.deleteFrom("notifications").where("learner_id", "=", learnerId)
    .where((each) => each.and(topic)).execute();
}

export async function countUnreadNotifications(db: Database, learnerId: string): Promise<number> {
  const { count } = await db.selectFrom("notifications")
    .where("learner_id", "=", learnerId)
    .where("read_at", "is", null)
    .select(({ fn }) => fn.countAll().as("count"))
    .executeTakeFirstOrThrow();
  return Number(count);
}

/** Lists a learner's unread notifications, newest first. */
export async function listUnreadNotifications(
  db: Database,
  learnerId: string,
): Promise<NotificationTable[]> {
  return await db.selectFrom("notifications")
    .where("learner_id", "=", learnerId)
    .where("read_at", "is", null)
    .orderBy("id", "desc")
    .selectAll()
    .execute();
}

/** A notification with its announcement, if it has one. */
export type StoredNotification = NotificationTable & {
  readonly announcement: string | null;
  readonly author: string | null;
};

/** Lists a learner's newest notifications, newest first. */
export async function listNotifications(
  db: Database,
  learnerId: string,
  limit: number,
): Promise<StoredNotification[]> {
  return await db.selectFrom("notifications")
    .leftJoin("announcements", "announcements.id", "notifications.announcement_id")
    .leftJoin("learners", "learners.id", "announcements.author_id")
    .where("notifications.learner_id", "=", learnerId)
    .orderBy("notifications.id", "desc")
    .limit(limit)
    .selectAll("notifications")
    .select(["announcements.text as announcement", "learners.name as author"])
    .execute();
}

/**
 * Marks notifications as read.
 *
 * @param path only those that this page shows. Default: all.
 */
export async function markNotificationsRead(
  db: Database,
  learnerId: string,
  path?: string,
): Promise<void> {
  const unread = await db.selectFrom("notifications")
    .where("learner_id", "=", learnerId)
    .where("read_at", "is", null)
    .$if(path !== undefined, (query) => query.where("path", "=", path!))
    .select("id")
    .execute();
  // Name the ids: the write may happen after a transaction that adds newer notifications.
  for (const ids of splitIntoBatches(unread.map(({ id }) => id))) {
    const write = db.updateTable("notifications").set({ read_at: new Date().toISOString() })
      .where("id", "in", ids).execute();
    await waitBriefly(db, write);
  }
}
