/** A term with eight students: from the first day of the course to the grades in its gradebook. */
import assert from "node:assert/strict";
import { parse } from "csv-parse/sync";
import type { Page } from "playwright-core";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { refreshVerdictCounts } from "@/server/submissions/regrades/verdict_counts.ts";
import { createBrowserClient } from "@/tests/server/create_browser_client.ts";
import { createBrowser } from "@/tests/platform/create_browser.ts";
import type { Person } from "@/tests/platform/create_platform.ts";
import { startPlatform } from "@/tests/platform/start_platform.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { connectPlatform } from "./connect_platform.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";

const SLUG = "vector-clock";
const TITLE = "Vector clocks";
const [rightProgram, wrongProgram] = await Promise.all([
  Deno.readTextFile(`solutions/${SLUG}/solution.ts`),
  Deno.readTextFile(`exercises/${SLUG}/starter.ts`),
]);

const browser = await openSharedBrowser();
const platform = await startPlatform("moodle");
const server = await startSite(undefined, { LTI_HOSTS: new URL(platform.issuer).host });
// Without HTTPS, a launch only finds its cookie if the site has the platform's host name.
const site = { ...server, url: server.url.replace("127.0.0.1", "localhost") };
const course = platform.addCourse({ title: "Distributed Systems" });
const exerciseList = course.addLink({ url: `${site.url}/exercises`, title: "Truthlab" });
const link = course.addLink({
  url: `${site.url}/exercises/${SLUG}`,
  title: TITLE,
  lineItem: { scoreMaximum: 100, resourceId: SLUG },
});

const eve = platform.addPerson({ name: "Eve Stone" });
const nameOf = (number: number) => `Student ${String(number).padStart(2, "0")}`;
/** Students of the platform's course. */
const platformStudents = Array.from({ length: 6 }, (_, index) =>
  platform.addPerson({
    name: nameOf(index),
    email: `p${index}@uni.example`,
    number: `${1000 + index}`,
  }));
/** Students who join with the code. */
const joiningStudents = [nameOf(6), nameOf(7)];
course.enroll(eve, "teacher");
for (const student of platformStudents) course.enroll(student, "student");
/** A student who gets two more days before the first visit, one with a comment, and one whose
 * program an older grader has judged wrongly. */
const [illStudent, commentedStudent, misjudgedStudent] = platformStudents;
const submitting = platformStudents.slice(0, 3);

/** Submits a program, and returns the submission's id. */
async function submit(
  student: (url: string, init: RequestInit) => Promise<Response>,
  source: string,
): Promise<string> {
  const response = await student(`${site.url}/api/submissions`, {
    method: "POST",
    headers: { "content-type": "application/json", origin: site.url },
    body: JSON.stringify({ slug: SLUG, source }),
  });
  assert.equal(response.status, 201);
  return (await response.json()).id;
}

/** Opens the course as its instructor, and returns the URL of the cohort. */
async function openCohort(page: Page): Promise<string> {
  await page.goto(course.launchUrl(eve, exerciseList));
  await page.getByRole("heading", { name: "Distributed Systems" }).waitFor();
  return page.url();
}

/** Pretends that an older version of the grader has given a submission no points. */
async function misjudge(id: string): Promise<void> {
  const db = await openDatabase(site.dataDir);
  try {
    await db.updateTable("verdicts").where("submission_id", "=", id)
      .set({ verdict: "failed", score: 0, grader_hash: "older" }).execute();
    const { learner_id: learnerId } = await db.selectFrom("submissions").where("id", "=", id)
      .select("learner_id").executeTakeFirstOrThrow();
    await refreshVerdictCounts(db, { learnerId });
    await refreshStandings(db, { learnerId });
  } finally {
    await db.destroy();
  }
}

