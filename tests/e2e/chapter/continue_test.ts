import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { passExercise } from "../pass_exercise.ts";
import { readLesson, scrollDownTo } from "../read_lesson.ts";
import { assertAccessible } from "../visit.ts";
import { openChapter } from "./open_chapter.ts";

const chapter = await openChapter();

const findContinue = (page: Page, text: RegExp) =>
  page.getByRole("link", { name: /^Continue: / }).filter({ hasText: text }).last();

async function giveUpOnMistake(page: Page): Promise<void> {
  await page.getByRole("radio", { name: /\{$/ }).first().press("Space");
  await page.locator("[name=predicted]").first().check();
  await page.getByRole("button", { name: "Check my answer" }).click();
  await page.getByRole("button", { name: "Show the answer" }).click();
}

Deno.test("Continue leads from stop to stop, and skips what is done", () =>
  chapter.on("/chapter/working-cluster", async (page) => {
    await readLesson(page);
    await findContinue(page, /how sure are you/).waitFor();

    // The reader leaves through the task in the text, with the page's end still out of sight.
    await page.goto(`${chapter.url}/chapter/vector-clocks`);
    const card = page.locator("#find-one-order-4");
    await scrollDownTo(page, "#find-one-order-4");
    await page.getByText("Marked as read.").waitFor();
    await card.click();
    await page.getByRole("link", { name: "Skip for now, and go to “Vector clocks, in code”" })
      .waitFor();
    await giveUpOnMistake(page);
    await findContinue(page, /Vector clocks/).click();
    await page.getByRole("heading", { level: 1, name: "Vector clocks" }).waitFor();
    await page.getByText("2 of 5 done").first().waitFor();

    // The browser kept this page from before the task was done.
    await page.evaluate(() => history.go(-4));
    await card.getByText("You did this.").waitFor();

    await page.goto(`${chapter.url}/find/line-by-line/1`);
    await giveUpOnMistake(page);
    await findContinue(page, /Split brain/).waitFor();

    await page.goto(`${chapter.url}/chapter/truth-is-negotiated`);
    await findContinue(page, /How many votes.*Still open on this page/).waitFor();
    await page.getByRole("link", { name: "Skip for now" }).click();
    await page.waitForURL(/how-sure-are-you$/);
  }));

Deno.test("one click leads to Raft's election, and Continue goes on to the log", () =>
  chapter.on("/", async (page) => {
    await page.getByRole("link", { name: "Go straight to Raft" }).click();
    await page.getByRole("heading", { level: 1, name: "Raft: electing a leader" }).waitFor();
    await page.getByRole("link", { name: /^Skip for now, and go to “A vote after a restart/ })
      .waitFor();
    await readLesson(page);
    await passExercise(page, "raft-election");

    await page.goto(`${chapter.url}/exercises/raft-election`);
    await page.getByRole("tab", { name: "Result" }).click();
    await findContinue(page, /Raft: log replication/).waitFor();
    await page.getByRole("link", { name: /^\d optional puzzles$/ }).click();
    await page.locator("#raft-election").getByText("Mistake 1").waitFor();

    await page.goto(`${chapter.url}/chapter`);
    await findContinue(page, /Raft: log replication.*Your own Raft/).waitFor();
    await page.locator("#raft").getByRole("link", { name: /What you built/ }).click();
    await page.getByRole("heading", { name: "“Your own Raft” so far" }).waitFor();
    await assertAccessible(page);
  }));

const listRead = (page: Page) =>
  page.evaluate(() => Object.keys(JSON.parse(localStorage["truthlab:progress"]).read));

Deno.test("links mark nothing as read, and Continue leads back from a lesson that was looked up", () =>
  chapter.on("/chapter/truth-is-negotiated", async (page) => {
    await readLesson(page);
    await page.goto(`${chapter.url}/chapter/crdts#exercise-gcounter`);
    await scrollDownTo(page, "#continue");
    await page.goto(`${chapter.url}/chapter/unknown-outcome`);
    await page.getByText("Not read yet.").waitFor();
    // This link glides through the whole text.
    await page.locator(".cite").first().click();
    await page.waitForFunction(() =>
      document.querySelector(":target")!.getBoundingClientRect().top < innerHeight
    );
    await page.reload();
    await findContinue(page, /How many votes/).waitFor();
    assert.deepEqual(await listRead(page), ["truth-is-negotiated"]);

    await page.getByRole("link", { name: /^Skip for now/ }).click();
    await page.waitForURL(/failover$/);
    await page.goto(chapter.url);
    await page.locator('a[href="/chapter/working-cluster"]', { hasText: "Continue" }).waitFor();
  }, { reducedMotion: "no-preference" }));

Deno.test("a lesson is read across a reload, and on a tall screen once the reader goes on", () =>
  chapter.on("/chapter/unknown-outcome", async (page) => {
    await scrollDownTo(page, ".section-body > h2:last-of-type");
    await page.reload();
    await scrollDownTo(page, "#continue");
    await page.getByText("Marked as read.").waitFor();

    await page.setViewportSize({ width: 1280, height: 8000 });
    await page.goto(`${chapter.url}/chapter/working-cluster`);
    await page.getByText("Not read yet.").waitFor();
    await findContinue(page, /how sure are you/).press("Enter");
    await page.waitForURL(/how-sure-are-you$/);
    assert.deepEqual(await listRead(page), ["unknown-outcome", "working-cluster"]);
  }));

Deno.test("on a phone, the first screen of a section has its opening text", () =>
  chapter.on("/chapter/truth-is-negotiated", async (page) => {
    await page.setViewportSize({ width: 390, height: 664 });

    const { y } = (await page.locator(".section-body > p").first().boundingBox())!;

    assert.ok(y < 664 * 0.6, `the text begins at ${y}`);
  }));
