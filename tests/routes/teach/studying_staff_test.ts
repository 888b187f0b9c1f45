/** Pat is staff of the class "Lab", and tries every route for the work of the class "Seminar". */
import assert from "node:assert/strict";
import type { Role } from "@/server/roles.ts";
import { findAudience, ROUTE_ACCESS } from "@/server/site/access.ts";
import { beginRegrade } from "@/server/submissions/regrades/regrade.ts";
import { findSubmission, listNewestSubmissions } from "@/server/submissions/submissions.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { enterTestCourse } from "@/tests/support/storage/enter_test_course.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";

const { slug } = FAKE_EXERCISE;
type StaffRole = "assistant" | "instructor";
type School = Awaited<ReturnType<typeof createSchool>>;

/** Mira studies in the seminar, Lena in the lab, and Bothe in both. */
async function createSchool(site: FakeSite, role: StaffRole) {
  const { db, grading } = site;
  const enter = (title: string, learnerId: string, role: Exclude<Role, "owner"> = "learner") =>
    enterTestCourse(db, { learnerId, role, title, slug });
  const seminar = await enter("Seminar", "iris", "instructor");
  const lab = await enter("Lab", "eve", "instructor");
  await enter("Lab", "pat", role);
  for (const name of ["Mira", "Bothe"]) await enter("Seminar", name);
  for (const name of ["Lena", "Bothe"]) await enter("Lab", name);
  await db.updateTable("roster").where("name", "=", "Mira").set({ name: "Mira Holm" }).execute();
  const work: Record<string, string> = {};
  // Two attempts each, since a learner's page shows the difference.
  for (const learnerId of ["Mira", "Lena", "Bothe", "Mira", "Lena", "Bothe"]) {
    const source = `// by_${learnerId} ${grading.all.length}`;
    const id = work[learnerId] = await storeGraded(db, {
      learnerId,
      slug,
      source,
      failed: ["order"],
    });
    const { json, created_at: createdAt } = (await findSubmission(db, id))!;
    const result = { language: "typescript", state: "done", verdict: JSON.parse(json!) } as const;
    grading.all.push({ id, learnerId, learnerName: learnerId, slug, source, createdAt, ...result });
  }
  const attempts = await grading.newest({ limit: 9 });
  grading.newest = async (query) =>
    (await listNewestSubmissions(db, query)).flatMap((row) =>
      attempts.filter(({ id }) => id === row.id)
    );
  const [grader] = grading.currentGraders();
  const learners = { cohortId: seminar, instructorId: null };
  const regrade = await beginRegrade(db, { grader, learners, actorId: "iris", scope: "all" });
  const session = { learnerId: "pat", role, means: "provider" } as const;
  const cookie =
    (await site.sessions.signIn(new Request("http://localhost/"), session)).split(";")[0];
  const pat = db.updateTable("learners").where("id", "=", "pat");
  const pass = () => storeGraded(db, { learnerId: "pat", slug, verdict: "passed" });
  return { ...site, enter, seminar, lab, work, regrade, cookie, pat, pass };
}

/** Requests each route that is not for everybody, with the ids of a cohort and one learner's work. */
async function openRoutes(school: School, cohort: string, learner: string) {
  const submission = school.work[learner];
  const ids: Record<string, string> = { cohorts: cohort, people: learner, regrade: school.regrade };
  const values: Record<string, string> = { slug, learner, person: learner, check: "order" };
  const query = new URLSearchParams({
    cohort,
    slug,
    exercise: slug,
    one: submission,
    other: submission,
  });
  const answers = [];
  for (const route of Object.keys(ROUTE_ACCESS)) {
    const path = route.replace(
      /:(\w+)/g,
      (_, name) => values[name] ?? ids[route.split("/")[2]] ?? submission,
    );
    for (const [method, url] of [["GET", path], ["GET", `${path}?${query}`], ["POST", path]]) {
      if (["anyone", "account"].includes(findAudience(route, method)!)) continue;
      const body = method === "POST" ? new URLSearchParams({ line: "1", text: "Hi" }) : undefined;
      const response = await school.get(url, { method, body, headers: { cookie: school.cookie } });
      const isStream = response.headers.get("content-type")?.includes("event-stream");
      const text = isStream ? await response.body!.cancel() ?? "" : await response.text();
      // A page that misses the counterexample has already admitted the visitor.
      const isRefused = [403, 404, 405].includes(response.status) &&
        !/no counterexample/.test(text);
      answers.push({ label: `${method} ${route}`, path, isRefused, text });
    }
  }
  return answers;
}

