/** The limits of `docs/limits.md` on lists that users can grow, and on costly routes. */
import assert from "node:assert/strict";
import { createReferenceChecker } from "@/server/archives/check_references.ts";
import { ANNOUNCEMENTS_MAX, sendAnnouncement } from "@/server/classes/announcements.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { COHORT_PEOPLE_MAX, countCohortPeople } from "@/server/classes/roster/people_limit.ts";
import { importRoster } from "@/server/classes/roster/roster.ts";
import { createInvitation } from "@/server/classes/staff_invitations.ts";
import type { Database } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { addComment } from "@/server/submissions/comments.ts";
import { enterTestCourse } from "@/tests/support/storage/enter_test_course.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { createVisitorHeaders } from "../server/visitors.ts";
import { FAKE_EXERCISE, withFakeSite } from "../server/with_fake_site.ts";
import { inClass } from "./teach/in_class.ts";

const { slug } = FAKE_EXERCISE;
const FULL = /at most 10,000 people, and this one is full/;

/** Adds entries until a cohort has this many people. */
async function fill(db: Database, cohortId: string, peopleCount: number): Promise<void> {
  const start = await countCohortPeople(db, cohortId);
  const ids = Array.from({ length: peopleCount - start }, (_, index) => `E${start + index}`);
  for (const batch of splitIntoBatches(ids, 500)) {
    const rows = batch.map((id) => ({ id, name: id, email: null, learner_id: null }));
    await db.insertInto("roster")
      .values(rows.map((row) => ({ ...row, cohort_id: cohortId, added_at: "" }))).execute();
  }
}

/** Returns how many attempts succeed before one is refused, and that refusal. */
async function repeatUntilRefused(attempt: () => Promise<Response>) {
  for (let count = 0; count < 100; count++) {
    const response = await attempt();
    const text = await response.text();
    if (response.status >= 400) return { count, response, text };
  }
  assert.fail("Nothing was refused");
}

Deno.test("a roster import may fill a class, but not exceed its limit", () =>
  inClass(async ({ db, id, ask }) => {
    await fill(db, id, COHORT_PEOPLE_MAX - 1);
    const people = ["Uma", "Vic"].map((name) => ({ name, email: `${name}@uni.example` }));

    const preview = await ask("/people/import", { text: "Uma@uni.example\nVic@uni.example" });
    await assert.rejects(importRoster(db, id, people, "owner"), /room for 1 more/);

    assert.equal(preview.status, 422);
    assert.match(preview.html, /room for 1 more/);
    assert.equal(await importRoster(db, id, people.slice(1), "owner"), 1);
    await assert.rejects(importRoster(db, id, people, "owner"), FULL);
  }));

Deno.test("a class above the limit takes no stranger, but still works for its own people", () =>
  inClass(async ({ db, id, ask }) => {
    await fill(db, id, COHORT_PEOPLE_MAX + 5);
    await db.updateTable("roster").where("id", "=", "E9").set({ personal_code: "PERS-ONAL" })
      .execute();
    await insertLearnerIfMissing(db, { id: "zoe", name: "Zoe", createdAt: "" });
    const code = (await findCohort(db, id))!.join_code;
    const renamed = [{ name: "Müller, Pia", email: "pia@uni.example", section: "B" }];

    assert.match((await joinCohort(db, code, "zoe") as { message: string }).message, FULL);
    assert.ok("id" in await joinCohort(db, code, "ada"));
    assert.ok("id" in await joinCohort(db, "PERS-ONAL", "zoe"));
    assert.equal(await importRoster(db, id, renamed, "owner"), 0);
    assert.equal((await ask("")).status, 200);
    assert.equal(await countCohortPeople(db, id), COHORT_PEOPLE_MAX + 5);
  }));

Deno.test("a learning platform cannot add a student to a full class", () =>
  withFakeSite(async ({ db }) => {
    const enter = (learnerId: string, role: "learner" | "instructor" = "learner") =>
      enterTestCourse(db, { learnerId, role, title: "Lab", slug });
    const id = await enter("iris", "instructor");
    await fill(db, id, COHORT_PEOPLE_MAX - 1);

    await enter("last");
    await assert.rejects(enter("late"), FULL);

    await enter("last");
    assert.equal(await countCohortPeople(db, id), COHORT_PEOPLE_MAX);
  }));

