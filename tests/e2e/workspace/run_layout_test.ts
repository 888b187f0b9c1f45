/** The room that a failed run gets, and the menu that makes this room. */
import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertPartAccessible, visit } from "../visit.ts";
import { createLongRunLink } from "./long_run.ts";

const site = await openSharedSite();

function test(name: string, body: (page: Page) => Promise<void>): void {
  Deno.test(name, async () => {
    const { page, errors, close } = await visit(site.browser);
    try {
      await page.setViewportSize({ width: 1280, height: 900 });
      await body(page);
      assert.deepEqual(errors, []);
    } finally {
      await close();
    }
  });
}

/** Returns how many pixels of an element's height are inside its pane. */
function measureVisibleHeight(element: Locator): Promise<number> {
  return element.evaluate((node) => {
    const box = node.getBoundingClientRect();
    const pane = node.closest("#result")!.getBoundingClientRect();
    return Math.round(Math.min(box.bottom, pane.bottom) - Math.max(box.top, pane.top));
  });
}

/** Waits until the open check's title, its diagram and the node's state are in view together. */
async function waitForRoom(page: Page, when: string, stateHeight = 130): Promise<void> {
  const diagram = page.getByRole("group", { name: /Space-time diagram/ });
  const title = page.locator("#result h2 [aria-expanded=true]");
  await waitUntil(
    `the diagram has 240 pixels and the state ${stateHeight} ${when}`,
    async () =>
      await measureVisibleHeight(diagram) >= 240 &&
      await measureVisibleHeight(page.locator(".trace-panels")) >= stateHeight,
  );
  const { height } = (await title.boundingBox())!;
  assert.ok(await measureVisibleHeight(title) >= height - 1, `the check is in view ${when}`);
}

test("the diagram and the state have room below the cause, whatever is above it", async (page) => {
  await page.goto(`${site.url}/exercises/raft-election`);
  await page.locator(".cm-content").waitFor();
  const run = page.getByRole("button", { name: "Run", exact: true });
  await run.click();
  await page.locator("#result details[open]", { hasText: "Hint" }).waitFor();
  await waitForRoom(page, "with an open hint");
  await page.getByText("Hint", { exact: true }).click();
  await waitForRoom(page, "with a closed hint");
  await page.locator("#result h2 [aria-expanded=false]").last().click();
  await waitForRoom(page, "below other failed checks");

  const starter = await page.locator("textarea[name=source]").inputValue();
  const head = "onMessage(from: NodeId, message: Message): void {";
  const error = `throw new Error("A long story.\\n".repeat(30));`;
  await pasteProgram(page, starter.replace(head, `${head} ${error}`));
  await run.click();
  await page.locator(".failure-headline", { hasText: "A long story." }).waitFor();
  await waitForRoom(page, "below a long sentence");
});

test("the whole summary of a stall is in view with its run", async (page) => {
  await page.goto(`${site.url}/exercises/paxos`);
  await pasteProgram(page, await readMutant("paxos", "retries_at_once"));
  await page.getByRole("radio", { name: "Whole task" }).check();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await page.locator(".trace-summary", { hasText: "was answered with Reject" }).first().waitFor();

  await waitForRoom(page, "below a stall");
  const cause = page.locator(".failure-cause");
  assert.ok(await cause.evaluate((node) => node.scrollHeight <= node.clientHeight));
});

test("Output shows what a program prints, as text, whether it fails or passes", async (page) => {
  await page.goto(`${site.url}/exercises/vector-clock`);
  const output = page.getByRole("group", { name: "Output", exact: true });
  for (const path of ["exercises/vector-clock/starter.ts", "solutions/vector-clock/solution.ts"]) {
    await pasteProgram(page, `${await Deno.readTextFile(path)}\nconsole.log("<b>${path}</b>");`);
    await page.getByRole("button", { name: "Run", exact: true }).click();

    await output.getByText(`<b>${path}</b>`).waitFor();
    assert.ok(await measureVisibleHeight(output) > 20);
  }
  await assertPartAccessible(page, "#result");
});

test("the state stays in view below the output", async (page) => {
  await page.goto(`${site.url}/exercises/judge-election`);
  await page.locator(".cm-content").waitFor();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  const output = page.getByRole("group", { name: "Output", exact: true });
  await output.waitFor();

  await waitForRoom(page, "below the output", 70);
  assert.ok(await measureVisibleHeight(output) > 20);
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
  await page.getByRole("button", { name: "Details" }).press("Enter");
  await press("Tab", closedButton);

  await press("Enter", item("What if"));
  await assertPartAccessible(page, "main");
  await press("ArrowDown", item("Compare runs"));
  await press("End", item("Save as test"));
  await press("ArrowDown", item("What if"));
  await press("Escape", closedButton);
  await press("ArrowUp", item("Save as test"));
  await press("ArrowUp", item("Copy link"));
  await press("a", view("All steps", false));
  await press("Space", closedButton);
  await press("ArrowDown", item("What if"));
  await view("All steps", true).waitFor();
  await press("Tab", page.getByRole("region", { name: "Details" }));
  await press("Shift+Tab", closedButton);

  await press("Space", item("What if"));
  await press("Enter", page.getByRole("region", { name: "What if" }));
  await page.getByRole("button", { name: "What if", expanded: true }).waitFor();
  await closedButton.click();
  await page.locator(".failure-headline").click();
  await closedButton.waitFor();
});
