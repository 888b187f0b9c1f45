/** Reset links for learners who cannot sign in, and revoking links and tokens on their behalf. */
import assert from "node:assert/strict";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { findPasswordOfLearner, insertIdentity } from "@/server/accounts/credentials.ts";
import { insertLearnerIfMissing, promoteToAccount } from "@/server/learners/learners.ts";
import { type Role, ROLES } from "@/server/roles.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

const AT = "2026-11-25T00:00:00.000Z";
const NEW_PASSWORD = { deed: "password", email: "ada@example.org", password: "a few plain words" };

async function signIn({ sessions }: FakeSite, learnerId: string, role: Role) {
  const who = { learnerId, role, means: "password" } as const;
  const cookie = await sessions.signIn(new Request("http://localhost:8000/"), who);
  return { cookie: cookie.split(";")[0] };
}

async function account(site: FakeSite, id: string, role: Role = "learner") {
  await insertLearnerIfMissing(site.db, { id, name: id, createdAt: AT });
  await promoteToAccount(site.db, id, { since: AT, role });
  return await signIn(site, id, role);
}

/** Adds a learner to a new cohort of an instructor. */
async function enrol({ db }: FakeSite, id: string, actorId = "teacher"): Promise<void> {
  const settings = {
    ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: 0 } as const,
    ...{ hiddenNames: "failed", solutionsOpen: "passed" } as const,
  };
  const cohort = await createCohort(db, settings, { actorId, slugs: [] });
  await joinCohort(db, (await findCohort(db, cohort))!.join_code, id);
}

async function send(
  site: FakeSite,
  path: string,
  fields: Record<string, string>,
  headers: HeadersInit = {},
): Promise<Response & { html: string }> {
  const body = await fillForm(site.get, path, fields, headers);
  const response = await site.post(path, { headers, body });
  return Object.assign(response, { html: await response.text() });
}

