import assert from "node:assert/strict";
import { leaveRemainsToClasses } from "@/server/accounts/class_remains.ts";
import { deleteLearnerRows } from "@/server/accounts/learner_record.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { listExtensions } from "@/server/classes/due_times/learner_due_time.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { mergePeople } from "@/server/classes/roster/roster_entries.ts";
import { readStopNotes } from "@/server/path/stop_notes.ts";
import { FAKE_EXERCISE } from "@/tests/server/with_fake_site.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { inClass } from "./in_class.ts";

const { slug } = FAKE_EXERCISE;
const ACTIONS = "/people/actions";
const ADA = { "learner-ada": "on", deed: "save" };
const EXCUSE = { ...ADA, action: "excuse", [`excuse-${slug}`]: "on", reason: "Ill" };
const SECTION = { ...ADA, action: "section", "new-section": "Lab 1" };
const MESSAGE = { title: "Hello", text: "Come at ten", deed: "save" };

Deno.test("a message reaches only the members that its form showed, or only a section", () =>
  inClass(async ({ db, ask, join, unread }) => {
    await db.updateTable("memberships").set({ email: "ada@x.example" }).execute();
    const { html } = await ask(`${ACTIONS}?action=write&all=on&order=desc`);
    assert.match(html, /1 person has not joined.*Müller, Pia.*"pia@uni.example, ada@x.example"/s);
    await join("bob");
    const form = { ...readFormFields(html, "Send"), ...MESSAGE, all: "on" };

    assert.equal((await ask(ACTIONS, { ...form, "learner-gone": "on" })).status, 422);
    assert.equal((await ask(ACTIONS, { ...form, "learner-ada": "" })).status, 422);
    assert.match((await ask(ACTIONS, form)).to!, /people\?order=desc&done=write&count=1$/);
    await ask(ACTIONS, SECTION);
    await ask("/announcements", { ...MESSAGE, to: "section:Lab 1" });
    await join("cyd");

    assert.deepEqual(await Promise.all(["ada", "bob", "cyd"].map(unread)), ["Hello,Hello", "", ""]);
    assert.match((await ask("/announcements")).html, /Section “Lab 1”, .*To ada</s);
  }));

Deno.test("an action also reaches the people who do not fit into its list", () =>
  inClass(async ({ db, id, ask }) => {
    const entries = Array.from({ length: 500 }, (_, index) => ({
      name: `Student ${index}`,
      email: null,
    }));
    await importRoster(db, id, entries, "owner");
    const { html } = await ask(`${ACTIONS}?action=extend&all=on`);
    const form = { ...readFormFields(html, "days"), days: "1", reason: "Outage", deed: "save" };

    assert.match(html, /And 2 more/);
    assert.match((await ask(ACTIONS, form)).to!, /count=502$/);
  }));

Deno.test("an excuse is stored once, and removing it ends it even after a merge", () =>
  inClass(async ({ db, id, ask, unread }) => {
    const [pia] = await listRoster(db, id);
    await ask(`${ACTIONS}?${new URLSearchParams(EXCUSE)}`);
    for (const name of ["reason", "learner-ada", `excuse-${slug}`]) {
      assert.equal((await ask(ACTIONS, { ...EXCUSE, [name]: "" })).status, 422);
    }
    assert.equal(await unread("ada"), "");
    await ask(ACTIONS, EXCUSE);
    await ask(ACTIONS, { ...EXCUSE, [`learner-${pia.id}`]: "on", reason: "Away" });
    await mergePeople(db, id, [
      { entryId: pia.id, learnerId: null },
      { entryId: null, learnerId: "ada" },
    ], { actorId: "owner" });
    const rows = await listExtensions(db, { learnerId: "ada" });
    assert.deepEqual(rows.map(({ reason }) => reason), ["Ill", "Away"]);
    assert.equal(await unread("ada"), "You are excused");
    assert.match((await ask("/learners/ada")).html, /pia@uni.example.*counts in no total.*Away/s);

    assert.match((await ask("/extensions?from=ada", { remove: rows[0].id })).to!, /learners\/ada$/);

    assert.deepEqual(await listExtensions(db, {}), []);
    assert.match(await unread("ada"), /^You are no longer excused. Now due 20 Jan/);
  }));

Deno.test("an excused student's list of exercises shows no score, not even a manual one", () =>
  inClass(async ({ db, ask, passOn }) => {
    const readNote = async () => (await readStopNotes(db, "ada", true))[`exercise/${slug}`];
    await ask("/learners/ada", { exercise: slug, state: "passed", score: "77", reason: "Oral" });
    assert.match((await readNote())!, /77 of 100/);

    await ask(ACTIONS, EXCUSE);
    assert.equal(await readNote(), undefined);
    await passOn(19);
    assert.doesNotMatch((await readNote())!, /of 100/);
  }));

