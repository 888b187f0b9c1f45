import assert from "node:assert/strict";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { listExtensions } from "@/server/classes/due_times/learner_due_time.ts";
import { listActiveManualGrades, setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { insertIdentity } from "@/server/accounts/credentials.ts";
import { findMailAddress } from "@/server/notifications/mail_queue.ts";
import { agreeToLosses } from "@/tests/support/fill_form.ts";
import { assertSubmissionsOpen } from "@/server/classes/cohort_rules.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";
import { ADA, type Course, EXTEND, inCourse, on, PASSWORD, SETTINGS, SLUG } from "./course.ts";

const COPIED = { state: "failed", score: 0, reason: "Copied", actorId: "eve" } as const;

Deno.test("the address given at joining gets e-mail, and suggests an entry of a later import", () =>
  inCourse(async (course) => {
    const { id } = await course.join("dragon", "Ada@Uni.example");
    assert.equal(await findMailAddress(course.site.db, id), ADA);

    await course.list("Ada King", ADA);
    assert.deepEqual(await course.people(), [["Ada King", undefined], ["dragon", "dragon"]]);
    await confirmClaims(course.site.db, course.id);

    assert.deepEqual(await course.people(), [["Ada King", "dragon"]]);
    const details = await course.read("exports/grades?format=csv");
    assert.match(details, /,dragon,.*,Ada King,ada@uni\.example,,,,\r\n/);
  }));

Deno.test("a refused sign-up stores nothing", () =>
  inCourse(async (course) => {
    for (const email of ["comma@uni,example", "<bob@uni.example>"]) {
      const fields = { code: course.code, name: "Bob", email, password: PASSWORD };
      assert.match((await course.send("/account/sign-up", fields, "")).html, /role="alert"/);
    }
    const bobs = course.site.db.selectFrom("learners").where("name", "=", "Bob").select("id");
    assert.deepEqual(await bobs.execute(), []);
  }));

Deno.test("a merge asks before a grade of the entry lowers a score", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    await deleteAfterGrade(course, "Ada");
    const { id } = await course.claim("dragon");
    await course.pass(id, on(10));

    const { html } = await course.send(`people/${id}`, { action: "merge", other: entryId });
    assert.match(html, /0 instead of 100/);
    assert.equal((await course.people()).length, 2);
    await course.send(`people/${id}`, agreeToLosses(html));

    assert.deepEqual(await course.grades(), [["dragon", 0, on(10)]]);
  }));

Deno.test("staff cannot merge two accounts", () =>
  inCourse(async (course) => {
    const [ada, bob] = [await course.join("Ada"), await course.join("Bob")];

    await course.list("Cyd", null);

    const refusal = await course.send(`people/${ada.id}`, { action: "merge", other: bob.id });

    assert.equal(refusal.status, 422);
    assert.doesNotMatch(await course.read(`people/${ada.id}`), /Bob/);
    assert.equal((await course.people()).length, 3);
  }));

Deno.test("separating asks before it lowers a score, and the entry takes its extensions along", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Ada King", ADA);
    await course.extend(2, entryId);
    const bob = await course.join("Bob", ADA);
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
    await course.site.db.deleteFrom("passwords").execute();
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
    const id = await createCohort(
      db,
      { ...SETTINGS, name: "Again" },
      { actorId: "eve", slugs: [] },
    );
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

/** Lists the files that can be downloaded. */
async function listReadyFiles(course: Course, query = ""): Promise<string[]> {
  const ready: string[] = [];
  for (const format of ["canvas", "moodle", "table", "csv"]) {
    const text = await course.read(`exports/grades?format=${format}${query}`);
    if (!text.includes("no file yet")) ready.push(format);
  }
  return ready;
}

Deno.test("a gradebook's file waits while an address or number is listed twice, in any section", () =>
  inCourse(async (course) => {
    const first = await course.list("Ada King", ADA);
    const second = await course.list("Ada Lovelace", null);
    const entry = { name: "Ada King", email: ADA, studentNumber: "17", section: "A" };
    await course.send(`people/${first}`, { action: "change", ...entry });

    for (const double of [{ email: ADA.toUpperCase() }, { student_number: "017" }]) {
      await course.site.db.updateTable("roster").set(double).where("id", "=", second).execute();

      assert.match(await course.read("exports"), /listed twice \(Ada King; Ada Lovelace\)/);
      assert.deepEqual(await listReadyFiles(course, "&section=A"), ["csv"]);
      await course.send(`people/${second}`, {
        action: "change",
        name: "Ada Lovelace",
        email: "",
        studentNumber: "",
      });
      assert.equal((await listReadyFiles(course)).length, 4);
    }
  }));

Deno.test("Canvas's file waits while a namesake has neither an address nor a number", () =>
  inCourse(async (course) => {
    await course.list("Ada King", ADA);
    const path = `people/${await course.list("Bob", null)}`;
    const entry = { action: "change", name: "KING, Ada" };
    await course.send(path, entry);

    assert.match(await course.read("exports"), /Canvas could mistake KING, Ada for a namesake/);
    assert.deepEqual(await listReadyFiles(course), ["moodle", "table", "csv"]);

    await course.send(path, { ...entry, studentNumber: "17" });
    assert.equal((await listReadyFiles(course)).length, 4);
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

Deno.test("the audit log names nobody who has deleted their data", () =>
  inCourse(async (course) => {
    const entryId = await course.list("Mira Holm", "mira@uni.example");
    await course.extend(1, entryId);
    const double = await course.list("Mira Double", null);
    const spare = await course.list("Mira Spare", null);
    const { id, cookie } = await course.claim("Mira second", "mira@uni.example");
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
      /token\.revoke.*roster\.remove.*roster\.merge.*roster\.change/s,
    );
    assert.doesNotMatch(csv + await course.read("/teach/audit"), /mira/i);
  }));
