/** Hints are shown one at a time and recorded, with and without JavaScript. */
import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { listOpenedHints } from "@/server/exercises/hints.ts";
import { FAKE_EXERCISE, withFakeSite } from "../server/with_fake_site.ts";
import { readFormFields } from "../support/read_forms.ts";

const URL_OF_HINTS = `/api/exercises/${FAKE_EXERCISE.slug}/hints`;
const PAGE = `/exercises/${FAKE_EXERCISE.slug}`;
/** A part of each hint's text, in order. */
const HINT_TEXTS = [
  /two yes-or-no answers/i,
  /a\s+name that may be missing/i,
  /keep the larger count/i,
];

const json = (value: unknown, cookie = ""): RequestInit => ({
  headers: { "content-type": "application/json", cookie },
  body: JSON.stringify(value),
});
const form = (number: number, cookie = ""): RequestInit => ({
  headers: { cookie },
  body: new URLSearchParams({ number: String(number) }),
});
const cookieOf = (response: Response) => response.headers.get("set-cookie")!.split(";")[0];

Deno.test("hints are added to the page only on request, one after the other", () =>
  withFakeSite(async ({ get, post, db }) => {
    const before = await (await get(PAGE)).text();
    for (const words of HINT_TEXTS) assert.doesNotMatch(before, words);
    assert.deepEqual(readFormFields(before, `action="${URL_OF_HINTS}"`), { number: "1" });

    const first = await post(URL_OF_HINTS, form(1));
    assert.equal(first.status, 303);
    assert.equal(first.headers.get("location"), `${PAGE}#hint-1`);
    const cookie = cookieOf(first);
    const page = await (await get(PAGE, { headers: { cookie } })).text();
    assert.match(page, HINT_TEXTS[0]);
    assert.doesNotMatch(page, HINT_TEXTS[1]);
    assert.match(page, /id="hint-1"/);
    assert.deepEqual(readFormFields(page, "Show hint 2"), { number: "2" });

    const skippedHint = await post(URL_OF_HINTS, json({ number: 3 }, cookie));
    assert.equal(skippedHint.status, 409);
    assert.equal((await skippedHint.json()).error.code, "hint-before");
    const secondHint = await post(URL_OF_HINTS, json({ number: 2 }, cookie));
    const { shown, of } = await secondHint.json();
    assert.equal(of, 3);
    assert.equal(shown.length, 2);
    assert.match(shown[1], HINT_TEXTS[1]);
    const storedHints = await db.selectFrom("hints").select(["learner_id", "number"]).execute();
    assert.deepEqual(storedHints.map(({ number }) => number).sort(), [1, 2]);
    assert.deepEqual(await listOpenedHints(db, "somebody", FAKE_EXERCISE.slug), []);
  }));

Deno.test("paths that resolve to an exercise do not reveal its hints", () =>
  withFakeSite(async ({ post, db }) => {
    for (const path of [".%2f", "..%2fexercises%2f", "%00", "a".repeat(300)]) {
      const url = `/api/exercises/${path}${FAKE_EXERCISE.slug}/hints`;

      assert.equal((await post(url, json({ number: 1 }))).status, 404, path);
    }
    assert.deepEqual(await db.selectFrom("hints").selectAll().execute(), []);
  }));

Deno.test("instructors see which hints were opened, and whether before the submission", () =>
  withFakeSite(async ({ get, post, dataDir, grading }) => {
    const submission = { slug: FAKE_EXERCISE.slug, source: "a" };
    const cookie = cookieOf(await post("/api/submissions", json(submission)));
    Object.assign(grading.all[0], { createdAt: "2000-01-01T00:00:00.000Z" });
    await post(URL_OF_HINTS, form(1, cookie));
    const token = await createInstructorToken(dataDir);
    const signedIn = await post("/teach/open", { body: new URLSearchParams({ token }) });
    const teacher = { cookie: cookieOf(signedIn) };
    const readPage = async () =>
      await (await get("/teach/submissions/s1", { headers: teacher })).text();

    assert.match(await readPage(), /Hint 1<[^]*opened[^]*, after this submission/);
    Object.assign(grading.all[0], { createdAt: "2999-01-01T00:00:00.000Z" });
    const laterPage = await readPage();
    assert.match(laterPage, /Hint 1</);
    assert.doesNotMatch(laterPage, /after this submission/);
  }));

Deno.test("invalid requests for hints are rejected, and learners see only their own hints", () =>
  withFakeSite(async ({ get, post }) => {
    const { headers } = await post(URL_OF_HINTS, form(1));
    assert.ok(headers.get("set-cookie"));
    for (const number of [0, 4, 1.5, "x", null]) {
      const status = (await post(URL_OF_HINTS, json({ number }))).status;
      assert.equal(status, 404, String(number));
    }
    assert.equal((await post("/api/exercises/nope/hints", json({ number: 1 }))).status, 404);
    const fromOtherSite = { ...form(1), headers: { origin: "http://evil.example" } };
    assert.equal((await post(URL_OF_HINTS, fromOtherSite)).status, 403);
    assert.doesNotMatch(await (await get(PAGE)).text(), HINT_TEXTS[0]);
  }));
