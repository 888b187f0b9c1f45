import { type Context, HttpError, type Middleware } from "fresh";
import { createHash, timingSafeEqual } from "node:crypto";
import { isStaffOfCohort } from "@/server/classes/roster/staff_members.ts";
import { isCohortInstructor } from "@/server/classes/cohort_instructors.ts";
import { isAtLeast, type Role, siteRoleOf } from "../roles.ts";
import type { State } from "./state.ts";
import { assertNotWithheld } from "@/server/classes/studying_staff.ts";
import { guardSample } from "./sample/guard_sample.ts";

/**
 * The visitors who may use a route.
 * - `anyone`
 * - `own`: the owner of the page's data, as checked by the handler, and staff
 * - `account`: signed-in users
 * - a role: users who have it, or a higher one, in the URL's cohort. Without a cohort: on the site
 *   or in at least one cohort
 * - `site instructor`: users who are instructors of the whole site, or its owner
 * - `metrics`: site instructors, and requests with METRICS_TOKEN
 */
export type RouteAudience =
  | "anyone"
  | "own"
  | "account"
  | Exclude<Role, "learner">
  | "site instructor"
  | "metrics";

/**
 * Access rule of a route: one audience, or different ones for reading and writing. GET and HEAD
 * count as reading, all other methods as writing.
 */
type AccessRule = RouteAudience | { readonly read: RouteAudience; readonly write: RouteAudience };

/**
 * Access rules for all routes. A route that is missing here answers 404, and a test reports it. On a
 * closed site, `members_only.ts` narrows them.
 */
