import type { Page } from "playwright-core";

/** Turns the wheel, a screen at a time, until the first element that matches is in view. */
export async function scrollDownTo(page: Page, selector: string): Promise<void> {
  const { height } = page.viewportSize()!;
  await page.getByText(/^(?:Marked as read|Not read yet)/).waitFor();
  // The margin has no editor that would scroll instead.
  await page.mouse.move(2, height / 2);
  while ((await page.locator(selector).first().boundingBox())!.y >= height) {
    const before = await page.evaluate(() => scrollY);
    await page.mouse.wheel(0, height - 100);
    await page.waitForFunction((before) => scrollY > before, before);
  }
}

/** Scrolls through the open lesson from its top, and waits until it is marked as read. */
export async function readLesson(page: Page): Promise<void> {
  await page.evaluate(() => scrollTo({ top: 0, behavior: "instant" }));
  await scrollDownTo(page, "#continue");
  await page.getByText("Marked as read.").waitFor();
}
