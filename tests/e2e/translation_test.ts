/** The same journey on a plain page, and on pages that Chrome and Firefox translate. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { pasteProgram } from "./edit_program.ts";
import { locateStory, waitForSelection } from "./locate_story.ts";
import { scrollToFigure } from "./open_figure.ts";
import { IN_STEPS, pressButtons, stepUntil } from "./play_scene.ts";
import { openSharedSite } from "./shared_site.ts";
import { simulateTranslation } from "./simulate_translation.ts";
import { visit } from "./visit.ts";

const SOLUTION = await Deno.readTextFile("solutions/raft-election/solution.ts");
const WRONG = SOLUTION.replace("this.voters.length * 2 <= nodeCount", "this.voters.length < 9");

const { url, browser } = await openSharedSite();

/** Leaves out what differs by chance: the editor's lines in view, times, and how many runs were tried. */
function readTexts(page: Page): Promise<string> {
  return page.evaluate(() => {
    const main = document.querySelector("main")!.cloneNode(true) as Element;
    for (const each of main.querySelectorAll(".cm-content, .cm-gutters, time")) {
      each.remove();
    }
    return main.textContent!.toUpperCase().replace(/[\d,]+ RUNS WITH [\d,]+ EVENTS/, "");
  });
}

Deno.test("a translated page says the same as a plain one, and leaves code and values alone", async () => {
  const visits = [];
  // An opening must have room for its rows, also in the translation's wider letters.
  const options = { ...IN_STEPS, viewport: { width: 1280, height: 1000 } };
  for (let count = 0; count < 3; count++) visits.push(await visit(browser, options));
  const [plain, chrome, firefox] = visits.map(({ page }) => page);
  const doOnAll = async (action: (page: Page) => Promise<unknown>) => {
    for (const page of [plain, chrome, firefox]) await action(page);
    let texts: string[] = [];
    await waitUntil("all texts are the same", async () => {
      texts = await Promise.all([plain, chrome, firefox].map(readTexts));
      return new Set(texts).size === 1;
    }).catch(() => texts.forEach((text) => assert.deepEqual(text.split(" "), texts[0].split(" "))));
  };
  const open = (path: string) =>
    doOnAll(async (page) => {
      await page.goto(url + path);
      if (page === plain) return;
      await page.evaluate(simulateTranslation, page === chrome ? "Chrome" : "Firefox");
    });
  const waitForText = (selector: string, text: RegExp) =>
    doOnAll((page) =>
      page.locator(selector).filter({ hasText: page === plain ? /./ : text }).first().waitFor()
    );
  try {
    await open("/chapter/truth-is-negotiated");
    await doOnAll(async (page) => {
      const figure = await scrollToFigure(page, "figure-two-copies");
      await pressButtons(figure, "Cut the link", "Ana", "Ben");
      await stepUntil(figure, /Sold twice/i);
    });
    await waitForText(".scene-task", /SOLD TWICE/);

    await open("/exercises/raft-election");
    await waitForText(".story-gist", /HEARTBEAT/);
    await doOnAll(async (page) => {
      await pasteProgram(page, WRONG);
      await page.keyboard.press("Control+Enter");
      await page.locator(".board-table").first().waitFor();
    });
    await doOnAll((page) => locateStory(page).press("Home"));
    await doOnAll(async (page) => {
      await locateStory(page).press("ArrowDown");
      await waitForSelection(page, "Step 2");
    });
    await waitForText(".board-table", /votedFor.*candidate/);
    await waitForText(".value-note", /term/);
    await doOnAll(async (page) => {
      await page.getByRole("button", { name: "Submit" }).click();
      await page.getByText(/^Not yet: /i).first().waitFor();
    });
    await waitForText(".results", /NOT YET/);
    assert.deepEqual(visits.flatMap(({ errors }) => errors), []);
  } finally {
    for (const { close } of visits) await close();
  }
});
