import { HttpError } from "fresh";
import { limitAttemptOrThrow, limitProof } from "@/server/accounts/auth_errors.ts";
import {
  accountIdOf,
  convertProviderErrors,
  providerCallbackUrl,
} from "@/server/accounts/provider.ts";
import { signInAndRedirect } from "@/server/accounts/sign_in.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Finishes signing in, when the OpenID Connect provider has sent the browser back. */
  async GET(ctx) {
    const { provider, tickets, accounts, sessions } = ctx.state.services;
    if (provider === undefined) throw new HttpError(404);
    const ticket = await tickets.read(ctx.req, "provider");
    if (ticket === undefined) throw new HttpError(400, EXPIRED_SIGN_IN_MESSAGE);
    const { from, state, nonce, verifier, account } = ticket;
    // Reject the response if another account has signed in since the flow began.
    if (account !== accountIdOf(ctx)) throw new HttpError(400, EXPIRED_SIGN_IN_MESSAGE);
    const responseUrl = new URL(providerCallbackUrl(ctx) + ctx.url.search);
    const checks = { state, nonce, verifier };
    const identity = await limitAttemptOrThrow(
      ctx,
      () => convertProviderErrors(ctx, provider.finishSignIn(responseUrl, checks)),
      limitProof,
    );
    // Redeem the ticket only after checking the response, so that a forged response cannot use it
    // up.
    if (await tickets.redeem(ctx.req, "provider") === undefined) {
      throw new HttpError(400, EXPIRED_SIGN_IN_MESSAGE);
    }
    const learner = ctx.state.learner ?? (await sessions.newLearner(ctx.req)).learner;
    const learnerOrError = await accounts.signInWithProvider(learner, identity);
    if ("message" in learnerOrError) throw new HttpError(409, learnerOrError.message);
    ctx.state.learner = learner;
    const response = await signInAndRedirect(ctx, learnerOrError, {
      means: "provider",
      redirectPath: from,
    });
    response.headers.append("Set-Cookie", tickets.discard(ctx.req, "provider"));
    return response;
  },
});

const EXPIRED_SIGN_IN_MESSAGE =
  "This sign-in has expired, or was started in another browser. Please try again.";