/** Lists the routes that accept an id from the seminar, or show anything of Mira's. */
async function listSeminarRoutes(school: School): Promise<string[]> {
  return (await openRoutes(school, school.seminar, "Mira")).filter(({ label, isRefused, text }) =>
    (label.includes(":id") && !isRefused) || /by_Mira|Mira Holm|>Mira</.test(text) ||
    (!label.includes(":id") && text.includes(`/teach/cohorts/${school.seminar}`))
  ).map(({ label }) => label);
}

/** Lists the routes that give access to the program of a member of the lab. */
async function listProgramRoutes(school: School, name: string): Promise<string[]> {
  const hasProgram = new RegExp(`${school.work[name]}|/checkoffs/|/exports/(archive|programs)`);
  return (await openRoutes(school, school.lab, name))
    .filter(({ path, isRefused, text }) =>
      text.includes(`by_${name}`) || (hasProgram.test(path) && !isRefused)
    )
    .map(({ label }) => label);
}

Deno.test("an owner reaches a class on every staff route that takes an id", () =>
  withFakeSite(async (site) => {
    const school = await createSchool(site, "instructor");
    await school.pat.set({ role: "owner", site_role: null }).execute();

    const reached = (await listSeminarRoutes(school)).map((label) => label.split(" ")[1]);

    const routes = Object.keys(ROUTE_ACCESS).filter((route) =>
      /(teach|submissions).*:id/.test(route)
    );
    assert.deepEqual(routes.filter((route) => !reached.includes(route)), []);
  }));

for (const role of ["assistant", "instructor"] as const) {
  Deno.test(`an ${role} reaches nothing of another class, nor of one in which they study`, () =>
    withFakeSite(async (site) => {
      const school = await createSchool(site, role);
      assert.deepEqual(await listSeminarRoutes(school), [], "as a stranger");
      await school.enter("Seminar", "pat");
      assert.deepEqual(await listSeminarRoutes(school), [], "as a student");
      await school.pat.set({ site_role: null }).execute();
      assert.deepEqual(await listSeminarRoutes(school), [], "with a role on the whole site");
      await school.pass();
      assert.deepEqual(await listSeminarRoutes(school), [], "after passing");
      await site.db.deleteFrom("cohort_exercises").where("cohort_id", "=", school.seminar)
        .execute();
      assert.deepEqual(await listSeminarRoutes(school), [], "before the exercise is assigned");
    }));

  Deno.test(`an ${role} reads programs for their own homework after passing, but no classmate's`, () =>
    withFakeSite(async (site) => {
      const school = await createSchool(site, role);
      await school.enter("Seminar", "pat");
      assert.deepEqual(await listProgramRoutes(school, "Lena"), []);
      await school.pass();
      assert.ok((await listProgramRoutes(school, "Lena")).includes("POST /teach/submissions/:id"));
      assert.deepEqual(await listProgramRoutes(school, "Bothe"), []);
      await site.db.updateTable("cohorts").where("name", "=", "Seminar").set({
        archived_at: "2026",
      }).execute();
      assert.notDeepEqual(await listProgramRoutes(school, "Bothe"), []);
    }));
}

Deno.test("a view as a student ends when its staff member leaves the class", () =>
  withFakeSite(async (site) => {
    const { lab, cookie, pat } = await createSchool(site, "assistant");
    await pat.set({ site_role: null }).execute();
    const headers = { cookie: `${cookie}; student-view=${lab}` };
    const body = new URLSearchParams({ cohort: lab });
    assert.equal((await site.post("/student-view", { headers, body })).status, 303);
    await site.db.deleteFrom("cohort_assistants").execute();
    assert.equal((await site.post("/student-view", { headers, body })).status, 404);
  }));
