import assert from "node:assert/strict";
import { locateStory } from "../locate_story.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";

const { url, browser } = await openSharedSite();

Deno.test("by keyboard: a learner finds a mistake, and watches the program fail", async () => {
  const { page, errors, close } = await visit(browser, { reducedMotion: "reduce" });
  try {
    await page.goto(`${url}/find`);
    await page.getByRole("link", { name: "Line by line: Mistake 2" }).press("Enter");
    await page.getByRole("radio", { name: /this\.lines\.push/ }).press("Space");
    await page.getByRole("radio", { name: "No line is shown twice." }).press("Space");
    await page.getByRole("button", { name: "Check my answer" }).press("Enter");

    await page.getByText(/^Line 16 is not the mistake. Hint: look at/).waitFor();
    await assertPartAccessible(page, "main");
    await page.getByRole("radio", { name: /if \(confirmed/ }).press("Space");
    // The arrow keys move from line to line, also across empty ones.
    const isRight = page.getByRole("radio", { name: /number <= this\.expected/ });
    for (let count = 0; count < 40 && !await isRight.isChecked(); count++) {
      await page.keyboard.press("ArrowDown");
    }
    await page.context().setOffline(true);
    await page.getByRole("button", { name: "Check my answer" }).press("Enter");
    await page.getByText("You're offline, so nothing was sent.").waitFor();
    await page.context().setOffline(false);
    errors.length = 0;
    await page.getByRole("button", { name: "Check my answer" }).press("Enter");

    await page.getByText("Your prediction was right.").waitFor();
    await page.getByText(/n2 showed "one" twice/).first().waitFor();
    await assertAccessible(page);
    await page.getByRole("link", { name: "All programs" }).press("Enter");
    await page.getByRole("link", { name: "Line by line: Mistake 2 ✓ found" }).waitFor();
    await assertAccessible(page);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("the run shows a node that never hears the news, and a repeated confirmation", async () => {
  const { page, errors, close } = await visit(browser, { reducedMotion: "reduce" });
  const diagram = locateStory(page);
  const reveal = async (task: string) => {
    await page.goto(`${url}/find/${task}`);
    await page.getByRole("radio", { name: /\{$/ }).first().press("Space");
    await page.getByRole("radio", { name: /^Every / }).press("Space");
    await page.getByRole("button", { name: "Check my answer" }).press("Enter");
    await page.getByRole("button", { name: "Show the answer" }).press("Enter");
  };
  try {
    await reveal("spreading-news/3");
    await page.getByText(/^n3 never showed "snow"/).waitFor();
    await diagram.getByText("n3", { exact: true }).first().waitFor();

    await reveal("line-by-line/4");
    await page.getByText(/^n2 never showed "two"/).waitFor();
    await diagram.getByText(/duplicate/).waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
