/** The board of a failed run: its room, its columns, and the mouse and the keyboard on it. */
import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { pasteProgram } from "../edit_program.ts";
import { locateStory, waitForSelection } from "../locate_story.ts";
import { assertFitsScreen, findViolations } from "../visit.ts";
import { assertRunInView, LAPTOP, listNestedScrollers, waitUntilInView } from "./assert_in_view.ts";

const site = await openChapter();

const board = (page: Page) => page.getByRole("region", { name: "Board" });

async function submit(page: Page, program: string): Promise<void> {
  await pasteProgram(page, program);
  await page.getByRole("button", { name: "Submit", exact: true }).click();
  await page.getByText(/^Not yet: /).waitFor();
}

Deno.test("Figure 8 can be read in a laptop's window", (t) =>
  site.on("/exercises/raft-replication", async (page) => {
    await submit(page, await readMutant("raft-replication", "commits_earlier_terms"));
    await t.step("in the workspace", () => assertRunInView(page));
    await page.getByRole("link", { name: "Submission page" }).click();
    await page.getByRole("link", { name: "Watch it step by step" }).first().click();
    await t.step("on the run's page", () => assertRunInView(page));
    await t.step("a field of the message leads to its sender", async () => {
      await board(page).getByRole("button", { name: /^term \d/ }).press("Enter");
      await page.locator(":focus").getByText(/^Where did term come from/).waitFor();
    });
    await t.step("the keyboard moves between values, and goes to a change", () => useKeys(page));
    await t.step("the columns stay put", () => stepThrough(page));
    await t.step("it passes axe in both themes, also on a phone", () => checkWithAxe(page));
    await t.step("a field that does not fit is one click away", () => openHiddenField(page));
  }, LAPTOP));

async function useKeys(page: Page): Promise<void> {
  const press = async (key: string, focused: Locator) => {
    await page.keyboard.press(key);
    await focused.and(page.locator(":focus")).waitFor();
  };
  const values = (node: string) =>
    board(page).getByRole("row", { name: new RegExp(`^${node}[ ,]`) }).getByRole("button");
  await board(page).getByRole("button").last().focus();
  await press("Shift+Tab", values("n1").first());
  await press("ArrowRight", values("n1").nth(1));
  await press("ArrowLeft", values("n1").first());
  await press("ArrowDown", board(page).locator("tbody tr:nth-child(2) button").first());
  await press("Tab", board(page).getByRole("button").last());
  await press("Shift+Tab", board(page).locator("tbody tr:nth-child(2) button").first());

  const entry = values("n1").filter({ has: page.locator(".log-cell") }).first();
  await entry.press("Enter");
  await entry.filter({ hasText: "set in this step" }).and(page.locator(":focus")).waitFor();
}

async function stepThrough(page: Page): Promise<void> {
  const measure = () =>
    board(page).evaluate((node) => [
      node.clientHeight,
      ...[...node.querySelectorAll("thead th")].map((each) => each.getBoundingClientRect().left),
    ]);
  const places = await measure();
  await locateStory(page).press("End");
  const lastStep = parseInt(await page.locator(".trace-count").innerText());
  await page.keyboard.press("Home");
  for (let step = 1; step <= lastStep; step++) {
    await board(page).getByText(`The nodes after step ${step}.`).waitFor();
    assert.deepEqual(await measure(), places, `at step ${step}`);
    await page.keyboard.press("ArrowDown");
  }
}

async function checkWithAxe(page: Page): Promise<void> {
  for (const width of [LAPTOP.viewport.width, 390]) {
    await page.setViewportSize({ ...LAPTOP.viewport, width });
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme });
      assert.deepEqual(await findViolations(page, ".board"), [], `${colorScheme} at ${width}`);
    }
    await assertFitsScreen(page);
  }
}

async function openHiddenField(page: Page): Promise<void> {
  await board(page).getByRole("button", { name: /^\d+ more/ }).click();
  const data = page.getByRole("region", { name: "Data" }).and(page.locator(":focus"));
  const field = data.getByRole("rowheader").first();
  await waitUntilInView(field);
  const name = await field.innerText();
  assert.equal(await board(page).getByRole("columnheader", { name }).count(), 0, name);
}

Deno.test("an earlier attempt opens in the workspace, with its own program", () =>
  site.on("/exercises/vector-clock", async (page) => {
    await submit(page, await readMutant("vector-clock", "merge_loses_last"));
    await pasteProgram(page, "// A new start");
    await page.getByRole("tab", { name: "Attempts" }).click();
    await page.getByRole("link", { name: /Failed/ }).click();

    await waitForSelection(page, "caused by merge");
    await page.getByRole("button", { name: "submitted.ts", pressed: true }).waitFor();
    await page.locator(".program-view .cm-ran").first().waitFor();
    assert.deepEqual(await listNestedScrollers(page), []);
    await page.getByRole("button", { name: "program.ts" }).click();
    await page.locator(".cm-line", { hasText: "// A new start" }).waitFor();
  }, LAPTOP));

Deno.test("the board says that it cannot see the state of a program with closures only", () =>
  site.on("/exercises/raft-election", async (page) => {
    await pasteProgram(
      page,
      `export class RaftNode {
        constructor() {
          let count = 0;
          this.onMessage = this.onTimer = () => void count++;
        }
        onMessage() {}
        onTimer() {}
      }`,
    );
    await page.getByRole("button", { name: "Run", exact: true }).click();

    await waitUntilInView(board(page).getByText("The board cannot see closures"));
  }, LAPTOP));
