/** Personal access tokens: creating and revoking them, and their permissions. */
import assert from "node:assert/strict";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

const PAGE = "/account/tokens";

const form = (fields: Record<string, string>, headers: HeadersInit = {}): RequestInit => ({
  body: new URLSearchParams(fields),
  headers,
});
const submission = (token: string, headers: HeadersInit = {}): RequestInit => ({
  body: JSON.stringify({ slug: FAKE_EXERCISE.slug, source: "a" }),
  headers: { "content-type": "application/json", authorization: `Bearer ${token}`, ...headers },
});

/** Creates a token as a new learner. */
async function createToken(
  { post }: FakeSite,
): Promise<{ token: string; cookie: string; html: string }> {
  const response = await post(PAGE, form({ name: "my <laptop>" }));
  assert.equal(response.status, 200);
  assert.equal(response.headers.get("cache-control"), "no-store");
  const html = await response.text();
  const cookie = response.headers.get("set-cookie")!.split(";")[0];
  return { token: html.match(/truthlab_[\w-]{43}/)![0], cookie, html };
}

Deno.test("a new token is shown once, and identifies the learner who created it", () =>
  withFakeSite(async (site) => {
    const { token, cookie, html } = await createToken(site);
    const headers = { cookie };

    const response = await site.post("/api/submissions", submission(token));
    assert.equal(response.status, 201);
    assert.equal(response.headers.get("set-cookie"), null);
    assert.equal((await site.get("/api/submissions/s1", { headers })).status, 200);
    const authorization = `Bearer ${token}`;
    const ownSubmission = await site.get("/api/submissions/s1", { headers: { authorization } });
    assert.equal((await ownSubmission.json()).source, "a");

    assert(!html.includes("<laptop>"));
    const tokensPage = await (await site.get(PAGE, { headers })).text();
    assert(!tokensPage.includes(token));
    assert.match(tokensPage, /my &lt;laptop>/);
    assert.match(tokensPage, /last used/);
    assert(!JSON.stringify(site.log).includes(token));
  }));

Deno.test("a token that was created before signing up stops working", () =>
  withFakeSite(async (site) => {
    const account = { name: "Ada", email: "ada@example.org", password: "a few plain words" };
    const isGood = async (token: string) =>
      (await site.post("/api/submissions", submission(token))).status === 201;

    // Create a token as an anonymous learner, before another person signs up or in with that
    // browser.
    const before = await createToken(site);
    assert.ok(await isGood(before.token));
    const signedUp = await site.post("/account/sign-up", form(account, { cookie: before.cookie }));
    assert.equal(signedUp.status, 303);
    assert.ok(!await isGood(before.token));
    const secondToken = await createToken(site);
    assert.ok(await isGood(secondToken.token));
    const signedIn = await site.post(
      "/account/sign-in",
      form(account, { cookie: secondToken.cookie }),
    );
    assert.equal(signedIn.status, 303);
    const cookie = signedIn.headers.getSetCookie().find((each) => each.startsWith("session="))!
      .split(";")[0];
    const bothCookies = { cookie: `${cookie}; ${secondToken.cookie}` };
    await site.post("/account/guest-work", form({ whose: "mine" }, bothCookies));
    assert.ok(!await isGood(secondToken.token));

    // Tokens that were created in the account stay valid.
    const createdPage = await site.post(PAGE, form({ name: "own" }, { cookie }));
    const [token] = (await createdPage.text()).match(/truthlab_[\w-]{43}/)!;
    assert.ok(await isGood(token));
    await site.post("/account/sign-in", form(account));
    assert.ok(await isGood(token));
  }));

Deno.test("a revoked token stops working, and only its learner can revoke it", () =>
  withFakeSite(async (site) => {
    const { token, cookie } = await createToken(site);
    const name = "my <laptop>";

    await site.post(PAGE, form({ revoke: name }));
    assert.equal((await site.post("/api/submissions", submission(token))).status, 201);
    const revoked = await site.post(PAGE, form({ revoke: name }, { cookie }));
    assert.equal(revoked.status, 303);
    const refused = await site.post("/api/submissions", submission(token));
    assert.equal(refused.status, 401);
    assert.equal(refused.headers.get("www-authenticate"), "Bearer");
    const { error } = await refused.json();
    assert.equal(error.code, "unauthorized");
    assert.match(error.message, /revoked/);
  }));

