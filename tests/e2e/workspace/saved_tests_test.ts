import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { chooseInMenu } from "../choose_in_menu.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertPartAccessible, visit } from "../visit.ts";

const SLUG = "vector-clock";
const SOLUTION = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);
/** Counts that stop at 30. No public run has that many events, whatever its seed. */
const WRONG = SOLUTION.replace("(clock[node] ?? 0) + 1", "Math.min(30, (clock[node] ?? 0) + 1)");

const site = await openSharedSite();

async function run(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Run", exact: true }).click();
}

Deno.test("a counterexample is saved, runs first, passes after the fix, and can be deleted", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/exercises/${SLUG}`);
    await page.locator(".cm-content").waitFor();
    await run(page);
    const result = page.getByRole("tabpanel", { name: "Result" });
    await chooseInMenu(page, "Save as test");
    const savedTests = page.getByRole("region", { name: "Saved tests" });
    const attempts = page.getByRole("tab", { name: "Attempts" });
    await attempts.click();
    await savedTests.getByText(/^1\. /).waitFor();
    await assertPartAccessible(page, "#attempts");

    await page.reload();
    await attempts.click();
    await savedTests.waitFor();
    await run(page);
    const failedTest = page.locator("#check-kept-1");
    await failedTest.locator("h2 [aria-expanded=true]").waitFor();
    // Saving it again adds no second test.
    await chooseInMenu(page, "Save as test");
    await failedTest.getByRole("link", { name: "See your saved tests" }).waitFor();
    await failedTest.getByText("Hint:", { exact: true }).waitFor();
    await result.getByText(/the saved test failed/).waitFor();
    await assertPartAccessible(page, "#result");

    await pasteProgram(page, SOLUTION);
    await run(page);
    await result.getByText(/checks passed, the saved test passed/).waitFor();
    await attempts.click();
    await page.getByRole("button", { name: "Remove test 1" }).click();
    await savedTests.waitFor({ state: "detached" });
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("a failure of a hidden check can be saved, and fails until it is fixed", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/exercises/${SLUG}`);
    await page.locator(".cm-content").waitFor();
    await pasteProgram(page, WRONG);
    await page.getByRole("button", { name: "Submit" }).click();
    await page.getByRole("link", { name: "Submission page" }).click();
    await page.getByRole("heading", { name: /: failed/ }).waitFor();

    // The exercise page shows the submission also after "Back", and its result again.
    await page.goBack();
    await page.getByRole("tab", { name: "Attempts" }).click();
    await page.getByRole("tabpanel", { name: "Attempts" }).getByText("Failed").waitFor();
    await page.getByRole("tab", { name: "Result" }).click();
    await page.getByText("This is your last submission.").waitFor();
    await page.getByRole("link", { name: "Submission page" }).click();
    await page.getByRole("link", { name: "Watch it step by step" }).first().click();
    await chooseInMenu(page, "Save as test");

    // The link opens the tab with the saved tests.
    await page.getByRole("link", { name: "See your saved tests" }).click();
    await page.getByRole("region", { name: "Saved tests" }).waitFor();
    await page.locator(".cm-content").waitFor();
    await run(page);
    const result = page.getByRole("tabpanel", { name: "Result" });
    await result.getByText("All 5 public checks passed, the saved test failed").waitFor();
    await page.locator("#check-kept-1 .story-failed").first().waitFor();

    await pasteProgram(page, SOLUTION);
    await run(page);
    await result.getByText(/checks passed, the saved test passed/).waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("Run repeats a hidden failure until it is fixed, also after a reload", async () => {
  const { page, errors, close } = await visit(site.browser);
  const see = (text: string | RegExp) => page.getByRole("status").getByText(text).waitFor();
  try {
    await page.goto(`${site.url}/exercises/${SLUG}`);
    await pasteProgram(page, WRONG);
    await page.getByRole("button", { name: "Submit" }).click();
    await see(/hidden checks failed/);
    await run(page);
    await see("A hidden check still fails");
    await page.getByRole("region", { name: "The run, step by step" }).waitFor();

    await page.reload();
    await pasteProgram(page, SOLUTION);
    await page.route("**/plays", (route) => route.fulfill({ body: "cut off" }));
    await run(page);
    await see("hidden failure not rechecked");
    await page.unroute("**/plays");
    await run(page);
    await see(/failed runs? pass(es)? now/);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
