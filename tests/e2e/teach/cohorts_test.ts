/** A cohort from creation to grading, in a browser. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { startSite } from "@/tests/server/start_site.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

const SLUG = "vector-clock";
const STARTER = await Deno.readTextFile(`exercises/${SLUG}/starter.ts`);

const browser = await openSharedBrowser();
/**
 * A site for this file alone, since a cohort's due times close solutions to learners without a
 * cohort.
 */
const site = await startSite();
Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));
/** Browser settings of an instructor. */
const IN_BERLIN = { timezoneId: "Europe/Berlin" };

/** Creates a cohort in the instructor's page. */
async function makeCohort(page: Page): Promise<{ home: string; code: string }> {
  await openAsOwner(page, site);
  await page.getByRole("link", { name: "New class" }).click();
  await page.getByLabel("Name", { exact: true }).fill("Autumn");
  // The page suggests the browser's time zone.
  await page.waitForFunction(() =>
    document.querySelector<HTMLInputElement>("[name=timeZone]")?.value === "Europe/Berlin"
  );
  await page.getByRole("button", { name: "Create class" }).click();
  await page.getByRole("heading", { name: "Autumn" }).waitFor();
  const code = await page.getByText(/^[A-Z2-9]{4}-[A-Z2-9]{4}$/).textContent();
  return { home: page.url().replace(/\/people$/, ""), code: code! };
}

async function join(page: Page, code: string): Promise<void> {
  await page.goto(`${site.url}/account/sign-up?code=${code}`);
  await page.getByLabel("Your name").fill("Ada Lovelace");
  await page.getByLabel("E-mail address").fill(`${crypto.randomUUID()}@uni.example`);
  await page.getByLabel("Password").fill("correct horse battery");
  await page.getByRole("button", { name: "Create account" }).click();
  await page.waitForURL((url) => !url.pathname.includes("sign-up"));
}

/** Submits a program without the editor. */
async function submit(page: Page): Promise<string> {
  const response = await page.request.post(`${site.url}/api/submissions`, {
    data: { slug: SLUG, source: STARTER },
    headers: { origin: site.url },
  });
  assert.equal(response.status(), 201);
  return (await response.json()).id;
}

Deno.test("an instructor sees a learner's verdict immediately, and comments on it", async () => {
  const teacher = await visit(browser, IN_BERLIN);
  const learner = await visit(browser);
  try {
    const { page } = teacher;
    const { home, code } = await makeCohort(page);
    await page.goto(`${home}/people`);
    await page.getByText(`/account/sign-up?code=${code}`).waitFor();
    await page.getByText("Updates automatically when somebody does").waitFor();
    await join(learner.page, code);
    await page.getByRole("checkbox", { name: "Ada Lovelace" }).check();

    const id = await submit(learner.page);
    const cell = page.getByRole("link", { name: /^Vector clocks: failed, \d+ of 100, 1 attempt$/ });
    await cell.waitFor();
    await page.getByRole("checkbox", { name: "Ada Lovelace", checked: true }).press("Enter");
    assert.equal(await page.locator(":focus").innerText(), "Write to them");
    await assertAccessible(page);
    await page.getByRole("link", { name: "Points" }).focus();
    await page.keyboard.press("Enter");
    await page.waitForURL(/sort=points&order=desc/);

    await page.goto(`${home}/exercises/${SLUG}`);
    await assertAccessible(page);
    await page.getByRole("link", { name: "Overview" }).click();
    await page.getByRole("heading", { name: "Most common mistakes" }).waitFor();
    await assertAccessible(page);
    await page.goto(`${home}/exercises/${SLUG}`);
    await page.getByRole("link", { name: /^Show one/ }).first().click();
    await page.getByRole("heading", { name: /^This program / }).waitFor();
    assert.doesNotMatch(await page.locator("main").innerText(), /Ada/);

    await page.goto(`${home}/people`);
    await cell.click();
    await page.getByRole("heading", { name: "Ada Lovelace" }).waitFor();
    await page.getByText("Set grade manually").click();
    await page.getByLabel("Score, 0 to 100").fill("70");
    await page.getByLabel(/^Reason/).fill("Told me in class.");
    await page.getByRole("button", { name: "Set grade" }).click();
    await page.getByText("Told me in class.").waitFor();
    await assertAccessible(page);

    await page.goto(`${site.url}/teach/submissions/${id}`);
    await page.locator("#line-1 > a").click();
    await page.getByLabel("Comment", { exact: true }).fill("Begin here.");
    await page.getByLabel("Your name").fill("Grace Hopper");
    await assertAccessible(page);
    await page.getByRole("button", { name: "Comment", exact: true }).click();
    await page.locator(".remark", { hasText: "Grace Hopper: Begin here." }).waitFor();
    await learner.page.goto(`${site.url}/chapter`);
    await learner.page.getByRole("link", { name: "2 new notifications" }).click();
    await assertAccessible(learner.page);
    await learner.page.getByRole("link", { name: "Comment on line 1" }).click();
    await learner.page.locator(".remark", { hasText: "Begin here." }).waitFor();
    await assertPartAccessible(learner.page, "main");
    await learner.page.goto(`${site.url}/exercises/${SLUG}`);
    await learner.page.getByText("set by hand to passed, 70 of 100").waitFor();
    assert.deepEqual([...teacher.errors, ...learner.errors], []);
  } finally {
    await teacher.close();
    await learner.close();
  }
});

