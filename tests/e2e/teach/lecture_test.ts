/** A lecture with a clicker, on a 1920×1080 projector at 200 % zoom. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { ROOT } from "@/files/root.ts";
import { LAB_PRESETS } from "@/lib/raft_lab/presets.ts";
import { readMutants } from "@/server/submissions/mistakes/read_mutants.ts";
import { openChapter } from "../chapter/open_chapter.ts";
import { passExercise } from "../pass_exercise.ts";
import { openSharedSite } from "../shared_site.ts";
import { countInView } from "../workspace/assert_in_view.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

const PROJECTOR = { viewport: { width: 960, height: 540 } };
const SCENE_PARTS = ".scene-task, .scene > svg, .scene-caption, .scene-timeline";

const { url, dataDir } = await openSharedSite();
const chapter = await openChapter();

async function assertAllInView(page: Page, selector: string): Promise<void> {
  await page.evaluate(async () => void await document.fonts.ready);
  const parts = page.locator(selector);
  assert.equal(await countInView(parts), await parts.count(), `${page.url()} is cut off`);
}

/** Presses a key, and returns the scene's time after that. */
async function pressAndReadTime(page: Page, key: string, scene = ".scene"): Promise<number> {
  await page.keyboard.press(key);
  return parseInt((await page.locator(`${scene} .scene-time`).getAttribute("aria-valuetext"))!);
}

Deno.test("the lab fits with every tour, and a clicker steps from message to message", () =>
  chapter.on("/healthz", async (page) => {
    for (const preset of Object.keys(LAB_PRESETS)) {
      await page.goto(`${url}/lab?preset=${preset}&servers=7`);
      await page.locator(".scene[data-live=true]").waitFor();
      await assertAllInView(page, `${SCENE_PARTS}, .lab-tool-choice, .lab-logs`);
    }
    const first = await pressAndReadTime(page, "PageDown");
    const second = await pressAndReadTime(page, "ArrowRight");
    assert.ok(0 < first && first < second);
    assert.equal(await pressAndReadTime(page, "Shift+ArrowLeft"), second);
    assert.equal(await pressAndReadTime(page, "PageUp"), first);

    await page.getByRole("button", { name: "Next message" }).focus();
    assert.equal(await pressAndReadTime(page, "PageDown"), second, "one press is one step");
    await page.getByRole("combobox", { name: "Program" }).focus();
    assert.equal(await pressAndReadTime(page, "PageUp"), second);
  }, PROJECTOR));

Deno.test("a figure takes a clicker's keys only while it is linked or has the focus", () =>
  chapter.on("/chapter/primary-backup", async (page) => {
    const id = "#figure-deposed-primary";
    await page.locator(id).scrollIntoViewIfNeeded();
    await page.locator(`${id}[data-live=true]`).waitFor();
    assert.equal(await pressAndReadTime(page, "ArrowRight", id), 0);

    const href = await page.locator(id).getByRole("link", { name: /^Link to this figure/ })
      .evaluate((link: HTMLAnchorElement) => link.href);
    await page.goto(`${url}/healthz`);
    await page.goto(href);
    await page.locator(`${id}[data-live=true]`).waitFor();
    const first = await pressAndReadTime(page, "PageDown", id);
    assert.ok(first > 0);
    await assertAllInView(page, `${id} :is(${SCENE_PARTS})`);

    await page.evaluate(() => scrollTo(0, 0));
    assert.equal(await pressAndReadTime(page, "ArrowRight", id), first);
    await page.locator(id).scrollIntoViewIfNeeded();
    await page.keyboard.press("Escape");
    assert.equal(await pressAndReadTime(page, "ArrowRight", id), first);
  }, PROJECTOR));

Deno.test("“Show one” follows a clicker, fits the screen and hides printed output", () =>
  chapter.on("/healthz", async (page) => {
    await openAsOwner(page, { url, dataDir });
    await page.getByRole("link", { name: "People and roles" }).waitFor();
    const source = (await readMutants(ROOT, "raft-election", {})).get("saves_under_first_term")!
      .replace(/onMessage\(.*\{/, `$& console.log("Ada Lovelace");`);
    const id = await passExercise(page, "raft-election", { source, language: "typescript" });
    const replay = page.waitForResponse(/\/plays$/);
    await page.goto(`${url}/teach/show/${id}/election-safety`);
    await (await replay).finished();
    const count = page.locator(".trace-count");
    assert.match(await count.innerText(), /^1 of /);

    const isLast = () => page.getByRole("button", { name: "Next", exact: true }).isDisabled();
    while (!await isLast()) {
      const before = parseInt(await count.innerText());
      await page.keyboard.press("PageDown");
      assert.ok(parseInt(await count.innerText()) > before);
      await assertAllInView(page, ".board tr, .trace-controls, [aria-current=step]");
    }
    await page.keyboard.press("PageUp");
    assert.equal(await isLast(), false);
    assert.doesNotMatch(await page.locator("main").innerText(), /Ada Lovelace/);
  }, PROJECTOR));
