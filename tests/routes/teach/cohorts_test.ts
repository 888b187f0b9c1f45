import assert from "node:assert/strict";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { findCohort, listCohorts } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { listAudit } from "@/server/audit/audit.ts";
import { listRoster } from "@/server/classes/roster/roster.ts";
import {
  findLearner,
  insertLearnerIfMissing,
  promoteToAccount,
} from "@/server/learners/learners.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import { listComments } from "@/server/submissions/comments.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { recordOpenedHint } from "@/server/exercises/hints.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { agreeToLosses, fillForm } from "@/tests/support/fill_form.ts";
import { toTimeFields } from "@/tests/support/to_time_fields.ts";

/** A site with one cohort, and functions that send requests as its instructor. */
interface Class extends FakeSite {
  readonly id: string;
  readonly read: (path: string) => Promise<string>;
  readonly send: (path: string, fields: Record<string, string>) => Promise<Response>;
}

const SETTINGS = {
  ...{ name: "Autumn <b>", timeZone: "Europe/Berlin", lateRule: "mark", latePercent: "10" },
  ...{ hiddenNames: "all", solutionsOpen: "passed", languages: "all" },
};

async function inClass(body: (site: Class) => Promise<void>): Promise<void> {
  await withFakeSite(async (site) => {
    const token = await createInstructorToken(site.dataDir);
    const signedIn = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const cookie = signedIn.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
    const headers = { cookie };
    const read = async (path: string) => {
      const response = await site.get(path, { headers });
      assert.equal(response.status, 200, path);
      return await response.text();
    };
    const send = async (path: string, fields: Record<string, string>) =>
      site.post(path, { headers, body: await fillForm(site.get, path, fields, headers) });
    assert.equal((await send("/teach/cohorts/new", SETTINGS)).status, 303);
    const [{ id }] = await listCohorts(site.db);
    await body({ ...site, id, read, send });
  });
}

async function join({ db, id }: Class, ...names: string[]): Promise<void> {
  const { join_code } = (await findCohort(db, id))!;
  for (const name of names) {
    await insertLearnerIfMissing(db, { id: name.toLowerCase(), name, createdAt: "2026" });
    await joinCohort(db, join_code, name.toLowerCase());
  }
}

/** Stores a submission with its verdict. */
async function submit(
  { db }: Class,
  name: string,
  score: number,
  id = `${name}-${crypto.randomUUID()}`,
): Promise<void> {
  const createdAt = "2026-11-24T10:00:00.000Z";
  const existing = await findLearner(db, name);
  const learner = { learnerId: existing?.id ?? name.toLowerCase(), learnerName: name };
  await enqueueSubmission(db, { id, ...learner, slug: FAKE_EXERCISE.slug, source: "", createdAt });
  await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 1 });
  const verdict = score === 100 ? "passed" : "failed";
  const failures = score === 100 ? [] : [{ check: "order" }];
  await storeVerdict(db, id, "worker", { verdict, score, json: "{}", createdAt, failures });
}

/** Returns the names in the matrix in order. */
async function namesIn({ read, id }: Class, query: string): Promise<string[]> {
  const html = await read(`/teach/cohorts/${id}/people${query}`);
  return [...html.matchAll(/<th scope="row".*?<a[^>]*>(.*?)<\/a>/g)].map(([, name]) => name);
}

Deno.test("/teach tells instructors which part of the sandbox is missing", () =>
  inClass(async ({ read, grading }) => {
    assert.doesNotMatch(await read("/teach"), /sandbox/);

    Object.assign(grading, { sandboxAdvice: "install the package bubblewrap" });

    assert.match(await read("/teach"), /sandbox.*install the package bubblewrap/s);
  }));

Deno.test("the matrix is sorted, filtered and searched by its URL", () =>
  inClass(async (site) => {
    await join(site, "Ada", "bob", "Cyd", "Dan <i>");
    await submit(site, "Ada", 40);
    await submit(site, "bob", 100);
    for (let count = 0; count < 3; count++) await submit(site, "Cyd", 60);
    // With this much time left, nobody counts as having stopped.
    await site.db.updateTable("cohort_exercises").set({ due_at: "2999-01-01T00:00:00.000Z" })
      .execute();

    assert.deepEqual(await namesIn(site, ""), ["Ada", "bob", "Cyd", "Dan &lt;i>"]);
    const order = async (query: string) => (await namesIn(site, query)).join(" ");
    assert.equal(await order("?sort=points&order=desc"), "bob Cyd Ada Dan &lt;i>");
    assert.equal(await order(`?sort=${FAKE_EXERCISE.slug}&order=asc`), "Dan &lt;i> Ada Cyd bob");
    assert.equal(await order("?sort=attempts&order=desc&q=a"), "Ada Dan &lt;i>");
    assert.equal(await order("?progress=passed"), "bob");
    assert.equal(await order("?progress=working"), "Ada");
    assert.equal(await order(`?progress=stuck&exercise=${FAKE_EXERCISE.slug}`), "Cyd");
    assert.equal(await order("?progress=not begun"), "Dan &lt;i>");
    assert.equal(await order("?q=nobody"), "");
    assert.match(
      await site.read(`/teach/cohorts/${site.id}/people`),
      /needs help: 3 attempts without progress, fails first at order/,
    );
    for (const page of ["0", "-1", "x", "1e18", "1e300", "Infinity"]) {
      await site.read(`/teach/cohorts/${site.id}/people?page=${page}`);
    }
  }));

