import assert from "node:assert/strict";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { parse } from "csv-parse/sync";
import type { MatrixView } from "@/lib/matrix_view.ts";
import { listAudit } from "@/server/audit/audit.ts";
import { listCheckoffs } from "@/server/classes/checkoffs/checkoffs.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";

const { slug } = FAKE_EXERCISE;
const AT = "2026-11-25T10:00:00.000Z";

/** Signs in with a role, and returns functions that send requests. */
async function signIn(site: FakeSite, role: "learner" | "assistant" | "owner") {
  const headers = await createVisitorHeaders(site, role);
  const get = (path: string) => site.get(path, { headers });
  return {
    get,
    read: async (path: string) => await (await get(path)).text(),
    send: async (path: string, fields: Record<string, string>) =>
      site.post(path, { headers, body: await fillForm(site.get, path, fields, headers) }),
  };
}

/** Creates a cohort in which "learner" and "Bob" have passed, and "Cyd" has not. */
async function makeCohort(site: FakeSite) {
  const { db, grading } = site;
  const id = await joinClass(db, "learner", { slug, solutionsOpen: "never", dueAt: null });
  const code = (await findCohort(db, id))!.join_code;
  for (
    const [name, verdict] of [["learner", "passed"], ["Bob", "passed"], ["Cyd", "failed"]] as const
  ) {
    await insertLearnerIfMissing(db, { id: name, name, createdAt: AT });
    await joinCohort(db, code, name);
    const source = `let programOf${name};`;
    const submission = await grading.submit(name, slug, source);
    const author = { learnerId: name, learnerName: name };
    await enqueueSubmission(db, { ...submission, ...author, slug, source, createdAt: AT });
    await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
    await storeVerdict(db, submission.id, "w", { verdict, score: 0, json: "{}", createdAt: AT });
  }
  const home = `/teach/cohorts/${id}`;
  const pathOf = (learnerId: string) => `${home}/checkoffs/${slug}/${learnerId}`;
  const assistant = await signIn(site, "assistant");
  await storeAssistant(db, id, "assistant");
  return { id, code, home, pathOf, assistant };
}

/** Returns the names in the list's groups: to be seen, asked to come back, and seen. */
function readGroups(html: string): string[][] {
  return [...html.matchAll(/<section aria-label.*?<\/section>/gs)]
    .map(([group]) => [...group.matchAll(/>([^<]+)<\/bdi><\/a>/g)].map(([, name]) => name));
}

function readReplacedId(html: string): string {
  return html.match(/name="replaces" value="(\w+)"/)![1];
}

Deno.test("an assistant's marks move learners through the list", () =>
  withFakeSite(async (site) => {
    const { home, pathOf, assistant } = await makeCohort(site);
    const list = await assistant.read(`${home}/checkoffs`);
    assert.deepEqual(readGroups(list), [["Bob", "learner"], [], []]);
    assert.match(list, /Without a passing program so far: 1/);

    const saved = await assistant.send(pathOf("Bob"), { mark: "come back" });
    const nextList = await assistant.read(saved.headers.get("location")!);
    assert.match(nextList, /Saved the mark for <bdi[^>]*>Bob</);
    assert.deepEqual(readGroups(nextList), [["learner"], ["Bob"], []]);

    const replaces = readReplacedId(await assistant.read(pathOf("Bob")));
    await assistant.send(pathOf("Bob"), { mark: "partly", replaces });
    const lastList = await assistant.read(`${home}/checkoffs`);
    assert.deepEqual(readGroups(lastList), [["learner"], [], ["Bob"]]);
    assert.match(lastList, /Partly<.*, by assistant, \d+ \w+ \d{4}/);
  }));

