/** All kinds of visitors and all routes, for tests that combine them. */
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { type Role, ROLES } from "@/server/roles.ts";
import { listRoutes } from "@/server/site/route_methods.ts";
import { FAKE_EXERCISE, type FakeSite, METRICS_TOKEN } from "./with_fake_site.ts";
import { createCohort } from "@/server/classes/cohorts.ts";

/** All routes of the site. */
export const SITE_ROUTES = await listRoutes();

/** Values for the parameters of routes. */
const PARAMETERS: Readonly<Record<string, string>> = {
  slug: FAKE_EXERCISE.slug,
  section: "vector-clocks",
  id: "s1",
};

/** Returns a path for a route. Its parameters are replaced by `filling`, or by likely values. */
export function createRoutePath(pattern: string, filling?: string): string {
  return pattern.replace(
    /:(\w+)(?:\{.*\})?/g,
    (_, name) => filling ?? PARAMETERS[name] ?? "none",
  );
}

/**
 * Without a cookie, with an anonymous learner's cookie, with an account of each role, or with a
 * token.
 */
export type Visitor = "nobody" | "anonymous" | Role | "token";
export const VISITORS: readonly Visitor[] = ["nobody", "anonymous", ...ROLES, "token"];

/**
 * Returns the request headers of a visitor. Creates an account or a cookie if the visitor needs
 * one.
 */
export async function createVisitorHeaders(
  site: FakeSite,
  visitor: Visitor,
): Promise<Record<string, string>> {
  if (visitor === "nobody") return {};
  if (visitor === "token") return { authorization: `Bearer ${METRICS_TOKEN}` };
  const request = new Request("http://localhost:8000/");
  if (visitor === "anonymous") {
    return { cookie: (await site.sessions.newLearner(request)).cookie.split(";")[0] };
  }
  const account = { id: visitor, name: visitor, createdAt: "2026-11-24T00:00:00.000Z" };
  await insertLearnerIfMissing(site.db, account);
  await site.db.updateTable("learners").where("id", "=", visitor)
    .set({ role: visitor, account_since: account.createdAt }).execute();
  const who = { learnerId: visitor, role: visitor, means: "password" } as const;
  return { cookie: (await site.sessions.signIn(request, who)).split(";")[0] };
}

export async function makeCohort({ db }: FakeSite, actorId: string): Promise<string> {
  await insertLearnerIfMissing(db, { id: actorId, name: actorId, createdAt: "" });
  const settings = {
    ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: 0 } as const,
    ...{ hiddenNames: "all", solutionsOpen: "never" } as const,
  };
  return await createCohort(db, settings, { actorId, slugs: [] });
}
