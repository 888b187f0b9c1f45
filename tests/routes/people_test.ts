/** Only owners can change roles, and there is always an owner. */
import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { insertLearnerIfMissing, promoteToAccount } from "@/server/learners/learners.ts";
import type { Role } from "@/server/roles.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

const AT = "2026-11-25T00:00:00.000Z";

async function account({ db, sessions }: FakeSite, id: string, role: Role, hasPassword = true) {
  await insertLearnerIfMissing(db, { id, name: id, createdAt: AT });
  await promoteToAccount(db, id, { since: AT, role });
  if (hasPassword) {
    const row = { learner_id: id, email: `${id}@example.org`, hash: "", changed_at: AT };
    await db.insertInto("passwords").values(row).execute();
  }
  const who = { learnerId: id, role, means: "password" } as const;
  const cookie = await sessions.signIn(new Request("http://localhost:8000/"), who);
  return { cookie: cookie.split(";")[0] };
}

async function changeRole(site: FakeSite, headers: HeadersInit, id: string, role: string) {
  const body = await fillForm(site.get, "/teach/people", { id, role }, headers);
  const response = await site.post("/teach/people", { headers, body });
  return { status: response.status, text: await response.text() };
}

async function roleOf({ db }: FakeSite, id: string): Promise<string> {
  const { role } = await db.selectFrom("learners").where("id", "=", id).select("role")
    .executeTakeFirstOrThrow();
  return role;
}

Deno.test("an owner can change a role, which is logged and ends the person's sessions", () =>
  withFakeSite(async (site) => {
    const owner = await account(site, "olga", "owner");
    const ada = await account(site, "ada", "learner");

    const { status } = await changeRole(site, owner, "ada", "assistant");

    assert.equal(status, 303);
    assert.equal(await roleOf(site, "ada"), "assistant");
    assert.equal((await site.get("/account", { headers: ada })).status, 303);
    const audit = await site.db.selectFrom("audit").selectAll().execute();
    assert.deepEqual(
      audit.map(({ actor_id, action, subject, detail }) => [actor_id, action, subject, detail]),
      [["olga", "role.change", "ada", '{"from":"learner","to":"assistant"}']],
    );
  }));

Deno.test("only owners can change roles", () =>
  withFakeSite(async (site) => {
    for (const role of ["learner", "assistant", "instructor"] as const) {
      const headers = await account(site, role, role);
      assert.equal((await changeRole(site, headers, role, "owner")).status, 403);
      assert.equal(await roleOf(site, role), role);
    }
  }));

Deno.test("the last owner cannot lose the role, and learners without a sign-in method cannot get one", () =>
  withFakeSite(async (site) => {
    const owner = await account(site, "olga", "owner");
    await account(site, "code", "learner", false);

    const last = await changeRole(site, owner, "olga", "learner");
    const rejected = await changeRole(site, owner, "code", "instructor");

    assert.equal(last.status, 422);
    assert.match(last.text, /There must be at least one owner/);
    assert.equal(rejected.status, 422);
    assert.match(rejected.text, /no way to sign in again/);
    assert.equal((await changeRole(site, owner, "code", "king")).status, 400);
    assert.deepEqual(
      [await roleOf(site, "olga"), await roleOf(site, "code")],
      ["owner", "learner"],
    );
  }));

Deno.test("the token makes the first owner, who can search people by name", () =>
  withFakeSite(async (site) => {
    const token = await createInstructorToken(site.dataDir);
    const signedIn = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const headers = { cookie: signedIn.headers.get("set-cookie")!.split(";")[0] };
    await account(site, "ada", "learner");
    await account(site, "bob", "learner");

    const fullList = await (await site.get("/teach/people", { headers })).text();
    const filteredList = await (await site.get("/teach/people?q=ADA%40", { headers })).text();

    assert.match(fullList, /Role of bob/);
    assert.match(filteredList, /Role of ada/);
    assert.doesNotMatch(filteredList, /Role of bob/);
  }));

Deno.test("/teach/open asks visitors to sign in, and tells learners that an owner gives roles", () =>
  withFakeSite(async (site) => {
    const ada = await account(site, "ada", "learner");

    assert.match(await (await site.get("/teach/open")).text(), /Sign in with your account/);
    const teachPage = await (await site.get("/teach/open", { headers: ada })).text();
    assert.match(
      teachPage,
      /You are signed in as ada\. To teach here, ask an owner/,
    );
    assert.doesNotMatch(teachPage, /Sign in with your account/);
  }));
