/** A class's mistakes on the pages of staff, and as a learner's hint. */
import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { findSubmission } from "@/server/submissions/submissions.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";

const { slug } = FAKE_EXERCISE;
const DOES = "forgets its own count";
const MESSAGE = { title: "Order", text: "Come at ten.", signature: "Grace Hopper" };

interface Visitor {
  readonly open: (path: string) => Promise<Response>;
  readonly read: (path: string) => Promise<string>;
  readonly send: (path: string, fields?: Record<string, string>) => Promise<Response>;
}

interface Class extends FakeSite {
  readonly path: string;
  readonly teacher: Visitor;
  readonly ada: Visitor & { readonly id: string };
  /** Stores a submission that fails a check. With `isNamed`, its mistake has a name. */
  readonly fail: (learnerId: string, check: string, isNamed?: boolean) => Promise<string>;
}

function inClass(body: (site: Class) => Promise<void>): Promise<void> {
  return withFakeSite(async (site) => {
    const { db } = site;
    const visitWith = (cookies: readonly string[]): Visitor => {
      const headers = { cookie: cookies.map((text) => text.split(";")[0]).join("; ") };
      return {
        open: (path) => site.get(path, { headers }),
        read: async (path) => await (await site.get(path, { headers })).text(),
        send: (path, fields) => site.post(path, { headers, body: new URLSearchParams(fields) }),
      };
    };
    const token = await createInstructorToken(site.dataDir);
    const opened = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const { learner, cookie } = await site.sessions.newLearner(new Request("http://localhost/"));
    await insertLearnerIfMissing(db, { id: learner.id, name: "Ada", createdAt: "" });
    const id = await joinClass(db, learner.id, { slug, solutionsOpen: "never", dueAt: null });
    for (const name of ["Bob", "Cyd"]) {
      await insertLearnerIfMissing(db, { id: name, name, createdAt: "" });
      await joinCohort(db, (await findCohort(db, id))!.join_code, name);
    }
    await body({
      ...site,
      path: `/teach/cohorts/${id}`,
      teacher: visitWith(opened.headers.getSetCookie()),
      ada: { ...visitWith([cookie]), id: learner.id },
      fail: (learnerId, check, isNamed = false) => fail(site, { learnerId, check, isNamed }),
    });
  });
}

async function fail(
  { db, grading }: FakeSite,
  { learnerId, check, isNamed }: { learnerId: string; check: string; isNamed: boolean },
): Promise<string> {
  const id = await storeGraded(db, { learnerId, slug, failed: [check] });
  const { source, learner_name, created_at, json } = (await findSubmission(db, id))!;
  grading.all.push({
    ...{ id, learnerId, learnerName: learner_name, slug, source, createdAt: created_at },
    ...{ language: "typescript", state: "done", verdict: JSON.parse(json!) },
  });
  await db.updateTable("mistakes").where("submission_id", "=", id)
    .set({ state: "done", ...isNamed && { family: "forgets", does: DOES } }).execute();
  return id;
}

function findLink(html: string, text: string): string {
  return html.match(new RegExp(`href="([^"]+)"[^>]*>${text}<`))![1].replaceAll("&amp;", "&");
}

/** Returns the form to which a bookmark with `announcements?to=` leads. */
async function openBookmark({ path, teacher }: Class, to: string): Promise<string> {
  const response = await teacher.open(`${path}/announcements?to=${to}`);
  return await teacher.read(response.headers.get("location")!);
}

async function listRecipients({ db }: FakeSite): Promise<string[]> {
  const rows = await db.selectFrom("notifications").select("learner_id").execute();
  return rows.map((row) => row.learner_id).toSorted();
}

Deno.test("an exercise's page has mistakes in words, and an anonymous example of each", () =>
  inClass(async ({ path, teacher, ada, fail }) => {
    await fail(ada.id, "order", true);
    const id = await fail("Bob", "count", true);
    await fail("Cyd", "order");

    const html = await teacher.read(`${path}/exercises/${slug}`);
    const text = html.replace(/<[^>]+>/g, "");
    assert.match(text, new RegExp(`2 programs fail like one that ${DOES}Ada; Bob`));
    assert.match(text, /Cause not identified.*1 program breaks the promise “It keeps order.”Cyd/);
    const example = await teacher.read(findLink(html, "Show one"));
    assert.match(example, new RegExp(`<h1[^>]*>This program fails like one that ${DOES}<`));
    assert.match(example, /It keeps count.*may show another one/);
    assert.doesNotMatch(example, /Bob/);
    assert.match(await teacher.read(`/teach/show/${id}/count`), /<h1[^>]*>It keeps count/);
  }));

