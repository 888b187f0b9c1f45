/**
 * A learner with a wrong Raft sees the failure, replays it, saves it as a test, and fixes the
 * program.
 */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { chooseInMenu } from "../choose_in_menu.ts";
import { chooseLastStage } from "../choose_last_stage.ts";
import { pasteProgram } from "../edit_program.ts";
import { locateStory, waitForSelection } from "../locate_story.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertPartAccessible, visit } from "../visit.ts";

const SLUG = "raft-election";
const WRONG = await readMutant(SLUG, "forgets_vote_in_crash");
const RIGHT = removeTopComments(await Deno.readTextFile(`solutions/${SLUG}/solution.ts`));

const site = await openSharedSite();

Deno.test("a learner runs a wrong Raft, replays the failure, saves it as a test, and fixes it", async (t) => {
  const { page, errors, close } = await visit(site.browser);
  const step = async (name: string, run: (page: Page) => Promise<void>) => {
    const hasPassed = await t.step(name, async () => {
      await run(page);
      assert.deepEqual(errors, []);
    });
    assert.ok(hasPassed, `stopped at: ${name}`);
  };
  try {
    await step("the program runs and votes twice", runWrong);
    await step("the viewer shows the step and the line", watch);
    await step('"What if" shows that the check passes if the node crashes instead', addQuestion);
    await step("the saved test passes after the fix", fixProgram);
  } finally {
    await close();
  }
});

async function runWrong(page: Page): Promise<void> {
  await page.goto(`${site.url}/exercises/${SLUG}`);
  await page.locator(".cm-content").waitFor();
  await pasteProgram(page, WRONG);
  await chooseLastStage(page);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  const failed = page.locator("#check-one-vote-per-term");
  await failed.locator("p", { hasText: "n1 voted twice in term 5" }).waitFor();
}

async function watch(page: Page): Promise<void> {
  const diagram = locateStory(page);
  await diagram.focus();
  await page.keyboard.press("Home");
  await waitForSelection(page, 1);
  for (let step = 2; step <= 6; step++) {
    await page.keyboard.press("ArrowDown");
    await waitForSelection(page, step);
  }
  await waitForSelection(page, "fails here");
  // The editor marks the lines that ran, including the one that forgets the vote. It draws only the
  // lines in view.
  const line = WRONG.slice(0, WRONG.indexOf("votedFor: null")).split("\n").length;
  await waitUntil("the line is marked", async () => {
    // The editor scrolls to the deciding lines when the step's values arrive.
    await page.locator(".cm-scroller").evaluate((scroller, line) => {
      scroller.scrollTop = (line - 5) * scroller.querySelector(".cm-line")!.clientHeight;
    }, line);
    return await page.locator(".cm-ran", { hasText: "votedFor: null" }).isVisible();
  });
}

async function addQuestion(page: Page): Promise<void> {
  await chooseInMenu(page, "What if");
  const eventList = page.getByLabel("What happens");
  await eventList.locator("option", { hasText: /^n1 crashes\s*$/ }).waitFor({ state: "attached" });
  await eventList.selectOption({ label: "n1 crashes" });
  await page.getByLabel("Then").selectOption("nothing");
  await page.getByRole("button", { name: "Run it" }).click();
  const branch = page.getByRole("group", { name: "What if" });
  await branch.getByText("instead of step 6: n1 crashes").waitFor();
  await branch.getByText("The check passes on this branch.").waitFor();
  await waitForSelection(page, "crashes");
  await assertPartAccessible(page, "#result");
  await branch.getByRole("button", { name: "Back to the run" }).click();
  await waitForSelection(page, "fails here");
}

async function fixProgram(page: Page): Promise<void> {
  await chooseInMenu(page, "Save as test");
  await page.getByRole("tab", { name: "Attempts" }).click();
  await page.getByRole("region", { name: "Saved tests" }).waitFor();
  await pasteProgram(page, RIGHT);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await page.getByText(/checks passed, the saved test passed/).waitFor();
}
