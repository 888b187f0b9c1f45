import assert from "node:assert/strict";
import { ACCOUNTS_PER_ADDRESS_MAX } from "@/server/accounts/check_new_account.ts";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { ADA, type Course, inCourse, on, PASSWORD, SETTINGS } from "./course.ts";

function signUp(course: Course, fields: Record<string, string>) {
  return course.send(
    "/account/sign-up",
    { code: course.code, name: "Ada", email: ADA, ...fields },
    "",
  );
}

async function readOwnName(course: Course, cookie: string): Promise<string | undefined> {
  return (await course.read("/account", cookie)).match(/<h1[^>]*><bdi[^>]*>([^<]*)/)?.[1];
}

async function createSecondCode({ site: { db } }: Course): Promise<string> {
  const id = await createCohort(db, { ...SETTINGS, name: "Spring" }, { actorId: "eve", slugs: [] });
  return (await findCohort(db, id))!.join_code;
}

Deno.test("joining needs an address and a password", () =>
  inCourse(async (course) => {
    assert.match((await signUp(course, { password: "" })).html, /Use at least 10 characters/);
    assert.match((await signUp(course, { email: "", password: PASSWORD })).html, /valid e-mail/);

    assert.deepEqual(await course.people(), []);
  }));

Deno.test("filling in the form again on a second device signs in, also to join another class", () =>
  inCourse(async (course) => {
    await course.join("Ada", ADA);
    const again = { name: "A.", email: " ADA@uni.example", password: `${PASSWORD}Ada` };

    const { cookie } = await signUp(course, { ...again, code: await createSecondCode(course) });
    await signUp(course, { ...again, disown: "on" });

    assert.equal(await readOwnName(course, cookie), "Ada");
    assert.match(await course.read("/account", cookie), /Autumn.*Spring/s);
    assert.deepEqual(await course.people(), [["Ada", "Ada"]]);
  }));

Deno.test("a known address leads to signing in, even if its account has no password", () =>
  inCourse(async (course) => {
    await course.join("Ada", ADA);
    const withPassword = await signUp(course, { password: PASSWORD });
    await course.site.db.deleteFrom("passwords").execute();
    const without = await signUp(course, { password: PASSWORD });
    const body = JSON.stringify({ purpose: "add", name: "Ada", code: course.code, email: ADA });
    const headers = { "content-type": "application/json" };
    const passkey = await course.site.post("/api/passkeys/options", { body, headers });

    for (const html of [withPassword.html, without.html, await passkey.text()]) {
      assert.match(html, /already has an account\. Sign in/);
    }
    assert.ok(without.html.includes(`sign-in?from=%2Faccount%3Fcode%3D${course.code}`));
    assert.equal((await course.people()).length, 1);
  }));

Deno.test("a student whose address a classmate took first gets in with it, and signs in again", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.claim("Mel", ADA);
    assert.match((await signUp(course, { password: PASSWORD })).html, /That account is not mine/);

    const { cookie } = await signUp(course, { password: PASSWORD, disown: "on" });
    const change = { email: ADA, current: PASSWORD, password: `new ${PASSWORD}` };
    assert.equal((await course.send("/account/password", change, cookie)).status, 303);

    for (const [name, password] of [["Ada", change.password], ["Mel", `${PASSWORD}Mel`]]) {
      const signedIn = await course.send("/account/sign-in", { email: ADA, password }, "");
      assert.equal(await readOwnName(course, signedIn.cookie), name);
    }
  }));

Deno.test("only a few accounts share an address, and only a class's, but its link always works", () =>
  inCourse(async (course) => {
    const disown = (code: string) => signUp(course, { code, password: PASSWORD, disown: "on" });
    await course.claim("Mel 1", ADA);
    assert.match((await disown(await createSecondCode(course))).html, /with another address/);
    for (let count = 2; count <= ACCOUNTS_PER_ADDRESS_MAX; count++) {
      await course.claim(`Mel ${count}`, ADA);
    }
    await course.list("Ada King", ADA);

    assert.match((await disown(course.code)).html, /sign up with another address/);
    const [, personalCode] = (await course.read("people/links")).match(/code=([\w-]+)/)!;
    assert.equal((await disown(personalCode)).status, 303);
  }));

Deno.test("a new password never takes a classmate's address, or hides another account", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    const [phone, bob] = [await course.join("Phone", ADA), await course.join("Bob")];
    await course.site.db.deleteFrom("passwords").execute();
    await course.claim("Laptop", ADA);
    const save = async (cookie: string, password: string) =>
      (await course.send("/account/password", { email: ADA, password }, cookie)).status;

    assert.equal(await save(bob.cookie, PASSWORD), 422);
    assert.equal(await save(phone.cookie, `${PASSWORD}Laptop`), 422);
    assert.equal(await save(phone.cookie, PASSWORD), 303);
  }));

Deno.test("an account with only a join code keeps working, and is asked for a password", () =>
  inCourse(async (course) => {
    const { id, cookie } = await course.join("Ada", ADA);
    await course.site.db.deleteFrom("passwords").execute();
    await course.pass(id, on(10));
    const code = await createSecondCode(course);

    assert.match(await course.read("/exercises", cookie), /only use this account in this browser/);
    assert.match((await course.send("/account", { code }, cookie)).html, /first choose a password/);
    const saved = await course.send(
      "/account/password",
      { email: ADA, password: PASSWORD },
      cookie,
    );

    assert.doesNotMatch(await course.read("/exercises", saved.cookie), /only use this account/);
    assert.equal((await course.send("/account", { code }, saved.cookie)).status, 303);
    assert.deepEqual(await course.grades(), [["Ada", 100, on(10)]]);
  }));

Deno.test("a removed student returns only when readmitted, with entry, extension and work", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    const ada = await course.join("Ada", ADA);
    await course.extend(2, ada.id);
    await course.pass(ada.id, on(12));
    await course.send(`people/${entryId}`, { action: "remove" });

    const refusal = await course.send("/account", { code: course.code }, ada.cookie);
    await signUp(course, { password: `${PASSWORD}Ada` });
    await course.site.db.deleteFrom("passwords").execute();
    await signUp(course, { password: PASSWORD, disown: "on" });
    assert.match(refusal.html, /ask its instructor to readmit you/);
    assert.deepEqual(await course.people(), []);
    assert.match(await course.read("people"), /Removed \(1\).*Readmit Ada King/s);
    await course.send("people", { deed: "readmit", learner: ada.id });

    assert.deepEqual(await course.people(), [["Ada King", "Ada"]]);
    assert.deepEqual(await course.grades(), [["Ada", 100, on(12)]]);
    assert.doesNotMatch(await course.read("people"), /Readmit/);
  }));
