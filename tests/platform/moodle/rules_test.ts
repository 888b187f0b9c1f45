import assert from "node:assert/strict";
import { GRADES_CLAIM, MEMBERS_CLAIM, SCOPES } from "../lti_names.ts";
import { setUpCourse } from "../set_up_course.ts";

const CLEAR = { scoreGiven: undefined, activityProgress: "Initialized" };

Deno.test("Moodle scales a score to the column's maximum, and cuts it off there", async () => {
  const { course, column, score, readGrade } = setUpCourse("moodle");
  course.editColumn(column, { maximum: 20 });

  await score({ scoreGiven: 85 });
  assert.equal(readGrade().points, 17);
  await score({ scoreGiven: 110 });
  assert.equal(readGrade().points, 20);
});

Deno.test("Moodle compares timestamps in whole seconds", async () => {
  const { score } = setUpCourse("moodle");
  const statuses = [];

  for (const seconds of ["05.100", "05.999", "04.000", "06.000"]) {
    statuses.push((await score({ timestamp: `2026-12-25T18:00:${seconds}Z` })).status);
  }

  assert.deepEqual(statuses, [200, 409, 409, 200]);
});

Deno.test("Moodle forgets a cleared grade's time only in a link's column", async () => {
  const { call, columnsUrl, column, score } = setUpCourse("moodle");
  const { body: own } = await call("POST", columnsUrl, { label: "Own", scoreMaximum: 100 });
  const statuses = [];

  for (const url of [column.url, own.id]) {
    await score({}, url);
    await score(CLEAR, url);
    statuses.push((await score({ timestamp: "2026-12-25T18:00:00Z" }, url)).status);
  }

  assert.deepEqual(statuses, [200, 409]);
});

Deno.test("Moodle clears a grade that is not fully graded, but not an overridden one", async () => {
  const { course, column, ada, score, readGrade } = setUpCourse("moodle");
  await score();

  await score({ gradingProgress: "PendingManual" });
  assert.equal(readGrade().points, undefined);
  course.gradeByHand(column, ada, { points: 42 });
  assert.equal((await score(CLEAR)).status, 200);
  assert.equal(readGrade().points, 42);
});

Deno.test("Moodle takes a suspended student's score, and deletes it when they are unenrolled", async () => {
  const { course, ada, score, readGrade } = setUpCourse("moodle");

  course.suspend(ada);
  assert.equal((await score()).status, 200);
  course.unenroll(ada);
  assert.equal((await score({ scoreGiven: 90 })).status, 400);
  assert.equal(readGrade(), undefined);
  course.enroll(ada, "student");
  assert.equal(readGrade(), undefined);
});

Deno.test("Moodle refuses malformed requests, which count as mistakes", async () => {
  const { platform, score, requestToken, fetchJson, columnsUrl } = setUpCourse("moodle");
  const headers = { authorization: `Bearer ${(await requestToken()).body.access_token}` };

  const answers = [
    await score({ scoreMaximum: undefined }),
    await score({ timestamp: "yesterday" }),
    await fetchJson(columnsUrl, { headers }),
  ];

  assert.deepEqual(answers.map(({ status }) => status), [400, 400, 400]);
  assert.equal(platform.mistakes.length, 3);
});

Deno.test("Moodle lets the tool delete a link's column, and keeps the link", async () => {
  const { course, column, link, ada, call, launch } = setUpCourse("moodle");

  assert.equal((await call("DELETE", column.url)).status, 204);

  assert.deepEqual(course.readGradebook(), []);
  assert.equal((await launch(course.launchUrl(ada, link)))[GRADES_CLAIM].lineitem, undefined);
});

Deno.test("Moodle keeps percentages when the tool changes a maximum", async () => {
  const { column, call, score, ada } = setUpCourse("moodle");
  await score();

  await call("PUT", column.url, { label: "Counter", scoreMaximum: 10 });

  const { body: [result] } = await call("GET", column.url.replace("?", "/results?"));
  assert.deepEqual([result.userId, result.resultScore, result.resultMaximum], [ada.id, 8, 10]);
  assert.equal((await call("GET", column.url)).body.resourceId, "");
});

Deno.test("Moodle pages only on request, and its header for columns is malformed", async () => {
  const { course, link, ada, call, launch, columnsUrl } = setUpCourse("moodle");
  for (let count = 0; count < 60; count++) course.duplicateLink(link);
  const claims = await launch(course.launchUrl(ada, link));

  const columns = await call("GET", `${columnsUrl}&limit=1`);
  const first = await call("GET", `${claims[MEMBERS_CLAIM].context_memberships_url}?limit=1`);
  const second = await call("GET", first.headers.get("link")!.match(/<(.*)>; rel="next"/)![1]);

  assert.equal((await call("GET", `${columnsUrl}&resource_id=gcounter`)).body.length, 61);
  assert.match(columns.headers.get("link")!, /&amp;from=1>; rel=[^"]{3}next/);
  const names = [first, second].flatMap(({ body }) => body.members).map(({ name }) => name);
  assert.deepEqual(names, ["Ada Birch", "Eve Elm"]);
  assert.equal(second.headers.get("link"), null);
});

// The refusals were recorded from Moodle 4.5.5.
Deno.test("Moodle's grade sync only ends tokens, and withholds one scope", async () => {
  const { platform, course, ada, link, columnsUrl, ...tool } = setUpCourse("moodle");
  const { access_token: token } = (await tool.requestToken(SCOPES.columns)).body;

  platform.setGradeService("sync only");

  assert.equal((await tool.call("GET", columnsUrl, undefined, token)).status, 401);
  assert.deepEqual((await tool.requestToken(SCOPES.columns)).body, { error: "invalid_scope" });
  assert.deepEqual([(await tool.score()).status, platform.mistakes], [200, []]);
  const { scope } = (await tool.launch(course.launchUrl(ada, link)))[GRADES_CLAIM];
  assert.deepEqual(scope, [SCOPES.readColumns, SCOPES.results, SCOPES.scores]);
  platform.setGradeService("full");
  assert.equal((await tool.requestToken(SCOPES.columns)).status, 200);
});
