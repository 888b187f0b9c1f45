/** The way from the front page to a verdict, in each language. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { openChapter } from "./chapter/open_chapter.ts";
import { appendText, pasteProgram } from "./edit_program.ts";
import { openSharedSite } from "./shared_site.ts";
import { assertAccessible } from "./visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

const SLUG = "vector-clock";
const SOLUTION = removeTopComments(await Deno.readTextFile(`solutions/${SLUG}/solution.ts`));
const WRONG = await readMutant(SLUG, "strictly_less_everywhere");
const PYTHON_SOLUTION = await Deno.readTextFile(`solutions/${SLUG}/python/solution.py`);

const site = await openSharedSite();
const chapter = await openChapter();

Deno.test("in TypeScript, a learner reads, fails and passes, and the instructor sees both", async () => {
  await chapter.on("/", async (page) => {
    await page.getByRole("link", { name: "Start the course" }).waitFor();
    await page.getByRole("link", { name: "Vector clocks", exact: true }).first().click();
    await page.getByRole("heading", { level: 1, name: "Vector clocks" }).waitFor();
    await page.goto(`${chapter.url}/exercises/${SLUG}`);
    const task = page.getByRole("tabpanel", { name: "Task" });
    await task.getByRole("heading", { name: "Done means" }).waitFor();
    assert.match(await editor(page).innerText(), /export function increment/);
    await runWrong(page);
    await submitWrong(page);
    await openSubmission(page);
    await submitRight(page);
    await reload(page);
  }, { timezoneId: "Asia/Kathmandu" });
  await chapter.on("/healthz", async (page) => {
    await openAsOwner(page, site);
    await teach(page);
  });
});

Deno.test("in Python, a learner runs the starter, and submits a program that passes", () =>
  chapter.on("/", async (page) => {
    const python = page.getByRole("button", { name: "Python", exact: true });
    // The switch works once its script has loaded.
    await waitUntil("Python is chosen", async () => {
      await python.click();
      return await python.getAttribute("aria-pressed") === "true";
    });
    await page.getByRole("link", { name: "Course", exact: true }).click();
    await page.getByRole("link", { name: "Exercises", exact: true }).first().click();
    await page.getByRole("link", { name: /Vector clocks/ }).first().click();
    await editor(page).filter({ hasText: "def increment" }).waitFor();
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await readOpenCheck(page);

    await pasteProgram(page, PYTHON_SOLUTION);
    await page.getByRole("button", { name: "Submit" }).click();

    await result(page).getByText(/^Passed: all/).waitFor();
  }));

Deno.test("without JavaScript, a form submits, and the page reloads until it has the verdict", () =>
  chapter.on(`/exercises/${SLUG}`, async (page) => {
    await page.getByRole("heading", { name: "Done means" }).waitFor();
    await page.locator("textarea[name=source]").fill(SOLUTION);
    await page.getByRole("button", { name: "Submit" }).click();
    await page.getByRole("heading", { level: 1, name: /Vector clocks:\s+passed/ }).waitFor();
  }, { javaScriptEnabled: false }));

function editor(page: Page) {
  return page.locator(".cm-content");
}

function result(page: Page) {
  return page.getByRole("tabpanel", { name: "Result" });
}

/** Returns the text of the expanded failed check, after its run has loaded. */
async function readOpenCheck(page: Page): Promise<string> {
  const check = result(page).locator("li", { has: page.locator("h2 [aria-expanded=true]") });
  await check.getByRole("region", { name: "The run, step by step" }).waitFor();
  return await check.innerText();
}

/** Runs a wrong program by keyboard. */
async function runWrong(page: Page): Promise<void> {
  await pasteProgram(page, WRONG);
  const isInEditor = () => editor(page).evaluate((node) => node === document.activeElement);
  await page.keyboard.press("Tab");
  assert.equal(await isInEditor(), true, "Tab indents");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  assert.equal(await isInEditor(), false, "after Escape, Tab leaves the editor");
  await page.getByRole("button", { name: "Run", exact: true }).press("Enter");
  assert.match(
    await readOpenCheck(page),
    /n\d's \w+ \(step 1\) happened before .* compare returned "concurrent"/,
  );
}

async function submitWrong(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Submit" }).click();
  await page.getByRole("link", { name: "Submission page" }).waitFor();
  await result(page).getByText(/^Not yet: /).waitFor();
  const text = await readOpenCheck(page);
  // The message names the nodes and steps that violate the promise.
  assert.match(text, /n\d's \w+ \(step 1\) happened before n\d's .* compare returned "concurrent"/);
  assert.match(text, /could have influenced/);
  await assertAccessible(page);
}

async function openSubmission(page: Page): Promise<void> {
  const [pageLink] = await page.getByRole("link", { name: "Submission page" }).all();
  await pageLink.click();
  await page.getByRole("heading", { level: 1, name: /Vector clocks:\s+failed/ }).waitFor();
  // Times are shown in the reader's time zone.
  await page.locator("main time", { hasText: "GMT+5:45" }).first().waitFor();
  await assertAccessible(page);
  await page.getByRole("link", { name: "Continue working" }).click();
  await editor(page).waitFor();
}

async function submitRight(page: Page): Promise<void> {
  await pasteProgram(page, SOLUTION);
  await page.getByRole("button", { name: "Submit" }).click();
  await result(page).getByText(/^Passed: all/).waitFor();
  await page.getByRole("tab", { name: "Attempts" }).click();
  await page.locator('ol a[href^="/submissions/"]').nth(1).waitFor();
  await page.locator("ol a", { hasText: "Passed" }).waitFor();
}

async function reload(page: Page): Promise<void> {
  await appendText(page, "// my draft");
  await page.reload();
  await editor(page).waitFor();
  const attempts = page.locator('ol a[href^="/submissions/"]');
  const marks = await attempts.allInnerTexts();
  assert.deepEqual(marks.map((mark) => mark.match(/Passed|Failed/)?.[0]), ["Passed", "Failed"]);
  // The editor only renders visible lines, so scroll to the end.
  await editor(page).click();
  await page.keyboard.press("Control+End");
  await page.getByText("// my draft").waitFor();
}

async function teach(page: Page): Promise<void> {
  await page.getByRole("link", { name: "Submissions" }).click();
  const rows = page.locator("tbody tr");
  await rows.nth(1).waitFor();
  const [newest, older] = await rows.allInnerTexts();
  assert.match(newest, /Passed/);
  assert.match(older, /Failed/);
  await rows.nth(1).getByRole("link").click();
  await page.getByRole("heading", { level: 1, name: /Vector clocks:\s+failed/ }).waitFor();
  assert.match(await page.locator("main").innerText(), /export function compare/);
}
