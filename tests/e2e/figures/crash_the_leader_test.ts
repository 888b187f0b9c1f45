import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { openFigure } from "../open_figure.ts";
import { IN_MOTION, playUntil } from "../play_scene.ts";
import { readLesson } from "../read_lesson.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";

const { url, browser } = await openSharedSite();
/** The part of a phone's screen that its browser leaves for the page. */
const PHONE = { width: 390, height: 664 };

async function onHomePage(body: (figure: Locator, page: Page) => Promise<void>) {
  const { page, errors, close } = await visit(browser, { ...IN_MOTION, viewport: PHONE });
  try {
    await body(await openFigure(page, url, "figure-crash-the-leader"), page);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
}

Deno.test("on a phone, the home page's first screen has a cluster whose leader you can crash", () =>
  onHomePage(async (figure, page) => {
    await page.evaluate(() => scrollTo(0, 0));
    for (const server of await figure.locator(".scene-node .disk").all()) {
      const { y, height } = (await server.boundingBox())!;
      assert.ok(y + height <= PHONE.height, `A server ends at ${y + height} pixels`);
    }
    const leader = figure.getByRole("button", { name: /leader in term/ });
    await playUntil(figure, leader);
    await figure.getByRole("button", { name: "Crash the leader" }).click();
    assert.equal(await leader.count(), 0);
    await assertAccessible(page);
  }));

Deno.test("the home page invites a newcomer to start, and a returning learner to continue", () =>
  onHomePage(async (_, page) => {
    await page.getByRole("link", { name: "Start the course" }).click();
    await readLesson(page);

    await page.goto(url);
    await page.getByRole("link", { name: /Continue.*How many votes are enough/s }).waitFor();
  }));
