/** The values of a step in the code, and the questions about them. */
import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { chooseInMenu } from "../choose_in_menu.ts";
import { chooseLastStage } from "../choose_last_stage.ts";
import { pasteProgram } from "../edit_program.ts";
import { waitForSelection } from "../locate_story.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

/** A leader that waits for the wrong timer, whose name looks like markup. */
const PROGRAM = writeUpToStage(5).replace("else this.lead", `if (name === "<i>") this.lead`);
const COMPARISON = `"heartbeat" === "<i>" → false`;

const site = await openSharedSite();

function test(name: string, body: (page: Page) => Promise<void>, width = 1280): void {
  Deno.test(name, async () => {
    const { page, errors, close } = await visit(site.browser, { viewport: { width, height: 800 } });
    try {
      await page.goto(`${site.url}/exercises/raft-election`);
      await chooseLastStage(page);
      if (width < 960) await page.getByRole("tab", { name: "Code" }).click();
      await pasteProgram(page, PROGRAM);
      await body(page);
      assert.deepEqual(errors, []);
    } finally {
      await close();
    }
  });
}

const button = (parent: Page | Locator, name: string | RegExp) =>
  parent.getByRole("button", { name, exact: true });
const answer = (page: Page) => page.getByRole("region", { name: "Why", exact: true });
const label = (page: Page) => page.getByRole("group", { name: "Values", exact: true });
const lineBox = (page: Page) => page.getByRole("group", { name: /^Values of line/ });
const nameLine = (code: string) => `Line ${PROGRAM.split(code)[0].split("\n").length}`;
const notes = (page: Page, code: string) =>
  page.getByRole("group", { name: nameLine(code), exact: true });

async function waitForStall(page: Page): Promise<void> {
  await answer(page).getByText(COMPARISON).waitFor();
  await page.locator(".cm-notes", { hasText: COMPARISON }).waitFor({ state: "attached" });
}

test("a stall opens at its chain, and the mouse leads to further answers", async (page) => {
  await button(page, "Run").click();
  await waitForStall(page);
  await assertPartAccessible(page, ".workspace");

  await button(notes(page, "<i>"), /^"heartbeat".*Why this value/).click();
  await button(answer(page), nameLine(`setTimer("heartbeat", 50`)).click();
  await waitForSelection(page, "becomes leader");
  await button(page, "Back to the previous answer").click();
  await waitForStall(page);

  await page.locator(".cm-skipped", { hasText: "this.electionTimeout();" }).click();
  await page.locator(".cm-content:focus").waitFor();
  await button(notes(page, "this.electionTimeout();"), /not run\?$/).click();
  await answer(page).getByRole("status").getByText(nameLine("this.electionTimeout();")).waitFor();
});

test("the keyboard steps through a loop, opens a long value, and asks about one", async (page) => {
  await button(page, "Run").click();
  await waitForStall(page);
  await button(page, /^Step .*times out/).first().press("Enter");
  await page.locator(".cm-line", { hasText: "for (const peer" }).first().click();
  await page.keyboard.press("F4");
  await page.keyboard.press("F9");
  await lineBox(page).getByText("2 of 2").waitFor();
  await assertPartAccessible(page, "#code");
  await page.keyboard.press("Enter");
  await notes(page, "for (const peer").getByText("1 of 2").waitFor();
  assert.equal(await page.locator(".cm-notes .note-rounds").count(), 1);

  await button(lineBox(page), /^Show all/).press("Enter");
  await page.getByRole("dialog").getByText("lastLogTerm: 0").waitFor();
  await page.keyboard.press("Escape");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await answer(page).and(page.locator(":focus")).getByRole("status").getByText(/step \d/).waitFor();
});

test("notes never move the code, and go when it changes", async (page) => {
  const measure = () => page.locator(".cm-line:has-text('<i>') + .cm-line").boundingBox();
  await page.locator(".cm-scroller").evaluate((node) => node.scrollTop = 500);
  await page.locator(".cm-line", { hasText: "<i>" }).click();
  const before = await measure();
  await page.keyboard.press("Control+Enter");
  await waitForStall(page);
  assert.deepEqual(await measure(), before);

  await page.keyboard.type(" ");
  await label(page).getByText("The code has changed").waitFor();
  await page.locator("#code :is(.value-note, .cm-ran, .cm-skipped)").first().waitFor({
    state: "detached",
  });
  assert.deepEqual(await measure(), before);
});

test("on a phone, a link leads to the code, and a question to its answer", async (page) => {
  await button(page, "Run").click();
  await answer(page).getByText(`if (name === "<i>")`).last().waitFor();
  await assertPartAccessible(page, "#result");
  await button(answer(page), nameLine("<i>")).last().click();
  await label(page).and(page.locator(":focus")).waitFor();
  await notes(page, "onTimer(name").locator(".note-shortened").click();
  await button(lineBox(page), /^"heartbeat"/).click();
  await answer(page).and(page.locator(":focus")).getByText(`setTimer("heartbeat", 50);`).first()
    .waitFor();
}, 390);

test("a submission has values for its author, for staff, and in a link", async (page) => {
  await button(page, "Submit").click();
  await page.getByText(/^Not yet: /).waitFor();
  await waitForStall(page);
  await page.getByRole("link", { name: "Submission page" }).click();
  await page.getByRole("link", { name: "Watch it step by step" }).first().click();
  await waitForStall(page);
  await assertAccessible(page);
  await page.setViewportSize({ width: 390, height: 800 });
  const isCutOff = (frame: Element) => frame.scrollHeight > frame.clientHeight;
  assert.equal(await page.locator(".program-view").evaluate(isCutOff), false);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await chooseInMenu(page, "Copy link with program");
  await page.getByText("Copied.").waitFor();

  const other = await visit(site.browser);
  try {
    await other.page.goto(await page.evaluate(() => navigator.clipboard.readText()));
    await waitForStall(other.page);
    await openAsOwner(other.page, site);
    await other.page.goto(page.url().replace("/submissions", "/teach/submissions"));
    await waitForStall(other.page);
  } finally {
    await other.close();
  }
});
