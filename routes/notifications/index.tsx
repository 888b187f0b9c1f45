import { page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { LinkedText } from "@/components/LinkedText.tsx";
import { Page } from "@/components/Page.tsx";
import { createNotificationUrl } from "@/components/create_notification_url.ts";
import { Timestamp } from "@/components/Timestamp.tsx";
import {
  listNotifications,
  markNotificationsRead,
  type StoredNotification,
} from "@/server/notifications/notifications.ts";
import {
  findMailAddress,
  readMailPreference,
  storeMailPreference,
} from "@/server/notifications/mail_queue.ts";
import { createFieldReader } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";

const NOTIFICATIONS_PATH = "/notifications";
/** Maximum number of notifications shown. */
const NOTIFICATIONS_SHOWN_MAX = 100;

export const handler = define.handlers({
  /**
   * Shows the notifications. Marks announcements as read, since this page shows their whole text.
   * Other notifications stay unread until the learner opens the page that they link to.
   */
  async GET(ctx) {
    const { learner, services } = ctx.state;
    const { db, grading } = services;
    const notifications = learner
      ? await listNotifications(db, learner.id, NOTIFICATIONS_SHOWN_MAX)
      : [];
    if (learner !== undefined) await markNotificationsRead(db, learner.id, NOTIFICATIONS_PATH);
    const titles = new Map((await grading.exercises()).map(({ slug, title }) => [slug, title]));
    const wantsMail = learner !== undefined && services.sendsMail
      ? await readMailPreference(db, learner.id)
      : undefined;
    const hasAddress = wantsMail === true && await findMailAddress(db, learner!.id) !== null;
    return page({ notifications, titles, wantsMail, hasAddress });
  },

  /** Marks all notifications as read, or turns e-mail on or off. */
  async POST(ctx) {
    const { learner, services: { db } } = ctx.state;
    const mailChoice = (await createFieldReader(ctx.req))("mail");
    if (learner !== undefined) {
      if (mailChoice === "") await markNotificationsRead(db, learner.id);
      else await storeMailPreference(db, learner.id, mailChoice === "on");
    }
    return ctx.redirect(NOTIFICATIONS_PATH, 303);
  },
});

export default define.page<typeof handler>(({ data }) => {
  const { notifications, titles, wantsMail, hasAddress } = data;
  // Ignore announcements, which this visit has marked as read.
  const hasUnread = notifications.some(({ read_at, path }) =>
    read_at === null && path !== NOTIFICATIONS_PATH
  );
  return (
    <Page title="Notifications" width="max-w-3xl" padding="medium">
      <div class="flex flex-wrap items-end justify-between gap-4">
        <h1 class="text-4xl font-semibold tracking-[-0.03em]">Notifications</h1>
        {hasUnread && (
          <form method="post">
            <Button kind="secondary">Mark all as read</Button>
          </form>
        )}
      </div>
      {notifications.length === 0 && (
        <p class="mt-6 max-w-[52ch] font-serif text-xl leading-relaxed text-muted">
          Nothing yet. Comments on your programs, findings of the deep check, changed grades, new
          due times and announcements of your class appear here.
        </p>
      )}
      <ul class="mt-8 border-t-2 border-ink empty:hidden">
        {notifications.map((notification) => (
          <Notification
            key={notification.id}
            notification={notification}
            title={titles.get(notification.slug ?? "")}
          />
        ))}
      </ul>
      {wantsMail !== undefined && (
        <form method="post" class="mt-8 flex flex-wrap items-center gap-4">
          <p class="text-[0.9375rem] text-muted">
            {hasAddress
              ? "You also get them by e-mail, unless you read them here first."
              : wantsMail
              ? "To get them by e-mail too, set an address and a password on your account page."
              : "You get no e-mail about them."}
          </p>
          <Button kind="secondary" name="mail" value={wantsMail ? "off" : "on"}>
            {wantsMail ? "Stop e-mail" : "Send me e-mail"}
          </Button>
        </form>
      )}
    </Page>
  );
});

function Notification({ notification, title }: {
  notification: StoredNotification;
  /** Title of the exercise. */
  title: string | undefined;
}) {
  const { text, announcement, author, created_at, read_at } = notification;
  return (
    <li class="border-b border-line py-4">
      <p class="text-sm text-muted">
        {read_at === null && <span class="mr-2 font-semibold text-accent">New</span>}
        {[author, title].filter(Boolean).map((part) => `${part}, `)}
        <Timestamp iso={created_at} />
      </p>
      {announcement === null
        ? (
          <p class="mt-0.5 break-words font-semibold">
            <a href={createNotificationUrl(notification)} class="hover:text-accent hover:underline">
              {text}
            </a>
          </p>
        )
        : (
          <>
            <h2 class="mt-0.5 break-words font-semibold">{text}</h2>
            <div class="mt-1 text-[0.9375rem]">
              <LinkedText text={announcement} />
            </div>
          </>
        )}
    </li>
  );
}
