/** Runs axe on the kinds of pages that no other browser test checks as a whole. */
import assert from "node:assert/strict";
import { openChapter } from "./chapter/open_chapter.ts";
import { openSharedSite } from "./shared_site.ts";
import { passExercise } from "./pass_exercise.ts";
import { assertAccessible } from "./visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

const PUBLIC_PAGES = [
  "/",
  "/chapter/vector-clocks",
  "/glossary",
  "/exercises",
  "/about/accessibility",
  "/about/grader",
  "/teach/open",
];

const { url, dataDir } = await openSharedSite();
const chapter = await openChapter();

Deno.test("public pages pass axe", (t) =>
  chapter.on("/healthz", async (page) => {
    for (const path of PUBLIC_PAGES) {
      await t.step(path, async () => {
        assert.equal((await page.goto(url + path))?.status(), 200);
        await assertAccessible(page);
      });
    }
  }));

Deno.test("an exercise's task passes axe, with the command for the learner's own editor", () =>
  chapter.on("/exercises/vector-clock", async (page) => {
    await page.getByText("In your own editor").click();
    await page.getByText(`${url}/learn.tgz vector-clock`).first().waitFor();
    await assertAccessible(page);
  }));

Deno.test("the list of submissions passes axe", () =>
  chapter.on("/healthz", async (page) => {
    await openAsOwner(page, { url, dataDir });
    // Its title is the longest, and must leave room for the time on a phone.
    await passExercise(page, "pncounter");
    await page.getByRole("link", { name: "Submissions" }).click();
    await page.locator("tbody tr").first().waitFor();
    await assertAccessible(page);
  }));
