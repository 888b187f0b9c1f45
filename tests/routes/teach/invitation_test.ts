/** Assistants join a class by the link in its settings. */
import assert from "node:assert/strict";
import { changeRole } from "@/server/accounts/account_queries.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { isCohortInstructor } from "@/server/classes/cohort_instructors.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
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

function listLinks(html: string): string[] {
  return html.match(/\/account\/invitation\?code=[\w-]{24}/g) ?? [];
}

async function invite(site: FakeSite) {
  const [owner, pat] = [openBrowser(site), openBrowser(site)];
  await owner("/teach/open", { token: await createInstructorToken(site.dataDir) });
  const id = await enterTestCourse(site.db, LAB);
  const other = await enterTestCourse(site.db, { ...LAB, title: "Other" });
  const settings = (fields?: Record<string, string>) =>
    owner(`/teach/cohorts/${id}/settings`, fields);
  const createLink = async () => {
    const earlier = listLinks((await settings()).html);
    await settings({ deed: "invite" });
    return listLinks((await settings()).html).find((link) => !earlier.includes(link))!;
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

    const second = await createLink();
    await settings({ deed: "revoke invitation", code: link.split("=")[1] });
    assert.equal((await stranger(link)).status, 404);
    assert.equal((await stranger(second)).status, 200);
    await site.db.updateTable("staff_invitations").set({ expires_at: "2020" }).execute();
    assert.equal((await stranger(second)).status, 404);
    assert.equal((await stranger(await createLink())).status, 200);
  }));

Deno.test("a link admits one person, also if two accept at once, and the instructors hear of it", () =>
  withFakeSite(async (site) => {
    const { link, createLink } = await invite(site);
    const accept = async (path: string, name: string) =>
      (await openBrowser(site)(path, { ...PAT, name, email: `${name}@uni.example` })).status;
    const second = await createLink();

    const statuses = await Promise.all([accept(link, "ann"), accept(link, "ben")]);

    assert.deepEqual(statuses.sort(), [303, 404]);
    assert.equal(await accept(link, "cyd"), 404);
    assert.equal(await accept(second, "dan"), 303);
    assert.equal((await site.db.selectFrom("cohort_assistants").selectAll().execute()).length, 2);
    const [{ text }] = await listUnreadNotifications(site.db, "eve");
    assert.match(text, /accepted an invitation/);
  }));

Deno.test("a removed assistant returns by no link and no platform, but when an instructor adds them", () =>
  withFakeSite(async (site) => {
    const { pat, settings, link, createLink, mayWrite } = await invite(site);
    const [open, shared] = [await createLink(), await createLink()];
    await site.db.updateTable("staff_invitations").set({ was_shared: 1 })
      .where("code", "=", shared.split("=")[1]).execute();
    await pat(link, PAT);
    const [, learnerId] = (await settings()).html.match(/name="assistant" value="([^"]+)"/)!;

    await settings({ deed: "remove assistant", assistant: learnerId });

    assert.match((await pat(open, {})).html, /You were removed from the staff/);
    await enterTestCourse(site.db, { ...LAB, learnerId, role: "assistant" });
    await pat("/account/sign-in", PAT);
    assert.ok(!await mayWrite());
    assert.deepEqual(listLinks((await settings()).html).slice(0, 1), [open]);
    assert.equal((await openBrowser(site)(shared)).status, 404, "They may know a link of 1.7");

    assert.match((await settings()).html, /Pat Tutor \(removed assistant\)/);
    await settings({ deed: "add instructor", instructor: learnerId });
    await pat("/account/sign-in", PAT);
    assert.ok(await mayWrite());
    assert.doesNotMatch((await settings()).html, /removed assistant/);
  }));

Deno.test("a removed instructor stays out after a launch, and the links that they saw end", () =>
  withFakeSite(async (site) => {
    const { id, pat, settings, link } = await invite(site);

    await settings({ deed: "remove instructor", instructor: "eve" });
    await enterTestCourse(site.db, LAB);

    assert.ok(!await isCohortInstructor(site.db, id, "eve"));
    assert.equal((await pat(link)).status, 404);
    await settings({ deed: "add instructor", instructor: "eve" });
    assert.ok(await isCohortInstructor(site.db, id, "eve"));
  }));

Deno.test("links also end when a platform or an owner takes an instructor's role", () =>
  withFakeSite(async (site) => {
    const { pat, link, createLink } = await invite(site);
    await enterTestCourse(site.db, { ...LAB, learnerId: "max" });

    await enterTestCourse(site.db, { ...LAB, learnerId: "max", role: "assistant" });
    assert.equal((await pat(link)).status, 404);

    const second = await createLink();
    await changeRole(site.db, { learnerId: "eve", role: "learner", actorId: "owner" });
    assert.equal((await pat(second)).status, 404);
  }));

Deno.test("an assistant whom an owner appointed can be added to a class, but a learner cannot", () =>
  withFakeSite(async (site) => {
    const { id, settings } = await invite(site);
    const headers = await createVisitorHeaders(site, "assistant");
    await createVisitorHeaders(site, "learner");
    const open = async () => (await site.get(`/teach/cohorts/${id}/people`, { headers })).status;
    assert.equal(await open(), 404);

    await settings({ deed: "add instructor", instructor: "assistant" });

    assert.equal(await open(), 200);
    assert.ok(!await isCohortInstructor(site.db, id, "assistant"));
    assert.equal((await settings({ deed: "add instructor", instructor: "learner" })).status, 409);
  }));

Deno.test("the first owner is asked for a name", () =>
  withFakeSite(async (site) => {
    const { owner } = await invite(site);
    assert.match((await owner("/teach")).html, /Site owner.*Save name/s);
    await owner("/teach?name", { signature: "Prof. Okafor" });
    assert.doesNotMatch((await owner("/teach")).html, /Site owner|Save name/);
  }));