/** Returns the scores of graded submissions on the cohort's page, by name. */
async function readDashboard(page: Page, home: string): Promise<Map<string, number>> {
  const scores = new Map<string, number>();
  for (let number = 1, pages = 1; number <= pages; number++) {
    const view = await (await page.request.get(`${home}/matrix?page=${number}`)).json();
    for (const { name, cells } of view.rows) {
      const cell = cells.find(({ slug }: { readonly slug: string }) => slug === SLUG);
      if (cell !== undefined && cell.state !== "queued") scores.set(name, cell.score);
    }
    ({ pages } = view);
  }
  return scores;
}

/** Returns the newest scores in the platform's gradebook, by name. */
function readGradebook(): Map<string, number> {
  const [{ grades }] = course.readGradebook();
  return new Map(platformStudents.flatMap(({ id, name }) => {
    const points = grades[id]?.points;
    return points === undefined ? [] : [[name, points] as const];
  }));
}

/** Sets the cohort's times and rules, fills its roster, and gives an ill student two more days. */
async function prepareCohort(page: Page, home: string): Promise<{ code: string }> {
  await page.getByRole("link", { name: "Exercises" }).last().click();
  await page.getByText("Your browser's time zone is Europe/Berlin").waitFor();
  await page.getByRole("link", { name: "Change the class's time zone" }).click();
  await page.getByLabel("Time zone").fill("UTC");
  await page.getByLabel("Late submissions").selectOption("percent");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await page.getByText("Saved.").waitFor();
  await page.goto(`${home}/exercises`);
  const due = new Date(Date.now() - 2 * 3_600_000).toISOString().slice(0, 16);
  await page.locator(`#${SLUG}`).getByLabel("Due").fill(due);
  await page.getByRole("button", { name: "Save all" }).click();
  await page.getByText("Saved.").waitFor();

  await page.getByRole("link", { name: "People" }).click();
  await page.getByRole("button", { name: "Update from Moodle" }).click();
  await page.getByText("6 people were added.").waitFor();
  const code = await page.getByText(/^[A-Z2-9]{4}-[A-Z2-9]{4}$/).textContent();
  await page.getByRole("checkbox", { name: illStudent.name }).check();
  await page.getByRole("button", { name: "Give more time" }).click();
  await page.getByLabel("Extra days").fill("2");
  await page.getByLabel(/^Reason/).fill("Ill");
  await page.getByRole("button", { name: "Give more time" }).click();
  await page.getByText("Gave more time to 1 person.").waitFor();
  await assertAccessible(page);
  return { code: code! };
}

/** Lets everybody join, and four students submit a program. Returns the submissions by name. */
async function joinAndSubmit(code: string): Promise<Map<string, string>> {
  const submissions = new Map<string, string>();
  for (const person of platformStudents) {
    const student = createBrowser(fetch);
    await student.visit(course.launchUrl(person, link));
    if (!submitting.includes(person)) continue;
    submissions.set(
      person.name,
      await submit(student.fetch, person === commentedStudent ? wrongProgram : rightProgram),
    );
  }
  for (const [index, name] of joiningStudents.entries()) {
    const student = createBrowserClient(site.url);
    const body = new URLSearchParams({
      name,
      code,
      email: `${index}@home.example`,
      password: "correct horse battery",
    });
    const headers = { origin: site.url };
    const joined = await student(`${site.url}/account/sign-up`, { method: "POST", headers, body });
    assert.equal(joined.status, 303, await joined.text());
    if (index === 0) submissions.set(name, await submit(student, rightProgram));
  }
  return submissions;
}

/** Comments on a submission. The student reads it, and submits a better program. */
async function comment(page: Page, student: Page, submission: string): Promise<void> {
  await page.goto(`${site.url}/teach/submissions/${submission}`);
  await page.locator("#line-1 > a").click();
  await page.getByLabel("Comment", { exact: true }).fill("Begin here.");
  await page.getByRole("button", { name: "Comment", exact: true }).click();
  await page.locator(".remark", { hasText: "Eve Stone: Begin here." }).waitFor();
  await student.goto(course.launchUrl(commentedStudent, link));
  await student.getByRole("link", { name: "1 new notification" }).waitFor();
  await student.getByRole("tab", { name: /^Attempts/ }).click();
  await assertPartAccessible(student, "#attempts");
  await student.getByRole("link", { name: /1 comment/ }).click();
  await student.locator(".remark", { hasText: "Begin here." }).waitFor();
  const response = await student.request.post(`${site.url}/api/submissions`, {
    ...{ data: { slug: SLUG, source: rightProgram }, headers: { origin: site.url } },
  });
  assert.equal(response.status(), 201);
}

