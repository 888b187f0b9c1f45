/** The work that the stylesheet causes for each step of a run. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { pasteProgram } from "../edit_program.ts";
import { LAPTOP } from "./assert_in_view.ts";

const STEP_COUNT = 4;

const site = await openChapter();

async function countRestyledElements(page: Page, action: () => Promise<void>): Promise<number> {
  const browser = page.context().browser()!;
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  await action();
  const events: { name: string; args: { elementCount?: number } }[] =
    JSON.parse(String(await browser.stopTracing())).traceEvents;
  return events.filter(({ name }) => name === "UpdateLayoutTree")
    .reduce((count, { args }) => count + (args.elementCount ?? 0), 0);
}

/** Goes back one step, and waits until the page has drawn the editor's values for it. */
async function stepBack(page: Page): Promise<void> {
  const label = page.locator(".step-label");
  const before = await label.textContent();
  await page.keyboard.press("ArrowUp");
  await label.filter({ hasNotText: before! }).waitFor();
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

// A lesson with a workspace is the largest page that shows a run.
Deno.test("a step restyles fewer than 1,000 elements", () =>
  site.on("/chapter/raft-states#exercise-raft-election", async (page) => {
    const program = writeUpToStage(3).replace(/from;\s+this.save\(\);/, "from;");
    await pasteProgram(page, program, ".workspace");
    await page.getByRole("radio", { name: /^Stage 3/ }).check();
    await page.locator(".workspace").getByRole("button", { name: "Run", exact: true }).click();
    await page.locator(".step-label", { hasText: "Values on" }).waitFor();
    await page.locator(".workspace [aria-current=step]").focus();

    const count = await countRestyledElements(page, async () => {
      for (let step = 0; step < STEP_COUNT; step++) await stepBack(page);
    }) / STEP_COUNT;

    assert.ok(
      count > 0 && count < 1_000,
      `${count}: see "Stylesheets" in docs/contributing/tests.md`,
    );
  }, LAPTOP));
