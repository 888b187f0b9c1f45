import { HttpError } from "fresh";
import type { Selectable } from "kysely";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import type { AnnouncementTable, Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { assertWithinRate } from "@/server/http/rate_limiter.ts";
import type { CommonServices } from "@/server/learners/request_context.ts";
import { authorName } from "@/server/people/author_names.ts";
import { rosterName } from "@/server/people/roster_names.ts";
import { newId } from "../new_id.ts";
import { listMemberIds } from "./roster/list_member_ids.ts";

/** Describes the members of a cohort who get an announcement. */
export type AnnouncementAudience = Pick<AnnouncementTable, "audience" | "slug"> & {
  readonly mistake?: string | null;
  readonly section?: string | null;
};

export type NewAnnouncement = AnnouncementAudience & Pick<AnnouncementTable, "title" | "text"> & {
  /** The recipients. Default: all members. */
  readonly learnerIds?: readonly string[];
};

/** Page that shows announcements. */
export const NOTIFICATIONS_PATH = "/notifications";

/** Maximum number of announcements that a cohort keeps, including those to chosen people. */
export const ANNOUNCEMENTS_MAX = 1_000;
const SENDING_RATE = { name: "announcements", burst: 30, perMinute: 2 };

/**
 * Counts an announcement against the limits of its cohort and its sender.
 *
 * @throws HttpError or RequestError if it must not be sent.
 */
export async function countAnnouncement(
  { db, limits }: Pick<CommonServices, "db" | "limits">,
  cohortId: string,
  actorId: string,
): Promise<void> {
  const { count } = await db.selectFrom("announcements").where("cohort_id", "=", cohortId)
    .select(db.fn.countAll().as("count")).executeTakeFirstOrThrow();
  if (Number(count) >= ANNOUNCEMENTS_MAX) {
    const message = `A class keeps at most ${ANNOUNCEMENTS_MAX.toLocaleString("en")} ` +
      "announcements. Delete old ones, and then send this one again.";
    throw new HttpError(422, message);
  }
  await assertWithinRate(limits, SENDING_RATE, actorId);
}

/** Sends an announcement to members of a cohort. */
export async function sendAnnouncement(
  db: Database,
  cohortId: string,
  { learnerIds: chosenIds, ...announcement }: NewAnnouncement,
  actorId: string,
): Promise<void> {
  const { title, audience } = announcement;
  await inTransaction(db, async (transaction) => {
    const id = newId();
    const learnerIds = chosenIds ?? await listMemberIds(transaction, cohortId);
    await transaction.insertInto("announcements")
      .values({
        id,
        cohort_id: cohortId,
        ...announcement,
        author_id: actorId,
        created_at: new Date().toISOString(),
      })
      .execute();
    await notifyLearners(transaction, learnerIds, {
      kind: "announcement",
      slug: null,
      path: NOTIFICATIONS_PATH,
      text: title,
      cohortId,
      announcementId: id,
    });
    await recordAudit(transaction, {
      actorId,
      action: "announcement.send",
      subject: cohortId,
      detail: { ...toLoggedTitle(announcement), to: audience, learners: learnerIds.length },
    });
  });
}

/** Keeps the title of a personal message out of the audit log, which outlasts its recipients. */
function toLoggedTitle(
  { audience, title }: Pick<AnnouncementTable, "audience" | "title">,
): Record<string, string> {
  return audience === "chosen" ? {} : { title };
}

/** Deletes an announcement, also for learners who have read it. E-mails stay sent. */
export async function removeAnnouncement(
  db: Database,
  cohortId: string,
  id: string,
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const announcement = await transaction.selectFrom("announcements")
      .where("cohort_id", "=", cohortId)
      .where("id", "=", id)
      .select(["audience", "title"])
      .executeTakeFirst();
    if (announcement === undefined) return;
    await transaction.deleteFrom("notifications").where("announcement_id", "=", id).execute();
    await transaction.deleteFrom("announcements").where("id", "=", id).execute();
    const detail = toLoggedTitle(announcement);
    const entry = { actorId, action: "announcement.remove", subject: cohortId, detail } as const;
    await recordAudit(transaction, entry);
  });
}

/** An announcement with its author, and the number of learners who got and read it. */
export type StoredAnnouncement = Selectable<AnnouncementTable> & {
  readonly author: string | null;
  readonly learners: number;
  readonly readers: number;
  /** Names of the recipients, if they were ticked. */
  readonly names: readonly string[];
};

/** Lists the announcements of a cohort, newest first. */
export async function listAnnouncements(
  db: Database,
  cohortId: string,
): Promise<StoredAnnouncement[]> {
  const rows = await db.selectFrom("announcements")
    .where("announcements.cohort_id", "=", cohortId)
    .orderBy("announcements.id", "desc")
    .selectAll("announcements")
    .select(authorName("announcements.author_id").as("author"))
    .select((each) => {
      const notifications = each.selectFrom("notifications")
        .whereRef("notifications.announcement_id", "=", "announcements.id")
        // Leave out the test students of staff.
        .where("learner_id", "not in", db.selectFrom("student_views").select("learner_id"))
        .select(({ fn }) => fn.countAll().as("count"));
      return [
        notifications.as("learners"),
        notifications.where("notifications.read_at", "is not", null).as("readers"),
      ];
    })
    .execute();
  const recipients = await db.selectFrom("announcements")
    .innerJoin("notifications", "notifications.announcement_id", "announcements.id")
    .innerJoin("learners", "learners.id", "notifications.learner_id")
    .where("announcements.cohort_id", "=", cohortId)
    .where("audience", "=", "chosen").where("section", "is", null)
    .orderBy("notifications.id")
    .select(["announcements.id", rosterName(cohortId).as("name")])
    .execute();
  const recipientsById = Map.groupBy(recipients, ({ id }) => id);
  return rows.map((row) => ({
    ...row,
    names: recipientsById.get(row.id)?.map(({ name }) => name) ?? [],
    learners: Number(row.learners),
    readers: Number(row.readers),
  }));
}

/**
 * Notifies a learner of a cohort's announcements to everybody that they have not received yet, such
 * as those sent before they joined.
 */
export async function deliverAnnouncements(
  transaction: Database,
  cohortId: string,
  learnerId: string,
): Promise<void> {
  const missedAnnouncements = await transaction.selectFrom("announcements")
    .where("cohort_id", "=", cohortId)
    .where("audience", "=", "all")
    .where(
      "id",
      "not in",
      transaction.selectFrom("notifications")
        .where("learner_id", "=", learnerId)
        .where("announcement_id", "is not", null)
        .select("announcement_id"),
    )
    .orderBy("id")
    .select(["id", "title"])
    .execute();
  for (const { id, title } of missedAnnouncements) {
    await notifyLearners(transaction, [learnerId], {
      kind: "announcement",
      slug: null,
      path: NOTIFICATIONS_PATH,
      text: title,
      cohortId,
      announcementId: id,
    });
  }
}
