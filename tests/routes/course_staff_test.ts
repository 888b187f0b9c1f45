/** Instructors and assistants of a learning platform's course, on a site with other cohorts. */
import assert from "node:assert/strict";
import { changeRole } from "@/server/accounts/account_queries.ts";
import type { Role } from "@/server/roles.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { listNewestSubmissions } from "@/server/submissions/submissions.ts";
import { beginRegrade } from "@/server/submissions/regrades/regrade.ts";
import {
  findCheckNamesRule,
  type SubmissionContext,
} from "@/server/submissions/load_submission.ts";
import { isCohortRoute } from "@/server/site/access.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";
import { createRoutePath, SITE_ROUTES } from "../server/visitors.ts";
import { enterTestCourse } from "../support/storage/enter_test_course.ts";

const { slug } = FAKE_EXERCISE;

/** Creates two courses of a platform, each with an instructor, and a learner with a submission. */
async function createCourses({ db, grading }: FakeSite): Promise<{ own: string; other: string }> {
  const enter = (title: string, learnerId: string, role: Exclude<Role, "owner">) =>
    enterTestCourse(db, { learnerId, role, title, slug });
  const ownCohort = await enter("Own course", "eve", "instructor");
  await enter("Own course", "tom", "assistant");
  await enter("Own course", "ada", "learner");
  const other = await enter("Other course", "iris", "instructor");
  await enter("Other course", "bob", "learner");
  for (const learnerId of ["ada", "bob"]) {
    const { id } = await grading.submit(learnerId, slug, "");
    const createdAt = new Date().toISOString();
    await enqueueSubmission(db, {
      id,
      learnerId,
      learnerName: learnerId,
      slug,
      source: "",
      createdAt,
    });
    await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
    const verdict = { verdict: "failed", score: 0, json: "{}", createdAt, failures: [] } as const;
    await storeVerdict(db, id, "w", verdict);
  }
  return { own: ownCohort, other };
}

async function signIn({ sessions }: FakeSite, learnerId: string, role: Role) {
  const who = { learnerId, role, means: "provider" } as const;
  const cookie = await sessions.signIn(new Request("http://localhost:8000/"), who);
  return { cookie: cookie.split(";")[0] };
}

Deno.test("staff of a course see nothing of other cohorts", () =>
  withFakeSite(async (site) => {
    const { db, get } = site;
    const { own, other } = await createCourses(site);
    const learners = { cohortId: other, instructorId: null };
    const [grader] = site.grading.currentGraders();
    const regrade = await beginRegrade(db, { grader, learners, actorId: "iris", scope: "all" });

    for (const [name, role] of [["eve", "instructor"], ["tom", "assistant"]] as const) {
      const headers = await signIn(site, name, role);
      const read = async (path: string) => {
        const response = await get(path, { headers });
        return { status: response.status, text: await response.text() };
      };
      for (const { pattern } of SITE_ROUTES.filter(({ pattern }) => isCohortRoute(pattern))) {
        for (const method of ["GET", "POST"]) {
          const path = createRoutePath(pattern.replace(":id", other));
          const { status } = await get(path, { method, headers });
          assert.ok([404, 405].includes(status), `${method} ${path} as ${name}: ${status}`);
        }
      }
      assert.equal((await read(`/teach/cohorts/${own}`)).status, 200, name);
      for (const path of ["/teach", `/teach/cohorts/${own}/exercises`]) {
        assert.doesNotMatch((await read(path)).text, /Other course/, path);
      }
      for (const path of ["/teach/submissions/", "/submissions/", "/api/submissions/"]) {
        assert.equal((await read(`${path}s1`)).status, 200, path);
        assert.equal((await read(`${path}s2`)).status, 404, path);
      }
      assert.deepEqual(
        (await listNewestSubmissions(db, { limit: 9, staffId: name })).map(({ id }) => id),
        [
          "s1",
        ],
      );
      const body = new URLSearchParams({ cohort: other });
      assert.equal((await get("/student-view", { method: "POST", headers, body })).status, 404);
      assert.equal(
        (await read(`/teach/regrade/${regrade}`)).status,
        role === "assistant" ? 403 : 404,
      );
    }
  }));

Deno.test("an instructor of a course manages its cohort, and has no role on the site", () =>
  withFakeSite(async (site) => {
    const { own, other } = await createCourses(site);
    const headers = await signIn(site, "eve", "instructor");
    const statusOf = async (path: string) => {
      const response = await site.get(path, { headers });
      await response.body?.cancel();
      return response.status;
    };

    for (const page of ["settings", "exports", "people", "extensions"]) {
      assert.equal(await statusOf(`/teach/cohorts/${own}/${page}`), 200, page);
    }
    assert.equal(await statusOf("/teach/similar"), 200);
    assert.equal(await statusOf(`/teach/similar?cohort=${other}`), 404);
    assert.equal(await statusOf("/teach/regrade"), 200);
    assert.equal(await statusOf(`/teach/regrade?cohort=${other}`), 403);
    for (const path of ["/teach/audit", "/teach/people/ada", "/teach/people"]) {
      assert.equal(await statusOf(path), 403, path);
    }
    assert.equal(await statusOf("/metrics"), 404);
    const html = await (await site.get("/teach", { headers })).text();
    assert.doesNotMatch(html, /Audit log/);
  }));

Deno.test("an owner can give an instructor of a course a role on the whole site", () =>
  withFakeSite(async (site) => {
    const { db, get } = site;
    const { own, other } = await createCourses(site);
    const statusOf = async (path: string) => {
      const headers = await signIn(site, "eve", "instructor");
      return (await get(path, { headers })).status;
    };

    await changeRole(db, { learnerId: "eve", role: "instructor", actorId: "owner" });

    assert.equal(await statusOf(`/teach/cohorts/${other}`), 404);
    assert.equal(await statusOf(`/teach/cohorts/${own}/settings`), 200);
    assert.equal(await statusOf("/teach/audit"), 200);

    // A lower role ends the access to the cohorts, even if the platform has given a role in another
    // one since.
    await changeRole(db, { learnerId: "eve", role: "learner", actorId: "owner" });
    const title = "Third course";
    const third = await enterTestCourse(db, { learnerId: "eve", role: "instructor", title, slug });
    assert.equal(await statusOf(`/teach/cohorts/${third}/settings`), 200);
    assert.equal(await statusOf(`/teach/cohorts/${own}`), 404);
  }));

Deno.test("staff who study in another course see no hidden names of its exercises", () =>
  withFakeSite(async (site) => {
    const { db, get } = site;
    await createCourses(site);
    await db.updateTable("cohorts").set({ hidden_names: "none" }).execute();
    const headers = await signIn(site, "tom", "assistant");
    const ctx = { state: { isStaff: true, learner: { id: "tom" }, services: { db } } };
    const readRights = async () => [
      (await get("/api/submissions/s1", { headers })).status,
      await findCheckNamesRule(ctx as SubmissionContext, { learnerId: "tom", slug }),
    ];
    assert.deepEqual(await readRights(), [200, "all"]);

    await enterTestCourse(db, { learnerId: "tom", role: "learner", title: "Other course", slug });

    assert.deepEqual(await readRights(), [403, "none"]);
  }));
