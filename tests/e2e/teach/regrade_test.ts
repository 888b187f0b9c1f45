/** A regrade, from the dry run to the message for learners, and other pages for instructors. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { storeOldVerdicts } from "@/tests/server/store_old_verdicts.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

const SLUG = "vector-clock";
const solution = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);
const starter = await Deno.readTextFile(`exercises/${SLUG}/starter.ts`);

const dataDir = await Deno.makeTempDir({ prefix: "site-" });
await storeOldVerdicts({ dataDir }, SLUG, [
  { id: "s1", learnerId: "ada", source: starter, verdict: "passed" },
  { id: "s2", learnerId: "bob", source: solution, verdict: "failed" },
  { id: "s3", learnerId: "cyd", source: solution.replaceAll("merge", "unite"), verdict: "failed" },
]);
const browser = await openSharedBrowser();
const site = await startSite(dataDir);

async function openTeaching(page: Page): Promise<void> {
  await openAsOwner(page, site);
}

Deno.test("an instructor tries a new grader, compares verdicts, and takes back a pass with a reason", async () => {
  const { page, errors, close } = await visit(browser);
  try {
    await openTeaching(page);
    await page.getByRole("link", { name: "Submissions" }).click();
    await page.getByRole("link", { name: "Regrade" }).click();
    await page.getByText("3 of 3 verdicts, of 3 learners").waitFor();
    await assertAccessible(page);
    await page.getByLabel("Submissions").selectOption("all");
    await page.getByRole("button", { name: "Start dry run: Vector clocks" }).focus();
    await page.keyboard.press("Enter");

    await page.getByRole("heading", { name: "Apply" }).waitFor();
    await page.getByRole("link", { name: "1 Would lose a pass" }).click();
    await page.getByRole("link", { name: "Learner ada" }).waitFor();
    await assertAccessible(page);
    await page.getByLabel("Everything").check();
    await page.getByRole("button", { name: "Apply" }).click();
    await page.getByRole("alert").getByText("Give a reason").waitFor();
    assert.ok(await page.getByLabel("Everything").isChecked());
    await page.getByLabel(/^Reason, shown to learners/).fill("A hole was closed.");
    await page.getByRole("button", { name: "Apply" }).click();

    await page.getByText("Applied to 3 of 3").waitFor();
    await page.getByRole("link", { name: "Learner ada" }).click();
    await page.getByText("“A hole was closed.”").waitFor();
    await assertPartAccessible(page, "main");
    await page.goto(`${site.url}/teach/audit?action=verdict.change`);
    await page.getByText("passed, 100 points→failed").waitFor();
    await assertAccessible(page);

    await page.getByRole("link", { name: "Regrade of Vector clocks" }).first().click();
    await page.getByLabel(/^Reason, shown to learners/).fill("Announced too late.");
    await assertAccessible(page);
    await page.getByRole("button", { name: "Undo regrade" }).click();
    await page.getByRole("paragraph").getByText("Undone", { exact: true }).waitFor();
    // Chromium reports the refused form's status.
    assert.deepEqual(errors.filter((error) => !/\b422\b/.test(error)), []);
  } finally {
    await close();
  }
});

Deno.test("pages for similar programs and exports are accessible", async () => {
  const { page, errors, close } = await visit(browser);
  try {
    await openTeaching(page);
    await page.getByRole("link", { name: "Submissions" }).click();
    await page.getByRole("link", { name: "Similar programs" }).click();
    await page.getByLabel("Exercise").selectOption(SLUG);
    await page.getByRole("button", { name: "Compare" }).click();
    await page.waitForURL(/slug=/);
    await assertAccessible(page);
    await page.getByRole("link", { name: "Learner bob and our solution" }).click();
    await page.getByRole("heading", { name: "Learner bob and our solution" }).waitFor();
    await assertAccessible(page);
    await page.goto(`${site.url}/teach/cohorts/new`);
    await assertAccessible(page);
    await page.getByLabel("Name", { exact: true }).fill("Autumn");
    await page.getByLabel("Time zone").fill("UTC");
    await page.getByRole("button", { name: "Create class" }).click();
    await page.getByRole("heading", { name: "Autumn" }).waitFor();
    await page.getByRole("link", { name: "Grades" }).click();
    await page.getByRole("heading", { name: "The whole class" }).waitFor();
    await assertAccessible(page);
    await page.getByRole("link", { name: "Settings" }).click();
    await page.getByRole("heading", { name: "Staff" }).waitFor();
    await assertAccessible(page);
    await page.goto(`${site.url}/teach/cohorts/import`);
    await assertAccessible(page);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test.afterAll(async () => {
  await site.stop();
  await Deno.remove(dataDir, { recursive: true });
});
