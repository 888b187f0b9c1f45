import { type App, csp, csrf, HttpError, type Middleware, trailingSlashes } from "fresh";
import { parse } from "hono/utils/cookie";
import { UNSUBSCRIBE_PATH } from "@/server/notifications/unsubscribe_link.ts";
import {
  authenticateToken,
  hasAccessToken,
  rejectUnknownToken,
} from "@/server/accounts/access_tokens.ts";
import { serveBuiltFiles, servePrivateFiles } from "@/server/assets/serve_built_files.ts";
import { readStudentView } from "@/server/classes/student_view.ts";
import { hidesPlainHttpOrigin, isFromOutside } from "@/server/http/client_info.ts";
import { receiveSubmissionsFirst } from "@/server/submissions/receive_submission.ts";
import { isAtLeast } from "../roles.ts";
import { enforceAccess } from "./access.ts";
import { createPageOwnerId } from "@/server/learners/page_owner_id.ts";
import { rejectPagesOfOtherAccounts, reportPageOwner } from "./page_owner.ts";
import type { Services, State } from "./state.ts";
import { errorPages } from "./ErrorPage.tsx";
import { GuardedApp } from "./guarded_app.ts";
import { hidePrivateExercises } from "./hide_private_exercises.ts";
import { PROXY_ADVICE } from "./hosting_warnings.ts";
import { isPlatformPage } from "./platform_pages.ts";
import { limitCostlyRoutes } from "./limit_costly_routes.ts";
import { logRequests } from "./log_requests.ts";
import { enforceMembersOnly } from "./members_only.ts";
import { answerRepeats } from "./repeats/answer_repeats.ts";
import { enforceMethods } from "./route_methods.ts";
import { securityHeaders } from "./security_headers.ts";
import { limitStudyingStaff } from "@/server/classes/studying_staff.ts";

/** Creates the site: middlewares for all requests, then the routes. */
export function createApp(services: Services): App<State> {
  return new GuardedApp<State>()
    .use(logRequests(services), acceptClient, securityHeaders, csp({ useNonce: true }))
    .use(reportPageOwner, errorPages, serveBuiltFiles(), csrf({ origin: isAllowedOrigin }))
    .use(trailingSlashes("never"), receiveSubmissionsFirst())
    .use(identifyLearner, answerRepeats(services), rejectUnknownToken)
    .use(rejectPagesOfOtherAccounts, hidePrivateExercises, servePrivateFiles())
    .use(enforceAccess, enforceMethods(), enforceMembersOnly, limitCostlyRoutes)
    .fsRoutes();
}

/** Decides whether to trust a request's proxy headers, and notices that the site is public. */
const acceptClient: Middleware<State> = async (ctx) => {
  const { req, info, state } = ctx;
  state.services.clientInfo.accept(req, info.remoteAddr);
  if (isFromOutside(req, info.remoteAddr)) state.services.grading.noteOutsideVisit();
  return await ctx.next();
};

/**
 * Accepts forms from this site. The LTI pages and the page that stops e-mail accept them from every
 * origin, since learning platforms and webmail post to them; they check a signature instead.
 */
function isAllowedOrigin(
  origin: string,
  ctx: { readonly url: URL; readonly req: Request },
): boolean {
  if (isPlatformPage(ctx.url) || ctx.url.pathname === UNSUBSCRIBE_PATH) return true;
  if (hidesPlainHttpOrigin(ctx.req)) throw new HttpError(403, PROXY_ADVICE);
  return isOwnHost(origin, ctx);
}

/**
 * Compares only hosts: behind a proxy with TLS, the scheme of the request differs from the
 * origin's.
 */
function isOwnHost(origin: string, ctx: { readonly url: URL }): boolean {
  return URL.canParse(origin) && new URL(origin).host === ctx.url.host;
}

/** Identifies the learner behind a request, by a token or cookies, and reads the color scheme. */
const identifyLearner: Middleware<State> = async (ctx) => {
  const { db, sessions } = ctx.state.services;
  const account = hasAccessToken(ctx.req)
    ? await authenticateToken(ctx)
    : await sessions.learner(ctx.req);
  const user = account && await limitStudyingStaff(db, account);
  const studentView = await readStudentView(ctx, user);
  const learner = studentView?.student ?? user;
  ctx.state.studentView = studentView?.view;
  const { role = "learner" } = learner ?? {};
  ctx.state.learner = learner;
  ctx.state.pageOwnerId = await createPageOwnerId(learner);
  ctx.state.isStaff = isAtLeast(role, "assistant");
  ctx.state.isInstructor = isAtLeast(role, "instructor");
  const { theme } = parse(ctx.req.headers.get("cookie") ?? "", "theme");
  ctx.state.theme = theme === "light" || theme === "dark" ? theme : undefined;
  return await ctx.next();
};
