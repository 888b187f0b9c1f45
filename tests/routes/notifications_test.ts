import assert from "node:assert/strict";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { addComment, listComments, removeComment } from "@/server/submissions/comments.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { enqueueSubmission } from "@/server/submissions/queue/queue.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";

const SLUG = FAKE_EXERCISE.slug;
const COMMENT = { submission_id: "s1", line: 1, text: "Why?", author_id: "eve" };

/** A learner of a cohort, who has submitted a program. */
interface Student extends FakeSite {
  readonly cohortId: string;
  readonly learnerId: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Returns the number of unread notifications in the header of a page, and its text. */
  readonly open: (path: string) => Promise<{ unread: number; text: string }>;
}

async function asStudent(body: (student: Student) => Promise<void>): Promise<void> {
  await withFakeSite(async (site) => {
    const { db, grading } = site;
    const { learner, cookie } = await site.sessions.newLearner(new Request("http://localhost/"));
    const cohortId = await createCohort(
      db,
      {
        name: "Autumn",
        timeZone: "Europe/Berlin",
        lateRule: "mark",
        latePercent: 10,
        hiddenNames: "all",
        solutionsOpen: "passed",
      },
      { actorId: "eve", slugs: [SLUG] },
    );
    const createdAt = "2026-11-24T00:00:00.000Z";
    await insertLearnerIfMissing(db, { id: learner.id, name: "Ada", createdAt });
    await joinCohort(db, (await findCohort(db, cohortId))!.join_code, learner.id);
    await grading.submit(learner.id, SLUG, "let a;");
    const submission = { learnerId: learner.id, learnerName: "Ada", slug: SLUG, source: "let a;" };
    await enqueueSubmission(db, { id: "s1", ...submission, createdAt });
    const headers = { cookie: cookie.split(";")[0] };
    await body({
      ...site,
      cohortId,
      learnerId: learner.id,
      headers,
      async open(path) {
        const response = await site.get(path, { headers });
        assert.equal(response.status, 200, path);
        const text = await response.text();
        return { text, unread: Number(/(\d+) new notifications?</.exec(text)?.[1] ?? 0) };
      },
    });
  });
}

Deno.test("a comment is announced on every page until the learner opens the submission", () =>
  asStudent(async ({ db, open }) => {
    assert.equal((await open("/chapter")).unread, 0);

    await addComment(db, COMMENT);

    assert.equal((await open("/chapter")).unread, 1);
    assert.match((await open("/exercises")).text, /Comment on line 1/);
    const exercise = await open(`/exercises/${SLUG}`);
    assert.match(
      exercise.text,
      /href=(?:"|&quot;)\/submissions\/s1#remark-[^>]*>Comment on line 1/,
    );
    assert.equal((await open("/notifications")).unread, 1);
    assert.equal((await open("/submissions/s1")).unread, 0);
    assert.doesNotMatch((await open(`/exercises/${SLUG}`)).text, /Comment on line 1/);
  }));

Deno.test("a deleted comment is no longer announced", () =>
  asStudent(async ({ db, open }) => {
    await addComment(db, COMMENT);
    const [{ id }] = await listComments(db, "s1");

    await removeComment(db, { id, submissionId: "s1" }, "eve");

    assert.equal((await open("/notifications")).unread, 0);
  }));

Deno.test("a learner is notified of a new grade and of their latest due time", () =>
  asStudent(async ({ db, open, cohortId, learnerId }) => {
    const exercise = { cohort_id: cohortId, slug: SLUG, opens_at: null };
    for (const day of [29, 30]) {
      const due_at = `2026-11-${day}T22:59:00.000Z`;
      await setCohortExercise(db, { ...exercise, due_at }, "eve");
    }
    assert.match((await open("/exercises")).text, /New<\/span>Due 30 Nov 2026, 23:59/);
    const grade = { state: "passed", score: 80, reason: "Shown in class", actorId: "eve" } as const;
    await setManualGrade(db, { cohortId, learnerId, slug: SLUG }, grade);

    const { unread, text } = await open("/notifications");
    assert.equal(unread, 2);
    assert.match(text, /Grade set by hand: passed, 80 of 100/);
    assert.match(text, /Now due 30 Nov 2026, 23:59/);
    assert.doesNotMatch(text, /Now due 29 Nov/);
    assert.match((await open("/exercises")).text, /Passed/);
    const page = await open(`/exercises/${SLUG}`);
    assert.match(page.text, /New<\/span>Now due 30 Nov 2026, 23:59/);
    assert.equal(page.unread, 0);

    const extension = { slug: SLUG, days: 1, percent: null, due_at: null, reason: "Ill" };
    await giveExtension(
      db,
      cohortId,
      { ...extension, learnerIds: [learnerId] },
      { actorId: "eve" },
    );
    assert.match((await open("/notifications")).text, /Now due 1 Dec 2026, 23:59/);
  }));

Deno.test("a learner marks all notifications as read", () =>
  asStudent(async ({ db, open, post, headers }) => {
    await addComment(db, COMMENT);
    assert.match((await open("/notifications")).text, /Mark all as read/);

    await post("/notifications", { headers, body: new URLSearchParams() });

    const { unread, text } = await open("/notifications");
    assert.equal(unread, 0);
    assert.match(text, /Comment on line 1/);
    assert.doesNotMatch(text, /e-mail/, "this site sends none");
  }));
