import assert from "node:assert/strict";
import { assertAccessible } from "../visit.ts";
import { openChapter } from "./open_chapter.ts";

const chapter = await openChapter();

Deno.test("progress and answers are stored, shown, and deleted on request", () =>
  chapter.on("/chapter/vector-clocks", async (page) => {
    const question = page.locator('section[id^="question-"]').first();
    await question.getByRole("radio").first().check();
    await question.getByRole("button", { name: "Check" }).click();
    await page.locator("footer nav").first().scrollIntoViewIfNeeded();
    await page.getByText("Marked as read.").waitFor();

    await page.goto(`${chapter.url}/chapter`);
    await page.getByText(/^1 of \d+ sections read/).waitFor();
    const entry = page.getByRole("link", { name: /Vector clocks In the core/ });
    await entry.getByRole("img", { name: "Read" }).waitFor();
    assert.match(await entry.innerText(), /1\/\d/);
    await page.getByRole("link", { name: /^What goes wrong 1 of 7 read, / }).waitFor();
    await assertAccessible(page);

    await page.getByRole("button", { name: "Delete progress" }).click();
    await page.getByText(/^\d+ sections, about/).waitFor();
    await page.getByRole("button", { name: "Undo" }).click();
    await page.getByText(/^1 of \d+ sections read/).waitFor();
    await page.getByRole("button", { name: "Delete progress" }).click();
    await page.getByText(/^\d+ sections, about/).waitFor();
    await page.reload();
    await page.getByText(/^\d+ sections, about/).waitFor();
  }));

Deno.test("a section can be marked as not yet read", () =>
  chapter.on("/chapter/vector-clocks", async (page) => {
    // A click on a source does not count as reading to the end.
    await page.locator(".cite").first().click();
    await page.getByText("Marked as unread.").waitFor();
    await page.goto(`${chapter.url}/chapter/vector-clocks`);
    await page.locator("footer nav").first().scrollIntoViewIfNeeded();
    await page.getByRole("button", { name: "Mark as unread" }).click();
    await page.reload();
    await page.goto(`${chapter.url}/chapter`);

    await page.getByText(/^\d+ sections, about/).waitFor();
  }));
