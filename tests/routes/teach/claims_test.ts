import assert from "node:assert/strict";
import { listAudit } from "@/server/audit/audit.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { listOpenClaims } from "@/server/classes/roster/open_claims.ts";
import { importRoster } from "@/server/classes/roster/roster.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { agreeToLosses } from "@/tests/support/fill_form.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { ADA, type Course, inCourse, on, SLUG } from "./course.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";

const CLAIMS = "people/claims";

/** Presses "Confirm" on the page of claims, after making some choices. */
async function confirm(course: Course, choices: Record<string, string> = {}, cookie?: string) {
  const fields = readFormFields(await course.read(CLAIMS, cookie), 'name="claim-');
  const chosen = Object.entries(choices).map(([id, value]) => [`claim-${id}`, value]);
  return await course.send(CLAIMS, { ...fields, ...Object.fromEntries(chosen) }, cookie);
}

Deno.test("a typed address gets neither the entry's extension nor its row in the exports", () =>
  inCourse(async (course) => {
    await course.extend(30, await course.list("Ada King", ADA));
    const mel = await course.claim("Ada King", ADA);
    await course.pass(mel.id, on(10));

    assert.deepEqual(await course.people(), [["Ada King", undefined], ["Ada King", "Ada King"]]);
    assert.deepEqual(await course.grades(), [["Ada King", 100, on(10)]]);
    const record = JSON.parse(await course.read("/progress/export", mel.cookie));
    assert.deepEqual([record.tables.extensions, record.tables.roster], [[], []]);
    assert.match(await course.read("/account", mel.cookie), /Waiting for confirmation/);
  }));

Deno.test("the exports wait until every claim is settled", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.pass((await course.claim("Ada", ADA)).id, on(10));
    const formats = ["canvas", "moodle", "table", "csv", "json"].map((each) =>
      `grades?format=${each}`
    );

    for (const file of [...formats, "checkoffs", "programs"]) {
      assert.match(await course.read(`exports/${file}`), /no file yet.*1 student is waiting/, file);
    }
    assert.match(await course.read("exports"), /1 student is waiting.*people\/claims/);
    await confirm(course);

    assert.match(await course.read("exports/grades?format=table"), /Ada King,ada@uni.example,,100/);
  }));

Deno.test("one click confirms all clear matches, and leaves the doubtful ones", () =>
  inCourse(async (course) => {
    const names = ["Müller, Jörg", "Wei Li", "Bo Chen", "Cy Dunn", "Di Ek", "Flo Gray"];
    const entries = names.map((name, index) => ({ name, email: `s${index}@uni.example` }));
    await importRoster(
      course.site.db,
      course.id,
      [...entries, { name: "Hal Ito", email: null }],
      "",
    );
    await course.claim("jorg muller", "S0@uni.example");
    await course.claim("Wei", "s1@uni.example");
    await course.claim("Hal Ito");
    await course.claim("Mel Stone", "s2@uni.example");
    await course.claim("Cy Dunn");
    await course.claim("Flo Gray", "s4@uni.example");
    await course.claim("dragon");
    assert.match(
      await course.read(`/teach/cohorts/${course.id}`),
      /7 students are waiting for confirmation/,
    );

    assert.equal((await confirm(course)).status, 303);

    const confirmed = (await course.people()).filter(([name, own]) => own && name !== own);
    assert.deepEqual(confirmed, [["Müller, Jörg", "jorg muller"], ["Wei Li", "Wei"]]);
    const waiting = (await listOpenClaims(course.site.db, course.id))
      .map(({ member, entries }) => [member.name, ...entries.map(({ name }) => name)]);
    assert.deepEqual(waiting, [
      ["Cy Dunn", "Cy Dunn"],
      ["dragon"],
      ["Flo Gray", "Di Ek", "Flo Gray"],
      ["Mel Stone", "Bo Chen"],
    ]);
    assert.match(
      await course.read(CLAIMS),
      /The address belongs to Di Ek\. The name matches Flo Gray\./,
    );
    const log = await listAudit(course.site.db, { action: "claim.confirm", limit: 10 });
    assert.deepEqual(log.map(({ detail }) => detail.proof), ["staff", "staff", "staff"]);
  }));

Deno.test("two claims on one entry stand side by side, and only one can get it", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    await course.extend(2, entryId);
    const [mel, ada] = [await course.claim("Ada", ADA), await course.claim("King", ADA)];
    const [group] = (await course.read(CLAIMS)).match(/<fieldset.*?<\/fieldset>/s)!;
    assert.match(group, /Ada King, ada@uni.example.*Who is “Ada”.*Who is “King”/s);

    await confirm(course);
    const refusal = await confirm(course, { [mel.id]: entryId, [ada.id]: entryId });
    assert.match(refusal.html, /You chose two accounts for Ada King/);
    assert.equal((await course.people()).length, 3);
    await confirm(course, { [mel.id]: "none", [ada.id]: entryId });

    assert.deepEqual(await course.grades(), [["Ada", 0, on(10)], ["King", 0, on(12)]]);
    assert.match(await course.read(CLAIMS), /No student is waiting/);
  }));

