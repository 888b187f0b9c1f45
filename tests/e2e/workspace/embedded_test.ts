/** Exercises in the text of their sections. */
import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { assertAccessible } from "../visit.ts";

const PHONE = { viewport: { width: 390, height: 800 } };

const chapter = await openChapter();

/** Opens a section at one of its exercises, and waits for the editor. */
function onExercise(
  section: string,
  slug: string,
  body: (exercise: Locator, page: Page) => Promise<void>,
  options = {},
): Promise<void> {
  return chapter.on(`/chapter/${section}#exercise-${slug}`, async (page) => {
    const exercise = page.locator(`#exercise-${slug}`);
    await exercise.locator(".cm-content").waitFor({ state: "attached" });
    await body(exercise, page);
  }, options);
}

async function writeProgram(workspace: Locator, program: string): Promise<void> {
  await workspace.locator(".cm-content").focus();
  await workspace.page().keyboard.press("Control+a");
  await workspace.page().keyboard.insertText(program);
}

/** Submits the solution, and waits until the page says so and leads somewhere else. */
async function solve(exercise: Locator, slug: string): Promise<void> {
  await writeProgram(exercise, await Deno.readTextFile(`solutions/${slug}/solution.ts`));
  await exercise.getByRole("button", { name: "Submit" }).click();
  await exercise.getByText(/^You solved/).waitFor();
  const wayOn = exercise.getByRole("link", { name: /^Continue: / });
  assert.doesNotMatch((await wayOn.getAttribute("href"))!, new RegExp(`exercise.${slug}$`));
}

/** Lists the elements of an exercise that look different without the section's `.prose` rules. */
function listProseLeaks(exercise: Locator): Promise<string[]> {
  return exercise.evaluate((root) => {
    const properties = "font color margin padding border list-style text-decoration-line".split(
      " ",
    );
    const elements = [...root.querySelectorAll(".workspace :not(svg *)")];
    const readLooks = () =>
      elements.map((element) =>
        properties.map((name) => getComputedStyle(element).getPropertyValue(name)).join()
      );
    const looks = readLooks();
    root.parentElement!.classList.remove("prose");
    const plainLooks = readLooks();
    root.parentElement!.classList.add("prose");
    return elements.filter((_, index) => looks[index] !== plainLooks[index])
      .map(({ outerHTML }) => outerHTML.slice(0, 100));
  });
}

Deno.test("raft-election fails with a diagram in its section, and gives a hint", () =>
  onExercise("raft-states", "raft-election", async (exercise, page) => {
    await exercise.getByRole("button", { name: "Run", exact: true }).click();
    await exercise.locator(".trace-viewer").waitFor();
    await exercise.getByText("All checks").click();
    await exercise.getByRole("button", { name: /A node refuses requests from a term/ }).click();
    const run = exercise.getByRole("region", { name: "The run, step by step" });
    await run.getByRole("group", { name: /Story of the run/ }).waitFor();
    await run.getByRole("button", { name: /^Step 1/ }).waitFor();
    await exercise.getByRole("tab", { name: "Hints" }).click();
    await exercise.getByRole("button", { name: "Show the first hint" }).click();
    await exercise.getByRole("region", { name: "Hint 1" }).waitFor();
    assert.deepEqual(await listProseLeaks(exercise), []);
    await assertAccessible(page, "#exercise-raft-election");
  }));

Deno.test("gcounter is solved on a phone, and stays marked as passed", () =>
  onExercise("crdts", "gcounter", async (exercise, page) => {
    await exercise.getByRole("tab", { name: "Code" }).click();
    await solve(exercise, "gcounter");
    assert.equal(await page.locator("[inert]").count(), 0);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth) <= 390);

    await page.reload();
    await exercise.getByText(/^You solved/).waitFor();
    await exercise.getByRole("link", { name: /^Continue: / }).waitFor();
  }, PHONE));

