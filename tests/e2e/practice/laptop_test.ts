/** The games, the lab and the puzzles in the window of a small laptop. */
import assert from "node:assert/strict";
import { LAB_PRESETS } from "@/lib/raft_lab/presets.ts";
import { decodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { listMistakeGroups } from "@/server/practice/mistakes.ts";
import { BREAK_SOLUTIONS } from "@/server/practice/solutions.ts";
import { assertOnFirstScreen } from "../assert_fits.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { openDraftInLab, RAFT_LAB_ID } from "../open_draft_in_lab.ts";
import { openFigure, scrollToFigure } from "../open_figure.ts";
import { openSharedSite } from "../shared_site.ts";
import { countInView, LAPTOP } from "../workspace/assert_in_view.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

/** Time after a solution's last action by which a property is broken. */
const WIN_DELAY_MS = 1_000;
const CODE_LINES_MIN = 12;

const { url, dataDir } = await openSharedSite();
const chapter = await openChapter();

for (const [task, { run }] of Object.entries(BREAK_SOLUTIONS)) {
  Deno.test(`the game ${task} needs no scrolling, before and after the win`, () =>
    chapter.on(`/break/${task}`, async (page) => {
      const figure = await scrollToFigure(page, RAFT_LAB_ID);
      await figure.getByText("Paused").waitFor();
      await assertOnFirstScreen(figure);

      const atMs = decodeActions(run)!.at(-1)!.atMs + WIN_DELAY_MS;
      await page.goto(`${url}/break/${task}?preset=attack&at=${atMs}&actions=${run}`);
      await figure.getByRole("button", { name: "Save this run" }).click();
      await figure.getByText("Your run is saved.").waitFor();
      await assertOnFirstScreen(figure);
    }, { ...LAPTOP, reducedMotion: "no-preference" }));
}

Deno.test("the games lead to the task of the day, which needs no scrolling", () =>
  chapter.on("/break", async (page) => {
    await page.getByRole("link", { name: "task of the day" }).click();
    await assertOnFirstScreen(await scrollToFigure(page, RAFT_LAB_ID));
  }, LAPTOP));

Deno.test("the lab needs no scrolling, with any tour or with a learner's seven servers", () =>
  chapter.on("/lab", async (page) => {
    for (const preset of Object.keys(LAB_PRESETS)) {
      const link = `${url}/lab?preset=${preset}&servers=7`;
      await assertOnFirstScreen(await openFigure(page, link, RAFT_LAB_ID));
    }
    await openDraftInLab(page, url);
    await page.getByText("Let others break this program").waitFor();
    await page.getByRole("button", { name: "7", exact: true }).click();
    await page.getByRole("button", { name: /^n7: / }).waitFor();
    await assertOnFirstScreen(page.locator(`#${RAFT_LAB_ID}`));
  }, LAPTOP));

Deno.test("every puzzle opens with its code in view, in each of its languages", () =>
  // An instructor can open the puzzles that learners have to unlock.
  chapter.on("/healthz", async (page) => {
    await openAsOwner(page, { url, dataDir });
    await page.getByRole("link", { name: "People and roles" }).waitFor();
    for (const { slug, tasks } of await listMistakeGroups()) {
      for (const [index, { translations }] of tasks.entries()) {
        await page.goto(`${url}/find/${slug}/${index + 1}`);
        for (const language of ["typescript", ...Object.keys(translations)]) {
          await page.evaluate((name) => document.documentElement.dataset.language = name, language);
          const count = await countInView(page.locator(".code-choice > :is(label, div)"));
          assert.ok(count >= CODE_LINES_MIN, `${page.url()} shows ${count} lines of ${language}`);
        }
      }
    }
  }, LAPTOP));

Deno.test("a wrong prediction is the first thing that the answer says", () =>
  chapter.on("/find/line-by-line/2", async (page) => {
    await page.getByRole("radio", { name: /number <= this\.expected/ }).press("Space");
    await page.getByText("Every line is shown in the end").click();
    await page.getByRole("button", { name: "Check my answer" }).click();

    const verdict = page.getByRole("heading", { name: "Your prediction was wrong." });
    await verdict.waitFor();
    assert.equal(await countInView(verdict), 1);
    assert.match(
      await page.locator("#answer").innerText(),
      /^Your prediction was wrong.*Continue/s,
    );
  }, LAPTOP));
