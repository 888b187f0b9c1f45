import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { listExtensions } from "@/server/classes/due_times/learner_due_time.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { listActiveManualGrades, setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { insertIdentity } from "@/server/accounts/credentials.ts";
import { findMailAddress } from "@/server/notifications/mail_queue.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { agreeToLosses, fillForm } from "@/tests/support/fill_form.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { assertSubmissionsOpen } from "@/server/classes/cohort_rules.ts";
import { toTimeFields } from "@/tests/support/to_time_fields.ts";

const SLUG = FAKE_EXERCISE.slug;
const ADA = "ada@uni.example";
const PASSWORD = "correct horse battery";
const SETTINGS = {
  name: "Autumn",
  timeZone: "UTC",
  lateRule: "percent",
  latePercent: 10,
  hiddenNames: "all",
  solutionsOpen: "due",
} as const;
const EXTEND = { action: "extend", deed: "save", reason: "Ill" };
const COPIED = { state: "failed", score: 0, reason: "Copied", actorId: "eve" } as const;

/** Returns noon of a day in January 2020. The exercise is due on the tenth. */
const on = (day: number) => `2020-01-${day}T12:00:00.000Z`;

function readCookies(response: Response): string {
  return response.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
}

/** A cohort, with what its instructor and its learners can do. */
class Course {
  constructor(
    readonly site: FakeSite,
    readonly id: string,
    readonly code: string,
    readonly cookie: string,
  ) {}

  async read(path: string, cookie = this.cookie): Promise<string> {
    return await (await this.site.get(this.#resolve(path), { headers: { cookie } })).text();
  }

  async send(path: string, fields: Record<string, string>, cookie = this.cookie) {
    const [url, headers] = [this.#resolve(path), { cookie }];
    const body = await fillForm(this.site.get, url, fields, headers);
    const response = await this.site.post(url, { headers, body });
    return { status: response.status, html: await response.text(), cookie: readCookies(response) };
  }

  #resolve(path: string): string {
    return path.startsWith("/") ? path : `/teach/cohorts/${this.id}/${path}`;
  }

  async join(name: string, email = "", password = "") {
    const fields = { code: this.code, name, email, password };
    const { cookie } = await this.send("/account/sign-up", fields, "");
    const { id } = await this.site.db.selectFrom("learners").where("name", "=", name).select("id")
      .executeTakeFirstOrThrow();
    return { id, cookie };
  }

  /** Imports a person, and returns the id of their entry. */
  async list(name: string, email: string | null): Promise<string> {
    await importRoster(this.site.db, this.id, [{ name, email }], "eve");
    return (await listRoster(this.site.db, this.id)).find((entry) => entry.name === name)!.id;
  }

  async extend(days: number, ...ids: string[]): Promise<void> {
    const people = Object.fromEntries(ids.map((id) => [`learner-${id}`, "on"]));
    const { status } = await this.send("people/actions", { ...people, ...EXTEND, days: `${days}` });
    assert.equal(status, 303);
  }

  async pass(learnerId: string, created_at: string): Promise<void> {
    const { db } = this.site;
    const id = `${created_at} ${learnerId}`;
    const submission = { id, learner_id: learnerId, slug: SLUG, source: "", created_at };
    await db.insertInto("submissions").values({ ...submission, state: "done", turn: 0, deaths: 0 })
      .execute();
    await db.insertInto("verdicts")
      .values({ submission_id: id, verdict: "passed", score: 100, json: "{}", created_at })
      .execute();
    await refreshStandings(db, { learnerId });
  }

  /** Returns each member's own name, score and due time. */
  async grades() {
    return (await listGrades(this.site.db, this.id))
      .map(({ learnerName, score, dueAt }) => [learnerName, score, dueAt]);
  }

  /** Returns each person's name on the roster, and that of their account. */
  async people() {
    return (await listPeople(this.site.db, this.id))
      .map(({ name, member }) => [name, member?.name]);
  }
}

async function inCourse(body: (course: Course) => Promise<void>): Promise<void> {
  await withFakeSite(async (site) => {
    const token = await createInstructorToken(site.dataDir);
    const signedIn = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const id = await createCohort(site.db, SETTINGS, { actorId: "eve", slugs: [] });
    const exercise = { cohort_id: id, slug: SLUG, opens_at: null, due_at: on(10) };
    await setCohortExercise(site.db, exercise, "eve");
    const { join_code } = (await findCohort(site.db, id))!;
    await body(new Course(site, id, join_code, readCookies(signedIn)));
  });
}

Deno.test("the address given at joining gets e-mail, and a later import matches by it", () =>
  inCourse(async (course) => {
    const { id } = await course.join("dragon", "Ada@Uni.example");
    assert.equal(await findMailAddress(course.site.db, id), ADA);

    await course.list("Ada King", ADA);

    assert.deepEqual(await course.people(), [["Ada King", "dragon"]]);
    const details = await course.read("exports/grades?format=csv");
    assert.match(details, /,dragon,.*,Ada King,ada@uni\.example,,,,\r\n/);
  }));

Deno.test("a refused sign-up stores nothing", () =>
  inCourse(async (course) => {
    await course.join("Ada", ADA, PASSWORD);
    for (const email of [ADA, "comma@uni,example", "<bob@uni.example>"]) {
      const fields = { code: course.code, name: "Bob", email, password: PASSWORD };
      assert.match((await course.send("/account/sign-up", fields, "")).html, /role="alert"/);
    }
    const bobs = course.site.db.selectFrom("learners").where("name", "=", "Bob").select("id");
    assert.deepEqual(await bobs.execute(), []);
  }));

Deno.test("a learner who joins again sees a warning, and a merge moves all their work", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    const first = await course.join("Ada", ADA);
    await course.pass(first.id, on(13));
    const second = await course.join("Ada again", ADA);
    await course.extend(2, first.id, second.id);
    await course.extend(1, second.id);
    assert.match(await course.read("/account", second.cookie), /this is a second account/);
    assert.doesNotMatch(await course.read("/account", first.cookie), /second account/);
    assert.match(
      await course.read("people"),
      /Ada King<\/bdi>, who joined again as <bdi[^>]*>Ada again/,
    );

    await course.send("people", { deed: "merge", [`second-${second.id}`]: second.id });

    assert.deepEqual(await course.people(), [["Ada King", "Ada again"]]);
    assert.deepEqual(await course.grades(), [["Ada again", 100, on(13)]]);
    assert.doesNotMatch(await course.read("/account", second.cookie), /second account/);
  }));

