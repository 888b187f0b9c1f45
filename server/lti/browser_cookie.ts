import { createCookieJar } from "@/server/http/cookies.ts";
import type { LtiContext } from "./platform_context.ts";

/** Name of the cookie that identifies a browser while it signs in through a learning platform. */
const BROWSER_COOKIE = "platform-login";
const COOKIE_LIFETIME_SECONDS = 10 * 60;

/** Returns an id for the browser, and the Set-Cookie header that stores it. */
export function ensureBrowserId(ctx: LtiContext): { browserId: string; cookie: string } {
  const cookies = createCookieJar(ctx.state.services.clientInfo.isSecure);
  // Keep an id that exists: another tab may be signing in with it.
  const browserId = cookies.read(ctx.req, BROWSER_COOKIE) ?? crypto.randomUUID();
  const cookie = { value: browserId, maxAge: COOKIE_LIFETIME_SECONDS, isForOtherSites: true };
  return { browserId, cookie: cookies.createSetCookieHeader(ctx.req, BROWSER_COOKIE, cookie) };
}

/** Returns whether the request comes from the browser with this id. */
export function isSameBrowser({ req, state }: LtiContext, browserId: string): boolean {
  return createCookieJar(state.services.clientInfo.isSecure).read(req, BROWSER_COOKIE) ===
    browserId;
}
