/** The story of a failed run in the workspace: its arrows, and the data behind its rows. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { chooseLastStage } from "../choose_last_stage.ts";
import { pasteProgram } from "../edit_program.ts";
import { closeAnswer, locateStep, locateStory } from "../locate_story.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { assertPartAccessible, SCREEN_WIDTHS } from "../visit.ts";
import { createLongRunLink } from "./long_run.ts";

const site = await openChapter();

function test(name: string, body: (page: Page) => Promise<void>): void {
  Deno.test(name, () => site.on("/healthz", body, { viewport: { width: 1280, height: 900 } }));
}

/** Runs an election whose leader sends only its first heartbeats. */
async function runStall(page: Page): Promise<void> {
  await page.goto(`${site.url}/exercises/raft-election`);
  const solution = await Deno.readTextFile("solutions/raft-election/solution.ts");
  await pasteProgram(page, solution.replace("else this.sendHeartbeats();", ""));
  await chooseLastStage(page);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await closeAnswer(page);
  await page.evaluate(async () => void await document.fonts.ready);
}

test("Data shows a step's message and all fields, or the final state of a stall", async (page) => {
  await runStall(page);
  const data = page.getByRole("region", { name: "Data" });
  await page.getByRole("button", { name: /^Step .*times out/ }).first().click();
  assert.equal(await data.count(), 0);

  await page.getByRole("button", { name: "Data" }).click();
  await data.getByRole("group", { name: "This step" }).getByText(/lastLogTerm: 0/).first()
    .waitFor();
  await data.getByRole("rowheader", { name: "timer: election" }).waitFor();
  await assertPartAccessible(page, "#result");
  await page.getByRole("button", { name: "Data" }).click();
  await data.waitFor({ state: "hidden" });

  await locateStory(page).locator(".story-failed").click();
  await data.getByRole("group", { name: /at the end$/ }).getByText('"leader"').waitFor();
  await assertPartAccessible(page, "#result");
});

test("an arrow joins the marks of its two steps, however their sentences wrap", async (page) => {
  await page.goto(`${site.url}/theatre#${await createLongRunLink(8)}`);
  await locateStep(page, 8).waitFor();
  for (const width of SCREEN_WIDTHS) {
    await page.setViewportSize({ width, height: 900 });

    const gaps = await locateStory(page).evaluate((story) => {
      const measure = (selector: string) =>
        [...story.querySelectorAll(selector)].map((node) => node.getBoundingClientRect());
      const dotYs = measure(".story-dot").map(({ top, bottom }) => (top + bottom) / 2);
      return measure("[data-fate=delivered]")
        .map(({ top, bottom }, row) => Math.hypot(top - dotYs[row], bottom - dotYs[row + 1]));
    });

    assert.deepEqual(gaps.map(Math.round), Array(7).fill(0), `at ${width} pixels`);
  }
});
