import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { formatUtcDate, loadDailyTask } from "@/server/practice/daily_task.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { playFor } from "../frame_clock.ts";
import { openFigure, scrollToFigure } from "../open_figure.ts";
import { IN_MOTION, playUntil, stepUntil } from "../play_scene.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";

const { url, browser } = await openSharedSite();

/** Returns whether an element is in the window, and nothing covers it. */
function isInView(element: Locator): Promise<boolean> {
  return element.evaluate((element) => {
    const { left, top, bottom } = element.getBoundingClientRect();
    return [top + 3, bottom - 3].every((y) =>
      element.contains(document.elementFromPoint(left + 9, y))
    );
  });
}

Deno.test("by keyboard: a learner breaks a task's program, and finds the steps in the table", async () => {
  const { page, errors, close } = await visit(browser, { reducedMotion: "reduce" });
  try {
    await page.goto(`${url}/lab`);
    await page.getByRole("link", { name: "break a cluster", exact: true }).press("Enter");
    await page.getByRole("link", { name: "Two leaders in one term" }).press("Enter");
    const figure = await scrollToFigure(page, "figure-raft-lab");
    await page.setViewportSize({ width: 1280, height: 850 });
    await page.getByRole("button", { name: "Time out" }).press("Enter");
    for (const id of ["n1", "n2"]) {
      await figure.getByRole("button", { name: new RegExp(`^${id}: .* run out$`) }).press("Enter");
    }
    await stepUntil(figure, /A property is broken/);

    await page.getByText("The mistake: Each server").waitFor();
    await page.getByText("Your run is saved. Your best run has 2 steps. The record is 1 step.")
      .waitFor();
    assert.equal(await isInView(page.getByText("You broke it in 2 steps!")), true);
    assert.equal(await isInView(figure.getByRole("button", { name: "Next step" })), true);
    await assertAccessible(page);

    await page.getByRole("link", { name: "All tasks" }).press("Enter");
    await page.getByRole("row", { name: /^Two leaders in one term .* 2 1$/ }).waitFor();
    await assertAccessible(page);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

/** Returns the names of the controls that are not in the picture. */
function listControls(page: Page): Promise<string[]> {
  return page.locator("main :is(button, select, input)").evaluateAll((controls) =>
    controls.map((control) => control.ariaLabel ?? control.textContent!)
  );
}

const CORE_CONTROLS = ["Play", "Next message", "Time", "Start again", "Show a hint"];

Deno.test("four clicks win the vote after a restart, and the servers show their votes", async () => {
  const { page, errors, close } = await visit(browser, IN_MOTION);
  try {
    const figure = await openFigure(page, `${url}/break/vote-after-restart`, "figure-raft-lab");
    const button = (name: string) => figure.getByRole("button", { name });
    await button("Play").waitFor();
    assert.deepEqual(await listControls(page), CORE_CONTROLS);

    await button("Cut the link between n1 and n2").locator(".handle").click();
    await button("Play").click();
    await playUntil(figure, button("n3: follower in term 1, voted for n1"));
    await button("n3: follower").click();
    await button("n3: down").click();
    await button("n3: follower in term 1. Crash it").waitFor();
    await playUntil(figure, /A property is broken/);

    await page.getByText("You broke it in 3 steps!").waitFor();
    await page.getByText("Your run is saved.").waitFor();
    const votes = await figure.locator(".scene-note", { hasText: "for" }).allTextContents();
    assert.deepEqual(votes, ["for n1", "for n2", "for n2"]);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

/** Moves to a button with the Tab key, and presses it. */
async function pressByKeyboard(page: Page, name: string): Promise<void> {
  const focused = page.getByRole("button", { name }).and(page.locator(":focus"));
  for (let tabs = 0; await focused.count() === 0; tabs++) {
    assert.ok(tabs < 80, `The Tab key does not reach ${name}`);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.press("Enter");
}

Deno.test("without sight or mouse: a learner misses the moment, goes back and wins", async () => {
  const { page, errors, close } = await visit(browser, IN_MOTION);
  try {
    const figure = await openFigure(page, `${url}/break/vote-after-restart`, "figure-raft-lab");
    const press = async (...names: readonly string[]) => {
      for (const name of names) await pressByKeyboard(page, name);
    };
    const advanceUntil = (text: RegExp) =>
      waitUntil(`${text} can be read`, async () => {
        await press("Next message");
        return text.test(await figure.ariaSnapshot());
      });
    await press("Cut the link between n1 and n3");
    await advanceUntil(/“vote\?” from n1 to n2, due in \d+ ms.*n2's timer “election”, due in/s);
    await advanceUntil(/“no” from n2 to n3 is on its way/);
    await press("n2: follower", "n2: down");
    await advanceUntil(/Too late: n2 had already answered n3\./);
    await assertPartAccessible(page, "main");

    await press("Go back", "n2: follower", "n2: down");
    await advanceUntil(/n1 and n3 both lead term 1/);

    await page.getByText("You broke it in 3 steps!").waitFor();
    const history = await figure.locator("figcaption ol").textContent();
    assert.match(history!, /n2 votes for n1.*n2 crashes.*n2 restarts.*n2 votes for n3.*both lead/);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("a link to a run of a core task has the tools to continue it", async () => {
  const { page, errors, close } = await visit(browser, { reducedMotion: "reduce" });
  try {
    const link = `${url}/break/vote-after-restart?preset=attack&at=20&actions=10p1`;
    const figure = await openFigure(page, link, "figure-raft-lab");
    await figure.getByRole("button", { name: "Freeze", exact: true }).press("Enter");
    await figure.getByRole("button", { name: /^n1: .* Resume it$/ }).press("Enter");
    await figure.getByText("Steps: 2").waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("on a phone: a task waits for Play, gives hints, and leads on after the win", async () => {
  const { page, errors, close } = await visit(browser, IN_MOTION);
  try {
    await page.setViewportSize({ width: 390, height: 664 });
    const figure = await openFigure(page, `${url}/break/two-leaders-of-four`, "figure-raft-lab");
    const play = figure.getByRole("button", { name: "Play" });
    await page.evaluate(() => scrollTo(0, 0));
    await playFor(page, 300);
    assert.equal(await figure.getByRole("slider", { name: "Time" }).inputValue(), "0");
    assert.equal(await isInView(play), true);
    assert.deepEqual(await listControls(page), CORE_CONTROLS);
    const skip = page.getByRole("link", { name: /^Skip for now, and go to/ });
    const nextUrl = await skip.getAttribute("href");

    await page.getByRole("button", { name: "Show a hint" }).click();
    await page.getByRole("button", { name: "Show another hint" }).click();
    await page.getByText("keep only n1–n2 and n3–n4").waitFor();
    assert.equal(await page.getByText("The mistake:").count(), 0);
    for (const link of ["n1 and n3", "n1 and n4", "n2 and n3", "n2 and n4"]) {
      await figure.getByRole("button", { name: `Cut the link between ${link}` }).press("Enter");
    }
    await play.click();
    await playUntil(figure, /A property is broken/);

    await figure.locator(".scene-caption").getByText("n1 and n3 both lead term 1.").waitFor();
    await page.getByText("The mistake: Half of the servers").waitFor();
    const next = page.getByRole("link", { name: /^Continue: / });
    assert.equal(await next.getAttribute("href"), nextUrl);
    await figure.getByRole("button", { name: "Start again" }).click();
    await figure.getByText("Steps: 0").waitFor();
    await next.waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("a late win without a network is kept, and the next page saves it", async () => {
  const { page, errors, close } = await visit(browser, { reducedMotion: "reduce" });
  try {
    const link = `${url}/break/two-leaders-of-four?at=1340&actions=0c14.0c34`;
    const figure = await openFigure(page, link, "figure-raft-lab");
    await figure.getByText("Steps: 2").waitFor();
    await page.route("**/api/break/*", (route) => route.abort());
    await figure.getByRole("button", { name: "Cut the link between n2 and n4" }).press("Enter");
    await stepUntil(figure, /A property is broken/);
    await page.getByText("This browser keeps it, and will send it again.").waitFor();
    await page.getByRole("heading", { name: "✓ Solved" }).waitFor();

    await page.goto("about:blank");
    await page.unrouteAll();
    const saved = page.waitForResponse("**/api/break/*");
    await page.goto(`${url}/glossary`);
    assert.equal((await saved).status(), 200);
    await page.goto(`${url}/break/two-leaders-of-four`);
    await page.getByRole("heading", { name: "✓ Solved" }).waitFor();
    assert.deepEqual(errors.filter((error) => !error.includes("ERR_FAILED")), []);
  } finally {
    await close();
  }
});

Deno.test("an action without effect is explained, and is no step", async () => {
  const { page, errors, close } = await visit(browser, { reducedMotion: "reduce" });
  try {
    await page.goto(`${url}/break/clocks-that-disagree`);
    const figure = await scrollToFigure(page, "figure-raft-lab");
    await page.getByRole("button", { name: "Time out" }).press("Enter");
    await figure.getByRole("button", { name: /^n1: .* run out$/ }).press("Enter");
    await stepUntil(figure, figure.getByRole("button", { name: /^n1: leader/ }));
    await figure.getByRole("button", { name: /^n1: leader/ }).press("Enter");
    await figure.getByText("n1 leads, and has no election timer.").waitFor();
    await figure.getByText("Steps: 1", { exact: true }).waitFor();

    await page.getByRole("button", { name: "Change clock" }).press("Enter");
    await figure.getByRole("button", { name: /^n1: leader/ }).press("Enter");
    await figure.getByText("Steps: 2", { exact: true }).waitFor();
    const notes = figure.locator("svg g:has(> [aria-label^='n1: ']) > .scene-note");
    assert.deepEqual(await notes.allTextContents(), ["term 1", "clock 2×"]);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test("the task of the day runs on the server", async () => {
  // The task changes at midnight.
  await waitUntil(
    "the day has changed",
    () => formatUtcDate() === formatUtcDate(Date.now() + 120_000),
  );
  const date = formatUtcDate();
  const { run, mistake } = await loadDailyTask(date);
  const steps = run.split(".").length;
  const { page, errors, close } = await visit(browser, { reducedMotion: "reduce" });
  try {
    await page.goto(`${url}/break/day/${date}`);
    const figure = await scrollToFigure(page, "figure-raft-lab");
    await figure.getByRole("button", { name: /^n1: / }).first().waitFor();
    await assertPartAccessible(page, "main");

    const hint = page.getByRole("button", { name: "Show the mistake" });
    await hint.evaluate((button) => button.scrollIntoView({ block: "end" }));
    await hint.click();
    await page.getByText(`The mistake: ${mistake}`).waitFor();
    assert.equal(await isInView(page.getByText(`The mistake: ${mistake}`)), true);
    await page.getByRole("button", { name: `Show a run with ${steps} step` }).click();
    await stepUntil(figure, /A property is broken/);
    await page.getByText("That was our run.").waitFor();
    await page.getByRole("link", { name: /^Continue: / }).waitFor();
    assert.equal(await page.getByText("Your run is saved").count(), 0);

    // Open the run through a link, as if somebody had copied it from the lab.
    const untilMs = Number(run.match(/(\d+)[a-z]\d+$/)![1]) + 500;
    await page.goto(`${url}/break/day/${date}?preset=attack&at=${untilMs}&actions=${run}`);
    await page.getByText(`This run breaks it in ${steps} step`).waitFor();
    await page.getByRole("button", { name: "Save this run" }).click();
    await page.getByText(`The mistake: ${mistake}`).waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
