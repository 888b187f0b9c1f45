import assert from "node:assert/strict";
import crypto from "node:crypto";
import { mock } from "node:test";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { listMembers } from "@/server/classes/roster/members.ts";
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
    await signUp(course, again);

    assert.equal(await readOwnName(course, cookie), "Ada");
    assert.match(await course.read("/account", cookie), /Autumn.*Spring/s);
    assert.deepEqual(await course.people(), [["Ada", "Ada"]]);
  }));

/** Records all that a stranger with the join code sees and costs, as they try an address. */
async function probeAddress(course: Course, email: string): Promise<unknown[]> {
  const scrypt = mock.method(crypto, "scrypt");
  const seen: unknown[] = [];
  let cookie = "";
  const send = async (path: string, fields: Record<string, string>) => {
    const answer = await course.send(path, fields, cookie);
    cookie = answer.cookie || cookie;
    seen.push([path, answer.status, answer.cookie.replace(/=[^;]*/g, ""), scrypt.mock.callCount()]);
    for (const html of [answer.html, await course.read("/account", cookie)]) readText(html);
  };
  const readText = (html: string) =>
    seen.push(html.replace(/<(script|code|time).*?<\/\1>|<[^>]*>/gs, "").replaceAll(email, ""));
  await send("/account/sign-in", { email, password: "a wrong guess" });
  await send("/account/sign-up", { code: course.code, name: "Mel", email, password: PASSWORD });
  await send("/account/password", { email, current: PASSWORD, password: "another guess" });
  await send("/account", { "roster-email": email });
  await course.extend(1, (await listMembers(course.site.db, course.id)).at(-1)!.id);
  readText(await course.read("/exercises", cookie));
  await send("/progress/delete", { words: "delete everything" });
  const body = JSON.stringify({ purpose: "add", name: "Mel", code: course.code, email });
  const headers = { "content-type": "application/json" };
  seen.push(
    Object.keys(await (await course.site.post("/api/passkeys/options", { body, headers })).json()),
  );
  scrypt.mock.restore();
  return seen;
}

Deno.test("no form shows whether an address has an account, or is on the roster", () =>
  inCourse(async (course) => {
    for (const name of ["ada", "bob", "cy"]) await course.list(name, `${name}@uni.example`);
    await course.join("Ada", ADA);
    await course.claim("Ada's laptop", ADA);
    await course.claim("Dee", "dee@uni.example");

    const unknown = await probeAddress(course, "nobody@uni.example");

    assert.match(unknown.join(), /Waiting for confirmation.*keeps you on its class list/s);
    for (const email of [ADA, "bob@uni.example", "dee@uni.example"]) {
      assert.deepEqual(await probeAddress(course, email), unknown, email);
    }
  }));

Deno.test("without a roster, exports wait until staff choose between two accounts of an address", () =>
  inCourse(async (course) => {
    const [phone, laptop] = [await course.claim("Ada", ADA), await course.claim("A. King", ADA)];
    await course.pass(laptop.id, on(10));
    const download = () => course.read("exports/grades?format=moodle");

    assert.match(await download(), /2 students are waiting/);
    assert.match(
      await course.read("people/claims"),
      /same address.*in 1 exercise.*in 0 exercises/s,
    );
    await course.send("people/claims", { [`claim-${phone.id}`]: "none" });

    assert.match(await download(), /\nA\. King,ada@uni\.example,100\s*$/);
  }));

Deno.test("a newcomer does not take the gradebook's row of a student whom staff have admitted", () =>
  inCourse(async (course) => {
    const old = await course.claim("Old", ADA);
    await course.send(`people/${old.id}`, { action: "remove" });
    await course.pass((await course.join("Ada", ADA)).id, on(10));
    await course.send("/progress/delete", { words: "delete everything" }, old.cookie);
    const download = () => course.read("exports/grades?format=moodle");

    const mel = await course.claim("Mel", ADA);
    assert.match(await download(), /2 students are waiting/);
    await course.send("people/claims", { [`claim-${mel.id}`]: "none" });
    assert.doesNotMatch(await download(), /Mel,ada@/);
    await course.send(`people/${mel.id}`, { action: "remove" });

    assert.match(await download(), /\nAda,ada@uni\.example,100\s*$/);
  }));

Deno.test("a shared address does not hold back the grades of an archived class", () =>
  inCourse(async (course) => {
    await course.claim("Ada", ADA);
    const { cookie } = await course.claim("Mel");
    await course.send("settings", { deed: "archive" });
    const download = () => course.read("exports/grades?format=moodle");
    const before = await download();

    const change = { email: ADA, current: `${PASSWORD}Mel`, password: PASSWORD };
    assert.equal((await course.send("/account/password", change, cookie)).status, 303);

    assert.equal(await download(), before);
  }));

Deno.test("an owner gives a role to one of an address's accounts only by its id", () =>
  inCourse(async (course) => {
    const [ada] = [await course.claim("Ada", ADA), await course.claim("Ada K", ADA)];

    assert.doesNotMatch(await course.read(`/teach/people?q=${ADA}`), /Role of Ada/);
    assert.ok((await course.read("/account", ada.cookie)).includes(`>${ada.id}<`));
    const found = await course.read(`/teach/people?q=${ada.id}`);
    assert.deepEqual(found.match(/Role of [^"]*/g), ["Role of Ada"]);
  }));

Deno.test("a student whose address a classmate took first gets in with it, and signs in again", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.claim("Mel", ADA);

    const { cookie } = await signUp(course, { password: PASSWORD });
    const change = { email: ADA, current: PASSWORD, password: `new ${PASSWORD}` };
    assert.equal((await course.send("/account/password", change, cookie)).status, 303);

    for (const [name, password] of [["Ada", change.password], ["Mel", `${PASSWORD}Mel`]]) {
      const signedIn = await course.send("/account/sign-in", { email: ADA, password }, "");
      assert.equal(await readOwnName(course, signedIn.cookie), name);
    }
  }));

Deno.test("a new password never hides another account", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    const phone = await course.join("Phone", ADA);
    await course.site.db.deleteFrom("passwords").execute();
    await course.claim("Laptop", ADA);
    const save = async (cookie: string, password: string) =>
      (await course.send("/account/password", { email: ADA, password }, cookie)).status;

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

Deno.test("a removed student's new account waits for staff, even without a roster", () =>
  inCourse(async (course) => {
    await course.send(`people/${(await course.claim("Ada", ADA)).id}`, { action: "remove" });

    await course.claim("Ada again", ADA);

    assert.match(await course.read("people/claims"), /this address was removed from the class/);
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
    assert.match(refusal.html, /ask its instructor to readmit you/);
    assert.deepEqual(await course.people(), []);
    assert.match(await course.read("people"), /Removed \(1\).*Readmit Ada King/s);
    assert.match(await course.read("/notifications", ada.cookie), /account was removed from/);
    await course.send("people", { deed: "readmit", learner: ada.id });

    assert.doesNotMatch(await course.read("/notifications", ada.cookie), /was removed/);
    assert.deepEqual(await course.people(), [["Ada King", "Ada"]]);
    assert.deepEqual(await course.grades(), [["Ada", 100, on(12)]]);
    assert.doesNotMatch(await course.read("people"), /Readmit/);
  }));
