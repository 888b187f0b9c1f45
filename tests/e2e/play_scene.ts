import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { playFor } from "./frame_clock.ts";
import { type FigurePlace, openFigure } from "./open_figure.ts";
import { openSharedSite } from "./shared_site.ts";
import { visit } from "./visit.ts";

/** Options of visits to animated figures: for `stepUntil()`, and for `playUntil()`. */
export const IN_STEPS = { reducedMotion: "reduce" } as const;
export const IN_MOTION = { holdsFrameClock: true } as const;

export interface ScenePlayer {
  /**
   * Opens a figure and passes it to `body`, in which only `playUntil()` and `playFor()`
   * let its time pass. Then checks that the browser has logged no error.
   */
  byMouse(body: (figure: Locator, page: Page) => Promise<void>): Promise<void>;
  /** Does the same with reduced motion, so that the figure advances step by step. */
  byKeyboard(body: (figure: Locator, page: Page) => Promise<void>): Promise<void>;
}

/** Opens the shared browser for the tests of one figure. */
export async function playScene({ section, id }: FigurePlace): Promise<ScenePlayer> {
  const { url, browser } = await openSharedSite();
  const play = async (isStill: boolean, body: (figure: Locator, page: Page) => Promise<void>) => {
    const { page, errors, close } = await visit(browser, isStill ? IN_STEPS : IN_MOTION);
    try {
      const figure = await openFigure(page, `${url}/chapter/${section}`, id);
      await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
      await body(figure, page);
      assert.deepEqual(errors, []);
    } finally {
      await close();
    }
  };
  return { byMouse: (body) => play(false, body), byKeyboard: (body) => play(true, body) };
}

/**
 * Clicks a button of an animated figure. While something covers the button, the browser's driver
 * scrolls to reach it, and a figure pauses when it leaves the middle of the window.
 */
export async function clickFigureButton(figure: Locator, button: Locator): Promise<void> {
  await button.click();
  await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
}

/** Returns the current task of the reader, or its explanation once it is done. */
export function locateTask(figure: Locator): Locator {
  return figure.locator(".scene-task");
}

/** Presses buttons with the keyboard, one after the other. */
export async function pressButtons(figure: Locator, ...names: readonly string[]): Promise<void> {
  for (const name of names) await figure.getByRole("button", { name }).press("Enter");
}

/** Drags a node's clock with the mouse. */
export async function dragClock(figure: Locator, node: string, byPixels: number): Promise<void> {
  const clock = figure.getByRole("slider", { name: `Clock of ${node}` });
  const { mouse } = figure.page();
  const { x, y, width, height } = (await clock.boundingBox())!;
  await mouse.move(x + width / 2, y + height / 2);
  await mouse.down();
  await mouse.move(x + width / 2 + byPixels, y + height / 2, { steps: 5 });
  await mouse.up();
}

const STEPS_MAX = 60;

/** Presses "Next step" until the task's text matches, or an element is there. */
export async function stepUntil(figure: Locator, wanted: RegExp | Locator): Promise<void> {
  // A step changes nothing while the figure waits for a worker or the server, and does not count.
  const states = new Set<string>();
  await waitUntil(`${wanted} is there`, async () => {
    if (await isShown(figure, wanted)) return true;
    states.add(await figure.innerHTML());
    assert.ok(states.size <= STEPS_MAX, `${wanted} is not there after ${STEPS_MAX} steps`);
    await figure.getByRole("button", { name: "Next step" }).press("Enter");
    return false;
  });
}

/** Time between two looks at a moving figure. A message is under way for half a second. */
const GLANCE_MS = 200;
const PLAY_MS_MAX = 120_000;

/** Lets a figure play until the task's text matches, or an element is there. */
export async function playUntil(figure: Locator, wanted: RegExp | Locator): Promise<void> {
  for (let playedMs = 0; !await isShown(figure, wanted); playedMs += GLANCE_MS) {
    assert.ok(playedMs < PLAY_MS_MAX, `${wanted} is not there after ${PLAY_MS_MAX} ms`);
    await playFor(figure.page(), GLANCE_MS);
  }
}

async function isShown(figure: Locator, wanted: RegExp | Locator): Promise<boolean> {
  return wanted instanceof RegExp
    ? wanted.test((await locateTask(figure).textContent())!)
    : await wanted.count() > 0;
}