Deno.test("People and the gradebook files follow the newest mark, unless a student is excused", () =>
  withFakeSite(async (site) => {
    const { id, home, pathOf } = await makeCohort(site);
    const { read, send } = await signIn(site, "owner");
    const readView = async (query = ""): Promise<MatrixView> =>
      JSON.parse(await read(`${home}/matrix?progress=needs+checkoff&${query}`));
    const listNeeding = async (query = "") => (await readView(query)).rows.map(({ id }) => id);
    const readFile = (query: string) => read(`${home}/exports/grades?missing=0&format=${query}`);
    const readMarks = async (query: string) =>
      parse<Record<string, string>>(await readFile(`${query}&checkoffs=on`), { columns: true })
        .map((row) => row["Vector clocks (checkoff)"]);
    const text = "Name,Email,Section\nBob,b@x.org,A\nCyd,c@x.org,B\nlearner,l@x.org,A";
    await send(`${home}/people/import`, { deed: "import", text });
    await confirmClaims(site.db, id);
    const [unmarkedFile, { revision }] = [await readFile("table&checkoffs=on"), await readView()];
    assert.deepEqual(await listNeeding(), []);
    assert.deepEqual(await listNeeding(`exercise=${slug}`), ["Bob", "learner"]);

    await send(pathOf("Bob"), { mark: "explained" });
    assert.notEqual((await readView()).revision, revision);
    assert.deepEqual(await listNeeding(), ["learner"]);
    assert.deepEqual(await readMarks("moodle"), ["100", "-", "-"]);
    assert.deepEqual(await readMarks("table&section=B"), [""]);
    assert.equal(await readFile("table"), unmarkedFile);

    const replaces = readReplacedId(await read(pathOf("Bob")));
    await send(pathOf("Bob"), { mark: "come back", replaces });
    await send(pathOf("Cyd"), { mark: "partly" });
    const excuse = { action: "excuse", deed: "save", [`excuse-${slug}`]: "on", reason: "Ill" };
    await send(`${home}/people/actions`, { ...excuse, "learner-learner": "on" });
    assert.deepEqual(await listNeeding(), ["Bob"]);
    assert.match(await read(`${home}/people`), />checkoff: Come back<.*>checkoff: Partly</);
    // Canvas's first row has the maximum.
    assert.deepEqual(await readMarks("canvas"), ["100", "0", "50", "EX"]);
  }));

Deno.test("a checkoff has one learner's program and a form, even if the site is too busy for questions", () =>
  withFakeSite(async (site) => {
    const { pathOf, assistant } = await makeCohort(site);
    const calls: unknown[] = [];
    const makeQuestions: typeof site.grading.makeQuestions = ({ id }, { source }, count) => {
      calls.push([id, source, count]);
      return Promise.reject(new RequestError(503, "busy", "Try again."));
    };
    Object.assign(site.grading, { makeQuestions });

    const html = await assistant.read(pathOf("Bob"));

    assert.deepEqual(calls, [["assistant", "let programOfBob;", 5]]);
    assert.match(html, /programOfBob.*Save mark/s);
    assert.doesNotMatch(html, /Cyd|programOflearner|of 100/);
    assert.match(await assistant.read(pathOf("Cyd")), /no passing program/);
  }));

Deno.test("a refused form keeps its note, and a colleague's mark is replaced only on purpose", () =>
  withFakeSite(async (site) => {
    const { id, pathOf, assistant } = await makeCohort(site);
    await (await signIn(site, "owner")).send(pathOf("Bob"), { mark: "come back", note: "First" });
    const refusals = [
      [{ mark: "constructor", note: "Kept" }, 422, /Choose a mark/],
      [{ mark: "partly", note: "Kept".padEnd(1_001, ".") }, 422, /Shorten the note to 1,000/],
      [{ mark: "partly", note: "Kept", signature: "x".repeat(99) }, 422, /role="alert"/],
      [{ mark: "partly", note: "Kept" }, 409, /got another mark.*Come back<.*by owner.*First/s],
    ] as const;

    let html = "";
    for (const [fields, status, message] of refusals) {
      const response = await assistant.send(pathOf("Bob"), fields);
      html = await response.text();
      assert.equal(response.status, status);
      assert.match(html, message);
      assert.match(html, /<textarea[^>]*>Kept/);
    }
    assert.equal((await listCheckoffs(site.db, { cohort_id: id })).length, 1);

    const note = "a\r\n".repeat(499) + "bc";
    await assistant.send(pathOf("Bob"), { mark: "partly", note, replaces: readReplacedId(html) });
    assert.equal((await listCheckoffs(site.db, { cohort_id: id }))[0].note.length, 1_000);
  }));

Deno.test("“Come back” notifies the learner, and stays in their list until the next mark", () =>
  withFakeSite(async (site) => {
    const { pathOf, assistant } = await makeCohort(site);
    const learner = await signIn(site, "learner");
    const mark = async (learnerId: string, mark: string, note = "") => {
      const hidden = (await assistant.read(pathOf(learnerId)))
        .matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g)
        .map(([, name, value]) => [name, value]);
      await assistant.send(pathOf(learnerId), { ...Object.fromEntries(hidden), mark, note });
      return (await listUnreadNotifications(site.db, learnerId)).map(({ text }) => text);
    };

    assert.deepEqual(await mark("Bob", "explained"), []);
    assert.deepEqual(await mark("Bob", "come back"), ["Please come back for another checkoff"]);
    assert.deepEqual(await mark("Bob", "explained"), ["Your checkoff is done"]);

    await mark("learner", "come back", "1. merge\r\n2. state");
    assert.match(await learner.read(`/exercises/${slug}`), /pre-line">1\. merge\n2\. state<\/p>/);
    assert.deepEqual(await listUnreadNotifications(site.db, "learner"), []);
    assert.match(await learner.read("/exercises"), /Come back for another checkoff/);
    await mark("learner", "explained");
    assert.doesNotMatch(await learner.read("/exercises"), /Come back/);
  }));