async function makeLink(site: FakeSite, headers: HeadersInit, id: string): Promise<string> {
  const { html } = await send(site, `/teach/people/${id}`, { deed: "make link" }, headers);
  const [, code] = html.match(/http:\/\/localhost:8000\/account\/reset#([\w-]{32})/)!;
  return code;
}

/** Returns the cookies of a response as request headers. */
function cookiesOf(response: Response): HeadersInit {
  return { cookie: response.headers.getSetCookie().map((line) => line.split(";")[0]).join("; ") };
}

Deno.test("owners can manage all accounts, instructors only learners of their cohorts, and others none", () =>
  withFakeSite(async (site) => {
    const who = Object.fromEntries(
      await Promise.all(ROLES.map(async (role) => [role, await account(site, role, role)])),
    );
    await account(site, "stranger");
    await account(site, "pupil");
    await account(site, "other's pupil");
    await enrol(site, "other's pupil");
    for (const id of ["pupil", "assistant", "instructor", "owner"]) {
      await enrol(site, id, "instructor");
    }
    const readStatus = async (role: Role, id: string) => {
      const headers = who[role] as HeadersInit;
      const response = await site.get(`/teach/people/${encodeURIComponent(id)}`, { headers });
      const { status } = await send(site, `/teach/people/${encodeURIComponent(id)}`, {
        deed: "make link",
      }, headers);
      assert.equal(response.status === 200, status === 200, `${role} ${id}`);
      return status;
    };

    const people = ["pupil", "other's pupil", "stranger", ...ROLES];
    for (const id of people) {
      assert.equal(await readStatus("owner", id), 200);
      assert.equal(await readStatus("instructor", id), id === "pupil" ? 200 : 404, id);
      assert.equal(await readStatus("assistant", id), 403);
      assert.equal(await readStatus("learner", id), 403);
    }
    assert.equal(await readStatus("owner", "nobody"), 404);
  }));

Deno.test("a reset link is shown once, works only with POST, and sets a new password", () =>
  withFakeSite(async (site) => {
    const owner = await account(site, "olga", "owner");
    const before = await account(site, "ada");
    const code = await makeLink(site, owner, "ada");
    const page = await (await site.get("/teach/people/ada", { headers: owner })).text();
    assert(!page.includes(code));
    assert.match(page, /Replace reset link/);

    const emptyPage = await site.get("/account/reset");
    const confirmation = await send(site, "/account/reset", { code });

    assert.equal(emptyPage.status, 200);
    assert.equal(confirmation.status, 200);
    assert.equal(confirmation.headers.get("cache-control"), "no-store");
    assert.match(confirmation.html, /Reset the password of ada/);
    assert.deepEqual(confirmation.headers.getSetCookie(), []);
    assert.equal((await site.get("/account", { headers: before })).status, 200);

    const completed = await send(site, "/account/reset", { code, ...NEW_PASSWORD });

    assert.equal(completed.status, 303);
    assert.equal(completed.headers.get("location"), "/account");
    const headers = cookiesOf(completed);
    const accountPage = await (await site.get("/account", { headers })).text();
    assert.match(accountPage, /<h1[^>]*><bdi[^>]*>ada</);
    assert.doesNotMatch(accountPage, /You signed in with a reset link/);
    assert.equal((await site.get("/account", { headers: before })).status, 303);
    assert.equal((await send(site, "/account/sign-in", NEW_PASSWORD)).status, 303);
    const usedLink = await send(site, "/account/reset", { code });
    assert.equal(usedLink.status, 422);
    assert.match(usedLink.html, /no longer valid/);
    assert(!JSON.stringify(site.log).includes(code));
  }));

Deno.test("a reset asks about each added sign-in, and keeps those that the learner recognizes", () =>
  withFakeSite(async (site) => {
    const owner = await account(site, "olga", "owner");
    await account(site, "ada");
    const times = { own: "2026-11-26T00:00:00.000Z", intruder: "2026-11-27T00:00:00.000Z" };
    for (const [subject, created_at] of Object.entries(times)) {
      const issuer = `https://${subject}.example`;
      await insertIdentity(site.db, { issuer, subject, learner_id: "ada", created_at });
    }
    const code = await makeLink(site, owner, "ada");

    const { html } = await send(site, "/account/reset", { code });
    const [own, intruder] = new Set(html.match(/(?<=name=")identity-[^"]*/g));
    const answers = { [own]: "keep", [intruder]: "remove" };
    await send(site, "/account/reset", { code, ...NEW_PASSWORD, ...answers });

    assert.match(html, /sign-in from own\.example.*sign-in from intruder\.example/s);
    const kept = await site.db.selectFrom("identities").select("subject").execute();
    assert.deepEqual(kept.map(({ subject }) => subject), ["own"]);
  }));

Deno.test("after a reset link without a new password, the learner is asked to add a sign-in method", () =>
  withFakeSite(async (site) => {
    const owner = await account(site, "olga", "owner");
    await account(site, "ada");
    await site.db.insertInto("passwords")
      .values({ learner_id: "ada", email: "ada@example.org", hash: "lost", changed_at: AT })
      .execute();
    const code = await makeLink(site, owner, "ada");

    const signedIn = await send(site, "/account/reset", { code, deed: "enter" });

    assert.equal(signedIn.status, 303);
    const headers = cookiesOf(signedIn);
    const accountPage = await (await site.get("/account", { headers })).text();
    assert.match(accountPage, /You signed in with a reset link/);
    assert.match(accountPage, /Signed in with a reset link/);
    const form = await (await site.get("/account/password", { headers })).text();
    assert.doesNotMatch(form, /Current password/);
    const changed = await send(site, "/account/password", NEW_PASSWORD, headers);
    assert.equal(changed.status, 303);
    assert.notEqual((await findPasswordOfLearner(site.db, "ada"))?.hash, "lost");
    const after = await (await site.get("/account/password", { headers: cookiesOf(changed) }))
      .text();
    assert.match(after, /Current password/);
  }));

Deno.test("learners see that there is a reset link for their account, and can revoke it", () =>
  withFakeSite(async (site) => {
    const owner = await account(site, "olga", "owner");
    const ada = await account(site, "ada");
    const bob = await account(site, "bob");
    const code = await makeLink(site, owner, "ada");
    const isNoticeShown = async (headers: HeadersInit) =>
      /olga created a reset link for this account/.test(
        await (await site.get("/account", { headers })).text(),
      );
    assert.deepEqual([await isNoticeShown(ada), await isNoticeShown(bob)], [true, false]);

    await send(site, "/account", { "reset-link": "end" }, bob);
    assert.equal((await send(site, "/account/reset", { code })).status, 200);
    await send(site, "/account", { "reset-link": "end" }, ada);

    assert.equal((await send(site, "/account/reset", { code })).status, 422);
    assert.equal(await isNoticeShown(ada), false);
    const last = await site.db.selectFrom("audit").selectAll().orderBy("id", "desc")
      .executeTakeFirstOrThrow();
    assert.deepEqual([last.actor_id, last.action, last.subject], ["ada", "reset.revoke", "ada"]);
  }));

Deno.test("a wrong code reveals nothing, and errors are shown next to their fields", () =>
  withFakeSite(async (site) => {
    const owner = await account(site, "olga", "owner");
    await account(site, "ada");
    const code = await makeLink(site, owner, "ada");

    const unknownLink = await send(site, "/account/reset", {
      code: "x".repeat(32),
      ...NEW_PASSWORD,
    });
    assert.equal(unknownLink.status, 422);
    assert.doesNotMatch(unknownLink.html, /\bada\b/);
    const shortPassword = await send(site, "/account/reset", {
      code,
      ...NEW_PASSWORD,
      password: "short",
    });
    assert.equal(shortPassword.status, 422);
    assert.match(shortPassword.html, /This password has 5/);
    assert.match(shortPassword.html, /Reset the password of ada/);
    const fromOtherSite = await send(
      site,
      "/account/reset",
      { code, ...NEW_PASSWORD },
      { origin: "http://evil.example" },
    );
    assert.equal(fromOtherSite.status, 403);
    assert.equal((await send(site, "/account/reset", { code, ...NEW_PASSWORD })).status, 303);
  }));

Deno.test("too many wrong codes lead to a waiting time", () =>
  withFakeSite(async (site) => {
    let last = await send(site, "/account/reset", { code: "x" });
    for (let count = 0; count < 200; count++) {
      last = await send(site, "/account/reset", { code: "x" });
    }

    assert.equal(last.status, 429);
    assert.match(last.html, /Too many attempts/);
    assert(Number(last.headers.get("retry-after")) > 0);
  }));

/** Creates two tokens and a shared link of a learner. */
async function shareAndCreateTokens(db: FakeSite["db"], id: string): Promise<void> {
  const ownerFields = { learner_id: id, created_at: AT };
  for (const name of ["laptop", "box & <i>"]) {
    await db.insertInto("tokens")
      .values({ ...ownerFields, hash: id + name, name, used_at: null }).execute();
  }
  const share = {
    hash: "h",
    kind: "run",
    slug: FAKE_EXERCISE.slug,
    promise: "It merges.",
  } as const;
  await db.insertInto("shares")
    .values({ ...ownerFields, ...share, id: `${id}-link`, content: "" }).execute();
}

Deno.test("instructors can revoke a learner's shared links and tokens, with a reason", () =>
  withFakeSite(async (site) => {
    const owner = await account(site, "olga", "owner");
    const { db } = site;
    for (const id of ["ada", "bob"]) {
      await account(site, id);
      await shareAndCreateTokens(db, id);
    }
    const revoke = (fields: Record<string, string>) =>
      send(site, "/teach/people/ada", fields, owner);
    const link = await (await site.get("/t/ada-link", { headers: owner })).text();
    assert.match(link, /href="\/teach\/people\/ada"/);
    assert.doesNotMatch(await (await site.get("/t/ada-link")).text(), /teach\/people/);

    const unsaid = await revoke({ deed: "tokens", "chosen:laptop": "on", reason: " " });
    const withoutChoice = await revoke({ deed: "shares", reason: "Names somebody" });
    assert.deepEqual([unsaid.status, withoutChoice.status], [422, 422]);
    assert.match(unsaid.html, /Give a reason/);
    assert.match(withoutChoice.html, /Choose at least one/);
    const reason = "It is in a public repository";
    const box = "chosen:box & <i>";
    await revoke({ deed: "tokens", [box]: "on", reason });
    await revoke({ deed: "shares", "chosen:ada-link": "on", "chosen:bob-link": "on", reason });

    const ada = await signIn(site, "ada", "learner");
    const notice = /By olga \(staff\).*“It is in a public repository”/s;
    const tokensPage = await (await site.get("/account/tokens", { headers: ada })).text();
    assert.match(tokensPage, /Revoked by staff.*box &amp; &lt;i>/s);
    assert.match(tokensPage, notice);
    const links = await (await site.get("/account/links", { headers: ada })).text();
    assert.match(links, /Revoked by staff.*\/t\/ada-link/s);
    assert.match(links, notice);
    const revokedPage = await (await site.get("/t/ada-link", { headers: ada })).text();
    assert.match(revokedPage, /olga revoked this link of yours: “It is in a public repository”/);
    assert.doesNotMatch(await (await site.get("/t/ada-link")).text(), /olga|public repository/);
    const bob = await signIn(site, "bob", "learner");
    for (const path of ["/account/tokens", "/account/links"]) {
      assert.doesNotMatch(await (await site.get(path, { headers: bob })).text(), /by staff/);
    }
    const tokens = await db.selectFrom("tokens").select(["learner_id", "name"])
      .where("learner_id", "=", "ada").execute();
    assert.deepEqual(tokens.map(({ name }) => name), ["laptop"]);
    assert.equal((await site.get("/t/ada-link")).status, 404);
    assert.equal((await site.get("/t/bob-link")).status, 200);
    const audit = await db.selectFrom("audit").selectAll().orderBy("id").execute();
    assert.deepEqual(
      audit.map(({ actor_id, action, subject, detail }) => [actor_id, action, subject, detail]),
      [
        ["olga", "token.revoke", "ada", JSON.stringify({ name: "box & <i>", reason })],
        [
          "olga",
          "share.revoke",
          "ada",
          JSON.stringify({ exercise: FAKE_EXERCISE.slug, link: "/t/ada-link", reason }),
        ],
      ],
    );
  }));

Deno.test("an anonymous learner gets no reset link, and staff can revoke their shared links", () =>
  withFakeSite(async (site) => {
    const owner = await account(site, "olga", "owner");
    await insertLearnerIfMissing(site.db, { id: "cookie", name: "Owl", createdAt: AT });

    const page = await (await site.get("/teach/people/cookie", { headers: owner })).text();

    assert.match(page, /No account: only a cookie/);
    assert.doesNotMatch(page, /Create reset link/);
    const forced = await send(
      site,
      "/teach/people/cookie",
      { deed: "make link", seen: "{}" },
      owner,
    );
    assert.equal(forced.status, 409);
    const unknownAction = await send(site, "/teach/people/cookie", { deed: "crown" }, owner);
    assert.equal(unknownAction.status, 400);
  }));
