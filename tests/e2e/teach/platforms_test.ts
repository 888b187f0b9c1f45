/** A course on another site opens Truthlab in a frame, where browsers block cookies. */
import assert from "node:assert/strict";
import { startPlatform } from "@/tests/platform/start_platform.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { connectPlatform, showInFrame } from "./connect_platform.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";

const browser = await openSharedBrowser();
const platform = await startPlatform("moodle");
const site = await startSite(undefined, { LTI_HOSTS: new URL(platform.issuer).host });
const moodle = platform.addCourse({ title: "Distributed Systems" });
const eve = platform.addPerson({ name: "Eve Stone" });
const ada = platform.addPerson({ name: "Ada Lovelace" });
moodle.enroll(eve, "teacher");
moodle.enroll(ada, "student");

Deno.test("an administrator connects a platform, an instructor adds an exercise, a student opens it", async () => {
  const { page, errors, close } = await visit(browser);
  try {
    await connectPlatform(page, platform, site);
    await page.goto(`${site.url}/teach/platforms`);
    await assertAccessible(page);

    const target = `${site.url}/exercises/vector-clock`;
    const links = await showInFrame(page, platform, moodle.deepLinkingUrl(eve));
    await links.getByLabel(/^Vector clocks/).check();
    await links.getByRole("button", { name: "Add selected" }).click();
    await links.getByText("Links added").waitFor();
    const [link] = moodle.listLinks();
    assert.equal(link.url, target);

    const course = await showInFrame(page, platform, moodle.launchUrl(ada, link));
    await course.getByText("You are signed in as Ada Lovelace").waitFor();
    const opened = page.context().waitForEvent("page");
    await course.getByRole("button", { name: "Open Vector clocks" }).click();
    const exercise = await opened;
    await exercise.waitForURL(target);
    await exercise.getByRole("link", { name: /Ada Lovelace/ }).waitFor();
    await page.goto(moodle.deepLinkingUrl(eve));
    await assertAccessible(page);
    assert.deepEqual(platform.mistakes, []);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("a student with a password arrives through the frame, and connects the two accounts", async () => {
  const wei = platform.addPerson({ name: "Wei Chen" });
  moodle.enroll(wei, "student");
  const signIn = { email: "wei@home.example", password: "correct horse battery" };
  const { page, errors, close } = await visit(browser);
  try {
    await page.request.post(`${site.url}/account/sign-up`, { form: { name: "panda", ...signIn } });

    const course = await showInFrame(page, platform, moodle.launchUrl(wei, moodle.listLinks()[0]));
    const opened = page.context().waitForEvent("page");
    await course.getByRole("button", { name: "Open Vector clocks" }).click();
    const tab = await opened;
    await tab.getByLabel("E-mail address").fill(signIn.email);
    await tab.getByLabel("Password").fill(signIn.password);
    await tab.keyboard.press("Enter");
    await tab.getByText("panda").waitFor();
    await assertAccessible(tab);
    await tab.getByRole("button", { name: "Connect accounts" }).click();
    await tab.getByRole("link", { name: "Continue" }).last().click();

    await tab.waitForURL(`${site.url}/exercises/vector-clock`);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("an instructor keeps a gradebook's grade, and puts it back when it is lost", async () => {
  const readPoints = () => moodle.readGradebook()[0].grades[ada.id]?.points;
  moodle.gradeByHand(moodle.readGradebook()[0], ada, { points: 80 });
  const { page, errors, close } = await visit(browser);
  const reloadUntil = (text: string) =>
    waitUntil(`the page says "${text}"`, async () => {
      await page.reload();
      return await page.getByText(text).count() > 0;
    });
  try {
    await page.goto(moodle.launchUrl(eve, moodle.listLinks()[0]));
    const opened = page.context().waitForEvent("page");
    await page.getByRole("button", { name: "Open Vector clocks" }).click();
    const tab = await opened;
    await tab.waitForURL(/\/teach\/cohorts\//);
    const matrix = await page.request.get(tab.url().replace(/exercises.*/, "matrix?q=Lovelace"));
    const [{ id }] = (await matrix.json()).rows;
    const learnerUrl = tab.url().replace(/exercises.*/, `learners/${id}?exercise=vector-clock`);
    const loaded = readFormFields(await (await page.request.get(learnerUrl)).text(), "Set grade");
    const form = { ...loaded, state: "passed", score: "70", reason: "Oral exam" };
    await page.request.post(learnerUrl, { form });
    await page.goto(tab.url().replace(/exercises.*/, "exports"));
    await page.getByRole("button", { name: "Compare now" }).click();
    await reloadUntil("Gradebook: 80. Truthlab: 70.");
    await assertAccessible(page);
    await page.getByRole("button", { name: /^Keep/ }).press("Enter");
    await page.getByText("Grades that you have kept").waitFor();

    moodle.resetGrades();
    await page.getByRole("button", { name: "Compare now" }).click();
    await page.getByRole("link", { name: "List of changes" }).click();
    await reloadUntil("Before: 80.");
    await assertAccessible(page);
    await page.getByLabel("Before: 80.").press("Space");
    await page.getByRole("button", { name: "Put earlier values back" }).press("Enter");
    await waitUntil("the grade is back", () => readPoints() === 80);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test.afterAll(async () => {
  await site.stop();
  await platform.stop();
});