Deno.test("bookmarks of the matrix's former addresses lead to it, with their filter", () =>
  inClass(async (site) => {
    const home = `/teach/cohorts/${site.id}`;
    const headers = await createVisitorHeaders(site, "assistant");
    await storeAssistant(site.db, site.id, "assistant");

    for (const path of [home, `${home}/learners`]) {
      for (const query of ["q=", "sort=points&order=desc", "progress=stuck", "page=1"]) {
        const response = await site.get(`${path}?${query}`, { headers });
        assert.equal(response.headers.get("location"), `${home}/people?${query}`);
      }
    }
    assert.match(await site.read(`${home}?section=A`), /Import a roster/);
  }));

Deno.test("the matrix's revision changes with each verdict", () =>
  inClass(async (site) => {
    await join(site, "Ada");
    const revision = async () => JSON.parse(await site.read(`/teach/cohorts/${site.id}/matrix`));
    const before = await revision();

    await submit(site, "Ada", 100);

    const after = await revision();
    assert.notEqual(after.revision, before.revision);
    assert.deepEqual([before.rows[0].totalScore, after.rows[0].totalScore], [0, 100]);
  }));

Deno.test("a cohort's form shows all errors, and keeps what was entered", () =>
  inClass(async ({ send, read, id }) => {
    const invalidSettings = { ...SETTINGS, name: "", timeZone: "Berlin", latePercent: "200" };

    const response = await send("/teach/cohorts/new", invalidSettings);
    const html = await response.text();

    assert.equal(response.status, 422);
    assert.equal(html.match(/role="alert"/g)?.length, 3);
    assert.match(html, /"Berlin" is not a time zone|&quot;Berlin&quot; is not a time zone/);
    assert.match(await read(`/teach/cohorts/${id}`), /Autumn &lt;b>/);
  }));

Deno.test("times are in the cohort's time zone, and a time that the clocks skip is rejected", () =>
  inClass(async ({ send, read, id }) => {
    const path = `/teach/cohorts/${id}/exercises`;
    const set = (opens: string, due: string) =>
      send(path, toTimeFields(FAKE_EXERCISE.slug, { opens, due }));

    const skipped = await set("", "2026-03-29T02:30");
    assert.equal(skipped.status, 422);
    assert.match(await skipped.text(), /clocks go forward there\. Choose 03:30/);
    assert.equal((await set("2026-03-29T04:00", "2026-03-29T03:00")).status, 422);

    assert.equal((await set("2026-03-01T08:00", "2026-03-29T03:30")).status, 303);
    const html = await read(path);
    assert.match(html, /value="2026-03-01T08:00"/);
    assert.match(html, /value="2026-03-29T03:30"/);
  }));

Deno.test("an import shows the people and the line of each mistake before it stores the roster", () =>
  inClass(async ({ send, db, id, read }) => {
    const path = `/teach/cohorts/${id}/people/import`;
    const text = "name,email\nAda,ada@example.org\n=Eve,eve\n=Cyd,\n";

    const html = await (await send(path, { text })).text();
    assert.match(html, /2 new people, 1 mistake/);
    assert.match(html, /Line 3: /);
    assert.equal((await listRoster(db, id)).length, 0);

    assert.equal((await send(path, { text, deed: "import" })).status, 303);
    assert.equal((await listRoster(db, id)).length, 2);
    assert.match(
      await read(`/teach/cohorts/${id}/people/export`),
      /\r\nAda,ada@example.org,,,,\r\n/,
    );
    assert.match(
      await read(`/teach/cohorts/${id}/people/export`),
      /\r\n'=Cyd,,,,,\r\n|"'=Cyd",,,,/,
    );
  }));