Deno.test("a class's form shows only the fields that its late rule uses", async () => {
  const { page, close } = await visit(browser, IN_BERLIN);
  try {
    await page.goto(`${(await makeCohort(page)).home}/settings`);
    for (const [rule, count] of [["percent", 2], ["refuse", 0]] as const) {
      await page.locator("[name=lateRule]").selectOption(rule);
      assert.equal(await page.locator("input[name^=late]:visible").count(), count);
    }
  } finally {
    await close();
  }
});

Deno.test("a roster is imported after a preview, and exercises get due times", async () => {
  const { page, errors, close } = await visit(browser, IN_BERLIN);
  try {
    const { home } = await makeCohort(page);

    await page.getByRole("link", { name: "Import a roster" }).click();
    await page.getByLabel("Or paste its lines").fill("name,email\nAda,ada@example.org\n,x\n");
    await page.getByRole("button", { name: "Preview" }).click();
    await page.getByText("The name is missing.").waitFor();
    await assertAccessible(page);
    await page.getByRole("button", { name: "Add 1 person" }).click();
    await page.getByText("1 person was added.").waitFor();
    await assertAccessible(page);

    await page.goto(`${home}/exercises`);
    await page.locator(`#${SLUG}`).getByLabel("Due").fill("2027-03-28T03:30");
    await page.getByRole("button", { name: "Save all" }).click();
    await page.getByText("Saved.").waitFor();
    await page.getByText("Copy times from another class").click();
    await page.getByLabel("Times of").selectOption({ label: "Autumn (this class)" });
    await page.getByLabel("Days later").fill("7");
    await assertPartAccessible(page, "details[open]");
    await page.getByRole("button", { name: "Fill in" }).click();
    await page.getByText("These times are not saved yet").waitFor();
    assert.equal(await page.locator(`#${SLUG}`).getByLabel("Due").inputValue(), "2027-04-04T03:30");

    await page.goto(`${home}/exercises`);
    await page.getByRole("button", { name: "All", exact: true }).click();
    await page.getByText(/^26 exercises, /).waitFor();
    await page.getByRole("button", { name: "The core" }).click();
    await page.getByText("4 exercises, 2 h 20 min").waitFor();
    await page.getByRole("button", { name: "None", exact: true }).click();
    const use = page.getByRole("checkbox", { name: /^Use / });
    await use.first().check();
    await use.last().check();
    await page.getByText(/^2 exercises, /).waitFor();
    await page.getByText("Weekly due times").click();
    await page.getByLabel("First exercise due").fill("2027-04-18T23:59");
    await page.getByRole("button", { name: "Fill in" }).first().click();
    await page.getByText("the last one due on April 25, 2027").waitFor();
    await assertAccessible(page);
    await page.getByRole("button", { name: "Save all" }).click();
    await page.getByText("Saved.").waitFor();
    const dueTimes = page.getByLabel("Due", { exact: true }).filter({ visible: true });
    assert.equal(await dueTimes.count(), 2);
    assert.equal(await dueTimes.last().inputValue(), "2027-04-25T23:59");
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("an instructor admits students by keyboard, also two with the same address", async () => {
  const [teacher, mel, ada] = [
    await visit(browser, IN_BERLIN),
    await visit(browser),
    await visit(browser),
  ];
  try {
    const { home, code } = await makeCohort(teacher.page);
    await teacher.page.goto(`${home}/people/import`);
    await teacher.page.locator("textarea").fill("Name,Email\nAda King,king@uni.example");
    await teacher.page.getByRole("button", { name: "Preview" }).click();
    await teacher.page.getByRole("button", { name: "Add 1 person" }).click();
    await teacher.page.getByRole("link", { name: "Download the links" }).waitFor();
    for (const [{ page }, name] of [[mel, "Mel Stone"], [ada, "Ada King"]] as const) {
      await page.goto(`${site.url}/account/sign-up?code=${code}`);
      await page.getByLabel("E-mail address").fill("king@uni.example");
      await page.getByLabel("Your name").fill(name);
      await page.getByLabel("Password").fill(`the words of ${name}`);
      await page.keyboard.press("Enter");
      await page.waitForURL(/\/exercises$/);
    }

    const { page } = teacher;
    await page.getByRole("link", { name: "confirm who is who" }).press("Enter");
    await page.getByLabel("Who is “Ada King”?").press("ArrowDown");
    await page.getByLabel("Who is “Mel Stone”?").press("End");
    await assertAccessible(page);
    await page.getByRole("button", { name: "Save all" }).press("Enter");

    await page.getByText("No student is waiting").waitFor();
    const roster = await (await page.request.get(`${home}/people/export`)).text();
    assert.match(roster, /Ada King,king@uni\.example,Ada King,/);
  } finally {
    for (const each of [teacher, mel, ada]) await each.close();
  }
});
