import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { locateStory } from "../locate_story.ts";

/** The window of a small laptop. */
export const LAPTOP = { viewport: { width: 1366, height: 650 } };

/** Counts the elements that neither the window nor a scrolling parent cuts off. */
export function countInView(elements: Locator): Promise<number> {
  return elements.evaluateAll((nodes) =>
    new Promise<number>((resolve) => {
      const observer = new IntersectionObserver((entries) => {
        observer.disconnect();
        const isWhole = ({ intersectionRect, boundingClientRect }: IntersectionObserverEntry) =>
          intersectionRect.height > Math.max(0, boundingClientRect.height - 1);
        resolve(entries.filter(isWhole).length);
      });
      for (const node of nodes) observer.observe(node);
      if (nodes.length === 0) resolve(0);
    })
  );
}

export async function waitUntilInView(element: Locator): Promise<void> {
  await waitUntil(`${element} is in view`, async () => await countInView(element) > 0);
}

/** Waits until seven rows of the story are in view, or all of a shorter one. */
export async function waitForStoryRows(page: Page): Promise<void> {
  const rows = locateStory(page).locator("li > button");
  await rows.first().waitFor();
  await waitUntil(
    "seven rows of the story are in view",
    async () => await countInView(rows) >= Math.min(7, await rows.count()),
  );
}

/** Asserts that the finding, the board, the story and 22 lines of code are in view together. */
export async function assertRunInView(page: Page): Promise<void> {
  await page.locator(".cm-ran").first().waitFor();
  await page.evaluate(async () => void await document.fonts.ready);
  await waitForStoryRows(page);
  for (const selector of [".failure-cause > :visible", ".board tr", ".board-foot"]) {
    const parts = page.locator(selector);
    assert.equal(await countInView(parts), await parts.count(), `${selector} is cut off`);
  }
  const lineCount = await page.locator(".cm-scroller:visible").evaluate((code) =>
    code.clientHeight / parseFloat(getComputedStyle(code).lineHeight)
  );
  assert.ok(lineCount >= 22, `${lineCount} lines of code`);
  assert.deepEqual(await listNestedScrollers(page), []);
}

/** Lists the classes of the elements that scroll inside another that does, or inside the page. */
export function listNestedScrollers(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const scrollers = [...document.querySelectorAll("*")].filter((node) =>
      node.scrollHeight > node.clientHeight + 1 &&
      (node === document.documentElement || /auto|scroll/.test(getComputedStyle(node).overflowY))
    );
    return scrollers.filter((inner) =>
      scrollers.some((outer) => outer !== inner && outer.contains(inner))
    ).map(({ className }) => className);
  });
}
