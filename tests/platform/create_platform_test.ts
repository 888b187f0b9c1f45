import assert from "node:assert/strict";
import { createLocalJWKSet, jwtVerify } from "jose";
import type { LaunchOptions } from "./create_platform.ts";
import { SCOPES } from "./lti_names.ts";
import { setUpCourse } from "./set_up_course.ts";

for (const kind of ["moodle", "canvas"] as const) {
  Deno.test(`${kind}: a token lasts an hour, for its scopes only`, async () => {
    const { clock, requestToken, call, column } = setUpCourse(kind);
    const { access_token: token } = (await requestToken(SCOPES.readColumns)).body;

    assert.equal((await call("DELETE", column.url, undefined, token)).status, 401);
    clock.time += 3_600_000;
    assert.equal((await call("GET", column.url, undefined, token)).status, 200);
    clock.time += 1000;
    assert.equal((await call("GET", column.url, undefined, token)).status, 401);
  });

  Deno.test(`${kind}: an assertion must be current and name the client`, async () => {
    const { clock, requestToken } = setUpCourse(kind);

    for (const claims of [{ exp: clock.time / 1000 - 1 }, { sub: "another client" }]) {
      assert.equal((await requestToken(SCOPES.scores, claims)).status, 400);
    }
  });

  Deno.test(`${kind}: a launch is signed with the published key by default`, async () => {
    const { platform, clock, course, ada, link, browser, fetchJson } = setUpCourse(kind);
    const keys = createLocalJWKSet((await fetchJson(platform.urls.keys)).body);
    const verify = async (options: LaunchOptions) => {
      const { text } = await browser.visit(course.launchUrl(ada, link, options));
      return await jwtVerify(text, keys, { currentDate: new Date(clock.time) });
    };

    const { payload } = await verify({ claims: { aud: "another client" } });

    assert.deepEqual(
      [payload.sub, payload.nonce, payload.aud],
      [ada.id, "nonce", "another client"],
    );
    await assert.rejects(verify({ signedBy: "another key" }), /signature/);
    await assert.rejects(verify({ signedBy: "nobody" }), /alg/);
  });

  Deno.test(`${kind}: students cannot add links, or open one while suspended`, async () => {
    const { course, ada, link, browser } = setUpCourse(kind);

    assert.equal((await browser.visit(course.deepLinkingUrl(ada))).status, 403);
    course.suspend(ada);
    assert.equal((await browser.visit(course.launchUrl(ada, link))).status, 403);
  });

  Deno.test(`${kind}: a course's copy has its columns, but no students or grades`, async () => {
    const { course, ada, call, columnsUrl, score } = setUpCourse(kind);
    await call("POST", columnsUrl, { label: "Own", scoreMaximum: 100, resourceId: "own" });
    await score();

    const copy = course.copy({ title: "Next term" });

    const { status } = await score({}, copy.readGradebook()[1].url);
    assert.equal(status, kind === "moodle" ? 400 : 422);
    copy.enroll(ada, "student");
    const columns = copy.readGradebook().map(({ resourceId, grades }) => [resourceId, grades]);
    assert.deepEqual(columns, [["gcounter", {}], ["own", {}]]);
  });
}

Deno.test("during an outage, only a request whose answer is lost has an effect", async () => {
  const { platform, course, requestToken, call, column } = setUpCourse("moodle");
  const { access_token: token } = (await requestToken()).body;
  const remove = () => call("DELETE", column.url, undefined, token);

  platform.setOutage("maintenance");
  await remove();
  platform.setOutage("rate limit");
  assert.equal((await remove()).headers.get("retry-after"), "60");
  platform.setOutage("unreachable");
  await assert.rejects(remove, TypeError);
  assert.equal(course.readGradebook().length, 1);
  platform.setOutage("lost answers");
  await assert.rejects(remove, TypeError);
  platform.setOutage(undefined);
  await remove();

  assert.deepEqual(platform.requests.map(({ status }) => status), [
    200,
    503,
    429,
    undefined,
    204,
    404,
  ]);
});

Deno.test("a single request can fail, and a deleted course is not found", async () => {
  const { platform, course, score } = setUpCourse("moodle");

  platform.failRequests(({ body }) => body.includes('"scoreGiven":80') ? "database" : undefined);
  assert.deepEqual([(await score()).status, (await score({ scoreGiven: 9 })).status], [500, 200]);
  platform.failRequests(undefined);
  course.delete();
  assert.match((await score()).body.reason, /Not Found: Course/);
});

Deno.test("an action that a platform does not have throws an error", () => {
  const [moodle, canvas] = [setUpCourse("moodle"), setUpCourse("canvas")];

  assert.throws(() => moodle.course.enroll(moodle.ada, "observer"), /moodle has no observer/);
  assert.throws(() => moodle.course.editColumn(moodle.column, { dueAt: 1 }), /Only canvas/);
  assert.throws(() => canvas.course.lock(canvas.column), /Only moodle/);
});
