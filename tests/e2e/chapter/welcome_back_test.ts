import assert from "node:assert/strict";
import { shouldAskQuestions } from "@/islands/chapter/visits.ts";
import { readLesson } from "../read_lesson.ts";
import { assertPartAccessible } from "../visit.ts";
import { openChapter } from "./open_chapter.ts";

const chapter = await openChapter();

/** Marks two more sections as read, and moves all stored times eight days back. */
function returnLater(): void {
  const stored = localStorage.getItem("truthlab:progress")!;
  const progress = JSON.parse(
    stored,
    (name, value) => ["at", "lastAt"].includes(name) ? value - 8 * 86_400_000 : value,
  );
  Object.assign(progress.read, { "truth-is-negotiated": true, "split-brain": true });
  progress.doneStops = ["warm-up/majority"];
  progress.doneAt = { "warm-up/majority": new Date(progress.visits.lastAt).toISOString() };
  localStorage.setItem("truthlab:progress", JSON.stringify(progress));
}

Deno.test("after eight days, three questions from before are asked until they are skipped", () =>
  chapter.on("/chapter/vector-clocks", async (page) => {
    const firstQuestion = page.locator('section[id^="question-"]').first();
    await firstQuestion.getByRole("radio").first().check();
    await firstQuestion.getByRole("button", { name: "Check" }).click();
    const id = (await firstQuestion.getAttribute("id"))!.replace(
      "question-",
      "question-vector-clocks-",
    );
    await readLesson(page);
    await page.evaluate(returnLater);

    const reviewQuestions = page.getByRole("region", {
      name: "Welcome back. A few questions from before:",
    });
    const cards = reviewQuestions.locator('section[id^="question-"]');
    await page.goto(chapter.url);
    await page.getByRole("link", { name: /^Continue: / }).click();
    await reviewQuestions.waitFor();
    assert.equal(await cards.count(), 3);

    await page.goto(`${chapter.url}/chapter`);
    await reviewQuestions.getByRole("link", { name: "Vector clocks" }).waitFor();
    assert.equal(await cards.first().getAttribute("id"), id);
    await cards.first().getByRole("radio").first().focus();
    await page.keyboard.press("Space");
    await page.keyboard.press("Enter");
    await cards.first().getByText(/^(?:Right|Not quite)\.$/).waitFor();
    await assertPartAccessible(page, "[aria-labelledby=welcome-back]");

    await reviewQuestions.getByRole("button", { name: "Skip questions" }).press("Enter");
    await page.locator("p:focus", { hasText: "Skipped." }).waitFor();
    // The next page decides from this whether it asks.
    const stored = await page.evaluate(() => localStorage.getItem("truthlab:progress"));
    assert.equal(shouldAskQuestions(JSON.parse(stored!), undefined), false);
  }));
