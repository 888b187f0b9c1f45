import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { CORE_ID, listSteps } from "@/lib/path.ts";
import { passExercise } from "../pass_exercise.ts";
import { readLesson } from "../read_lesson.ts";
import { assertAccessible } from "../visit.ts";
import { openChapter } from "./open_chapter.ts";

const chapter = await openChapter();

/** Stores in the browser that the core is done, except for its last exercise. */
async function storeMostOfCore(page: Page): Promise<void> {
  const { stops } = await (await page.request.get(`${chapter.url}/api/path`)).json();
  const done = listSteps(stops, CORE_ID).slice(0, -1);
  const read = Object.fromEntries(done.map(({ section }) => [section, true]));
  const json = JSON.stringify({ read, doneStops: done.map(({ id }) => id) });
  await page.evaluate((json) => localStorage.setItem("truthlab:progress", json), json);
}

/** Returns the visible text of a page that is parsed, while its islands are held back. */
async function readWithoutIslands(page: Page): Promise<string> {
  await page.waitForFunction(() => document.readyState === "interactive");
  return await page.locator("main").innerText();
}

Deno.test("the contents have the right progress before any island, and other pages show no wrong one", () =>
  chapter.on("/glossary", async (page) => {
    await storeMostOfCore(page);
    await page.route("**/_fresh/**", () => {});
    for (const path of ["/", "/chapter/crdts", "/progress/core"]) {
      await page.goto(chapter.url + path, { waitUntil: "commit" });
      assert.doesNotMatch(await readWithoutIslands(page), /Start the course|\b0 of |Continue:/);
    }
    for (const path of ["/exercises", "/progress", "/chapter"]) {
      await page.goto(chapter.url + path, { waitUntil: "commit" });
      assert.match(await readWithoutIslands(page), /about \d+ min left.*Continue: .*counter/s);
    }

    await page.goto(`${chapter.url}/healthz`);
    await passExercise(page, "gcounter");
    await page.goBack({ waitUntil: "commit" });
    assert.match(await readWithoutIslands(page), /You've finished the core/);

    await page.goto(`${chapter.url}/healthz`);
    await page.unrouteAll();
    await page.goBack();
    await page.getByRole("link", { name: /^Continue: What you built/ }).click();
    await page.getByRole("heading", { name: /^You built a vector clock/ }).waitFor();
    await page.getByRole("link", { name: /^Continue: Raft: log replication/ }).waitFor();
    await assertAccessible(page);
  }));

Deno.test("a link unfolds its track, and Back returns to the tracks that were open", () =>
  chapter.on("/chapter#part-5", async (page) => {
    await page.locator("#consensus-steps > summary").click();
    await page.locator('a[href="/chapter/paxos"]').click();
    await page.waitForURL(/paxos$/);
    await page.goBack();

    const titles = await page.locator("[data-track]:has(> [open]) h3").allInnerTexts();
    assert.deepEqual(titles, ["Without a leader", "Consensus and its limits"]);
  }));

Deno.test("progress and answers are stored, shown, and deleted on request", () =>
  chapter.on("/chapter/vector-clocks", async (page) => {
    const question = page.locator('section[id^="question-"]').first();
    await question.getByRole("radio").first().check();
    await question.getByRole("button", { name: "Check" }).click();
    await readLesson(page);

    await page.goto(`${chapter.url}/chapter`);
    await page.getByRole("link", { name: /^Play Done Vector clocks.* 1 of \d questions/ })
      .waitFor();
    await page.locator("#raft-steps > summary").click();
    await assertAccessible(page);

    await page.getByRole("button", { name: "Delete progress" }).click();
    await page.getByText("Start with the core.").waitFor();
    await page.getByRole("button", { name: "Undo" }).click();
    await page.getByText("Part 2 1 of 5 done").waitFor();
    await page.getByRole("button", { name: "Delete progress" }).click();
    await page.getByText("Start with the core.").waitFor();
    await page.reload();
    await page.getByText("Start with the core.").waitFor();
  }));

Deno.test("a section can be marked as not yet read", () =>
  chapter.on("/chapter/vector-clocks", async (page) => {
    await readLesson(page);
    await page.getByRole("button", { name: "Mark as unread" }).click();
    await page.reload();
    await page.goto(`${chapter.url}/chapter`);

    await page.getByText("Start with the core.").waitFor();
  }));