Deno.test("“Show one” leads to the shortest run of its group, in its section", () =>
  inClass(async ({ db, grading, path, teacher, ada, fail }) => {
    const ids = [];
    for (const [learnerId, length] of [["Bob", 2], ["Cyd", 3], [ada.id, 9]] as const) {
      ids.push(await fail(learnerId, "order"));
      const trace = { nodes: [], events: Array(length).fill({}) };
      Object.assign(grading.all.at(-1)!.verdict!.checks[0], { counterexample: { trace } });
    }
    await db.updateTable("memberships").set({ section: "Lab" }).where("learner_id", "<>", "Bob")
      .execute();

    for (const [query, id] of [["", ids[0]], ["?section=Lab", ids[1]]]) {
      const response = await teacher.open(findLink(await teacher.read(path + query), "Show one"));
      assert.equal(response.headers.get("location"), `/teach/show/${id}`);
    }
  }));

Deno.test("the overview lists mistakes from current exercises only", () =>
  inClass(async ({ db, grading, path, teacher, fail }) => {
    await fail("Bob", "order", true);
    const next = { ...FAKE_EXERCISE, slug: "gcounter" };
    grading.exercises = () => Promise.resolve([FAKE_EXERCISE, next]);
    const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString();
    const cohort_id = path.split("/").at(-1)!;
    await db.insertInto("cohort_exercises").values({
      cohort_id,
      slug: next.slug,
      due_at: inDays(2),
    })
      .execute();

    for (const [days, isListed] of [[-5, true], [-42, false]] as const) {
      await db.updateTable("cohort_exercises").where("slug", "=", slug)
        .set({ due_at: inDays(days) }).execute();
      assert.equal((await teacher.read(path)).includes(DOES), isListed);
    }
  }));

Deno.test("a program that waits for a name is not among those without a known cause", () =>
  inClass(async ({ db, path, teacher, fail }) => {
    await fail("Bob", "order");
    await storeGraded(db, { learnerId: "Cyd", slug, failed: ["order"] });

    const text = (await teacher.read(`${path}/exercises/${slug}`)).replace(/<[^>]+>/g, "");

    assert.match(text, /waiting to be analyzed\)Cyd.*Cause not identified.*1 program .*”Bob/);
  }));

Deno.test("a bookmark for writing about a mistake reaches the learners that its form names", () =>
  inClass(async (site) => {
    const { path, teacher, ada, fail } = site;
    await fail(ada.id, "count");
    await fail("Bob", "order");
    const form = readFormFields(await openBookmark(site, `${slug}/check.order`), 'name="title"');
    await fail("Cyd", "order");

    await teacher.send(`${path}/people/actions`, { ...form, ...MESSAGE, deed: "save" });

    assert.deepEqual(await listRecipients(site), ["Bob"]);
  }));

Deno.test("stored announcements to those who needed help still name their group", () =>
  inClass(async ({ db, path, teacher }) => {
    const row = { cohort_id: path.split("/").at(-1)!, author_id: "", created_at: "2026-01-01" };
    await db.insertInto("announcements").values(
      [{ slug: null }, { slug }, { slug, mistake: "throws" }].map((group, index) => (
        { ...row, ...group, id: `a${index}`, audience: "stuck", title: "A", text: "B" }
      )),
    ).execute();

    assert.match(
      await teacher.read(`${path}/announcements`),
      /program for “Vector clocks” throws.*Needs help with “Vector clocks”.*who needs help/s,
    );
  }));

Deno.test("a section's counts and rows lead to its people, without the excused", () =>
  inClass(async ({ db, path, teacher, ada, fail }) => {
    for (const id of [ada.id, "Bob", "Cyd"]) await fail(id, "order", true);
    await db.updateTable("memberships").set({ section: "Lab" }).where("learner_id", "<>", ada.id)
      .execute();
    const excuse = { action: "excuse", deed: "save", [`excuse-${slug}`]: "on", reason: "Ill" };
    await teacher.send(`${path}/people/actions`, { ...MESSAGE, ...excuse, "learner-Cyd": "on" });

    const html = await teacher.read(`${path}/exercises/${slug}?section=Lab`);

    assert.match(html.replace(/<[^>]+>/g, ""), /Passed0Not passed yet1Not begun0Excused1/);
    for (const text of ["1", "1 program", "Write to them"]) {
      const names = (await teacher.read(findLink(html, text))).match(/\b(Ada|Bob|Cyd)\b/g);
      assert.deepEqual(new Set(names), new Set(["Bob"]), text);
    }
  }));

