import { type Context, HttpError, page } from "fresh";
import { AccountPage } from "@/components/AccountPage.tsx";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { readMailPreference, storeMailPreference } from "@/server/notifications/mail_queue.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { readUnsubscribeLink } from "@/server/notifications/unsubscribe_link.ts";

const NO_STORE = { headers: { "Cache-Control": "no-store" } };

export const handler = define.handlers({
  /** Shows a button. Changes nothing, since virus scanners open the links in e-mails. */
  async GET(ctx) {
    const wantsMail = await readMailPreference(ctx.state.services.db, await readLearnerId(ctx));
    return page({ wantsMail }, NO_STORE);
  },

  /**
   * Stops the e-mail of the link's learner. Mail providers send this request without cookies, and
   * RFC 8058 forbids answering it with a redirect.
   */
  async POST(ctx) {
    await storeMailPreference(ctx.state.services.db, await readLearnerId(ctx), false);
    return page({ wantsMail: false }, NO_STORE);
  },
});

async function readLearnerId({ state, url }: Context<State>): Promise<string> {
  const learnerId = await readUnsubscribeLink(state.services.tickets, url);
  if (learnerId !== undefined) return learnerId;
  throw new HttpError(
    400,
    "This link is incomplete or too old. Use the link in a newer e-mail, or sign in and stop " +
      "e-mail at /notifications.",
  );
}

export default define.page<typeof handler>(({ data: { wantsMail } }) =>
  wantsMail
    ? (
      <AccountPage
        pageTitle="Stop e-mail"
        isUnlisted
        title="Stop e-mail?"
        introduction="You will still see comments, grades, due times and announcements on this site."
      >
        <form method="post">
          <Button class="w-full">Stop e-mail</Button>
        </form>
      </AccountPage>
    )
    : (
      <AccountPage
        pageTitle="Stop e-mail"
        isUnlisted
        title="E-mail is off"
        introduction="This site sends you no more e-mail. To get it again, sign in and turn it on below your notifications."
      >
        <ButtonLink href="/notifications" kind="secondary" class="w-full">
          Open notifications
        </ButtonLink>
      </AccountPage>
    )
);
