/** Hints, and the solution after a pass, in a browser. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";

const SLUG = "vector-clock";
const VARIANT = await Deno.readTextFile(`solutions/${SLUG}/variants/map.ts`);

const site = await openSharedSite();

async function open(page: Page): Promise<void> {
  await page.goto(`${site.url}/exercises/${SLUG}`);
}

Deno.test("hints appear one at a time on request, and stay", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await open(page);
    await page.locator(".cm-content").waitFor();
    await page.getByRole("tab", { name: "Hints" }).click();
    await page.getByText("0 of 3 shown").waitFor();
    await page.getByRole("button", { name: "Show the first hint" }).click();
    const first = page.getByRole("region", { name: "Hint 1" });
    await first.waitFor();
    await page.waitForFunction(() => document.activeElement?.id === "hint-1");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.getByRole("region", { name: "Hint 2" }).waitFor();
    await assertPartAccessible(page, "#hints");

    await page.reload();
    await page.getByRole("tab", { name: "Hints" }).click();
    await page.getByText("2 of 3 shown").waitFor();
    await page.getByRole("button", { name: "Show hint 3" }).click();
    await page.getByText("3 of 3 shown").waitFor();
    assert.equal(await page.getByRole("button", { name: /^Show (?:the|hint)/ }).count(), 0);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("after a pass, learners see the solution, variants, and the difference from their own program", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await open(page);
    await pasteProgram(page, VARIANT);
    await page.getByRole("button", { name: "Submit" }).click();
    await page.getByRole("link", { name: "See our solution", exact: true }).click();
    await page.getByRole("heading", { level: 1, name: /: a solution/ }).waitFor();
    await page.getByRole("heading", { name: "Your program and ours" }).waitFor();
    await page.locator("del", { hasText: "// A Map instead of an object." }).waitFor();
    await page.getByText("Class instance").click();
    await page.getByText("class VectorClock {").waitFor();
    await assertAccessible(page);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