export const ROUTE_ACCESS: Readonly<Record<string, AccessRule>> = {
  "/": "anyone",
  "/about/accessibility": "anyone",
  "/about/engine": "anyone",
  "/about/grader": "anyone",
  "/about/hosting": "anyone",
  "/account": "account",
  "/account/connect": "account",
  "/account/guest-work": "account",
  "/account/invitation": "anyone",
  "/account/passkeys": "account",
  "/account/password": "account",
  "/account/provider": "anyone",
  "/account/provider/callback": "anyone",
  "/account/reset": "anyone",
  "/account/sessions": "account",
  "/account/sign-in": "anyone",
  "/account/sign-out": "anyone",
  "/account/sign-up": "anyone",
  "/account/links": "own",
  "/account/tokens": "anyone",
  "/account/tokens/allow": "anyone",
  "/api/break/:task": "anyone",
  "/api/break/:task/solution": "anyone",
  "/api/break/day/:date": "anyone",
  "/api/break/day/:date/calls": "anyone",
  "/api/break/day/:date/solution": "anyone",
  "/api/drafts": "own",
  "/api/exercises/:slug/attempts": "own",
  "/api/exercises/:slug/earlier-part": "own",
  "/api/exercises/:slug/draft": "own",
  "/api/exercises/:slug/files": "anyone",
  "/api/exercises/:slug/hints": "own",
  "/api/owner": "anyone",
  "/api/path": "anyone",
  "/api/progress": "account",
  "/api/search": "anyone",
  "/api/shares": "anyone",
  "/api/shares/:id/plays": "anyone",
  "/api/passkeys": "anyone",
  "/api/passkeys/enter": "anyone",
  "/api/passkeys/options": "anyone",
  "/api/submissions": "anyone",
  "/api/submissions/:id": "own",
  "/api/submissions/:id/events": "own",
  "/api/submissions/:id/hint": "own",
  "/api/submissions/:id/plays": "own",
  "/api/submissions/:id/reference": "own",
  "/api/token": "own",
  "/break": "anyone",
  "/break/:task": "anyone",
  "/break/day/:date": "anyone",
  "/chapter": "anyone",
  "/chapter/:section": "anyone",
  "/chapter/print": "anyone",
  "/exercises": "anyone",
  "/exercises/:slug": "anyone",
  "/exercises/:slug/questions": "own",
  "/exercises/:slug/solution": "own",
  "/find": "anyone",
  "/find/:slug/:number": "anyone",
  "/glossary": "anyone",
  "/healthz": "anyone",
  "/lab": "anyone",
  "/lab/:id": "anyone",
  "/learn.tgz": "anyone",
  "/lti/canvas": "anyone",
  "/lti/keys": "anyone",
  "/lti/launch": "anyone",
  "/lti/links": "anyone",
  "/lti/login": "anyone",
  "/lti/open": "anyone",
  "/lti/register": "anyone",
  "/metrics": "metrics",
  "/notifications": "own",
  "/notifications/unsubscribe": "anyone",
  "/offline": "anyone",
  "/progress": "anyone",
  "/progress/core": { read: "anyone", write: "own" },
  "/progress/core/:id": "anyone",
  "/progress/tracks/:track": "anyone",
  "/progress/delete": "own",
  "/progress/export": "own",
  "/progress/project": "own",
  "/search": "anyone",
  "/student-view": "anyone",
  "/submissions/:id": "own",
  "/submissions/:id/:check": "own",
  "/t/:id": { read: "anyone", write: "own" },
  "/teach": { read: "assistant", write: "instructor" },
  "/teach/audit": "site instructor",
  "/teach/cohorts/:id": "assistant",
  "/teach/cohorts/:id/announcements": "assistant",
  "/teach/cohorts/:id/checkoffs": "assistant",
  "/teach/cohorts/:id/checkoffs/:slug/:learner": "assistant",
  "/teach/cohorts/:id/clock-times": "instructor",
  "/teach/cohorts/:id/events": "assistant",
  "/teach/cohorts/:id/exercises": { read: "assistant", write: "instructor" },
  "/teach/cohorts/:id/exercises/:slug": "assistant",
  "/teach/cohorts/:id/extensions": "assistant",
  "/teach/cohorts/:id/exports": "instructor",
  "/teach/cohorts/:id/exports/archive": "instructor",
  "/teach/cohorts/:id/exports/changes": "instructor",
  "/teach/cohorts/:id/exports/checkoffs": "instructor",
  "/teach/cohorts/:id/exports/grades": "instructor",
  "/teach/cohorts/:id/exports/programs": "instructor",
  "/teach/cohorts/:id/learners": "assistant",
  "/teach/cohorts/:id/learners/:learner/record": "site instructor",
  "/teach/cohorts/:id/learners/:learner": { read: "assistant", write: "instructor" },
  "/teach/cohorts/:id/matrix": "assistant",
  "/teach/cohorts/:id/people": { read: "assistant", write: "instructor" },
  "/teach/cohorts/:id/people/:person": "instructor",
  "/teach/cohorts/:id/people/actions": "assistant",
  "/teach/cohorts/:id/people/claims": "assistant",
  "/teach/cohorts/:id/people/links": "instructor",
  "/teach/cohorts/:id/people/export": "instructor",
  "/teach/cohorts/:id/people/import": "instructor",
  "/teach/cohorts/:id/settings": "instructor",
  "/teach/cohorts/import": "instructor",
  "/teach/cohorts/new": "instructor",
  "/teach/open": "anyone",
  "/teach/platforms": "owner",
  "/teach/people": "owner",
  "/teach/people/:id": "site instructor",
  "/teach/regrade": "instructor",
  "/teach/regrade/:id": "instructor",
  "/teach/regrade/:id/events": "instructor",
  "/teach/sample": "instructor",
  "/teach/similar": "instructor",
  "/teach/similar/pair": "instructor",
  "/teach/show/:id": "assistant",
  "/teach/show/:id/:check": "assistant",
  "/teach/submissions": "assistant",
  "/teach/submissions/:id": "assistant",
  "/teach/submissions/:id/:check": "assistant",
  "/theatre": "anyone",
  "/theme": "anyone",
};

/** Rejects requests that `ROUTE_ACCESS` does not allow. */
export const enforceAccess: Middleware<State> = async (ctx) => {
  // Let the 404 handler answer paths that match no route.
  if (ctx.route === null) return await ctx.next();
  const cohortId = isCohortRoute(ctx.route) ? ctx.params.id : ctx.url.searchParams.get("cohort");
  if (ctx.state.isStaff) await guardSample(ctx, cohortId);
  if (isCohortRoute(ctx.route)) await applyCohortRole(ctx, ctx.params.id);
  const audience = findAudience(ctx.route, ctx.req.method);
  if (audience === undefined || !isInAudience(audience, ctx)) return rejectVisitor(audience, ctx);
  if (isCohortRoute(ctx.route)) await rejectWithheldWork(ctx);
  return await ctx.next();
};

/** Rejects staff who study elsewhere from a cohort's routes that have work which they may not see. */
async function rejectWithheldWork(ctx: Context<State>): Promise<void> {
  const { id: cohortId, slug, learner: learnerId } = ctx.params;
  if (slug !== undefined) await assertNotWithheld(ctx, { slug, learnerId });
  if (/\/exports\/(?:archive|programs)$/.test(ctx.route!)) {
    await assertNotWithheld(ctx, { cohortId });
  }
}

/** Returns whether a route belongs to a single cohort, whose id is in the URL. */
export function isCohortRoute(route: string): boolean {
  return /^\/teach\/cohorts\/:id(?:\/|$)/.test(route);
}