Deno.test("vector-clock shares its draft with its own page, and is solved in its section", () =>
  onExercise("vector-clocks", "vector-clock", async (exercise, page) => {
    const workspace = page.locator(".workspace");
    await writeProgram(exercise, "// From the section");
    await page.goto(`${chapter.url}/exercises/vector-clock`);
    await workspace.locator(".cm-line", { hasText: "// From the section" }).waitFor();

    await writeProgram(workspace, "// From the workspace");
    await workspace.getByRole("link", { name: /^Back to the section/ }).click();
    await exercise.locator(".cm-line", { hasText: "// From the workspace" }).waitFor();

    await writeProgram(exercise, "// From the section again");
    await page.goBack({ waitUntil: "commit" });
    await workspace.locator(".cm-line", { hasText: "// From the section again" }).waitFor();
    await page.goForward({ waitUntil: "commit" });
    await exercise.scrollIntoViewIfNeeded();
    await exercise.getByText("Your draft is saved.").waitFor();

    await exercise.getByRole("button", { name: "Fill the window" }).click();
    await solve(exercise, "vector-clock");
    await exercise.getByRole("link", { name: "Run it in the figure" }).click();
    await page.getByText("The figure runs your vector clock").waitFor();
  }));

Deno.test("a staged exercise takes the window, and each way out returns to the same place", () =>
  onExercise("raft-states", "raft-election", async (exercise, page) => {
    const back = exercise.getByRole("button", { name: "Back to the section" });
    const waysOut = [
      () => back.click(),
      () => back.press("Escape"),
      () => page.goBack(),
      () => page.reload().then(() => back.click()),
    ];
    await writeProgram(exercise, "// Mine");
    await page.evaluate(() => scrollBy({ top: -150, behavior: "instant" }));
    const { y } = (await exercise.boundingBox())!;
    for (const leave of waysOut) {
      await exercise.locator(".cm-line", { hasText: "// Mine" }).click();
      await page.keyboard.press("Escape");
      await page.locator("body > header[inert]").waitFor({ state: "attached" });
      const box = await exercise.locator(".workspace:has(.cm-focused)").boundingBox();
      assert.deepEqual(box, { x: 0, y: 0, ...page.viewportSize() });

      await leave();

      await page.locator("button:focus", { hasText: "Work on stage 1" }).waitFor();
      assert.ok(Math.abs((await exercise.boundingBox())!.y - y) < 2, String(leave));
    }
  }));

Deno.test("an exercise loads in place, and leaves a reader who passes by alone", () =>
  chapter.on("/healthz", async (page) => {
    const mayLoad = Promise.withResolvers<void>();
    await page.route(/Workspace/, async (route) => {
      await mayLoad.promise;
      await route.continue();
    });
    const requests: string[] = [];
    page.on("request", (request) => requests.push(`${request.method()} ${request.url()}`));
    await page.goto(`${chapter.url}/chapter/raft-states#exercise-raft-election`);
    await page.evaluate(() => document.fonts.ready);
    const exercise = page.locator("#exercise-raft-election");
    const box = (await exercise.boundingBox())!;
    assert.ok(box.y > 0 && box.y < 120, `the exercise starts at ${box.y}`);
    await exercise.blur();

    mayLoad.resolve();
    await exercise.locator(".cm-content").waitFor();
    assert.deepEqual(await exercise.boundingBox(), box);

    await page.keyboard.press("Control+Shift+Enter");
    await exercise.locator(".cm-scroller").hover();
    const { y } = (await exercise.boundingBox())!;
    await page.mouse.wheel(0, 100);
    await waitUntil("the page scrolls", async () => (await exercise.boundingBox())!.y < y);
    assert.equal(await page.locator(":focus").count(), 0);
    const isUnwanted = (request: string) => /^(?!GET)|\/run\/raft-election/.test(request);
    assert.deepEqual(requests.filter(isUnwanted), []);
    assert.deepEqual(await page.context().cookies(), []);
    assert.equal(
      await page.evaluate(() => localStorage["truthlab:versions:raft-election"]),
      undefined,
    );
  }));