Deno.test("a merge keeps the account with a password, and asks before a grade lowers a score", () =>
  inCourse(async (course) => {
    const first = await course.join("Ada", ADA, PASSWORD);
    const second = await course.join("Ada again");
    await course.pass(second.id, on(10));
    const key = { cohortId: course.id, learnerId: first.id, slug: SLUG };
    const grade = { state: "failed", score: 30, reason: "On paper", actorId: "eve" } as const;
    await setManualGrade(course.site.db, key, grade);

    const path = `people/${second.id}`;
    const { html } = await course.send(path, { action: "merge", other: first.id });
    assert.match(html, /30 instead of 100/);
    assert.equal((await course.people()).length, 2);
    await course.send(path, agreeToLosses(html));

    assert.deepEqual(await course.grades(), [["Ada", 30, on(10)]]);
  }));

Deno.test("the list of duplicates merges nobody whose score would fall", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    const [first, second] = [await course.join("Ada", ADA), await course.join("Ada again", ADA)];
    await course.pass(second.id, on(10));
    const key = { cohortId: course.id, learnerId: first.id, slug: SLUG };
    await setManualGrade(course.site.db, key, COPIED);

    const { html } = await course.send("people", {
      deed: "merge",
      [`second-${second.id}`]: second.id,
    });

    assert.match(html, /Ada King was not merged, since that would lower a score/);
    assert.deepEqual(await course.grades(), [["Ada", 0, on(10)], ["Ada again", 100, on(10)]]);
  }));

