/** The learner's own Raft on five servers: after the pass, and at the end of the core. */
import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { appendText, pasteProgram } from "../edit_program.ts";
import { RAFT_LAB_ID } from "../open_draft_in_lab.ts";
import { scrollToFigure } from "../open_figure.ts";
import { passExercise } from "../pass_exercise.ts";
import { stepUntil } from "../play_scene.ts";
import { assertAccessible, assertPartAccessible } from "../visit.ts";

const SOLUTION = await Deno.readTextFile("solutions/raft-election/solution.ts");
const PYTHON_SOLUTION = await Deno.readTextFile("solutions/raft-election/python/solution.py");

const chapter = await openChapter();

function findFigure(page: Page): Locator {
  return page.locator("#figure-own-raft[data-live=true]");
}

/** Crashes the first leader, and restarts it under the second. Returns both leaders' labels. */
async function replaceLeader(figure: Locator): Promise<string[]> {
  const readLeader = async () =>
    (await figure.getByRole("button", { name: /leader in term/ }).getAttribute("aria-label"))!;
  await stepUntil(figure, /Now crash it/);
  const first = await readLeader();
  await figure.getByRole("button", { name: "Crash the leader" }).press("Enter");
  await stepUntil(figure, /has replaced it/);
  const second = await readLeader();
  await figure.getByRole("button", { name: `Restart ${first.slice(0, 2)}` }).press("Enter");
  await stepUntil(figure, /All five agree/);
  return [first, second].map((label) => label.split(".")[0]);
}

/** Makes the server answer with another program than the one that passed. */
async function replacePassedSource(page: Page, source: string): Promise<void> {
  await page.route(/\/api\/submissions\/[^/]+$/, (route) => route.fulfill({ json: { source } }));
}

Deno.test("one click after the pass runs the program that passed, and not a later draft", (t) =>
  chapter.on("/exercises/raft-election", async (page) => {
    await pasteProgram(page, applyEdits(SOLUTION, [["this.term++;", "this.term += 7;"]]));
    await page.getByRole("button", { name: "Submit", exact: true }).click();
    const button = page.getByRole("button", { name: /^Run your Raft on/ });
    await button.click();

    const [first, second] = await replaceLeader(findFigure(page));
    assert.match(first, /leader in term 7$/);
    assert.match(second, /leader in term 14$/);
    assert.doesNotMatch(await page.getByRole("dialog").innerText(), /Your draft/);
    await assertAccessible(page, ".own-raft-dialog");

    await page.keyboard.press("Escape");
    assert.match(await page.locator(":focus").innerText(), /^Run your Raft on/);
    await appendText(page, `throw new Error("unfinished");`);
    await page.waitForFunction(() =>
      /unfinished/.test(localStorage["truthlab:versions:raft-election"])
    );
    await button.click();
    await page.getByText("Your draft is different").waitFor();
    assert.deepEqual(await replaceLeader(findFigure(page)), [first, second]);

    await t.step("the lab runs it too", () => watchInLab(page));
    await t.step("the figure says so if it throws, or cannot be loaded", () => breakProgram(page));
  }));

async function watchInLab(page: Page): Promise<void> {
  await page.getByRole("link", { name: "cut links in the lab" }).click();
  const lab = await scrollToFigure(page, RAFT_LAB_ID);
  await page.getByLabel("Program").locator(":checked", { hasText: ", passed, " })
    .waitFor({ state: "attached" });
  await stepUntil(lab, lab.getByRole("button", { name: /^n\d: leader in term 7\b/ }));
}

async function breakProgram(page: Page): Promise<void> {
  await replacePassedSource(page, "export class {");
  await page.goto(`${chapter.url}/progress/core`);
  await page.getByRole("alert").getByText("Your Raft can't run right now").waitFor();

  const edit = ["this.term++;", `throw new Error("<b>no luck</b>");`] as const;
  await replacePassedSource(page, applyEdits(SOLUTION, [edit]));
  await page.getByRole("button", { name: "Try again" }).click();

  const figure = findFigure(page);
  await stepUntil(figure, figure.getByText(/your program threw on n\d: .*<b>no luck<\/b>/));
}

Deno.test("a Raft in Python runs in its section, and on the finish page of another browser", () =>
  chapter.on("/chapter/raft-states#exercise-raft-election", async (page) => {
    const source = applyEdits(PYTHON_SOLUTION, [["self.term += 1", "self.term += 5"]]);
    await passExercise(page, "raft-election", { source, language: "python" });
    await page.reload();
    await page.getByRole("button", { name: /^Run your Raft on/ }).click();
    const leaders = await replaceLeader(findFigure(page));
    assert.match(leaders.join(), /term 5,.* term 10$/);

    const storageState = { cookies: await page.context().cookies(), origins: [] };
    await chapter.on("/progress/core", async (other) => {
      await other.getByText("You wrote Raft's election").waitFor();
      await other.getByRole("link", { name: "your Python program that passed" }).waitFor();
      assert.deepEqual(await replaceLeader(findFigure(other)), leaders);
      await assertPartAccessible(other, "#figure-own-raft");

      await other.getByRole("button", { name: "Create a link" }).click();
      await other.getByRole("link", { name: "Open the page" }).click();
      await other.getByRole("heading", { name: "What I built and broke" }).waitFor();
      assert.doesNotMatch(await other.content(), /figure-own-raft|self\.term|\/submissions\//);
    }, { storageState });
  }));

Deno.test("without a pass, the finish page runs the course's Raft, and says so", () =>
  chapter.on("/progress/core", async (page) => {
    await page.getByText("These servers run our Raft.").waitFor();

    await replaceLeader(findFigure(page));

    assert.doesNotMatch(await page.locator("main").innerText(), /Your code|[Yy]ou wrote/);
  }));