/** Looks up who may call a method of a route; undefined if the table has no such route. */
export function findAudience(route: string, method: string): RouteAudience | undefined {
  const access = Object.hasOwn(ROUTE_ACCESS, route) ? ROUTE_ACCESS[route] : undefined;
  if (access === undefined || typeof access === "string") return access;
  return method === "GET" || method === "HEAD" ? access.read : access.write;
}

/** Returns whether the request contains this token: `Authorization: Bearer TOKEN` (RFC 6750). */
export function hasBearerToken(request: Request, token: string | undefined): boolean {
  const [, sentToken] = request.headers.get("authorization")?.match(/^bearer +(\S+)$/i) ?? [];
  if (token === undefined || sentToken === undefined) return false;
  // Comparing hashes takes constant time, so it reveals neither the token's length nor a correct
  // prefix.
  return timingSafeEqual(digest(sentToken), digest(token));
}

/**
 * Gives staff the role that they have in a cohort.
 *
 * @throws HttpError 404 unless they are on its staff, or an owner.
 */
export async function applyCohortRole({ state }: Context<State>, cohortId: string): Promise<void> {
  const { learner, services: { db } } = state;
  if (learner?.role !== "instructor" && learner?.role !== "assistant") return;
  if (learner.studiedCohortIds?.includes(cohortId)) throw new HttpError(404, STUDENT_MESSAGE);
  if (!await isStaffOfCohort(db, cohortId, learner.id)) {
    throw new HttpError(404, NOT_ON_STAFF_MESSAGE);
  }
  state.isInstructor &&= await isCohortInstructor(db, cohortId, learner.id);
  if (!state.isInstructor) state.learner = { ...learner, role: "assistant" };
}

function isInAudience(audience: RouteAudience, { req, state }: Context<State>): boolean {
  const { learner, services } = state;
  switch (audience) {
    case "anyone":
    case "own":
      return true;
    case "account":
      return learner?.hasAccount === true;
    case "metrics":
      return isSiteInstructor(learner) || hasBearerToken(req, services.metricsToken);
    case "site instructor":
      return isSiteInstructor(learner);
    default:
      return learner !== undefined && isAtLeast(learner.role, audience);
  }
}

function isSiteInstructor(learner: State["learner"]): boolean {
  return learner !== undefined && isAtLeast(siteRoleOf(learner), "instructor");
}

/** Redirects anonymous visitors to the sign-in page, and rejects everyone else. */
function rejectVisitor(audience: RouteAudience | undefined, ctx: Context<State>): Response {
  // Do not reveal that the page exists.
  if (audience === undefined || audience === "metrics") throw new HttpError(404);
  const { req, url, state } = ctx;
  const isPage = req.method === "GET" && !url.pathname.startsWith("/api/");
  if (isPage && audience === "account") {
    const from = encodeURIComponent(url.pathname + url.search);
    return ctx.redirect(`/account/sign-in?from=${from}`, 303);
  }
  if (isPage && !state.isStaff) return ctx.redirect("/teach/open", 303);
  if (isCohortRoute(ctx.route!) && state.isStaff && !state.isInstructor) {
    throw new HttpError(403, OTHER_INSTRUCTORS_MESSAGE);
  }
  if (audience === "account") throw new HttpError(403, "Sign in to do this.");
  if (audience === "site instructor" && state.isInstructor) {
    const isStudying = state.learner!.studiedCohortIds !== undefined;
    throw new HttpError(403, isStudying ? STUDYING_INSTRUCTOR_MESSAGE : NO_SITE_ROLE_MESSAGE);
  }
  const role = audience.replace("site ", "");
  throw new HttpError(403, `You need at least the role of ${role} to do this.`);
}

const NOT_ON_STAFF_MESSAGE = "There is no such class, or you are not on its staff.";
const STUDENT_MESSAGE =
  "You are a student of this class, so you cannot open its pages for staff. " +
  "If you do not study here, ask its instructor to remove you from the list.";
const STUDYING_INSTRUCTOR_MESSAGE =
  "This page is closed to you while you are a student of a class. Ask an owner for help.";
const NO_SITE_ROLE_MESSAGE =
  "You need at least the role of instructor on the whole site to do this. Yours " +
  "comes from a course. An owner can change it.";

const OTHER_INSTRUCTORS_MESSAGE =
  "Only instructors of this class and owners can do this. They can add you in the " +
  "class's settings.";

function digest(text: string): Uint8Array {
  return createHash("sha256").update(text).digest();
}
