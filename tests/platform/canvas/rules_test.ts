import assert from "node:assert/strict";
import type { Role } from "../create_platform.ts";
import type { Unchecked } from "../http.ts";
import { LTI_CLAIM, MEMBERS_CLAIM, SCOPES, TOOL_CONFIGURATION } from "../lti_names.ts";
import { ITEM, setUpCourse, TOOL_URL } from "../set_up_course.ts";

const shorten = (roles: string[]) => roles.map((role) => role.replace(/^.*\/(?:v2|lti)\//, ""));

/** Returns the bodies of all pages of a list. */
async function readPages({ call }: ReturnType<typeof setUpCourse>, first: string) {
  const pages: Unchecked[] = [];
  for (let url: string | undefined = first; url && pages.length < 10;) {
    const { body, headers } = await call("GET", url);
    pages.push(body);
    url = headers.get("link")!.match(/<([^>]*)>; rel="next"/)?.[1];
  }
  return pages;
}

const ROLES: [Role, string[], string[]][] = [
  ["teacher", ["membership#Instructor"], ["institution/person#Instructor"]],
  [
    "assistant",
    ["membership/Instructor#TeachingAssistant", "membership#Instructor"],
    ["institution/person#Instructor"],
  ],
  ["designer", ["membership#ContentDeveloper"], ["institution/person#Instructor"]],
  ["observer", ["membership#Mentor"], []],
  ["student", ["membership#Learner"], ["institution/person#Student"]],
  [
    "test student",
    ["membership#Learner", "system/person#TestUser"],
    ["institution/person#Student"],
  ],
];

for (const [role, listed, further] of ROLES) {
  Deno.test(`Canvas names a role in launches and in the list: ${role}`, async () => {
    const { course, ada, link, launch, call } = setUpCourse("canvas");
    course.enroll(ada, role);

    const claims = await launch(course.launchUrl(ada, link));
    const { body } = await call("GET", claims[MEMBERS_CLAIM].context_memberships_url);

    const expected = [...listed, ...further, "system/person#User"];
    assert.deepEqual(shorten(claims[`${LTI_CLAIM}roles`]).sort(), expected.sort());
    assert.deepEqual([body.members[1].user_id, shorten(body.members[1].roles)], [ada.id, listed]);
  });
}

Deno.test("Canvas gives an administrator no role in the course, but those of others", async () => {
  const { platform, course, link, launch } = setUpCourse("canvas");
  const admin = platform.addPerson({ name: "Al Oak", isAdministrator: true });
  platform.addCourse({ title: "Another" }).enroll(admin, "teacher");

  const claims = await launch(course.launchUrl(admin, link));

  assert.deepEqual(shorten(claims[`${LTI_CLAIM}roles`]), [
    "institution/person#Administrator",
    "institution/person#Instructor",
    "system/person#User",
  ]);
  assert.equal(claims[`${LTI_CLAIM}lis`].person_sourcedid, "$Person.sourcedId");
});

Deno.test("Canvas grants the scopes and the privacy level of a registration", async () => {
  const { platform, course, ada, link, fetchJson, launch, requestToken } = setUpCourse("canvas");
  const path = "tests/platform/recordings/registration.json";
  const [, { request }] = JSON.parse(await Deno.readTextFile(path));
  const query = new URL(platform.registrationUrl(TOOL_URL)).searchParams;
  const { body: configuration } = await fetchJson(query.get("openid_configuration")!);
  const register = (fields = {}) =>
    fetchJson(configuration.registration_endpoint, {
      method: "POST",
      headers: { authorization: `Bearer ${query.get("registration_token")}` },
      body: JSON.stringify({ ...request, ...fields }),
    });
  request[TOOL_CONFIGURATION]["https://canvas.instructure.com/lti/privacy_level"] = "email_only";

  assert.equal((await register({ grant_types: ["implicit"] })).status, 422);
  assert.equal((await register()).body.client_id, platform.clientId);

  const claims = await launch(course.launchUrl(ada, link));
  assert.deepEqual([claims.name, claims[`${LTI_CLAIM}lis`]], [undefined, undefined]);
  assert.equal(claims.email, ada.email);
  assert.equal((await requestToken(SCOPES.scores)).status, 200);
  assert.equal((await requestToken(SCOPES.results)).body.error, "invalid_scope");
});

Deno.test("Canvas refuses an assertion that is used again or meant for another URL", async () => {
  const { platform, requestToken } = setUpCourse("canvas");
  const statuses = [];

  for (const claims of [{ jti: "1" }, { jti: "1" }, { aud: platform.issuer }]) {
    statuses.push((await requestToken(SCOPES.scores, claims)).status);
  }

  assert.deepEqual(statuses, [200, 400, 400]);
});

Deno.test("Canvas adds links unpublished, if they were signed in the last five minutes", async () => {
  const { course, ada, browser, chooseLinks } = setUpCourse("canvas");
  const items = [{ type: "ltiResourceLink", ...ITEM }];

  assert.equal((await chooseLinks(items, 301_000)).status, 400);
  assert.equal((await chooseLinks(items, 300_000)).status, 200);

  const links = course.listLinks();
  assert.deepEqual(links.map(({ isPublished }) => isPublished), [true, false]);
  assert.equal((await browser.visit(course.launchUrl(ada, links[1]))).status, 403);
});

Deno.test("Canvas pages members by 50 and columns by 10, and keeps the filter", async () => {
  const setUp = setUpCourse("canvas");
  const { platform, course, link, ada, launch, columnsUrl } = setUp;
  for (let count = 0; count < 50; count++) {
    course.enroll(platform.addPerson({ name: "A Student" }), "student");
  }
  for (let count = 0; count < 11; count++) course.duplicateLink(link);
  course.addLink({ ...ITEM, lineItem: { scoreMaximum: 100, resourceId: "another" } });
  const claims = await launch(course.launchUrl(ada, link));

  const members = await readPages(setUp, claims[MEMBERS_CLAIM].context_memberships_url);
  const columns = await readPages(setUp, `${columnsUrl}?resource_id=gcounter`);

  assert.deepEqual(members.map((page) => page.members.length), [50, 2]);
  assert.deepEqual(columns.map((page) => page.length), [10, 2]);
});

Deno.test("Canvas lets the tool delete its own columns, but not a link's", async () => {
  const { course, column, columnsUrl, call } = setUpCourse("canvas");
  const { body: own } = await call("POST", columnsUrl, { label: "Own", scoreMaximum: 100 });
  assert.deepEqual(course.readGradebook().map(({ owner }) => owner), ["link", "tool"]);

  assert.equal((await call("DELETE", column.url)).status, 401);
  assert.equal((await call("DELETE", own.id)).status, 204);

  assert.deepEqual(course.readGradebook().map(({ owner }) => owner), ["link"]);
});

Deno.test("Canvas keeps a link's second line item out of the gradebook", async () => {
  const { course, column, columnsUrl, call, score } = setUpCourse("canvas");
  const { resourceLinkId } = (await call("GET", column.url)).body;
  const { body } = await call("POST", columnsUrl, { label: "2", scoreMaximum: 1, resourceLinkId });

  assert.equal((await score({}, body.id)).status, 200);

  assert.deepEqual(course.readGradebook().map(({ grades }) => grades), [{}]);
});