Deno.test("work from before the opening time does not count through a second account", () =>
  inCourse(async (course) => {
    using clock = stopClock(Date.now());
    await course.send("exercises", toTimeFields(SLUG, { opens: "2999-01-01T12:00" }));
    const first = await course.join("Ada");
    await course.pass(first.id, new Date(clock.nowMs += 1_000).toISOString());
    clock.nowMs += 1_000;
    const second = await course.join("Ada again");

    await course.send(`people/${first.id}`, { action: "merge", other: second.id });
    assert.deepEqual(await course.grades(), [["Ada again", 0, null]]);

    await course.send("exercises", toTimeFields(SLUG, {}));
    assert.deepEqual(await course.grades(), [["Ada again", 100, null]]);
  }));

Deno.test("a merge is refused with the reason if neither account can be dissolved", () =>
  inCourse(async (course) => {
    const [ada, bob] = [await course.join("Ada", ADA, PASSWORD), await course.join("Bob")];
    const { db } = course.site;
    const other = await createCohort(db, SETTINGS, { actorId: "eve", slugs: [] });
    await course.send("/account", { code: (await findCohort(db, other))!.join_code }, bob.cookie);

    const refusal = await course.send(`people/${ada.id}`, { action: "merge", other: bob.id });

    assert.equal(refusal.status, 422);
    assert.match(refusal.html, /Ada has a password, and Bob is also in another class/);
    assert.equal((await course.people()).length, 2);
  }));

Deno.test("separating asks before it lowers a score, and the entry takes its extensions along", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    await course.extend(2, entryId);
    const bob = await course.join("Bob", ADA, PASSWORD);
    await course.extend(1, bob.id);
    await course.pass(bob.id, on(13));

    const question = await course.send(`people/${entryId}`, { action: "separate" });
    assert.match(question.html, /70 instead of 100/);
    assert.deepEqual(await course.people(), [["Ada King", "Bob"]]);
    await course.send(`people/${entryId}`, agreeToLosses(question.html));

    await course.list("Ada King", ADA);
    await course.send("/account", { "roster-email": ADA }, bob.cookie);
    assert.deepEqual(await course.people(), [["Ada King", undefined], ["Bob", "Bob"]]);
    await course.join("Ada", ADA);
    assert.deepEqual(await course.grades(), [["Ada", 0, on(13)], ["Bob", 70, on(10)]]);
    assert.doesNotMatch(await course.read("people"), /listed twice/);
  }));

Deno.test("an extension for both an entry and an account counts once, and both keep it", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    const bob = await course.join("Bob");
    const merge = () => course.send(`people/${entryId}`, { action: "merge", other: bob.id });
    await course.extend(2, entryId, bob.id);

    await merge();
    assert.deepEqual(await course.grades(), [["Bob", 0, on(12)]]);
    await course.send(`people/${entryId}`, { action: "separate" });
    assert.deepEqual(await course.grades(), [["Bob", 0, on(12)]]);
    assert.equal((await course.read("extensions")).match(/2 more days/g)?.length, 2);

    await merge();
    const [{ id }] = await listExtensions(course.site.db, { learnerId: bob.id });
    await course.send("extensions", { remove: id });
    await course.list("Ada King", ADA);
    assert.deepEqual(await course.grades(), [["Bob", 0, on(10)]]);
  }));

Deno.test("a removed learner who returns has their extension again", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    const ada = await course.join("Ada", ADA);
    await course.extend(2, ada.id);
    await course.pass(ada.id, on(12));

    await course.send(`people/${entryId}`, { action: "remove" });
    assert.deepEqual(await course.people(), []);
    await course.send("/account", { code: course.code }, ada.cookie);

    assert.deepEqual(await course.grades(), [["Ada", 100, on(12)]]);
  }));

Deno.test("a gradebook has no 0 for a person who has not joined and still has time", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    await course.list("Bob", null);
    const fields = { ...EXTEND, slug: SLUG, due: "2999-01-01T12:00" };
    await course.send("people/actions", { [`learner-${entryId}`]: "on", ...fields });

    const table = await course.read("exports/grades?format=table&missing=0");

    assert.deepEqual(table.trim().split("\r\n").slice(1), [`Ada King,${ADA},,`, "Bob,,,0"]);
  }));

