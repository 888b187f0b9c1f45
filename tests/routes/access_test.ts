/** Access control: the table contains every route, and the site follows the table. */
import assert from "node:assert/strict";
import { COHORT_TABS } from "@/server/classes/CohortHeader.tsx";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { STAFF_TABS } from "@/server/classes/StaffNav.tsx";
import { isAtLeast, type Role, ROLES } from "@/server/roles.ts";
import {
  findAudience,
  isCohortRoute,
  ROUTE_ACCESS,
  type RouteAudience,
} from "@/server/site/access.ts";
import { type FakeSite, withFakeSite } from "../server/with_fake_site.ts";
import {
  createRoutePath,
  createVisitorHeaders,
  makeCohort,
  SITE_ROUTES,
  type Visitor,
  VISITORS,
} from "../server/visitors.ts";

/** Returns whether access control rejected the request, and not the handler itself. */
async function isAccessDenied(response: Response, audience: RouteAudience): Promise<boolean> {
  if (response.status === 303) {
    const to = response.headers.get("location")!;
    return to === "/teach/open" || to.startsWith("/account/sign-in?");
  }
  if (response.ok) {
    // Event streams never end.
    await response.body?.cancel();
    return false;
  }
  const text = await response.text();
  if (audience === "metrics") return response.status === 404;
  return response.status === 403 &&
    /Sign in to do this|You need at least the role|Only [a-z ]+ of this class/.test(text);
}

function isAllowed(visitor: Visitor, audience: RouteAudience): boolean {
  if (audience === "anyone" || audience === "own") return true;
  const role = (ROLES as readonly string[]).includes(visitor) ? visitor as Role : undefined;
  if (audience === "account") return role !== undefined;
  if (audience === "metrics") {
    return visitor === "token" || (role !== undefined && isAtLeast(role, "instructor"));
  }
  if (audience === "site instructor") {
    return role !== undefined && isAtLeast(role, "instructor");
  }
  return role !== undefined && isAtLeast(role, audience);
}

Deno.test("a tab is shown only to visitors who may open its page", () => {
  for (const { href, minimumRole, needsSiteRole } of STAFF_TABS) {
    assert.equal(
      findAudience(href, "GET"),
      needsSiteRole ? `site ${minimumRole}` : minimumRole,
      href,
    );
  }
  for (const { href, minimumRole } of COHORT_TABS) {
    assert.equal(findAudience(`/teach/cohorts/:id${href}`, "GET"), minimumRole, href);
  }
});

Deno.test("the access table lists exactly the existing routes", () => {
  const patterns = SITE_ROUTES.map(({ pattern }) => pattern).sort();

  assert.deepEqual(Object.keys(ROUTE_ACCESS).sort(), patterns);
});

/** Sends a request to each route, and compares the rejected ones with the access table. */
async function checkAccess(
  site: FakeSite,
  { visitor, as = visitor, routes = SITE_ROUTES, cohort }: {
    readonly visitor: Visitor;
    /** Role whose permissions the visitor should have. Default: the visitor's own. */
    readonly as?: Visitor;
    readonly routes?: typeof SITE_ROUTES;
    readonly cohort: string;
  },
): Promise<void> {
  for (const { pattern, methods } of routes) {
    const address = isCohortRoute(pattern) ? pattern.replace(":id", cohort) : pattern;
    for (const method of methods.filter((each) => each !== "OPTIONS" && each !== "HEAD")) {
      // Some routes end the session, so each request has its own.
      const headers = await createVisitorHeaders(site, visitor);
      const audience = findAudience(pattern, method)!;
      const response = await site.get(createRoutePath(address), { method, headers });
      const label = `${method} ${address} as ${visitor}`;
      const isAway = await isAccessDenied(response, audience);
      assert.equal(isAway, !isAllowed(as, audience), `${label}: ${response.status}`);
    }
  }
}

Deno.test("every route admits exactly the visitors in the access table", () =>
  withFakeSite(async (site) => {
    const cohort = await makeCohort(site, "instructor");
    await createVisitorHeaders(site, "assistant");
    await storeAssistant(site.db, cohort, "assistant");

    for (const visitor of VISITORS) await checkAccess(site, { visitor, cohort });
  }));

Deno.test("an instructor who assists in a cohort has only an assistant's permissions there", () =>
  withFakeSite(async (site) => {
    const cohort = await makeCohort(site, "somebody else");
    await createVisitorHeaders(site, "instructor");
    await storeAssistant(site.db, cohort, "instructor");
    const routes = SITE_ROUTES.filter(({ pattern }) => isCohortRoute(pattern));
    const writing = routes.filter(({ pattern }) => findAudience(pattern, "POST") === "instructor");
    assert.ok(writing.length > 5, "some of them change something");

    await checkAccess(site, { visitor: "instructor", as: "assistant", routes, cohort });
    for (const visitor of ["learner", "owner"] as const) {
      await checkAccess(site, { visitor, routes, cohort });
    }
    const headers = await createVisitorHeaders(site, "instructor");
    const html = await (await site.get(`/teach/cohorts/${cohort}/people`, { headers })).text();
    assert.doesNotMatch(html, /Create new code|Import a roster/);
    const refused = await site.get(`/teach/cohorts/${cohort}/settings`, { headers });
    assert.match(await refused.text(), /Only instructors of this class and owners/);
  }));

Deno.test("all pages for instructors are below /teach, where only the sign-in is public", () => {
  const staff: RouteAudience[] = [
    "assistant",
    "instructor",
    "site instructor",
    "owner",
  ];
  for (const [pattern, access] of Object.entries(ROUTE_ACCESS)) {
    const audiences = typeof access === "string" ? [access] : [access.read, access.write];
    if (pattern.startsWith("/teach") && pattern !== "/teach/open") {
      assert.ok(audiences.every((audience) => staff.includes(audience)), pattern);
    }
  }
});