Deno.test("a token cannot create tokens or open pages, and does not affect cookies", () =>
  withFakeSite(async (site) => {
    const { token } = await createToken(site);
    const otherLearner = await createToken(site);
    const headers = { authorization: `Bearer ${token}` };

    for (const path of [PAGE, "/teach", "/exercises", "/api/../account/tokens"]) {
      assert.equal((await site.get(path, { headers })).status, 403, path);
    }
    assert.equal((await site.post(PAGE, form({ name: "more" }, headers))).status, 403);
    await site.post("/api/submissions", submission(token, { cookie: otherLearner.cookie }));
    const asStranger = { headers: { cookie: otherLearner.cookie } };
    assert.equal((await site.get("/api/submissions/s1", asStranger)).status, 404);
    const fromOtherSite = submission(token, { origin: "http://evil.example" });
    assert.equal((await site.post("/api/submissions", fromOtherSite)).status, 403);
    assert.equal(
      (await site.get("/metrics", { headers: { authorization: "Bearer x" } })).status,
      404,
    );
  }));

Deno.test("an invalid or repeated name, or too many requests, get an explanation", () =>
  withFakeSite(async (site) => {
    const { cookie } = await createToken(site);
    const createNamed = (name: string) => site.post(PAGE, form({ name }, { cookie }));

    const unnamed = await createNamed(" ");
    assert.equal(unnamed.status, 422);
    assert.match(await unnamed.text(), /Enter a name/);
    assert.match(await (await createNamed("my <laptop>")).text(), /already/);
    let last = await createNamed("a");
    for (let count = 0; count < 10; count++) last = await createNamed(`more ${count}`);
    assert.equal(last.status, 429);
    assert(Number(last.headers.get("retry-after")) > 0);
  }));

const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

Deno.test("a token says whose it is, and can revoke itself but no other", () =>
  withFakeSite(async (site) => {
    const { token, cookie } = await createToken(site);
    const otherPage = await site.post(PAGE, form({ name: "other" }, { cookie }));
    const [otherToken] = (await otherPage.text()).match(/truthlab_[\w-]{43}/)!;
    const ask = (headers: HeadersInit) => site.get("/api/token", { headers });
    const revoke = (headers: HeadersInit) => site.post("/api/token", { method: "DELETE", headers });

    const { hasAccount, cohorts } = await (await ask(bearer(token))).json();
    assert.deepEqual([hasAccount, cohorts], [false, []]);
    assert.equal((await ask({ cookie })).status, 401);
    assert.equal((await revoke({ cookie })).status, 401);
    assert.equal((await revoke(bearer(token))).status, 204);
    assert.equal((await ask(bearer(token))).status, 401);
    assert.equal((await ask(bearer(otherToken))).status, 200);
  }));

Deno.test("a terminal can be allowed again under the same name, but by one learner only", () =>
  withFakeSite(async (site) => {
    const { cookie } = await createToken(site);
    const allow = (digit: string, headers = {}) =>
      site.post(`${PAGE}/allow`, form({ name: "vm", hash: digit.repeat(64) }, headers));

    for (const digit of ["1", "1", "2"]) assert.equal((await allow(digit, { cookie })).status, 200);
    const stranger = await allow("1");

    assert.equal(stranger.status, 422);
    assert.match(await stranger.text(), /already connected in another name/);
    const rows = await site.db.selectFrom("tokens").select("name").orderBy("name").execute();
    assert.deepEqual(rows.map(({ name }) => name), ["my <laptop>", "vm", "vm (2)"]);
  }));

Deno.test("the page that allows a terminal names the account, or warns that there is none", () =>
  withFakeSite(async (site) => {
    const account = { name: "Ada", email: "ada@example.org", password: "a few plain words" };
    const signedUp = await site.post("/account/sign-up", form(account));
    const cookie = signedUp.headers.getSetCookie().map((each) => each.split(";")[0]).join("; ");
    const read = async (headers = {}) =>
      await (await site.get(`${PAGE}/allow?name=vm&hash=${"1".repeat(64)}`, { headers })).text();

    assert.match(await read({ cookie }), /You are signed in as <strong><bdi[^>]*>Ada/);
    assert.match(
      await read(),
      /You are not signed in.*do not count toward a class.*Allow without an account/,
    );
  }));