Deno.test("a mark is on the learner's exercise, in both records and in the export", () =>
  withFakeSite(async (site) => {
    const { id, home, pathOf, assistant } = await makeCohort(site);
    const [learner, owner] = [await signIn(site, "learner"), await signIn(site, "owner")];

    await assistant.send(pathOf("learner"), { mark: "partly", note: "See <b>7" });

    const exercise = await learner.read(`/exercises/${slug}`);
    assert.match(exercise, /assistant marked your checkoff “Partly”.*See &lt;b>7/);
    assert.match(await assistant.read(`${home}/learners/learner`), /Partly<.*See &lt;b>7/);
    for (
      const text of [
        await learner.read("/progress/export"),
        await owner.read(`${home}/learners/learner/record`),
      ]
    ) {
      const [{ mark, note }] = JSON.parse(text).tables.checkoffs;
      assert.deepEqual([mark, note], ["partly", "See <b>7"]);
    }
    assert.match(await owner.read(`${home}/exports/checkoffs`), /,partly,See <b>7,assistant,/);
    const [entry] = await listAudit(site.db, { limit: 1 });
    assert.deepEqual([entry.action, entry.subject], ["checkoff.export", id]);
  }));

Deno.test("only other members get a mark, and only for the cohort's exercises with questions", () =>
  withFakeSite(async (site) => {
    const { id, home, pathOf, assistant } = await makeCohort(site);
    await insertLearnerIfMissing(site.db, { id: "stranger", name: "Stranger", createdAt: AT });
    await site.db.insertInto("memberships")
      .values({ cohort_id: id, learner_id: "assistant", joined_at: AT }).execute();
    const statusOf = async (path: string) =>
      (await assistant.send(path, { mark: "partly" })).status;

    assert.equal(await statusOf(pathOf("assistant")), 404);
    // An archived class keeps a student who joins its staff.
    await site.db.updateTable("memberships").set({ stays_student: 1 }).execute();
    await site.db.updateTable("cohorts").set({ archived_at: "2026-12-01" }).execute();
    assert.equal(await statusOf(pathOf("stranger")), 404);
    assert.equal(await statusOf(pathOf("assistant")), 403);
    assert.equal(await statusOf(`${home}/checkoffs/gcounter/Bob`), 404);
    site.grading.exercises = () => Promise.resolve([{ ...FAKE_EXERCISE, unit: "Judge it" }]);
    assert.equal(await statusOf(pathOf("Bob")), 404);
    assert.match(await assistant.read(`${home}/checkoffs`), /None of this class.*has questions/);
    assert.deepEqual(await listCheckoffs(site.db, { cohort_id: id }), []);
  }));

Deno.test("a withdrawn mark lets the one before count, unless a colleague has replaced it", () =>
  withFakeSite(async (site) => {
    const { id, home, pathOf } = await makeCohort(site);
    const { read, send } = await signIn(site, "owner");
    const mark = async (mark: string, replaces = "") => {
      await send(pathOf("Bob"), { mark, replaces });
      return (await read(pathOf("Bob"))).match(/name="withdraw" value="(\w+)"/)![1];
    };
    const withdraw = async (withdraw: string) => (await send(pathOf("Bob"), { withdraw })).status;
    const first = await mark("come back");
    const second = await mark("explained", first);

    assert.equal(await withdraw(first), 409);
    assert.deepEqual([await withdraw(second), await withdraw(second)], [303, 303]);
    assert.deepEqual(readGroups(await read(`${home}/checkoffs`)), [["learner"], ["Bob"], []]);
    await withdraw(first);

    assert.deepEqual(await listCheckoffs(site.db, { cohort_id: id }), []);
    const [notification] = await listUnreadNotifications(site.db, "Bob");
    assert.match(notification.text, /withdrawn/);
    assert.equal(
      (await read("/teach/audit")).match(/Withdrew a checkoff.{1,6}s mark<\/(?!option)/g)?.length,
      2,
    );
  }));