Deno.test("staff do not join by code, and members who become staff leave all lists", () =>
  inCourse(async (course) => {
    assert.match((await course.send("/account", { code: course.code })).html, /View as student/);
    await course.list("Ada King", ADA);
    const ada = await course.join("Ada", ADA);
    await course.pass(ada.id, on(10));

    await storeAssistant(course.site.db, course.id, ada.id);

    assert.deepEqual([await course.people(), await course.grades()], [[], []]);
    assert.doesNotMatch(await course.read("people"), /Ada King/);
    assert.equal((await findCohort(course.site.db, course.id))!.members, 0);
  }));

Deno.test("a learner from a learning platform is not told that they cannot sign in again", () =>
  inCourse(async (course) => {
    const { id, cookie } = await course.join("Ada");
    assert.match(await course.read("/account", cookie), /cannot sign in again/);

    const identity = { issuer: "https://moodle.example", subject: "7", created_at: on(10) };
    await insertIdentity(course.site.db, { ...identity, learner_id: id });

    assert.doesNotMatch(await course.read("/account", cookie), /cannot sign in again/);
  }));

Deno.test("a learner who repeats the course sees when the exercise opens", () =>
  inCourse(async (course) => {
    const { db } = course.site;
    await db.updateTable("cohorts").set({ late_rule: "refuse" }).execute();
    const ada = await course.join("Ada");
    const id = await createCohort(db, { ...SETTINGS, name: "Again" }, {
      actorId: "eve",
      slugs: [],
    });
    const times = { opens_at: "2999-01-01T12:00:00.000Z", due_at: null };
    await setCohortExercise(db, { cohort_id: id, slug: SLUG, ...times }, "eve");
    await course.send("/account", { code: (await findCohort(db, id))!.join_code }, ada.cookie);

    const submitting = assertSubmissionsOpen(db, { learnerId: ada.id, slug: SLUG });

    await assert.rejects(submitting, /In Again this exercise opens/);
  }));

Deno.test("an entry keeps its extension if the account that took it is deleted", () =>
  inCourse(async (course) => {
    await course.extend(2, await course.list("Ada King", ADA));
    const bob = await course.join("Bob", ADA);

    await course.send("/progress/delete", { words: "delete everything" }, bob.cookie);
    await course.join("Ada", ADA);

    assert.deepEqual(await course.grades(), [["Ada", 0, on(12)]]);
  }));

Deno.test("a removed learner is shown no grade by hand", () =>
  inCourse(async (course) => {
    const { db } = course.site;
    const { id } = await course.join("Ada");
    const grade = { state: "passed", score: 70, reason: "Oral exam", actorId: "eve" } as const;
    await setManualGrade(db, { cohortId: course.id, learnerId: id, slug: SLUG }, grade);
    assert.equal((await listActiveManualGrades(db, id)).length, 1);

    await course.send(`people/${id}`, { action: "remove" });

    assert.deepEqual(await listActiveManualGrades(db, id), []);
  }));

Deno.test("the exports warn of two rows with one address", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    const second = await course.list("Ada Lovelace", null);
    assert.doesNotMatch(await course.read("exports"), /listed twice/);

    await course.site.db.updateTable("roster").set({ email: ADA.toUpperCase() })
      .where("id", "=", second).execute();

    assert.match(await course.read("exports"), /listed twice: <bdi[^>]*>Ada King; Ada Lovelace</);
  }));

/** Lets a learner join, pass, get 0 by hand, and delete their data. Returns the page that asked. */
async function deleteAfterGrade(course: Course, name: string): Promise<string> {
  const { id, cookie } = await course.join(name, ADA);
  await course.pass(id, on(10));
  await setManualGrade(course.site.db, { cohortId: course.id, learnerId: id, slug: SLUG }, COPIED);
  const question = await course.read("/progress/delete", cookie);
  await course.send("/progress/delete", { words: "delete everything" }, cookie);
  return question.replace(/<[^>]*>/g, "");
}