Deno.test("every change of a cohort is logged with its author", () =>
  inClass(async (site) => {
    const { send, db, id } = site;
    const home = `/teach/cohorts/${id}`;
    await join(site, "Ada");

    await send(`${home}/settings`, { ...SETTINGS, deed: "change", lateRule: "refuse" });
    await send(`${home}/settings`, { deed: "archive" });
    await send(`${home}/people`, { deed: "code" });
    await send(`${home}/people/ada`, { action: "remove" });
    await send(`${home}/exercises`, { [`use-${FAKE_EXERCISE.slug}`]: "" });

    const lines = await listAudit(db, { limit: 9 });
    const loggedActions = lines.map(({ action }) => action).filter((action) =>
      !action.startsWith("role")
    );
    assert.deepEqual(loggedActions.slice(0, 5), [
      "cohort.exercise",
      "member.remove",
      "cohort.code",
      "cohort.archive",
      "cohort.change",
    ]);
    assert.equal(new Set(lines.slice(0, 5).map(({ actorId }) => actorId)).size, 1);
    assert.equal((await findCohort(db, id))!.late_rule, "refuse");
    assert((await send(`${home}/settings`, { deed: "explode" })).status === 400);
    assert.equal((await send("/teach/cohorts/none/people", { deed: "code" })).status, 404);
  }));

Deno.test("a manual grade is shown with its reason until it is withdrawn", () =>
  inClass(async (site) => {
    const { send, read, id, db } = site;
    await join(site, "Ada");
    await submit(site, "Ada", 40);
    const path = `/teach/cohorts/${id}/learners/ada`;
    const grade = {
      exercise: FAKE_EXERCISE.slug,
      state: "passed",
      score: "80",
      reason: "Oral <exam>",
    };

    assert.equal((await send(path, { ...grade, reason: "" })).status, 422);
    assert.equal((await send(path, { ...grade, score: "101" })).status, 422);
    assert.equal((await send(path, grade)).status, 303);
    assert.match(
      await read(`/teach/cohorts/${id}/people`),
      /passed, 80 of 100, 1 attempt, set by hand/,
    );
    assert.match(await read(path), /Oral &lt;exam>/);
    assert.match(await read(path), /No hints were opened/);
    await recordOpenedHint(
      db,
      { id: "ada", name: "Ada" },
      { slug: FAKE_EXERCISE.slug, number: 1, groups: [[1, 2, 3]] },
    );
    assert.match(await read(path), /Hint 1<[^]*opened/);
    await submit(site, "Ada", 60);
    assert.match(
      await read(`/teach/cohorts/${id}/people`),
      /passed, 80 of 100, 2 attempts, set by hand/,
    );

    await send(path, { exercise: FAKE_EXERCISE.slug, deed: "withdraw" });
    assert.match(
      await read(`/teach/cohorts/${id}/people`),
      /failed, 60 of 100, 2 attempts, needs help: stopped/,
    );
    assert.match(await read(path), /withdrawn[^<]*<span[^>]*>Oral &lt;exam>/);
    const [withdrawn, set] = await listAudit(db, { limit: 2 });
    assert.deepEqual([withdrawn.action, set.action], ["grade.withdraw", "grade.override"]);
    assert.deepEqual([set.detail.from, set.detail.to], ["failed 40", "passed 80"]);
  }));

Deno.test("only the learner sees a comment on a line", () =>
  inClass(async (site) => {
    const { get, send, read, sessions } = site;
    const request = new Request("http://localhost:8000/");
    const { learner, cookie } = await sessions.newLearner(request);
    await insertLearnerIfMissing(site.db, { id: learner.id, name: "Ada", createdAt: "2026" });
    await site.grading.submit(learner.id, FAKE_EXERCISE.slug, "let a;\nlet b;\n");
    const submission = { learnerId: learner.id, learnerName: "Ada", slug: FAKE_EXERCISE.slug };
    await enqueueSubmission(site.db, { id: "s1", ...submission, source: "", createdAt: "2026" });

    assert.equal((await send("/teach/submissions/s1", { line: "3", text: "Why?" })).status, 422);
    assert.equal(
      (await send("/teach/submissions/s1", { line: "2", text: "Why <b>?" })).status,
      303,
    );

    const headers = { cookie: cookie.split(";")[0] };
    const learnerPage = await (await get("/submissions/s1", { headers })).text();
    assert.match(
      learnerPage,
      /let b;<\/span><em[^>]*class="remark"><strong>[^<]+<\/strong>Why &lt;b>\?/,
    );
    assert.equal((await get("/submissions/s1")).status, 404);
    const [, remark] = (await read("/teach/submissions/s1")).match(/name="remark" value="(\w+)"/)!;
    await send("/teach/submissions/s1", { deed: "remove", remark });
    assert.doesNotMatch(await (await get("/submissions/s1", { headers })).text(), /Why/);
  }));