Deno.test("the real student still gets her entry after staff confirmed somebody else", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    const [mel, ada] = [await course.join("Mel", ADA), await course.claim("Ada", ADA)];
    const { cookie } = await createVisitorHeaders(course.site, "assistant");
    await storeAssistant(course.site.db, course.id, "assistant");
    assert.match(await course.read(CLAIMS), /Mel<.*This account has the entry.*Who is “Ada”/s);

    assert.equal((await confirm(course, { [ada.id]: entryId })).status, 409);
    const replacement = { [ada.id]: `${entryId} ${mel.id}` };
    assert.equal((await confirm(course, replacement, cookie)).status, 403);
    await confirm(course, replacement);

    assert.deepEqual(await course.people(), [["Ada King", "Ada"], ["Mel", "Mel"]]);
    assert.deepEqual(await listOpenClaims(course.site.db, course.id), []);
  }));

Deno.test("an assistant confirms, and is asked before that lowers a score", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    const first = await course.join("Ada", ADA);
    const grade = { state: "failed", score: 0, reason: "Copied", actorId: "eve" } as const;
    await setManualGrade(
      course.site.db,
      { cohortId: course.id, learnerId: first.id, slug: SLUG },
      grade,
    );
    await course.send("/progress/delete", { words: "delete everything" }, first.cookie);
    await course.pass((await course.claim("Ada King", ADA)).id, on(10));
    const { cookie } = await createVisitorHeaders(course.site, "assistant");
    await storeAssistant(course.site.db, course.id, "assistant");

    const { html } = await confirm(course, {}, cookie);
    assert.match(html, /0 instead of 100/);
    await course.send(CLAIMS, agreeToLosses(html), cookie);

    assert.deepEqual(await course.grades(), [["Ada King", 0, on(10)]]);
  }));

Deno.test("a rejected claim stays settled until the roster gets another entry", () =>
  inCourse(async (course) => {
    using clock = stopClock(Date.now());
    await course.list("Ada King", ADA);
    const bob = await course.claim("Bob Ray", ADA);
    await confirm(course, { [bob.id]: "none" });
    await course.list("Ada King", ADA);
    assert.deepEqual(await listOpenClaims(course.site.db, course.id), []);
    assert.doesNotMatch(await course.read("/account", bob.cookie), /Waiting for/);

    clock.nowMs += 1_000;
    await course.list("Bob Ray", null);
    await confirm(course);

    assert.deepEqual(await course.people(), [["Ada King", undefined], ["Bob Ray", "Bob Ray"]]);
  }));

Deno.test("a member with a private address names the roster's, and sees no classmate's name", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.list("Bob Ray", "bob@uni.example");
    const { cookie } = await course.claim("Ada");
    assert.doesNotMatch(await course.read("/account", cookie), /Bob Ray|Ada King/);

    await course.send("/account", { "roster-email": "ADA@uni.example" }, cookie);

    assert.equal((await course.people()).length, 3);
    await confirm(course);
    assert.deepEqual(await course.people(), [["Ada King", "Ada"], ["Bob Ray", undefined]]);
  }));

Deno.test("a first account keeps waiting after a second one has got the last entry", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    const first = await course.claim("Addy");
    await course.pass(first.id, on(10));
    await signOn(course, "Ada", ADA);
    await joinCohort(course.site.db, course.code, "Ada");

    assert.match(await course.read("exports/grades?format=table"), /1 student is waiting/);
    await course.list("Bob Ray", "bob@uni.example");
    await course.claim("Mel", ADA);
    const page = await course.read(CLAIMS);
    assert.match(page, /used the personal link or single sign-on/);
    assert.match(page, new RegExp(`name="claim-${first.id}".*?value="${entryId} Ada"`, "s"));
  }));

Deno.test("a new account with a removed student's address is no clear match", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.send(`people/${(await course.claim("Ada", ADA)).id}`, { action: "remove" });
    await course.claim("Ada King", ADA);

    await confirm(course);

    assert.match(await course.read(CLAIMS), /An account with this address was removed/);
  }));

Deno.test("in a class without a roster, members wait for nothing", () =>
  inCourse(async (course) => {
    const { cookie } = await course.claim("Ada");

    assert.deepEqual(await listOpenClaims(course.site.db, course.id), []);
    assert.doesNotMatch(await course.read("/account", cookie), /Waiting for/);
  }));

/** Signs in with single sign-on, which may vouch for an address. */
async function signOn({ site }: Course, name: string, verifiedEmail?: string): Promise<void> {
  const guest = { id: name, name, role: "learner", hasAccount: false } as const;
  const identity = { issuer: "https://id.example", subject: name, name, verifiedEmail };
  await site.services.accounts.signInWithProvider(guest, identity);
}

Deno.test("single sign-on gives the entry with its address: at joining, importing or signing in", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    await course.list("Cy Dunn", "cy@uni.example");
    await course.claim("Mel", ADA);
    const addresses = { Ada: "ADA@uni.example", Bob: "bob@uni.example", Cy: undefined };
    for (const [name, address] of Object.entries(addresses)) {
      await signOn(course, name, address);
      await joinCohort(course.site.db, course.code, name, "cy@uni.example");
    }
    const listMatched = async () =>
      (await course.people()).flatMap(([name, own]) => own && own !== name ? own : []);
    assert.deepEqual(await listMatched(), ["Ada"]);

    await course.list("Bob Ray", "Bob@uni.example");
    assert.deepEqual(await listMatched(), ["Ada", "Bob"]);
    await signOn(course, "Cy", "cy@uni.example");
    assert.deepEqual(await listMatched(), ["Ada", "Bob", "Cy"]);
  }));