Deno.test("a bookmark for a mistake or an exercise that is gone selects no recipients", () =>
  inClass(async (site) => {
    const { path, teacher } = site;
    const to = "dropped/check.order";

    assert.match(await openBookmark(site, `${slug}/like.gone`), /Nobody is in this group/);
    assert.match(await teacher.read(`${path}/announcements?to=${to}`), /selected>Nobody is in/);
    assert.equal((await teacher.send(`${path}/announcements`, { to, ...MESSAGE })).status, 422);
  }));

Deno.test("a bookmark selects those who need help, with an exercise or with any", () =>
  inClass(async (site) => {
    for (let count = 0; count < 5; count++) await site.fail("Bob", "order");
    await site.fail("Cyd", "order");

    for (const to of ["needs-help", "stuck", slug]) {
      assert.deepEqual((await openBookmark(site, to)).match(/learner-\w+/g), ["learner-Bob"], to);
    }
  }));

Deno.test("a learner gets the sentence only by opening it, which staff then see", () =>
  inClass(async ({ path, teacher, ada, fail }) => {
    const id = await fail(ada.id, "order", true);
    const hint = `/api/submissions/${id}/hint`;
    const learnerPage = `${path}/learners/${ada.id}`;
    await teacher.send(hint);
    assert.deepEqual(JSON.parse(await ada.read(hint)), { state: "closed" });
    assert.doesNotMatch(await ada.read(`/submissions/${id}`), new RegExp(DOES));
    assert.match(await teacher.read(learnerPage), /No hints were opened/);

    const response = await ada.send(hint);
    await fail(ada.id, "order");

    assert.equal(response.headers.get("location"), `/submissions/${id}`);
    assert.match(await ada.read(`/submissions/${id}`), new RegExp(`fails like one that ${DOES}`));
    assert.match(await teacher.read(learnerPage), /The likely mistake/);
    assert.equal(
      (await ada.send(`/api/submissions/${await fail("Bob", "a", true)}/hint`)).status,
      404,
    );
  }));

Deno.test("a class that hides names of checks hides the sentence, even one that was opened", () =>
  inClass(async ({ db, ada, fail }) => {
    const id = await fail(ada.id, "order", true);
    const hint = `/api/submissions/${id}/hint`;
    await ada.send(hint);

    for (const rule of ["failed", "none"] as const) {
      await db.updateTable("cohorts").set({ hidden_names: rule }).execute();
      assert.deepEqual(JSON.parse(await ada.read(hint)), { state: "none" });
      assert.equal((await ada.send(hint)).status, 404);
      for (const path of [`/submissions/${id}`, `/api/submissions/${id}`, "/progress/export"]) {
        const text = await ada.read(path);
        assert.ok(text.includes(id) && !text.includes("forgets"), path);
      }
    }
  }));

Deno.test("staff of another class see neither a stranger's mistake nor their own", () =>
  inClass(async ({ db, teacher, fail }) => {
    const { id } = await db.updateTable("learners").where("role", "=", "owner")
      .set({ role: "assistant", site_role: "learner" }).returning("id").executeTakeFirstOrThrow();
    const { join_code } = await db.selectFrom("cohorts").select("join_code")
      .executeTakeFirstOrThrow();
    await joinCohort(db, join_code, id);
    await storeAssistant(
      db,
      await joinClass(db, "Dan", { slug, solutionsOpen: "never", dueAt: null }),
      id,
    );
    const [own, strangers] = [await fail(id, "order", true), await fail("Bob", "order", true)];
    const readPages = (id: string) =>
      Promise.all(
        [`show/${id}`, `show/${id}/order`, `submissions/${id}`].map((to) =>
          teacher.read(`/teach/${to}`)
        ),
      );

    for (const html of await readPages(own)) assert.match(html, /submitted this as a student/);
    for (const html of await readPages(strangers)) assert.match(html, /no such submission/);

    await db.updateTable("standings").where("learner_id", "=", id).set({ state: "passed" })
      .execute();
    assert.match(
      await teacher.read(`/teach/show/${await fail("Dan", "order", true)}`),
      /forgets its/,
    );
  }));
