/**
 * No request may cause an internal error, a weak security policy or a shared cache entry, on any
 * route.
 */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";
import {
  createRoutePath,
  createVisitorHeaders,
  SITE_ROUTES,
  type Visitor,
} from "../server/visitors.ts";

const PARAMETER_VALUES = [
  "%00",
  "%2e%2e",
  "%2e%2e%2f%2e%2e",
  "..",
  "%",
  "%ff",
  "%ED%A0%80",
  "a%0d%0ab",
]
  .concat("%5c", "__proto__", "constructor", "a".repeat(2_000), "s1.", "s1;x", "%F0%9F%92%A9");
const QUERIES = ["", "?from=%00", "?page=-1&limit=1e9&before=%00&q=%00", "?page=NaN&q=%ff&sort=%00"]
  .concat(`?q=${"a*(".repeat(500)}`, "?check=%00&submission=%00&cohort=%00&exercise=%00&a=%00")
  .concat("?sort=__proto__&progress=constructor&exercise=__proto__&actor=%00&after=%00&day=%00");

const TEXTS = ["", "\0", "\ud800", "a\0b@c", "<script>alert(1)</script>", "a".repeat(70_000)]
  .concat(
    "../../x",
    "__proto__",
    "-1",
    "1e400",
    "2026-13-45",
    "'; drop table learners; --",
    "=1+1",
  );
/** Names of fields in the site's forms and JSON bodies. */
const FIELD_NAMES = [
  "slug",
  "source",
  "base",
  "number",
  "name",
  "email",
  "password",
  "code",
  "deed",
]
  .concat("shared", "check", "schedule", "purpose", "id", "response", "text", "file", "archive")
  .concat("theme", "from", "token", "role", "learner", "reason", "line", "score", "state", "dueAt")
  .concat("opensAt", "timeZone", "lateRule", "slugs", "session", "current", "label", "days")
  .concat("chosen:laptop", "chosen:\0", "reset-link");

/** Values of the field that selects an action. */
const ACTIONS = ["apply", "archive", "unarchive", "cancel", "change", "code", "import", "remove"]
  .concat("resume", "withdraw", "add", "enter", "move", "grade", "all", "make", "revoke", "passed")
  .concat("make link", "take back link", "tokens", "shares", "password");

const value = fc.oneof(
  fc.constantFrom<unknown>(...ACTIONS),
  fc.constantFrom<unknown>(...TEXTS, 0, -1, 1e308, null, true, [], {}, [[[[]]]]),
  fc.constantFrom(1, 200).map((depth) => JSON.parse("[".repeat(depth) + "]".repeat(depth))),
  fc.json().map((text) => JSON.parse(text)),
);
const fields = fc.dictionary(fc.constantFrom(...FIELD_NAMES), value, { maxKeys: 8 });

interface Body {
  readonly type: string;
  readonly body: string;
}

const multipart = (pairs: [string, string][]) =>
  pairs.map(([name, text]) =>
    `--x\r\nContent-Disposition: form-data; name="${name}"\r\n\r\n${text}`
  )
    .join("\r\n") + "\r\n--x--\r\n";
const asTexts = (fields: Record<string, unknown>) =>
  Object.entries(fields).map(([name, each]): [string, string] => [
    name,
    typeof each === "string" ? each : JSON.stringify(each),
  ]);

const body: fc.Arbitrary<Body> = fc.oneof(
  fields.map((fields) => ({ type: "application/json", body: JSON.stringify(fields) })),
  fields.map((fields) => ({
    type: "application/x-www-form-urlencoded",
    body: new URLSearchParams(asTexts(fields)).toString(),
  })),
  fields.map((fields) => ({
    type: "multipart/form-data; boundary=x",
    body: multipart(asTexts(fields)),
  })),
  fc.record({
    type: fc.constantFrom("", "application/json", "multipart/form-data", "text/plain", "\u00e4/b")
      .map((type) => type === "\u00e4/b" ? "application/json; charset=utf-16" : type),
    body: fc.constantFrom(
      "",
      "null",
      "{",
      "[".repeat(50_000),
      "%00=%ff&%",
      "--x\r\n\r\n",
      "\ufffe",
    ),
  }),
);

const VISITORS: readonly Visitor[] = ["nobody", "owner"];
/** Number of random bodies for each route. Use `HOSTILE_RUNS=500` for a thorough run. */
const RUNS = Number(Deno.env.get("HOSTILE_RUNS") ?? 6);

interface TestRequest {
  readonly visitor: Visitor;
  readonly method: string;
  readonly path: string;
  readonly body?: Body;
}

type SendRequest = (request: TestRequest) => Promise<Response>;

/** Creates a cohort whose only member, the owner, has a submission, so that pages have content. */
async function makeCohort(site: FakeSite): Promise<string> {
  const { cookie } = await createVisitorHeaders(site, "owner");
  const headers = { cookie, "content-type": "application/json" };
  const submission = { slug: FAKE_EXERCISE.slug, source: "let a = 1;" };
  assert.equal(
    (await site.post("/api/submissions", { headers, body: JSON.stringify(submission) })).status,
    201,
  );
  const rules = { lateRule: "mark", hiddenNames: "all", solutionsOpen: "passed" } as const;
  const settings = { name: "Autumn", timeZone: "Europe/Berlin", latePercent: 10, ...rules };
  const id = await createCohort(site.db, settings, {
    actorId: "owner",
    slugs: [FAKE_EXERCISE.slug],
  });
  await joinCohort(site.db, (await findCohort(site.db, id))!.join_code, "owner");
  return id;
}

