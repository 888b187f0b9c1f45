import { HttpError } from "fresh";
import { describeBrowser } from "@/server/accounts/describe_browser.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { rememberBrowser } from "@/server/accounts/familiar_places.ts";
import { limitAttemptOrThrow } from "@/server/accounts/auth_errors.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { signInLearner } from "@/server/accounts/sign_in.ts";
import { define } from "@/server/site/define.ts";
import { readJsonBody } from "@/server/http/read_body.ts";

export const handler = define.handlers({
  /**
   * Stores a new passkey. An anonymous learner gets an account with it, and is signed in. If they
   * gave a join code, the response is `{ next }`: the URL of their exercises, or of a page that asks
   * for another code if theirs has become invalid since they entered it.
   */
  async POST(ctx) {
    const { db, passkeys, tickets } = ctx.state.services;
    const response = await readJsonBody(ctx.req);
    const currentLearner = ctx.state.learner;
    const { ticket, learner, newPasskey } = await limitAttemptOrThrow(ctx, async () => {
      const ticket = await tickets.redeem(ctx.req, "add");
      // The ticket is for one account. Reject it if another person has signed in since.
      const isOwnTicket = ticket !== undefined &&
        (currentLearner?.hasAccount ? currentLearner.id === ticket.id : true);
      if (!isOwnTicket) throw new HttpError(400, "This took too long. Please try again.");
      const { id, name, challenge } = ticket;
      const learner: Learner = currentLearner?.hasAccount
        ? currentLearner
        : { id, name, role: "learner", hasAccount: false };
      const answer = { response, challenge, site: relyingPartyOf(ctx) };
      const browser = describeBrowser(ctx.req.headers.get("user-agent") ?? "");
      const newPasskey = await passkeys.add(learner, answer, browser);
      return "message" in newPasskey ? newPasskey : { ticket, learner, newPasskey };
    });
    ctx.state.learner = learner;
    const headers = learner.hasAccount
      ? new Headers({ "Set-Cookie": await rememberBrowser(ctx, learner.id) })
      : (await signInLearner(ctx, newPasskey, "passkey")).headers;
    headers.append("Set-Cookie", tickets.discard(ctx.req, "add"));
    const { code, email } = ticket;
    if (code === "") return ctx.json({}, { status: 201, headers });
    const isRefused = "message" in await joinCohort(db, code, newPasskey.id, email);
    const nextUrl = isRefused ? `/account?closed=${encodeURIComponent(code)}` : "/exercises";
    return ctx.json({ next: nextUrl }, { status: 201, headers });
  },
});
