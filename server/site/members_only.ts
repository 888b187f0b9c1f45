/** Closes a site with MEMBERS_ONLY=1: strangers may read, but neither run programs nor store work. */
import type { Middleware } from "fresh";
import { refuseStranger } from "@/server/accounts/refuse_stranger.ts";
import { selectStudiedCohorts } from "@/server/classes/studying_staff.ts";
import { findLearner } from "@/server/learners/learners.ts";
import { listPlatforms, toIdentityIssuer } from "@/server/lti/platforms.ts";
import type { Services, State } from "./state.ts";

/** Routes that a stranger may read. Reading them runs no program. */
const READABLE_ROUTES: ReadonlySet<string> = new Set([
  "/",
  "/about/accessibility",
  "/about/engine",
  "/about/grader",
  "/about/hosting",
  "/account/connect",
  "/account/links",
  "/account/provider",
  "/account/provider/callback",
  "/api/break/:task/solution",
  "/api/drafts",
  "/api/exercises/:slug/attempts",
  "/api/exercises/:slug/draft",
  "/api/exercises/:slug/earlier-part",
  "/api/exercises/:slug/files",
  "/api/owner",
  "/api/path",
  "/api/progress",
  "/api/search",
  "/api/submissions/:id",
  "/api/submissions/:id/events",
  "/api/submissions/:id/hint",
  "/break",
  "/break/:task",
  "/chapter",
  "/chapter/:section",
  "/chapter/print",
  "/exercises",
  "/exercises/:slug",
  "/exercises/:slug/solution",
  "/find",
  "/glossary",
  "/healthz",
  "/lab",
  "/lab/:id",
  "/learn.tgz",
  "/lti/canvas",
  "/lti/keys",
  "/metrics",
  "/offline",
  "/progress",
  "/progress/core",
  "/progress/core/:id",
  "/progress/export",
  "/progress/project",
  "/progress/tracks/:track",
  "/search",
  "/submissions/:id",
  "/submissions/:id/:check",
  "/theatre",
]);

/** Routes that a stranger may use with any method. */
const USABLE_ROUTES: ReadonlySet<string> = new Set([
  // The ways in. Each needs a credential, such as a join code or a signature.
  "/account",
  "/account/guest-work",
  "/account/invitation",
  "/account/reset",
  "/account/sign-in",
  "/account/sign-up",
  "/api/passkeys",
  "/api/passkeys/enter",
  "/api/passkeys/options",
  "/lti/launch",
  "/lti/links",
  "/lti/login",
  "/lti/open",
  "/lti/register",
  "/teach/open",
  // Former users secure their account, and revoke or delete what they have stored.
  "/account/passkeys",
  "/account/password",
  "/account/sessions",
  "/account/sign-out",
  "/account/tokens",
  "/api/token",
  "/notifications",
  "/notifications/unsubscribe",
  "/progress/delete",
  "/t/:id",
  // These answer a stranger without storing anything.
  "/api/exercises/:slug/hints",
  "/find/:slug/:number",
  "/theme",
]);

/** Finds out whether the visitor is a stranger, and refuses them every route that is not listed. */
export const enforceMembersOnly: Middleware<State> = async (ctx) => {
  const { req, route, state } = ctx;
  if (!state.services.isMembersOnly || route === null) return await ctx.next();
  state.isStranger = !await isAdmitted(state);
  const isReading = req.method === "GET" || req.method === "HEAD";
  const isOpen = USABLE_ROUTES.has(route) || (isReading && READABLE_ROUTES.has(route));
  if (!isOpen) refuseStranger(ctx);
  return await ctx.next();
};

/** Asks the database on each request, so that a removal also applies to open sessions and tokens. */
async function isAdmitted({ learner, isStaff, studentView, services }: State): Promise<boolean> {
  if (learner === undefined) return false;
  if (isStaff || studentView !== undefined) return true;
  const { db } = services;
  const cohort = await selectStudiedCohorts(db, learner.id).select("cohorts.id").executeTakeFirst();
  if (cohort !== undefined) return true;
  // A request with a token has the role "learner", even if the token belongs to staff.
  const { role = "learner" } = await findLearner(db, learner.id) ?? {};
  if (role !== "learner") return true;
  const identities = await db.selectFrom("identities").where("learner_id", "=", learner.id)
    .select("issuer").execute();
  for (const { issuer } of identities) {
    if (await isConfiguredIssuer(services, issuer)) return true;
  }
  return false;
}

async function isConfiguredIssuer(
  { db, provider, platforms }: Services,
  issuer: string,
): Promise<boolean> {
  if (await provider?.isIssuer(issuer)) return true;
  return (await listPlatforms(db)).some((platform) =>
    toIdentityIssuer(platform) === issuer &&
    platforms?.origins.includes(new URL(platform.keys_url).origin)
  );
}