type PathOf = (pattern: string, filling?: string) => string;

/**
 * Creates a site, and passes a function to `body` that sends a request as a visitor. A visitor
 * signs in for the first request, and again after each request with a body.
 */
async function withVisitors(
  body: (ask: SendRequest, pathOf: PathOf) => Promise<void>,
): Promise<void> {
  await withFakeSite(async (site) => {
    const cohort = await makeCohort(site);
    const pathOf: PathOf = (pattern, filling) =>
      createRoutePath(
        filling === undefined
          ? pattern.replace("/cohorts/:id", `/cohorts/${cohort}`).replace(":learner", "owner")
          : pattern,
        filling,
      );
    const headersByVisitor = new Map<Visitor, Record<string, string>>();
    const ask: SendRequest = async ({ visitor, method, path, body: sent }) => {
      const headers = new Headers(
        headersByVisitor.get(visitor) ?? await createVisitorHeaders(site, visitor),
      );
      headersByVisitor.set(visitor, Object.fromEntries(headers));
      // A request that changes something may end the session.
      if (sent !== undefined) headersByVisitor.delete(visitor);
      if (sent !== undefined && sent.type !== "") headers.set("content-type", sent.type);
      return await site.get(path, { method, headers, body: sent?.body });
    };
    await body(ask, pathOf);
  });
}

/** Asserts what must be true for every response. */
async function assertHarmless(response: Response, request: TestRequest): Promise<void> {
  const label = JSON.stringify(request).slice(0, 600);
  const { status, headers } = response;
  assert.ok(status < 500, `${status}: ${label}`);
  assert.equal(headers.get("x-content-type-options"), "nosniff", label);
  const policy = headers.get("content-security-policy") ?? "";
  assert.match(policy, /default-src '(?:self|none)'/, label);
  assert.doesNotMatch(policy, /unsafe|\*/, label);
  assert.match(policy, /frame-ancestors 'none'/, label);
  // Shared caches must not store any response.
  assert.doesNotMatch(headers.get("cache-control") ?? "", /public|s-maxage/, label);
  const location = headers.get("location");
  if (location !== null) {
    const { origin } = new URL(location, "http://localhost:8000/");
    assert.equal(origin, "http://localhost:8000", `${location}: ${label}`);
  }
  // Event streams never end.
  const isStream = headers.get("content-type")?.startsWith("text/event-stream");
  if (isStream) return await response.body?.cancel();
  const text = await response.text();
  assert.doesNotMatch(text, /<script>alert|node_modules|\n {4}at /, label);
}

Deno.test("no URL or query causes an internal error on any route", () =>
  withVisitors(async (ask, pathOf) => {
    for (const visitor of VISITORS) {
      for (const [place, { pattern }] of SITE_ROUTES.entries()) {
        const fillings = pattern.includes(":") ? [undefined, ...PARAMETER_VALUES] : [undefined];
        for (const [turn, filling] of fillings.entries()) {
          const query = QUERIES[(place + turn) % QUERIES.length];
          const request = { visitor, method: "GET", path: pathOf(pattern, filling) + query };
          await assertHarmless(await ask(request), request);
        }
      }
    }
  }));

Deno.test("no request body causes an internal error on any route", () =>
  withVisitors(async (ask, pathOf) => {
    const writing = SITE_ROUTES.flatMap(({ pattern, methods }) =>
      methods.filter((method) => !["GET", "HEAD", "OPTIONS"].includes(method))
        .map((method) => ({ pattern, method }))
    );
    for (const { pattern, method } of writing) {
      await fc.assert(
        fc.property(
          body,
          fc.constantFrom(...VISITORS),
          fc.option(fc.constantFrom(...PARAMETER_VALUES), { nil: undefined }),
          async (sent, visitor, filling) => {
            const request = { visitor, method, path: pathOf(pattern, filling), sent };
            await assertHarmless(await ask(request), request);
          },
        ),
        { numRuns: RUNS },
      );
    }
  }));

Deno.test("each route describes its parameters, answers HEAD as GET, and rejects all other methods", () =>
  withVisitors(async (ask, pathOf) => {
    const visitor = "owner";
    for (const { pattern, methods, takesAnyMethod } of SITE_ROUTES) {
      const path = pathOf(pattern);
      if (takesAnyMethod) continue;
      const options = await ask({ visitor, method: "OPTIONS", path });
      assert.equal(options.status, 204, pattern);
      assert.equal(options.headers.get("allow"), methods.join(", "));
      if (methods.includes("HEAD")) {
        const [head, get] = [
          await ask({ visitor, method: "HEAD", path }),
          await ask({ visitor, method: "GET", path }),
        ];
        assert.equal(head.status, get.status, pattern);
        await head.body?.cancel();
        await get.body?.cancel();
      }
      for (const method of ["PROPFIND", "FOO"]) {
        const request = { visitor, method, path } as const;
        const response = await ask(request);
        assert.equal(response.status, 405, `${method} ${pattern}`);
        await assertHarmless(response, request);
      }
    }
  }));
