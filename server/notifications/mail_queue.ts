import type { Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Mail } from "./mailer.ts";
import type { StoredNotification } from "./notifications.ts";
import { isEmailAddress } from "@/server/learners/email_address.ts";

/** Notifications that a learner should get in one e-mail. */
export interface PendingMail {
  readonly learnerId: string;
  readonly name: string;
  /** Null if the learner has no address, or wants no e-mail. */
  readonly address: string | null;
  readonly notifications: readonly (StoredNotification & { readonly cohortNames: string[] })[];
  /** End of the lease, as it is stored in `mail_after`. */
  readonly leasedUntil: string;
}

/** An e-mail that this process has leased from one of the queues. */
export interface LeasedMail {
  /** Undefined if it has no recipient. */
  readonly mail: Mail | undefined;
  /** Identifies the recipient in the log, which has no addresses. */
  readonly logFields: Readonly<Record<string, string>>;
  /** Takes it out of the queue. Returns false if the lease was lost. */
  claim(): Promise<boolean>;
  /** Records that it will never be sent. */
  finish(): Promise<void>;
  /** Puts a claimed e-mail back into the queue. */
  requeue(atMs: number): Promise<void>;
}

/** The current time, and time limits for the e-mail queue. */
export interface MailTimes {
  readonly nowMs: number;
  /** Time after which an e-mail that failed is tried again. */
  readonly retryMs: number;
  /** Time after which a notification is too old for an e-mail. */
  readonly ageMsMax: number;
}

/**
 * Returns the next e-mail to send, or undefined. Other processes do not get the same one until it
 * is time to try again. Notifications that the learner has read need no e-mail.
 */
export async function leaseNextMail(
  db: Database,
  { nowMs, retryMs, ageMsMax }: MailTimes,
): Promise<PendingMail | undefined> {
  const [now, oldest, retryAt] = [nowMs, nowMs - ageMsMax, nowMs + retryMs]
    .map((ms) => new Date(ms).toISOString());
  return await inTransaction(db, async (transaction) => {
    const pendingNotifications = transaction.selectFrom("notifications")
      .leftJoin("announcements", "announcements.id", "notifications.announcement_id")
      .leftJoin("learners", "learners.id", "announcements.author_id")
      .where("mail_after", ">", oldest)
      .where("notifications.created_at", ">", oldest)
      .where("read_at", "is", null)
      .selectAll("notifications")
      .select(["announcements.text as announcement", "learners.name as author"]);
    const nextNotification = await pendingNotifications.where("mail_after", "<=", now)
      .orderBy("mail_after").limit(1).executeTakeFirst();
    if (nextNotification === undefined) return undefined;
    const { learner_id } = nextNotification;
    const notifications = await pendingNotifications.where("learner_id", "=", learner_id)
      .orderBy("notifications.id").execute();
    await transaction.updateTable("notifications")
      .set({ mail_after: retryAt })
      .where("id", "in", notifications.map(({ id }) => id))
      .execute();
    return {
      learnerId: learner_id,
      leasedUntil: retryAt,
      ...await findRecipient(transaction, learner_id),
      notifications: await Promise.all(notifications.map(async (notification) => ({
        ...notification,
        cohortNames: await listCohortNames(transaction, notification),
      }))),
    };
  });
}

/**
 * Returns the name of a notification's cohort. A submission belongs to no single cohort, so for a
 * comment on it this returns the learner's current cohorts that have the exercise.
 */
async function listCohortNames(
  db: Database,
  { cohort_id, learner_id, slug }: StoredNotification,
): Promise<string[]> {
  const cohorts = db.selectFrom("cohorts").select("cohorts.name").orderBy("cohorts.id");
  const query = cohort_id !== null ? cohorts.where("cohorts.id", "=", cohort_id) : cohorts
    .innerJoin("memberships", "memberships.cohort_id", "cohorts.id")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "cohorts.id")
    .where("memberships.learner_id", "=", learner_id)
    .where("cohort_exercises.slug", "=", slug)
    .where("cohorts.archived_at", "is", null);
  return (await query.execute()).map(({ name }) => name);
}

async function findRecipient(db: Database, learnerId: string) {
  const { name, wants_mail } = await db.selectFrom("learners").where("id", "=", learnerId)
    .select(["name", "wants_mail"]).executeTakeFirstOrThrow();
  return { name, address: wants_mail === 0 ? null : await findMailAddress(db, learnerId) };
}

/**
 * Returns the address for a learner's e-mail; null if they have none. Prefers the roster's address,
 * since nobody verifies the one of an account, or the one given when joining.
 */
export async function findMailAddress(db: Database, learnerId: string): Promise<string | null> {
  const selectFrom = (table: "roster" | "passwords" | "memberships" | "course_people") =>
    db.selectFrom(table).where("learner_id", "=", learnerId).select("email");
  const rows = await Promise.all([
    selectFrom("roster").orderBy("id", "desc").execute(),
    selectFrom("passwords").execute(),
    selectFrom("memberships").orderBy("joined_at", "desc").execute(),
    selectFrom("course_people").orderBy("course_id", "desc").execute(),
  ]);
  return rows.flat().find(({ email }) => email !== null && isEmailAddress(email))?.email ?? null;
}

/**
 * Takes an e-mail out of the queue, right before it is sent. Returns false if another process has
 * leased one of its notifications since, or if one was deleted.
 */
export async function claimMail(db: Database, mail: PendingMail): Promise<boolean> {
  return await inTransaction(db, async (transaction) => {
    const leasedRows = await transaction.selectFrom("notifications").select("id")
      .where("id", "in", mail.notifications.map(({ id }) => id))
      .where("mail_after", "=", mail.leasedUntil)
      .execute();
    if (leasedRows.length < mail.notifications.length) return false;
    await finishMail(transaction, mail);
    return true;
  });
}

/** Records that an e-mail was sent, or that it will never be. */
export async function finishMail(db: Database, mail: PendingMail): Promise<void> {
  await setMailTime(db, mail, null);
}

/** Puts a claimed e-mail back into the queue. */
export async function requeueMail(db: Database, mail: PendingMail, atMs: number): Promise<void> {
  await setMailTime(db, mail, new Date(atMs).toISOString());
}

async function setMailTime(db: Database, mail: PendingMail, time: string | null): Promise<void> {
  await db.updateTable("notifications").set({ mail_after: time })
    .where("id", "in", mail.notifications.map(({ id }) => id)).execute();
}

/** Stores whether a learner wants e-mail about notifications. */
export async function storeMailPreference(
  db: Database,
  learnerId: string,
  wantsMail: boolean,
): Promise<void> {
  await db.updateTable("learners").set({ wants_mail: wantsMail ? 1 : 0 })
    .where("id", "=", learnerId).execute();
}

export async function readMailPreference(db: Database, learnerId: string): Promise<boolean> {
  const learner = await db.selectFrom("learners").where("id", "=", learnerId)
    .select("wants_mail").executeTakeFirst();
  return learner?.wants_mail !== 0;
}
