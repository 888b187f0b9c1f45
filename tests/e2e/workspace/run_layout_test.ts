/** The room that a failed run gets, and the menu that makes this room. */
import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { chooseLastStage } from "../choose_last_stage.ts";
import { pasteProgram } from "../edit_program.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { assertPartAccessible } from "../visit.ts";
import {
  countInView,
  listNestedScrollers,
  waitForStoryRows,
  waitUntilInView,
} from "./assert_in_view.ts";
import { createLongRunLink } from "./long_run.ts";

const site = await openChapter();

function test(name: string, body: (page: Page) => Promise<void>): void {
  Deno.test(name, () => site.on("/healthz", body, { viewport: { width: 1280, height: 800 } }));
}

test("the story has room below the cause, whatever is above it", async (page) => {
  await page.goto(`${site.url}/exercises/raft-election`);
  await page.locator(".cm-content").waitFor();
  const run = page.getByRole("button", { name: "Run", exact: true });
  await run.click();
  await waitForStoryRows(page);
  const lastFailure = page.locator("#result h2 [aria-expanded=false]").last();
  assert.equal(await countInView(lastFailure), 0, "the run has the whole pane");
  await page.getByText("All checks").click();
  await lastFailure.click();
  await waitForStoryRows(page);
  await waitUntilInView(page.locator("#result h2 [aria-expanded=true]:focus"));

  const starter = await page.locator("textarea[name=source]").inputValue();
  const head = "onMessage(from: NodeId, message: Message): void {";
  const error = `throw new Error("A long story.\\n".repeat(30));`;
  await pasteProgram(page, starter.replace(head, `${head} ${error}`));
  await run.click();
  await page.locator(".failure-headline", { hasText: "A long story." }).waitFor();
  await waitForStoryRows(page);
  assert.deepEqual(await listNestedScrollers(page), []);
  await assertPartAccessible(page, "#result");
});

/** Runs a leader that does nothing when its heartbeat timer fires. */
async function runStall(page: Page): Promise<void> {
  await page.goto(`${site.url}/exercises/raft-election`);
  await pasteProgram(
    page,
    writeUpToStage(5).replace("else this.lead", `if (name === "beat") this.lead`),
  );
  await chooseLastStage(page);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await page.locator(".why-chain").waitFor();
}

test("a stall's hint, step and chain are in view together, and its rule is a click away", async (page) => {
  await runStall(page);

  await waitUntilInView(page.getByText(/^Hint: /));
  await waitUntilInView(page.locator("#result [aria-current=step]"));
  await waitUntilInView(page.locator(".why-chain"));
  await page.getByRole("button", { name: "Rule", exact: true }).click();
  await waitUntilInView(page.getByText(/^From the task: Send heartbeats/));
});

test("a screen reader hears why Run failed, and which lines ran", async (page) => {
  await runStall(page);
  const summary = await page.locator("#result").getByRole("status").first().innerText();
  assert.ok(summary.includes(await page.locator(".failure-headline").innerText()), summary);
  await page.getByText(/Lines that ran: \d+/).waitFor();
});

test("a stage's text, the code and a whole double vote are in view together", async (page) => {
  await page.goto(`${site.url}/chapter/raft-states#exercise-raft-election`);
  await pasteProgram(page, writeUpToStage(3).replace(/from;\s+this.save\(\);/, "from;"));
  await page.getByRole("radio", { name: /^Stage 3/ }).check();
  // The lesson's warm-up also has a Run button, once it has loaded.
  await page.locator(".workspace").getByRole("button", { name: "Run", exact: true }).click();
  await page.getByRole("checkbox", { name: "Show task" }).check();

  await waitUntilInView(page.getByRole("heading", { name: "Stage 3: Disk" }));
  for (const part of [".failure-rule", ".story", ".cm-editor"]) {
    await waitUntilInView(page.locator(`.workspace ${part}`));
  }
});

test("Output shows what a program prints, as text, whether it fails or passes", async (page) => {
  await page.goto(`${site.url}/exercises/vector-clock`);
  const output = page.getByRole("group", { name: "Output", exact: true });
  for (const path of ["exercises/vector-clock/starter.ts", "solutions/vector-clock/solution.ts"]) {
    await pasteProgram(page, `${await Deno.readTextFile(path)}\nconsole.log("<b>${path}</b>");`);
    await page.getByRole("button", { name: "Run", exact: true }).click();

    await waitUntilInView(output.getByText(`<b>${path}</b>`));
  }
  await assertPartAccessible(page, "#result");
});

test("the story stays in view beside the output", async (page) => {
  await page.goto(`${site.url}/exercises/judge-election`);
  const starter = await Deno.readTextFile("exercises/judge-election/starter.ts");
  await pasteProgram(page, starter.replace("console.log", "for (const _ of [1, 2]) $&"));
  await page.getByRole("button", { name: "Run", exact: true }).click();
  const output = page.getByRole("group", { name: "Output", exact: true });

  await waitUntilInView(output.locator("span").nth(1));
  await waitForStoryRows(page);
  assert.deepEqual(await listNestedScrollers(page), []);
});

test("the menu of a run works with the keyboard", async (page) => {
  await page.goto(`${site.url}/theatre#${await createLongRunLink(16)}`);
  const press = async (key: string, focused: Locator) => {
    await page.keyboard.press(key);
    await focused.and(page.locator(":focus")).waitFor();
  };
  const closedButton = page.getByRole("button", { name: "More", exact: true, expanded: false });
  const item = (name: string) => page.getByRole("menuitem", { name });
  const view = (name: string, checked: boolean) =>
    page.getByRole("menuitemradio", { name, checked });
  await page.getByRole("button", { name: "Data" }).press("Enter");
  await press("Tab", closedButton);

  await press("Enter", item("What if"));
  await assertPartAccessible(page, "main");
  await press("ArrowDown", item("Checks"));
  await press("End", item("Save as test"));
  await press("ArrowDown", item("What if"));
  await press("Escape", closedButton);
  await press("ArrowUp", item("Save as test"));
  await press("ArrowUp", item("Copy link"));
  await press("a", view("All steps", false));
  await press("Space", closedButton);
  await press("ArrowDown", item("What if"));
  await view("All steps", true).waitFor();
  await press("Tab", page.getByRole("region", { name: "Data" }));
  await press("Shift+Tab", closedButton);

  await press("Space", item("What if"));
  await press("Enter", page.getByRole("region", { name: "What if" }));
  await page.getByRole("button", { name: "What if", expanded: true }).waitFor();
  await closedButton.click();
  await page.locator(".failure-headline").click();
  await closedButton.waitFor();
});