Deno.test("a learner sees when an exercise is due, and how late work is scored", () =>
  inClass(async (site) => {
    const { db, id, send, sessions, get } = site;
    const request = new Request("http://localhost:8000/");
    const { learner, cookie } = await sessions.newLearner(request);
    await insertLearnerIfMissing(db, { id: learner.id, name: "Ada", createdAt: "2026" });
    await joinCohort(db, (await findCohort(db, id))!.join_code, learner.id);
    const lateSettings = { ...SETTINGS, name: "Autumn", lateRule: "percent", latePercent: "30" };
    await send(`/teach/cohorts/${id}/settings`, { ...lateSettings, deed: "change" });
    await submit(site, learner.id, 100, "s1");

    const times = toTimeFields(FAKE_EXERCISE.slug, { opens: "", due: "2026-11-24T09:00" });
    const question = await send(`/teach/cohorts/${id}/exercises`, times);
    await send(`/teach/cohorts/${id}/exercises`, agreeToLosses(await question.text()));

    const headers = { cookie: cookie.split(";")[0] };
    const html = await (await get(`/exercises/${FAKE_EXERCISE.slug}`, { headers })).text();
    assert.match(html, /due 24 Nov 2026, 09:00 \(Europe\/Berlin\)\. Each started day/);
    assert.match(html, /Your best submission was late, and counts 70 of 100\./);
  }));

Deno.test("a comment is written below the clicked line, and signed with a real name", () =>
  inClass(async (site) => {
    const { read, send, db, grading } = site;
    await join(site, "Ada");
    await submit(site, "Ada", 40, "s1");
    await grading.submit("ada", FAKE_EXERCISE.slug, "let a;\nlet b;\nlet c;");
    const page = "/teach/submissions/s1";

    assert.match(await read(page), /Your name, shown to learners/);
    const html = await read(`${page}?line=2`);
    assert.match(html, /let b;.*Comment on line 2.*<textarea.*let c;/s);

    const comment = { line: "2", text: "Why?", signature: " Grace  Hopper " };
    assert.equal((await send(page, { ...comment, signature: "x".repeat(99) })).status, 422);
    const response = await send(`${page}?line=2`, comment);
    assert.equal(response.headers.get("location"), `${page}#line-2`);
    const [{ author }] = await listComments(db, "s1");
    assert.equal(author, "Grace Hopper");
    assert.doesNotMatch(await read(page), /Your name, shown to learners/);
  }));

Deno.test("an announcement can be sent before anybody joins, and an error keeps the form's fields", () =>
  inClass(async (site) => {
    const { read, send, db, id } = site;
    const page = `/teach/cohorts/${id}/announcements`;
    const welcome = { to: "", title: "Welcome", text: "Hello!", signature: "Grace Hopper" };

    const refused = await send(page, { ...welcome, to: "stuck" });
    assert.equal(refused.status, 422);
    assert.match(await refused.text(), /value="Grace Hopper"/);
    assert.equal((await send(page, welcome)).status, 303);
    await join(site, "Ada");

    assert.match(await read(page), /Read by 0 of 1/);
    assert.deepEqual((await listUnreadNotifications(db, "ada")).map(({ text }) => text), [
      "Welcome",
    ]);
  }));

Deno.test("the preview of an import shows every person", () =>
  inClass(async ({ send, id }) => {
    const names = Array.from({ length: 120 }, (_, index) => `Student ${index + 1}`);

    const text = ["name", ...names].join("\n");
    const html = await (await send(`/teach/cohorts/${id}/people/import`, { text })).text();

    assert.deepEqual(names.filter((name) => !html.includes(`>${name}<`)), []);
  }));

Deno.test("every link that an assistant sees can be opened", () =>
  inClass(async (site) => {
    const { id, get, db, sessions } = site;
    await insertLearnerIfMissing(db, { id: "tom", name: "Tom", createdAt: "2026" });
    await promoteToAccount(db, "tom", { since: "2026", role: "assistant" });
    const who = { learnerId: "tom", role: "assistant", means: "password" } as const;
    const cookie =
      (await sessions.signIn(new Request("http://localhost:8000/"), who)).split(";")[0];
    const home = `/teach/cohorts/${id}`;

    for (const members of [[], ["Ada"]]) {
      await join(site, ...members);
      const tabs = ["", "/exercises", "/checkoffs", "/extensions", "/announcements", "/people"];
      const pages = ["/teach", ...tabs.map((tab) => home + tab)];
      const texts = await Promise.all(
        pages.map(async (page) => await (await get(page, { headers: { cookie } })).text()),
      );
      const links = texts.flatMap((html) => [...html.matchAll(/href="(\/teach[^"#]*)/g)]);
      for (const link of new Set(links.map(([, path]) => path))) {
        assert.equal((await get(link, { headers: { cookie } })).status, 200, link);
      }
    }
  }));
