/** Signing up, in and out, on the complete site with a real database. */
import assert from "node:assert/strict";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { createSignInLimiter } from "@/server/accounts/sign_in_limiter.ts";
import { storeDraft } from "@/tests/support/storage/store_draft.ts";
import {
  archiveCohort,
  createCohort,
  findCohort,
  renewJoinCode,
} from "@/server/classes/cohorts.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { makeAuthenticator } from "../server/make_authenticator.ts";
import {
  FAKE_EXERCISE,
  FAKE_TIME_MS,
  type FakeSite,
  withFakeSite,
} from "../server/with_fake_site.ts";
import { readForms } from "../support/read_forms.ts";

const PASSWORD = "a few plain words";
const ADA = { name: "Ada", email: "ada@example.org", password: PASSWORD };

/** The cookies of a browser. */
class Jar {
  readonly #cookies = new Map<string, string>();

  get headers(): Record<string, string> {
    const pairs = [...this.#cookies].map(([name, value]) => `${name}=${value}`);
    return pairs.length === 0 ? {} : { cookie: pairs.join("; ") };
  }

  take(response: Response): Response {
    for (const line of response.headers.getSetCookie()) {
      const [, name, value] = line.match(/^(\w+)=([^;]*)/)!;
      if (/Max-Age=0/.test(line)) this.#cookies.delete(name);
      else this.#cookies.set(name, value);
    }
    return response;
  }
}

/** Returns a client of the site that keeps its cookies. */
function browse({ get, post }: FakeSite) {
  const jar = new Jar();
  return {
    get: async (path: string) => jar.take(await get(path, { headers: jar.headers })),
    post: async (path: string, fields: Record<string, string>) =>
      jar.take(await post(path, { headers: jar.headers, body: new URLSearchParams(fields) })),
    postJson: async (path: string, body: unknown) => {
      const headers = { "content-type": "application/json", ...jar.headers };
      return jar.take(await post(path, { headers, body: JSON.stringify(body) }));
    },
    /** Returns the current cookies, as an attacker could copy them. */
    copy: () => ({ ...jar.headers }),
  };
}

async function idsOf({ db }: FakeSite): Promise<string[]> {
  return (await db.selectFrom("learners").select("id").execute()).map(({ id }) => id);
}

Deno.test("the header and the footer agree on whether the learner is signed in", () =>
  withFakeSite(async (site) => {
    const browser = browse(site);
    const read = async (path: string) => await (await browser.get(path)).text();
    const signIn = /<a href="\/account\/sign-in"/;
    assert.doesNotMatch(await read("/"), /[Ss]igned in/);

    await browser.post("/api/submissions", { slug: FAKE_EXERCISE.slug, source: "a" });
    for (const path of ["/", "/progress"]) {
      const html = await read(path);
      assert.match(html, signIn, path);
      assert.match(html, /This browser(?:'|&#39;)s work is saved as <bdi[^>]*>\w+ \w+ \d+</);
      assert.doesNotMatch(html, /Signed in as/, path);
    }

    await browser.post("/account/sign-up", ADA);
    for (const path of ["/", "/progress", "/account"]) {
      const html = await read(path);
      assert.match(html, /Your account, <bdi[^>]*>Ada/, path);
      assert.match(html, /Signed in as <bdi[^>]*>Ada</, path);
      assert.doesNotMatch(html, signIn, path);
      assert.doesNotMatch(html, /This browser/, path);
    }
  }));

Deno.test("plain forms are enough to sign up, out and in again", () =>
  withFakeSite(async (site) => {
    const browser = browse(site);
    const read = async (path: string) => await (await browser.get(path)).text();
    const send = async (path: string, button: string) => {
      const { html, fields } = readForms(await read(path))
        .find(({ html }) => html.includes(`>${button}</button>`))!;
      const typed = Object.entries(ADA).filter(([name]) => name in fields);
      const action = html.match(/^<form[^>]* action="([^"]+)"/)?.[1] ?? path;
      await browser.post(action, { ...fields, ...Object.fromEntries(typed) });
      return /Signed in as <bdi[^>]*>Ada</.test(await read("/glossary"));
    };

    assert.equal(await send("/account/sign-up", "Create account"), true);
    assert.equal(await send("/account", "Sign out"), false);
    assert.equal(await send("/account/sign-in", "Sign in"), true);
  }));

Deno.test("signing up keeps all earlier work", () =>
  withFakeSite(async (site) => {
    const browser = browse(site);
    await browser.post("/api/submissions", { slug: FAKE_EXERCISE.slug, source: "a" });

    const signedUp = await browser.post("/account/sign-up?from=/exercises", ADA);

    assert.equal(signedUp.status, 303);
    assert.equal(signedUp.headers.get("location"), "/exercises");
    assert.deepEqual(await idsOf(site), [site.grading.all[0].learnerId]);
    assert.equal((await browser.get("/submissions/s1")).status, 200);
    const account = await (await browser.get("/account")).text();
    assert.match(account, /<h1[^>]*><bdi[^>]*>Ada</);
    assert.match(account, /ada@example\.org/);
  }));

/** Creates a cohort, and returns its id and join code. */
async function openClass({ db }: FakeSite): Promise<{ id: string; code: string }> {
  await insertLearnerIfMissing(db, { id: "teacher", name: "T", createdAt: "" });
  const settings = {
    ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: 0 } as const,
    ...{ hiddenNames: "failed", solutionsOpen: "passed" } as const,
  };
  const id = await createCohort(db, settings, { actorId: "teacher", slugs: [] });
  return { id, code: (await findCohort(db, id))!.join_code };
}

Deno.test("every way to join leads to the assigned exercises", () =>
  withFakeSite(async (site) => {
    const { code } = await openClass(site);
    const [byPassword, signedIn, byPasskey] = [1, 2, 3].map(() => browse(site));
    await signedIn.post("/account/sign-up", { ...ADA, email: "cyd@example.org" });
    const ask = { purpose: "add", name: "Dan", code, email: "dan@example.org" };
    const options = await (await byPasskey.postJson("/api/passkeys/options", ask)).json();
    const passkey = await (await makeAuthenticator("http://localhost:8000")).create(options);

    const paths = [
      await byPassword.post("/account/sign-up", { ...ADA, code }),
      await signedIn.post("/account", { code }),
    ].map(({ headers }) => headers.get("location"));
    paths.push((await (await byPasskey.postJson("/api/passkeys", passkey)).json()).next);

    assert.deepEqual(paths, Array(3).fill("/exercises"));
    for (const browser of [byPassword, signedIn, byPasskey]) {
      const html = await (await browser.get("/exercises")).text();
      assert.match(html, /You are in <bdi[^>]*>Autumn/);
      assert.doesNotMatch(html, /Choose a password/);
    }
    const removal = await byPasskey.post("/account/passkeys", { remove: passkey.id });
    assert.match(await removal.text(), /it is your only way to sign in/);
    assert.match(await (await byPasskey.get("/account")).text(), /Passkey from/);
  }));

Deno.test("nobody gets an account with a password and a join code that no longer works", () =>
  withFakeSite(async (site) => {
    const { id, code } = await openClass(site);
    await archiveCohort(site.db, id, { isArchived: true, actorId: "teacher" });

    const response = await browse(site).post("/account/sign-up", { ...ADA, code });

    assert.equal(response.status, 422);
    assert.match(await response.text(), /No class has this join code\. Ask your instructor/);
    assert.deepEqual(await idsOf(site), ["teacher"]);
  }));

Deno.test("a new account with a passkey learns that its class has closed in the meantime", () =>
  withFakeSite(async (site) => {
    const { id, code } = await openClass(site);
    const device = await makeAuthenticator("http://localhost:8000");
    const browser = browse(site);
    const ask = { purpose: "add", name: "Ada", code, email: ADA.email };
    const options = await (await browser.postJson("/api/passkeys/options", ask)).json();
    await renewJoinCode(site.db, id, "teacher");

    const addedPasskey = await browser.postJson("/api/passkeys", await device.create(options));

    assert.equal(addedPasskey.status, 201);
    const { next } = await addedPasskey.json();
    const account = await (await browser.get(next)).text();
    assert.match(account, /<h1[^>]*><bdi[^>]*>Ada</);
    assert.match(account, /you are not in your class: its join code has just stopped/);
    assert.match(account, new RegExp(`value="${code}"`));
    const { join_code: current } = (await findCohort(site.db, id))!;
    await browser.post(next, { code: current });
    assert.match(await (await browser.get("/account")).text(), /You are in .*Autumn/);
  }));

Deno.test("a link with a join code takes signed-in learners to the page where they can join", () =>
  withFakeSite(async (site) => {
    const browser = browse(site);
    const link = "/account/sign-up?code=ABCD-2345";

    const invited = await (await browser.get(link)).text();
    const returned = await browser.get("/account/sign-up?from=%2Faccount%3Fcode%3DABCD-2345");
    assert.match(await returned.text(), /value="ABCD-2345"/);
    const other = await browser.get("/account/sign-up?from=%2Faccount%2Finvitation%3Fcode%3DX1");
    assert.doesNotMatch(await other.text(), /value="X1"/);
    await browser.post("/account/sign-up", ADA);
    const led = await browser.get(link);

    assert.match(invited, /name="code"[^>]*value="ABCD-2345"|value="ABCD-2345"[^>]*name="code"/);
    assert.match(invited, /"\/account\/sign-in\?from=%2Faccount%3Fcode%3DABCD-2345"/);
    assert.equal(led.headers.get("location"), "/account?code=ABCD-2345");
    const account = await (await browser.get(led.headers.get("location")!)).text();
    assert.match(account, /value="ABCD-2345"/);
  }));

Deno.test("errors are shown next to their fields, and no account is created", () =>
  withFakeSite(async (site) => {
    const browser = browse(site);
    const cases: [Record<string, string>, RegExp][] = [
      [{ ...ADA, name: "  " }, /Enter a name/],
      [{ ...ADA, name: "a\u0000b" }, /contains a control character/],
      [{ ...ADA, email: "ada" }, /a valid e-mail address/],
      [{ ...ADA, password: "short" }, /at least 10 characters\. This password has 5/],
      [{ name: "Ada" }, /a valid e-mail address/],
    ];
    for (const [fields, words] of cases) {
      const response = await browser.post("/account/sign-up", fields);
      assert.equal(response.status, 422);
      const html = await response.text();
      assert.match(html, words);
      assert.match(html, /aria-invalid="true"/);
      assert(!html.includes(PASSWORD));
    }
    assert.deepEqual(await idsOf(site), []);
  }));

Deno.test("signing in starts a new session, and asks before the work done before it joins", () =>
  withFakeSite(async (site) => {
    const first = browse(site);
    await first.post("/account/sign-up", ADA);
    const [ada] = await idsOf(site);
    const otherBrowser = browse(site);
    await otherBrowser.post("/api/submissions", { slug: FAKE_EXERCISE.slug, source: "b" });
    const anonymous = site.grading.all[0].learnerId;
    await insertLearnerIfMissing(site.db, { id: anonymous, name: "x", createdAt: "" });
    const draft = {
      learnerId: anonymous,
      slug: FAKE_EXERCISE.slug,
      source: "mine",
      updatedAt: "2026",
    };
    await storeDraft(site.db, draft);

    const { email, password } = ADA;
    const signedIn = await otherBrowser.post("/account/sign-in", {
      email: ` ${email.toUpperCase()} `,
      password,
    });

    const question = signedIn.headers.get("location");
    assert.equal(question, "/account/guest-work?from=%2Faccount");
    assert.match(await (await otherBrowser.get(question)).text(), /left 1 draft\./);
    const declined = await otherBrowser.post(question, { whose: "other" });
    assert.equal(declined.headers.get("location"), "/account");
    assert.deepEqual(new Set(await idsOf(site)), new Set([ada, anonymous]));

    await otherBrowser.post(question, { whose: "mine" });

    assert.deepEqual(await idsOf(site), [ada]);
    const drafts = await site.db.selectFrom("drafts").select(["learner_id", "source"]).execute();
    assert.deepEqual(drafts.map(({ learner_id, source }) => [learner_id, source]), [[ada, "mine"]]);
    assert.match(await (await otherBrowser.get("/account")).text(), /this browser/);
    const sessions = await site.db.selectFrom("sessions").select("id_hash").execute();
    assert.equal(sessions.length, 2);
  }));

Deno.test("a wrong password and an unknown address get the same response", () =>
  withFakeSite(async (site) => {
    await browse(site).post("/account/sign-up", ADA);

    const answers = await Promise.all(
      [ADA.email, "nobody@example.org"].map(async (email) => {
        const response = await browse(site).post("/account/sign-in", {
          email,
          password: "wrong wrong",
        });
        const html = (await response.text()).replaceAll(email, "").replaceAll(/"[\da-f]{32}"/g, "");
        return [response.status, html.slice(html.indexOf("<main"), html.indexOf("</main"))];
      }),
    );

    assert.deepEqual(answers[0], answers[1]);
    assert.equal(answers[0][0], 422);
    assert.match(String(answers[0][1]), /Wrong e-mail address or password/);
  }));

Deno.test("too many attempts require waiting, and do not affect others", () =>
  withFakeSite(async (site) => {
    const statuses: number[] = [];
    for (let attempt = 0; attempt < 6; attempt++) {
      const fields = { email: ADA.email, password: "wrong wrong" };
      const response = await browse(site).post("/account/sign-in", fields);
      statuses.push(response.status);
      if (attempt === 5) assert.equal(response.headers.get("retry-after"), "60");
      await response.body?.cancel();
    }
    const unknownAccount = { email: "bob@example.org", password: "wrong wrong" };
    const bob = await browse(site).post("/account/sign-in", unknownAccount);

    assert.deepEqual(statuses, [422, 422, 422, 422, 422, 429]);
    assert.equal(bob.status, 422);
  }));

Deno.test("an address with too many attempts gets the same retry time from every process", () =>
  withFakeSite(async (site) => {
    const browser = browse(site);
    await browser.post("/account/sign-up", ADA);
    const limitAttempt = createSignInLimiter(
      createRateLimiter({ db: site.db, dataDir: site.dataDir, now: () => FAKE_TIME_MS }),
    );
    const fail = () =>
      limitAttempt({ ipAddress: "127.0.0.1" }, () => Promise.resolve({ message: "" }));
    for (let attempt = 0; !("retryAfterSeconds" in await fail()); attempt++) {
      assert.ok(attempt < 1_000, "there is no limit");
    }
    const json = { "content-type": "application/json" };
    const guess = JSON.stringify({ purpose: "add", name: "Bob", code: "AAAA-AAAA" });
    const email = "bob@example.org";
    const form = { name: "Bob", email, password: PASSWORD };
    const visitor = browse(site);

    const answers: [string, Response][] = [
      ["sign-in", await visitor.post("/account/sign-in", form)],
      ["sign-up", await visitor.post("/account/sign-up", form)],
      ["reset", await visitor.post("/account/reset", { code: "none" })],
      ["password", await browser.post("/account/password", { ...form, current: PASSWORD })],
      ["class", await browser.post("/account", { code: "none" })],
      ["code", await site.post("/api/passkeys/options", { headers: json, body: guess })],
      ["passkey", await site.post("/api/passkeys", { headers: json, body: "{}" })],
      ["enter", await site.post("/api/passkeys/enter", { headers: json, body: "{}" })],
    ];

    for (const [reason, response] of answers) {
      assert.equal(response.status, 429, reason);
      assert.equal(response.headers.get("retry-after"), "2", reason);
      assert.match(await response.text(), /Too many attempts\. Try again in 2 seconds\./, reason);
    }
  }));

Deno.test("signing out ends the session, and its cookie no longer works", () =>
  withFakeSite(async (site) => {
    const browser = browse(site);
    await browser.post("/account/sign-up", ADA);
    const stolenCookies = browser.copy();

    const response = await browser.post("/account/sign-out", {});

    assert.equal(response.status, 303);
    const after = await site.get("/account", { headers: stolenCookies });
    assert.equal(after.status, 303);
    assert.equal(after.headers.get("location"), "/account/sign-in?from=%2Faccount");
  }));

Deno.test("a learner can end a session from another browser, or all of them at once", () =>
  withFakeSite(async (site) => {
    const [one, two, three] = [browse(site), browse(site), browse(site)];
    await one.post("/account/sign-up", ADA);
    const { email, password } = ADA;
    await two.post("/account/sign-in", { email, password });
    const html = await (await one.get("/account")).text();
    const [, other] = html.match(/name="end" value="([0-9a-f]{64})"/)!;
    await three.post("/account/sign-up", { ...ADA, email: "bob@example.org" });

    await three.post("/account/sessions", { end: other });
    assert.equal((await two.get("/account")).status, 200, "another's session is not his to end");
    await one.post("/account/sessions", { end: other });
    assert.equal((await two.get("/account")).status, 303);
    await two.post("/account/sign-in", { email, password });
    await one.post("/account/sessions", { end: "all" });
    assert.deepEqual(
      [(await one.get("/account")).status, (await two.get("/account")).status],
      [303, 303],
    );
  }));

Deno.test("a new password needs the old one, rotates this session and ends all others", () =>
  withFakeSite(async (site) => {
    const [one, two] = [browse(site), browse(site)];
    await one.post("/account/sign-up", ADA);
    const { email, password } = ADA;
    await two.post("/account/sign-in", { email, password });
    const before = one.copy();
    const next = { email, password: "quite other words" };

    const rejected = await one.post("/account/password", { ...next, current: "wrong wrong" });
    assert.equal(rejected.status, 422);
    await rejected.body?.cancel();
    const accepted = await one.post("/account/password", { ...next, current: password });
    assert.equal(accepted.status, 303);

    assert.notDeepEqual(one.copy(), before);
    assert.equal((await one.get("/account")).status, 200);
    assert.equal((await two.get("/account")).status, 303);
    assert.equal((await site.get("/account", { headers: before })).status, 303);
    assert.equal((await browse(site).post("/account/sign-in", { email, password })).status, 422);
    assert.equal((await browse(site).post("/account/sign-in", next)).status, 303);
  }));

Deno.test("forms on other sites cannot sign anybody in or out", () =>
  withFakeSite(async (site) => {
    await browse(site).post("/account/sign-up", ADA);
    for (const path of ["/account/sign-in", "/account/sign-up", "/account/sign-out"]) {
      const headers = { origin: "http://evil.example" };
      const response = await site.post(path, { headers, body: new URLSearchParams(ADA) });
      assert.equal(response.status, 403, path);
    }
  }));

Deno.test("signing in redirects only to pages on this site", () =>
  withFakeSite(async (site) => {
    const path = "/account/sign-up?from=https://evil.example/";
    assert.equal((await browse(site).post(path, ADA)).headers.get("location"), "/account");
    for (
      const [count, from] of ["//evil.example/", "/%09/evil.example/", "/%5Cevil.example/"]
        .entries()
    ) {
      const form = { ...ADA, email: `bob${count}@example.org` };
      const response = await browse(site).post(`/account/sign-up?from=${from}`, form);
      assert.equal(response.headers.get("location"), "/account", from);
    }
    const html = await (await site.get("/account/sign-in?from=//evil.example/")).text();
    assert.doesNotMatch(html, /["']\/\/evil/);
  }));

Deno.test("if nothing can be stored, visitors who sign up and the operator get an error", () =>
  withFakeSite(async (site) => {
    const diskFull = Object.assign(new Error("full"), { code: "ERR_SQLITE_ERROR", errcode: 13 });
    site.sessions.signIn = () => Promise.reject(diskFull);

    const response = await browse(site).post("/account/sign-up", ADA);

    assert.equal(response.status, 503);
    assert.match(await response.text(), /cannot store data at the moment/);
    assert.match(String(site.log.at(-1)?.error), /full/);
  }));
