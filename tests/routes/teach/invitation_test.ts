/** Assistants join a class by the link in its settings. */
import assert from "node:assert/strict";
import { changeRole } from "@/server/accounts/account_queries.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { enterTestCourse } from "@/tests/support/storage/enter_test_course.ts";

const PAT = { name: "Pat Tutor", email: "pat@uni.example", password: "a-long-password-81" };
const LAB = {
  learnerId: "eve",
  role: "instructor",
  title: "Lab",
  slug: FAKE_EXERCISE.slug,
} as const;

/** Returns a browser that keeps its session, and posts a form if it is given fields. */
function openBrowser({ get }: FakeSite) {
  const headers = { cookie: "" };
  return async (path: string, fields?: Record<string, string>) => {
    const form = fields && { method: "POST", body: new URLSearchParams(fields) };
    const response = await get(path, { headers, ...form });
    headers.cookie = response.headers.getSetCookie()[0]?.split(";")[0] ?? headers.cookie;
    return { status: response.status, html: await response.text() };
  };
}

async function invite(site: FakeSite) {
  const [owner, pat] = [openBrowser(site), openBrowser(site)];
  await owner("/teach/open", { token: await createInstructorToken(site.dataDir) });
  const id = await enterTestCourse(site.db, LAB);
  const other = await enterTestCourse(site.db, { ...LAB, title: "Other" });
  const settings = (fields?: Record<string, string>) =>
    owner(`/teach/cohorts/${id}/settings`, fields);
  const createLink = async () => {
    await settings({ deed: "invite" });
    return (await settings()).html.match(/\/account\/invitation\?code=[\w-]{24}/)![0];
  };
  const mayWrite = async () =>
    (await pat(`/teach/cohorts/${id}/announcements`, { title: "A", text: "B" })).status === 303;
  return { id, other, owner, pat, settings, createLink, link: await createLink(), mayWrite };
}

Deno.test("an invited assistant works at once in one class, until an instructor removes them", () =>
  withFakeSite(async (site) => {
    const { id, other, pat, settings, link, mayWrite } = await invite(site);
    assert.equal((await pat(link, { ...PAT, password: "" })).status, 422);
    await pat(link, PAT);
    assert.ok(await mayWrite());
    assert.equal((await pat(`/teach/cohorts/${id}/settings`)).status, 403);
    assert.equal((await pat(`/teach/cohorts/${other}`)).status, 404);

    const [, learnerId] = (await settings()).html.match(/name="assistant" value="([^"]+)"/)!;
    await enterTestCourse(site.db, { ...LAB, learnerId, role: "assistant" });
    await enterTestCourse(site.db, { ...LAB, learnerId, role: "learner" });
    assert.ok(await mayWrite(), "a platform does not remove them");

    await settings({ deed: "remove assistant", assistant: learnerId });
    assert.equal((await pat("/teach")).status, 303);
    assert.equal((await pat(link, {})).status, 404);
  }));

Deno.test("a student of another class needs a password, and keeps the class with a new role", () =>
  withFakeSite(async (site) => {
    const { other, pat, settings, link, mayWrite } = await invite(site);
    await pat("/account/sign-up", {
      ...PAT,
      code: (await findCohort(site.db, other))!.join_code,
    });
    await site.db.deleteFrom("passwords").execute();
    assert.match((await pat(link, {})).html, /Choose a password/);
    await pat("/account/password", PAT);
    assert.match((await pat(link)).html, /Join as <bdi[^>]*>Pat/);
    assert.ok(!await mayWrite());
    await pat(link, {});

    const [, learnerId] = (await settings()).html.match(/name="assistant" value="([^"]+)"/)!;
    await changeRole(site.db, { learnerId, role: "assistant", actorId: "eve" });
    await pat("/account/sign-in", PAT);
    assert.ok(await mayWrite());
  }));

Deno.test("a link refuses students, also by their address, and ends when revoked or expired", () =>
  withFakeSite(async (site) => {
    const { id, pat, settings, createLink, link } = await invite(site);
    const [stranger, code] = [openBrowser(site), (await findCohort(site.db, id))!.join_code];
    await pat("/account/sign-up", { ...PAT, code });
    assert.equal((await pat(link, {})).status, 403);
    assert.equal((await stranger(link, { ...PAT, email: " PAT@uni.example" })).status, 403);

    assert.equal(await createLink(), link);
    await settings({ deed: "revoke invitation" });
    assert.equal((await stranger(link)).status, 404);
    const second = await createLink();
    await site.db.updateTable("staff_invitations").set({ expires_at: "2020" }).execute();
    assert.equal((await stranger(second)).status, 404);
    assert.equal((await stranger(await createLink())).status, 200);
  }));

Deno.test("the first owner is asked for a name", () =>
  withFakeSite(async (site) => {
    const { owner } = await invite(site);
    assert.match((await owner("/teach")).html, /Site owner.*Save name/s);
    await owner("/teach?name", { signature: "Prof. Okafor" });
    assert.doesNotMatch((await owner("/teach")).html, /Site owner|Save name/);
  }));