/** Grades a submission again that an older grader has judged wrongly. */
async function regrade(page: Page): Promise<void> {
  await page.goto(`${site.url}/teach/regrade`);
  await page.getByText("1 of 5 verdicts, of 1 learner").waitFor();
  await page.getByRole("button", { name: `Start dry run: ${TITLE}` }).click();
  await page.getByRole("heading", { name: "Apply" }).waitFor();
  await page.getByLabel("Never lower").check();
  await page.getByRole("button", { name: "Apply" }).click();
  await page.getByText("Applied to 1 of 1").waitFor();
}

/** Returns the scores in the exported table, by name. */
async function readTable(page: Page, home: string): Promise<Map<string, number>> {
  // The course does not list the students who used the join code.
  await page.goto(`${home}/exports`);
  await page.getByRole("link", { name: "Confirm students" }).click();
  for (const name of joiningStudents) {
    await page.getByLabel(`Who is “${name}”?`).selectOption("Not on the roster");
  }
  await page.getByRole("button", { name: "Save all" }).click();
  await page.getByText("No student is waiting").waitFor();
  const table = await page.request.get(`${home}/exports/grades?format=table&exercise=${SLUG}`);
  const rows: Record<string, string>[] = parse(await table.text(), { bom: true, columns: true });
  assert.equal(rows.length, 8);
  return new Map(
    rows.filter((row) => row[TITLE] !== "").map((row) => [row.Name, Number(row[TITLE])]),
  );
}

Deno.test("a term with eight students, from the first link in the course to the final grades", async () => {
  const owner = await visit(browser);
  const teacher = await visit(browser, { timezoneId: "Europe/Berlin" });
  const learner = await visit(browser);
  const { page } = teacher;
  try {
    await connectPlatform(owner.page, platform, site);
    const home = await openCohort(page);
    const { code } = await prepareCohort(page, home);
    const submissions = await joinAndSubmit(code);
    const scoreOf = async ({ name }: Person) => (await readDashboard(page, home)).get(name);
    await waitUntil(
      "all have a score",
      async () => (await readDashboard(page, home)).size === submissions.size,
    );
    // Late work loses 10%.
    assert.deepEqual([await scoreOf(illStudent), await scoreOf(misjudgedStudent)], [100, 90]);

    await comment(page, learner.page, submissions.get(commentedStudent.name)!);
    await waitUntil(
      "the comment changes the score",
      async () => await scoreOf(commentedStudent) === 90,
    );
    await misjudge(submissions.get(misjudgedStudent.name)!);
    await waitUntil(
      "the wrong score arrives",
      () => readGradebook().get(misjudgedStudent.name) === 0,
    );
    await regrade(page);
    await waitUntil(
      "the regraded score arrives",
      () => readGradebook().get(misjudgedStudent.name) === 90,
    );

    const final = [...await readDashboard(page, home)].toSorted();
    assert.deepEqual([...await readTable(page, home)].toSorted(), final);
    const ofCourse = final.filter(([name]) => !joiningStudents.includes(name));
    assert.deepEqual([...readGradebook()].toSorted(), ofCourse);
    assert.deepEqual(platform.mistakes, []);
    assert.deepEqual([...owner.errors, ...teacher.errors, ...learner.errors], []);
  } finally {
    await owner.close();
    await teacher.close();
    await learner.close();
  }
});

Deno.test.afterAll(async () => {
  assert.equal(await site.stop(), 0);
  await platform.stop();
});