Deno.test("a grade by hand outlasts a deletion, and leaves a wrong account with its entry", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);

    const question = await deleteAfterGrade(course, "Ada");

    assert.match(question, /Autumn keeps you on its class list as Ada King, ada@uni\.example/);
    assert.match(question, /count again if you return: 0 of 100 in “Vector clocks”/);
    assert.match(await course.read("people"), /Vector clocks: failed, 0 of 100.*deleted their/s);
    assert.match(await course.read("exports/grades?format=table"), /Ada King,[^,]*,,0\r\n/);

    await course.pass((await course.join("Bob", ADA)).id, on(10));
    assert.deepEqual(await course.grades(), [["Bob", 0, on(10)]]);
    assert.doesNotMatch(await course.read("people"), /deleted their/);

    await course.send(`people/${entryId}`, { action: "separate" });
    assert.deepEqual(await course.grades(), [["Bob", 100, on(10)], ["Ada King", 0, on(10)]]);
  }));

Deno.test("a member without an entry gets one for a grade by hand, which staff can withdraw", () =>
  inCourse(async (course) => {
    const bob = await course.join("Bob", "bob@uni.example");
    assert.doesNotMatch(await course.read("/progress/delete", bob.cookie), /class list/);
    await course.send("/progress/delete", { words: "delete everything" }, bob.cookie);
    await deleteAfterGrade(course, "Ada");
    assert.deepEqual(await course.people(), [["Ada", undefined]]);

    const [, grade] = (await course.read("people")).match(/name="grade" value="([^"]+)"/)!;
    assert.equal((await course.send("people", { deed: "withdraw", grade })).status, 303);
    assert.equal((await course.send("people", { deed: "withdraw", grade })).status, 409);

    await course.pass((await course.join("Ada", ADA)).id, on(10));
    assert.deepEqual(await course.grades(), [["Ada", 100, on(10)]]);
  }));

Deno.test("a removed member's grade by hand counts for the next account with their entry", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    const { id } = await course.join("Ada", ADA);
    await setManualGrade(
      course.site.db,
      { cohortId: course.id, learnerId: id, slug: SLUG },
      COPIED,
    );
    await course.send("people", { deed: "remove", learner: id });

    await course.pass((await course.join("Ada again", ADA)).id, on(10));

    assert.deepEqual(await course.grades(), [["Ada again", 0, on(10)]]);
  }));

Deno.test("the audit log names nobody who has deleted their data", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Mira Holm", "mira@uni.example");
    await course.extend(1, entryId);
    const double = await course.list("Mira Double", null);
    const spare = await course.list("Mira Spare", null);
    await course.join("Mira first", "mira@uni.example");
    const { id, cookie } = await course.join("Mira second", "mira@uni.example");
    const entry = { name: "Mira H.", email: "mira@uni.example", studentNumber: "mira-7" };
    await course.send(`people/${entryId}`, { action: "change", ...entry });
    for (const other of [double, id]) {
      await course.send(`people/${entryId}`, { action: "merge", other });
    }
    await course.send(`people/${spare}`, { action: "remove" });
    const token = { learner_id: id, hash: "1", name: "Mira's laptop", created_at: on(10) };
    await course.site.db.insertInto("tokens").values(token).execute();
    const revocation = { deed: "tokens", [`chosen:${token.name}`]: "on", reason: "Lost" };
    await course.send(`/teach/people/${id}`, revocation);
    await course.read("/teach/audit?person=Mira&format=csv");
    assert.match(await course.read("/teach/audit?action=roster.change"), /Mira H\./);

    await course.send("/progress/delete", { words: "delete everything" }, cookie);

    const csv = await course.read("/teach/audit?format=csv");
    assert.match(
      csv,
      /token\.revoke.*roster\.remove.*account\.merge.*roster\.merge.*roster\.change/s,
    );
    assert.doesNotMatch(csv + await course.read("/teach/audit"), /mira/i);
  }));
