/**
 * The clock of a page's animation frames, in the hands of the test. Otherwise a figure would move on
 * while a slow machine prepares the next click.
 */
import type { Page } from "playwright-core";

type PageWithFrameClock = typeof globalThis & { frameClockMs: number };

/** Stops the time that animation frames report. Runs in the page, before its scripts. */
export function holdFrameClock(): void {
  const page = globalThis as PageWithFrameClock;
  const request = requestAnimationFrame;
  page.frameClockMs = 0;
  page.requestAnimationFrame = (draw) => request(() => draw(page.frameClockMs));
}

/** Lets time pass for animated figures, in the longest frames that they accept. */
export async function playFor(page: Page, ms: number): Promise<void> {
  await page.evaluate(async (ms) => {
    const FRAME_MS = 50;
    for (let playedMs = 0; playedMs < ms; playedMs += FRAME_MS) {
      (globalThis as PageWithFrameClock).frameClockMs += FRAME_MS;
      await new Promise(requestAnimationFrame);
    }
  }, ms);
}
