import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { listAnnouncements, sendAnnouncement } from "@/server/classes/announcements.ts";
import { createCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { listMembers } from "@/server/classes/roster/members.ts";
import { FAKE_EXERCISE, withFakeSite } from "@/tests/server/with_fake_site.ts";

const SLUG = FAKE_EXERCISE.slug;

function cookiesOf(response: Response): string[] {
  return response.headers.getSetCookie().map((text) => text.split(";")[0]);
}

Deno.test("staff see a cohort's exercises as a student, who is no member, and come back", () =>
  withFakeSite(async ({ db, dataDir, get, post }) => {
    const token = await createInstructorToken(dataDir);
    const signedIn = await post("/teach/open", { body: new URLSearchParams({ token }) });
    const cohort = await createCohort(
      db,
      {
        ...{ name: "Autumn", timeZone: "UTC", lateRule: "refuse", latePercent: 10 },
        ...{ hiddenNames: "all", solutionsOpen: "passed" },
      },
      { actorId: "teacher", slugs: [SLUG] },
    );
    const due_at = "2027-01-31T23:59:00.000Z";
    await setCohortExercise(db, { cohort_id: cohort, slug: SLUG, opens_at: null, due_at }, "eve");
    const staff = cookiesOf(signedIn);
    const body = new URLSearchParams({ cohort });
    const toEverybody = { audience: "all", slug: null } as const;
    await sendAnnouncement(
      db,
      cohort,
      { ...toEverybody, title: "Welcome", text: "Read this" },
      "eve",
    );

    assert.equal((await post("/student-view", { body })).status, 403);
    const started = await post("/student-view", { body, headers: { cookie: staff.join("; ") } });
    assert.equal(started.headers.get("location"), "/exercises");
    const headers = { cookie: [...staff, ...cookiesOf(started)].join("; ") };

    const html = await (await get(`/exercises/${SLUG}`, { headers })).text();
    assert.match(html, /due 31 Jan 2027, 23:59 \(UTC\)\. Later submissions are refused/);
    assert.match(html, /You are a test student of <bdi[^>]*>Autumn/);
    assert.doesNotMatch(html, /(?:Signed in|saved) as/);
    assert.equal((await get(`/teach/cohorts/${cohort}`, { headers })).status, 303);
    assert.deepEqual(await listMembers(db, cohort), []);
    const news = await (await get("/notifications", { headers })).text();
    assert.match(news, /Welcome.*Read this/s);
    const [{ learners }] = await listAnnouncements(db, cohort);
    assert.equal(learners, 0, "the test student is no reader");
    // The cookie of the student view has no effect without an instructor's session.
    const withoutSession = await get("/exercises", {
      headers: { cookie: cookiesOf(started).join() },
    });
    assert.doesNotMatch(await withoutSession.text(), /a test student of/);

    const ended = await post("/student-view", { headers, body: new URLSearchParams() });
    assert.equal(ended.headers.get("location"), `/teach/cohorts/${cohort}`);
    assert.match(ended.headers.get("set-cookie")!, /^student-view=;.*Max-Age=0/);
  }));