Deno.test("an archive has room for a class from before the limit, but a limit of its own", () => {
  const check = createReferenceChecker();
  const add = (index: number) => check({ kind: "place", id: `e${index}`, member: null } as never);

  for (let index = 0; index < 20_000; index++) assert.equal(add(index), undefined);

  assert.match(add(-1)!, /at most 20,000 people/);
});

Deno.test("a sender's announcements have a rate, and a class keeps a limited number", () =>
  inClass(async ({ db, id, signIn, ask }) => {
    const message = { title: "Hello", text: "Hello, all." };
    const fields = { to: "", signature: "Olga", ...message };
    const statuses = [];
    for (let count = 0; count < 31; count++) {
      statuses.push((await ask("/announcements", fields)).status);
    }
    assert.deepEqual(statuses, [...Array(30).fill(303), 429]);

    const announcement = { audience: "all", slug: null, learnerIds: [], ...message } as const;
    for (let count = 30; count < ANNOUNCEMENTS_MAX; count++) {
      await sendAnnouncement(db, id, announcement, "owner");
    }
    const { status, html } = await (await signIn("owner"))("/announcements", fields);
    assert.equal(status, 422);
    assert.match(html, /at most 1,000 announcements\. Delete old ones/);
  }));

Deno.test("comments and unused invitations have a limit", () =>
  inClass(async ({ db, id }) => {
    const submission_id = await storeGraded(db, { learnerId: "ada", slug });
    const comment = { submission_id, line: 1, text: "Why?", author_id: "ada", cohort_id: id };
    for (let count = 0; count < 200; count++) await addComment(db, comment);
    for (let count = 0; count < 100; count++) await createInvitation(db, id, "ada");

    await assert.rejects(addComment(db, comment), /at most 200 comments/);
    await assert.rejects(createInvitation(db, id, "ada"), /at most 100 unused invitations/);
  }));

Deno.test("a learner's searches and downloads have a rate", () =>
  withFakeSite(async (site) => {
    const headers = await createVisitorHeaders(site, "assistant");

    for (const [path, burst] of [["/search?q=raft", 60], ["/progress/export", 20]] as const) {
      const { count, response, text } = await repeatUntilRefused(() => site.get(path, { headers }));

      assert.deepEqual([count, response.status], [burst, 429]);
      assert.ok(Number(response.headers.get("retry-after")) > 0);
      assert.match(text, /Too many .*\. Try again/);
    }
  }));

Deno.test("a lecture hall without cookies can search, but not without end", () =>
  withFakeSite(async (site) => {
    const rate = { name: "requests from your network", burst: 5_000, perMinute: 600 };
    for (let count = 0; count < 4_990; count++) await site.services.limits.take(rate, "127.0.0.1");

    const { count, response } = await repeatUntilRefused(() => site.get("/search?q=raft"));

    assert.deepEqual([count, response.status], [10, 429]);
  }));

Deno.test("visitors who change their address still share one limit on searches", () =>
  withFakeSite(async (site) => {
    // One attempt of this size uses up the whole burst.
    const everything = { name: "requests from visitors", burst: 1, perMinute: 1_200 / 15_000 };
    await site.services.limits.take(everything, "");

    const { count, text } = await repeatUntilRefused(() => site.get("/search?q=raft"));

    assert.equal(count, 0);
    assert.match(text, /Too many requests from visitors/);
  }));

Deno.test("deeply nested JSON is refused, unless the account already has it", () =>
  withFakeSite(async (site) => {
    const headers = new Headers(await createVisitorHeaders(site, "assistant"));
    headers.set("content-type", "application/json");
    const nest = (depth: number) => "[".repeat(depth) + "0" + "]".repeat(depth);
    const post = (path: string, body: string) => site.post(path, { headers, body });
    const save = async (depth: number) =>
      (await post("/api/progress", JSON.stringify({ "a|b": [0, depth, nest(depth)] }))).status;

    assert.deepEqual([await save(20), await save(21), await save(100_000)], [200, 413, 413]);
    const entries = JSON.stringify({ "a|b": [0, 100_000, nest(100_000)] });
    await site.db.updateTable("progress").set({ entries }).execute();
    assert.equal(await save(100_000), 200);
    const refusal = await post("/api/submissions", `{"slug":${nest(100_000)}}`);
    assert.match((await refusal.json()).error.message, /nested too deeply/);
  }));