Deno.test("a manual grade without a submission has no submission times", () =>
  inClass(async ({ ask }) => {
    await ask("/learners/ada", { exercise: slug, state: "passed", score: "77", reason: "Oral" });

    const { grades } = JSON.parse((await ask("/exports/grades?format=json")).html);
    assert.partialDeepStrictEqual(grades, [{ score: 77, firstAt: null, lastAt: null }]);
    const { rows } = JSON.parse((await ask("/matrix?sort=activity")).html);
    assert.equal(rows[0].lastText, rows[1].lastText);
  }));

Deno.test("deleting an account does not uncover the manual grade below an excuse", () =>
  inClass(async ({ db, ask }) => {
    await ask("/learners/ada", { exercise: slug, state: "failed", score: "0", reason: "Missing" });
    await ask(ACTIONS, EXCUSE);

    await leaveRemainsToClasses(db, "ada");
    await deleteLearnerRows(db, "ada");

    assert.match((await ask("/exports/grades?format=canvas")).html, /^ada,+EX/m);
  }));

Deno.test("an assistant gives more time, but changes no excuse, section or colleague's message", () =>
  inClass(async ({ db, id, ask, signIn }) => {
    const assist = await signIn("assistant");
    await storeAssistant(db, id, "assistant");
    await ask(ACTIONS, EXCUSE);
    await ask("/announcements", MESSAGE);
    const { html } = await assist(ACTIONS, { action: "extend", all: "on" });
    assert.match(html, /added later will not get this extension/);
    assert.equal((await assist(ACTIONS, { ...EXCUSE, action: "extend", days: "2" })).status, 303);

    for (const form of [EXCUSE, SECTION]) assert.equal((await assist(ACTIONS, form)).status, 403);
    const [excuse, extension] = await listExtensions(db, {});
    assert.equal((await assist("/extensions", { remove: excuse.id })).status, 403);
    assert.equal((await assist("/extensions", { remove: extension.id })).status, 303);
    const [message] = await db.selectFrom("announcements").select("id").execute();
    assert.equal((await assist("/announcements", { remove: message.id })).status, 403);
  }));

Deno.test("setting a section asks before it lowers a score or replaces a colleague's choice", () =>
  inClass(async ({ db, id, ask, passOn }) => {
    await db.updateTable("cohorts").set({ late_rule: "percent", late_percent: 10 }).execute();
    const times = { cohort_id: id, section: "Lab 1", slug, due_at: "2020-01-25T12:00:00.000Z" };
    const loaded = readFormFields(
      (await ask(ACTIONS, { ...SECTION, deed: "" })).html,
      "Set section",
    );
    await ask(ACTIONS, SECTION);
    await db.insertInto("section_due_times").values(times).execute();
    await db.updateTable("roster").set({ section: "Lab 2" }).execute();
    await passOn(21);

    const conflict = await ask(ACTIONS, { ...loaded, "new-section": "Lab 2" });
    assert.match(conflict.html, /Section of ada.*Lab 1.*Lab 2/s);
    const question = await ask(ACTIONS, readFormFields(conflict.html, "anyway"));
    assert.match(question.html, /90 instead of 100/);
    assert.match((await ask("/learners/ada")).html, /Section: Lab 1.*Due 25 Jan[^.]*\(UTC\)\./s);
    await ask(ACTIONS, readFormFields(question.html, "lower scores"));
    await ask(ACTIONS, EXCUSE);

    assert.match((await ask("/extensions?section=Lab+2")).html, /: Excused/);
    assert.doesNotMatch((await ask("/extensions?section=Lab+1")).html, /: Excused/);
  }));

Deno.test("one action's extensions are removed together, after asking about scores", () =>
  inClass(async ({ db, ask, passOn }) => {
    await db.updateTable("cohorts").set({ late_rule: "percent", late_percent: 10 }).execute();
    await ask(ACTIONS, { ...ADA, action: "extend", days: "1", reason: "Ill" });
    const everybody = readFormFields((await ask(`${ACTIONS}?action=extend&all=on`)).html, "days");
    await ask(ACTIONS, { ...everybody, deed: "save", days: "5", reason: "Oops" });
    await passOn(22);
    const [kept, { id: remove }] = await listExtensions(db, {});
    const form = readFormFields((await ask("/extensions")).html, "Remove all 2 extensions");

    const { html } = await ask("/extensions", { ...form, remove });
    await ask("/extensions", readFormFields(html, "90 instead of 100"));

    assert.deepEqual(await listExtensions(db, {}), [kept]);
    assert.equal((await ask("/extensions", {})).status, 400);
  }));

Deno.test("a learner's page folds repeated attempts, but not across the due time", () =>
  inClass(async ({ ask, passOn }) => {
    for (const day of [17, 18, 19, 21]) await passOn(day);

    assert.match(
      (await ask("/learners/ada")).html,
      /21 Jan.*19 Jan.*2 earlier attempts with the same/s,
    );
  }));
