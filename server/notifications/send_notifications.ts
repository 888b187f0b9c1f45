import {
  claimMail,
  finishMail,
  type LeasedMail,
  leaseNextMail,
  type MailTimes,
  type PendingMail,
  requeueMail,
} from "./mail_queue.ts";
import type { ExerciseCatalog } from "@/server/exercises/exercises.ts";
import type { CommonServices } from "@/server/learners/request_context.ts";
import { composeMail } from "./compose_mail.ts";
import { leaseLinkMail } from "./lease_link_mail.ts";
import type { MailSettings } from "./mail_settings.ts";
import { createMailer, type Mail, type MailFailure, type SendMail } from "./mailer.ts";
import { createUnsubscribeLink } from "./unsubscribe_link.ts";

export interface NotificationMailOptions extends Pick<CommonServices, "db" | "tickets" | "log"> {
  readonly send: SendMail;
  readonly siteUrl: string;
  /** Returns the titles of exercises, by slug. */
  readonly titles: () => Promise<ReadonlyMap<string, string>>;
  /** Returns the time in ms since 1970. */
  readonly now: () => number;
  /** Ends the round after the current e-mail. */
  readonly stopSignal?: AbortSignal;
  /** Interrupts the current e-mail. */
  readonly abortSignal?: AbortSignal;
}

/**
 * Polling interval for notifications whose e-mail is due. `MAIL_DELAY_MS` in
 * `server/notifications/notifications.ts` is the time before the first attempt.
 */
const POLL_MS = 30_000;
/**
 * Time to wait before sending a failed e-mail again, or using an unavailable server again. It is
 * also the length of a lease, and longer than all timeouts before the message together.
 */
const MAIL_RETRY_MS = 15 * 60_000;
/** Time after which a notification is too old for an e-mail. */
const NOTIFICATION_AGE_MS_MAX = 24 * 60 * 60_000;
/** Time that the current e-mail gets when the site stops. Docker kills the site after 10 seconds. */
const CLOSE_GRACE_MS = 5_000;

/** Sends notifications and personal links by e-mail until it is closed. */
export interface MailSender {
  close(graceMs?: number): Promise<void>;
}

export function startMailSender(
  { db, grading, tickets, log }: Pick<CommonServices, "db" | "tickets" | "log"> & {
    readonly grading: Pick<ExerciseCatalog, "exercises">;
  },
  settings: MailSettings,
): MailSender {
  const [stop, abort] = [new AbortController(), new AbortController()];
  const options: NotificationMailOptions = {
    db,
    tickets,
    log,
    now: Date.now,
    stopSignal: stop.signal,
    abortSignal: abort.signal,
    send: createMailer(settings),
    siteUrl: settings.siteUrl,
    titles: async () =>
      new Map((await grading.exercises()).map(({ slug, title }) => [slug, title])),
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  const runRound = async () => {
    const pauseMs = await sendDueMail(options).catch((error) => {
      log({ level: "error", event: "mail-failed", error: String(error) });
      return POLL_MS;
    });
    if (!stop.signal.aborted) timer = setTimeout(() => currentRound = runRound(), pauseMs);
  };
  let currentRound = runRound();
  return {
    async close(graceMs = CLOSE_GRACE_MS) {
      stop.abort();
      clearTimeout(timer);
      timer = setTimeout(() => abort.abort(), graceMs);
      await currentRound;
      clearTimeout(timer);
    },
  };
}

/** Sends all e-mail that is due. Returns the time to wait before the next round, in ms. */
export async function sendDueMail(options: NotificationMailOptions): Promise<number> {
  const { db, now, siteUrl, stopSignal } = options;
  while (!stopSignal?.aborted) {
    const times = { nowMs: now(), retryMs: MAIL_RETRY_MS, ageMsMax: NOTIFICATION_AGE_MS_MAX };
    const leased = await leaseNotificationMail(times, options) ??
      await leaseLinkMail(db, times, siteUrl);
    if (leased === undefined) break;
    if (leased.mail === undefined) await leased.finish();
    // Stop at once, since providers lock an account after many failed logins.
    else if (await sendMail(leased.mail, leased, options) === "unavailable") return MAIL_RETRY_MS;
  }
  return POLL_MS;
}

async function leaseNotificationMail(
  times: MailTimes,
  options: NotificationMailOptions,
): Promise<LeasedMail | undefined> {
  const { db } = options;
  const pendingMail = await leaseNextMail(db, times);
  return pendingMail && {
    mail: await prepareMail(pendingMail, options),
    logFields: { learner: pendingMail.learnerId },
    claim: () => claimMail(db, pendingMail),
    finish: () => finishMail(db, pendingMail),
    requeue: (atMs) => requeueMail(db, pendingMail, atMs),
  };
}

async function prepareMail(
  { address, ...pendingMail }: PendingMail,
  { siteUrl, titles, tickets }: NotificationMailOptions,
): Promise<Mail | undefined> {
  if (address === null) return undefined;
  const unsubscribeUrl = siteUrl + await createUnsubscribeLink(tickets, pendingMail.learnerId);
  const context = { siteUrl, titles: await titles(), unsubscribeUrl };
  return composeMail({ ...pendingMail, address }, context);
}

/**
 * Delivers an e-mail at most once. It counts as sent before the message leaves, and returns to the
 * queue only if the server certainly did not take it. So a timeout, a crash or a second process
 * never causes a duplicate. If an e-mail is lost, the site still shows its notifications.
 */
async function sendMail(
  mail: Mail,
  leased: LeasedMail,
  { send, log, now, abortSignal }: NotificationMailOptions,
): Promise<MailFailure["outcome"] | undefined> {
  let isClaimed: boolean | undefined;
  const failure = await send(mail, {
    signal: abortSignal,
    async beforeMessage() {
      isClaimed = await leased.claim();
      if (!isClaimed) throw new Error("The e-mail is out of date");
    },
  });
  if (failure === undefined || isClaimed === false) return undefined;
  const { outcome } = failure;
  log({ level: "error", event: "mail-failed", ...leased.logFields, ...failure });
  if (outcome === "refused") await leased.finish();
  else if (isClaimed && outcome !== "unconfirmed") {
    await leased.requeue(now() + MAIL_RETRY_MS);
  }
  return outcome;
}
