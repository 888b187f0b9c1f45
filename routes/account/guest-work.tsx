import { page } from "fresh";
import { AccountPage } from "@/components/AccountPage.tsx";
import GuestWorkChoice from "@/islands/GuestWorkChoice.tsx";
import { formatBrowserNote } from "@/lib/browser_note.ts";
import { findGuestWork } from "@/server/accounts/guest_work.ts";
import { mergeLearners } from "@/server/accounts/merge_learners.ts";
import { readReturnPath } from "@/server/accounts/sign_in.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const work = await findGuestWork(ctx);
    const { submissionCount = 0, draftCount = 0 } = work ?? {};
    return page({ isStored: work !== undefined, submissionCount, draftCount });
  },

  /** Moves the work of the browser's guest to the account if the field `whose` is "mine". */
  async POST(ctx) {
    const { learner, pageOwnerId, services: { db, sessions } } = ctx.state;
    const isOwn = decodeUtf8((await readForm(ctx.req)).get("whose")) === "mine";
    const response = ctx.redirect(readReturnPath(ctx), 303);
    if (!isOwn) return response;
    const work = await findGuestWork(ctx);
    if (work !== undefined) await mergeLearners(db, work.guestId, learner!.id);
    const note = formatBrowserNote({ event: "claimed", owner: pageOwnerId! });
    response.headers.append("Set-Cookie", sessions.clearLearnerCookie(ctx.req));
    response.headers.append("Set-Cookie", note);
    return response;
  },
});

export default define.page<typeof handler>(({ data, state: { learner } }) => (
  <AccountPage title="Is this your work?" isUnlisted>
    <GuestWorkChoice {...data} accountName={learner!.name} />
  </AccountPage>
));
