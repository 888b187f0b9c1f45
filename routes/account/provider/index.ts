import { HttpError } from "fresh";
import {
  accountIdOf,
  convertProviderErrors,
  providerCallbackUrl,
} from "@/server/accounts/provider.ts";
import { readReturnPath } from "@/server/accounts/sign_in.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /**
   * Redirects the browser to the OpenID Connect provider. A cookie with a signed ticket identifies
   * the browser when it returns.
   */
  async GET(ctx) {
    const { provider, tickets } = ctx.state.services;
    if (provider === undefined) throw new HttpError(404);
    const account = accountIdOf(ctx);
    // Without this check, another site could link its own identity to this account (login CSRF).
    if (account !== "" && isCrossSiteRequest(ctx.req)) return ctx.redirect("/account", 303);
    const { url, checks } = await convertProviderErrors(
      ctx,
      provider.beginSignIn(providerCallbackUrl(ctx)),
    );
    const from = readReturnPath(ctx);
    const cookie = await tickets.issue(ctx.req, "provider", { ...checks, from, account });
    const headers = { Location: url, "Set-Cookie": cookie, "Cache-Control": "no-store" };
    return new Response(null, { status: 303, headers });
  },
});

function isCrossSiteRequest({ headers }: Request): boolean {
  return ["cross-site", "same-site"].includes(headers.get("sec-fetch-site") ?? "");
}
