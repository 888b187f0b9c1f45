import { sql } from "kysely";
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
  /** Id of the notification, if there is one learner and one notification. Default: a new id. */
  readonly id?: string;
}

/** Kinds of notifications that replace earlier unread ones of the same kind and exercise. */
const REPLACING_KINDS: readonly NotificationTable["kind"][] = [
  "due",
  "grade",
  "checkoff",
  "finding",
];
/**
 * A finding changes no grade, and may be about a term that has long ended. A removed account may
 * have typed somebody else's address.
 */
const UNMAILED_KINDS: readonly NotificationTable["kind"][] = ["finding", "removal"];
/** Time to wait before sending an e-mail, so that it can contain several notifications. */
const MAIL_DELAY_MS = 2 * 60_000;

/** Number of rows that one statement adds. Other requests wait for one such batch. */
const ROWS_PER_BATCH = 500;

/**
 * Gives each learner each of the notifications. Call it in the transaction of the change that they
 * should know about.
 */
export async function notifyLearners(
  db: Database,
  learnerIds: readonly string[],
  ...notifications: readonly NewNotification[]
): Promise<void> {
  if (notifications.length === 0) return;
  const nowMs = Date.now();
  const [createdAt, mailAfter] = [nowMs, nowMs + MAIL_DELAY_MS]
    .map((ms) => new Date(ms).toISOString());
  const contents = notifications.map((notification, place) => {
    const { kind, slug, path, text, cohortId, announcementId = null } = notification;
    // A learner's further notifications extend the id of the first, so they stay in order.
    const idSuffix = place === 0 ? "" : String(place).padStart(4, "0");
    const mailTime = UNMAILED_KINDS.includes(kind) ? null : mailAfter;
    return sql`(${
      sql.join([idSuffix, kind, slug, path, text, cohortId, announcementId, mailTime])
    })`;
  });
  const batchSize = Math.ceil(ROWS_PER_BATCH / notifications.length);
  for (const batch of splitIntoBatches(learnerIds, batchSize)) {
    await deleteReplacedNotifications(db, batch, notifications);
    const recipients = batch.map((id) => sql`(${notifications[0].id ?? newId()}, ${id})`);
    // An extension for a large class adds 80,000 rows. Listing each one would take seconds.
    await sql`with recipient (id, learner_id) as (values ${sql.join(recipients)}),
      content (id_suffix, kind, slug, path, text, cohort_id, announcement_id, mail_after)
        as (values ${sql.join(contents)})
      insert into notifications
        (id, learner_id, kind, slug, path, text, cohort_id, announcement_id, mail_after, created_at)
      select id || id_suffix, learner_id, kind, slug, path, text, cohort_id, announcement_id,
        mail_after, ${createdAt}
      from recipient cross join content`.execute(db);
  }
}

async function deleteReplacedNotifications(
  db: Database,
  learnerIds: readonly string[],
  notifications: readonly NewNotification[],
): Promise<void> {
  const replacing = notifications.filter(({ kind }) => REPLACING_KINDS.includes(kind));
  const groups = Map.groupBy(replacing, ({ kind, cohortId }) => `${kind} ${cohortId}`);
  for (const group of groups.values()) {
    await db.deleteFrom("notifications")
      .where("learner_id", "in", learnerIds)
      .where("read_at", "is", null)
      .where("kind", "=", group[0].kind)
      .where("cohort_id", "is not distinct from", group[0].cohortId)
      .where("slug", "in", group.map(({ slug }) => slug))
      .execute();
  }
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
