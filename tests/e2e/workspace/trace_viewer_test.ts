import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { createLongRunLink } from "./long_run.ts";
import { chooseInMenu } from "../choose_in_menu.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";

const SLUG = "vector-clock";
const WRONG = await readMutant(SLUG, "merge_loses_last");

const site = await openSharedSite();

/** Submits a program without the editor, and opens its page. */
async function submit(page: Page): Promise<string> {
  const data = { slug: SLUG, source: WRONG };
  const { url } = await (await page.request.post(`${site.url}/api/submissions`, { data })).json();
  await page.goto(site.url + url);
  await page.getByRole("heading", { name: /: failed/ }).waitFor();
  return url;
}

Deno.test("a counterexample can be replayed step by step with the keyboard", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    const url = await submit(page);
    await page.getByRole("link", { name: "Watch it step by step" }).first().click();
    const now = page.locator(".trace-event.trace-now");
    // The viewer starts at the failure.
    await now.getByText("fails here").waitFor();
    await assertAccessible(page);

    await page.getByRole("group", { name: /Space-time diagram/ }).focus();
    await page.keyboard.press("Home");
    await selectedEvent(page, 1).waitFor();
    await page.getByRole("status").getByText(/^Step 1: n\d+ /).waitFor({ state: "attached" });
    await page.keyboard.press("ArrowDown");
    await selectedEvent(page, 2).waitFor();
    await page.keyboard.press("End");
    await now.getByText("fails here").waitFor();
    await page.getByRole("group", { name: "The lines that ran" }).waitFor();
    await page.getByRole("tab", { name: "State" }).focus();
    // The arrow key moves from the first tab to the last.
    await page.keyboard.press("ArrowLeft");
    const text = page.getByRole("tabpanel", { name: "As text" });
    await text.getByText("fails here").waitFor();
    await assertPartAccessible(page, "main");
    await text.getByRole("button", { name: "step 1", exact: true }).click();
    await selectedEvent(page, 1).waitFor();

    const otherVisitor = await visit(site.browser);
    const answer = await otherVisitor.page.request.get(page.url());
    assert.equal(answer.status(), 404, "another learner does not see it");
    await otherVisitor.page.goto(await copyLink(page));
    await otherVisitor.page.getByText("fails here").waitFor();
    await chooseInMenu(otherVisitor.page, "What if");
    await otherVisitor.page.getByText("The link does not contain the program").waitFor();
    await assertPartAccessible(otherVisitor.page, "main");
    await otherVisitor.page.goto(`${site.url}/theatre#nonsense`);
    await otherVisitor.page.getByText("This link is incomplete").waitFor();
    await otherVisitor.close();
    assert.ok(page.url().startsWith(site.url + url));
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

/** Returns the selected event if it has this step. */
function selectedEvent(page: Page, step: number): Locator {
  return page.locator(`[aria-current=step][aria-label^="Step ${step}:"]`);
}

async function copyLink(page: Page): Promise<string> {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await chooseInMenu(page, "Copy link");
  await page.getByText("Copied.").waitFor();
  return await page.evaluate(() => navigator.clipboard.readText());
}

Deno.test("a run is compared with the reference up to the first difference", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await submit(page);
    const scripts = Promise.withResolvers<void>();
    await page.route(/\.js\b/, (route) => scripts.promise.then(() => route.continue()));
    await page.getByRole("link", { name: "Watch it step by step" }).first().click();
    const isDisabled = await page.getByRole("button", { name: "More", exact: true }).isDisabled();
    scripts.resolve();
    assert.ok(isDisabled, "the menu says that it does not work before its script has loaded");
    await chooseInMenu(page, "Checks");
    const checks = page.getByRole("region", { name: "Checks over time" });
    await checks.getByText(/other checks passed/).click();
    await checks.getByText(/exception/).waitFor();

    await chooseInMenu(page, "Compare runs");

    const comparison = page.getByRole("region", { name: "Compared with a correct program" });
    await comparison.getByText(
      /^At step \d+, n\d+ .* Your program: .*\. A correct program: .*\.$/,
    )
      .waitFor();
    await comparison.getByRole("cell", { name: /first difference/ }).first().waitFor();
    await assertPartAccessible(page, "main");
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("a long run opens at the important steps, and renders only visible ones", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/theatre#${await createLongRunLink(2_000)}`);
    const diagram = page.getByRole("group", { name: /Space-time diagram/ });
    await selectedEvent(page, 2_000).waitFor();
    await chooseInMenu(page, "All events");
    const count = () => diagram.evaluate((element) => element.querySelectorAll("*").length);
    const atTheEnd = await count();
    await diagram.focus();
    await page.keyboard.press("Home");
    await selectedEvent(page, 1).waitFor();
    const atTheStart = await count();
    await diagram.evaluate((element) => element.scrollTop = element.scrollHeight / 2);
    await diagram.getByRole("button", { name: /^Step 1000:/ }).waitFor();

    for (const parts of [atTheEnd, atTheStart, await count()]) {
      assert.ok(parts > 100 && parts < 1_500, `${parts} parts`);
    }
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("the view of causes follows the selected step", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/theatre#${await createLongRunLink(16)}`);
    await selectedEvent(page, 16).waitFor();
    await chooseInMenu(page, "Causes of this step");
    const dimmed = page.locator(".trace-event.trace-unrelated");
    assert.equal(await dimmed.count(), 0);

    await page.getByRole("button", { name: "Back" }).click();
    await selectedEvent(page, 15).waitFor();
    // The step buttons handle the arrow keys too.
    await page.keyboard.press("ArrowUp");
    await selectedEvent(page, 14).waitFor();
    assert.equal(await dimmed.count(), 2);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("the diagram describes repeated steps in one row, which opens", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/theatre#${await createLongRunLink(102)}`);
    await page.getByRole("button", { name: "Show steps 7 to 101: like steps 2 to 6" }).click();
    await selectedEvent(page, 102).waitFor();
    await page.keyboard.press("ArrowUp");
    await selectedEvent(page, 101).waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("stepping reaches the last event, and opens hidden ones", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/theatre#${await createLongRunLink(16, 4)}`);
    await selectedEvent(page, 4).waitFor();
    const fold = page.getByRole("button", { name: "Show 12 more events" });
    await fold.waitFor();
    await page.getByRole("button", { name: "Next" }).click();
    await selectedEvent(page, 5).waitFor();
    assert.equal(await fold.count(), 0);

    await chooseInMenu(page, "All events");
    await chooseInMenu(page, "Key events");
    await page.getByRole("button", { name: /^Show \d+ more events/ }).press("Enter");
    // The diagram has the focus now.
    await page.keyboard.press("ArrowDown");
    await selectedEvent(page, 6).waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("a message shows its content on hover and on focus", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/theatre#${await createLongRunLink(40)}`);
    await chooseInMenu(page, "All events");
    const diagram = page.getByRole("group", { name: /Space-time diagram/ });
    await diagram.focus();
    await page.keyboard.press("Home");
    await selectedEvent(page, 1).waitFor();

    // Follow the message that the first step sends.
    await page.keyboard.press("Tab");
    await page.locator("p", { hasText: /^From n2 to n3, sent at step 1, arrives at step 2: {/ })
      .waitFor();
    await page.keyboard.press("Enter");
    await selectedEvent(page, 2).waitFor();
    await page.mouse.move(1, 1);
    await diagram.getByRole("button", { name: /^From n3 to n4, sent at step 2,/ }).hover();
    await page.locator("p", { hasText: /^From n3 to n4, .*term: 3/ }).waitFor();

    // Scrolling by five rows moves the next arrow between these nodes under the resting mouse.
    await diagram.evaluate((element) => {
      const marks = [...element.querySelectorAll(".trace-mark")];
      const [top, nextTop] = [marks[0], marks[5]].map((mark) => mark.getBoundingClientRect().top);
      element.scrollTo({ top: element.scrollTop + nextTop - top, behavior: "instant" });
    });
    const pointed = page.locator(".trace-pointed");
    await pointed.waitFor({ state: "detached" });
    await page.waitForTimeout(200);
    assert.equal(await pointed.count(), 0);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("a failed check says why, also if its run cannot be loaded", async () => {
  const { page, close } = await visit(site.browser);
  try {
    await page.route(/TraceViewer/, (route) => route.abort());
    await page.goto(`${site.url}/exercises/${SLUG}`);
    await page.locator(".cm-content").waitFor();
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await page.getByText("The run could not be loaded.").waitFor();

    assert.match(await page.locator(".failure-headline").innerText(), /n\d/);
  } finally {
    await close();
  }
});

Deno.test("a program that passes can be replayed too", async () => {
  const { page, errors, close } = await visit(site.browser, { reducedMotion: "reduce" });
  try {
    await page.goto(`${site.url}/exercises/${SLUG}`);
    await page.locator(".cm-content").waitFor();
    await pasteProgram(page, await Deno.readTextFile(`solutions/${SLUG}/solution.ts`));
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await page.getByRole("button", { name: "Network splits" }).click();
    await selectedEvent(page, 1).waitFor();
    assert.equal(await page.getByText("Hint", { exact: true }).count(), 0, "nothing failed");
    await page.getByRole("button", { name: "Next" }).press("Enter");
    await selectedEvent(page, 2).waitFor();
    await assertPartAccessible(page, "#result");

    await chooseInMenu(page, "What if");
    await page.getByRole("button", { name: "Run it" }).click();
    await page.getByText("No exception on this branch.").waitFor();
    await page.getByRole("button", { name: "Back to the run" }).click();
    await selectedEvent(page, 2).waitFor();

    const openPane = (name: string) =>
      page.getByRole("tablist", { name: "Panes" }).getByRole("tab", { name }).click();
    await page.getByRole("button", { name: "Play", exact: true }).click();
    await openPane("Attempts");
    const play = page.getByRole("button", { name: "Play", exact: true, includeHidden: true });
    await play.waitFor({ state: "attached" });
    await openPane("Result");
    await selectedEvent(page, 2).waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
