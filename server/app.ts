import { App, csp, csrf, staticFiles, trailingSlashes } from "fresh";
import { enforceAccess } from "./access/access.ts";
import { identifyLearner } from "./access/identify_learner.ts";
import { rejectPagesOfOtherAccounts, reportPageOwner } from "./access/page_owner.ts";
import type { Services, State } from "./access/state.ts";
import { errorPages } from "./http/error_pages.ts";
import { isPlatformPage } from "./http/platform_pages.ts";
import { logRequests } from "./http/log_requests.ts";
import { securityHeaders } from "./http/security_headers.ts";
import { UNSUBSCRIBE_PATH } from "./mail/unsubscribe_link.ts";

/** Creates the site: middlewares for all requests, then the routes. */
export function createApp(services: Services): App<State> {
  return new App<State>()
    .use(logRequests(services), securityHeaders, csp({ useNonce: true }))
    .use(reportPageOwner, errorPages, staticFiles(), csrf({ origin: isAllowedOrigin }))
    .use(trailingSlashes("never"), identifyLearner, rejectPagesOfOtherAccounts, enforceAccess)
    .fsRoutes();
}

/**
 * Accepts forms from this site. The LTI pages and the page that stops e-mail accept them from every
 * origin, since learning platforms and webmail post to them; they check a signature instead.
 */
function isAllowedOrigin(origin: string, ctx: { readonly url: URL }): boolean {
  return isOwnHost(origin, ctx) || isPlatformPage(ctx.url) || ctx.url.pathname === UNSUBSCRIBE_PATH;
}

/**
 * Compares only hosts: behind a proxy with TLS, the scheme of the request differs from the
 * origin's.
 */
function isOwnHost(origin: string, ctx: { readonly url: URL }): boolean {
  return URL.canParse(origin) && new URL(origin).host === ctx.url.host;
}
