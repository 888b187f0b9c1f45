import { HttpError } from "fresh";
import { limitAttemptOrThrow, limitProof } from "@/server/accounts/auth_errors.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { signInLearner } from "@/server/accounts/sign_in.ts";
import { define } from "@/server/site/define.ts";
import { readJsonBody } from "@/server/http/read_body.ts";

export const handler = define.handlers({
  /** Signs in with a passkey. */
  async POST(ctx) {
    const { passkeys, tickets } = ctx.state.services;
    const response = await readJsonBody(ctx.req);
    const learner = await limitAttemptOrThrow(ctx, async () => {
      // Each challenge can be used only once, whatever the result.
      const ticket = await tickets.redeem(ctx.req, "enter");
      if (ticket === undefined) throw new HttpError(400, "This took too long. Please try again.");
      const { challenge } = ticket;
      return await passkeys.signIn({ response, challenge, site: relyingPartyOf(ctx) });
    }, limitProof);
    const { headers, asksAboutGuest } = await signInLearner(ctx, learner, "passkey");
    headers.append("Set-Cookie", tickets.discard(ctx.req, "enter"));
    return ctx.json({ asksAboutGuest }, { headers });
  },
});
