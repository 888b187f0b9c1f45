import assert from "node:assert/strict";
import { passExercise } from "../pass_exercise.ts";
import { readLesson } from "../read_lesson.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";

const SLUG = "vector-clock";
const SOLUTION = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);

const site = await openSharedSite();

Deno.test("progress is shown, exported and deleted, while something is being graded", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/chapter/vector-clocks`);
    await readLesson(page);
    await passExercise(page, SLUG);

    await page.locator('header a[href="/chapter"]').click();
    await page.getByText("Part 2 2 of 5 done").waitFor();
    await page.getByRole("link", { name: /Passed, 1 attempt, .+ to pass$/ }).waitFor();
    await assertPartAccessible(page, "main");

    const file = page.waitForEvent("download");
    await page.getByRole("link", { name: "Export" }).click();
    assert.equal((await file).suggestedFilename(), "truthlab-my-data.json");
    const data = await (await page.request.get(`${site.url}/progress/export`)).json();
    assert.equal(data.submissions[0].source, SOLUTION);
    assert.equal(data.submissions[0].verdict.verdict, "passed");

    await page.getByRole("link", { name: "Delete it" }).click();
    await page.getByLabel(/To confirm, type/).fill("delete everything");
    await assertAccessible(page);
    const post = { slug: "raft-election", source: "export class Node {}" };
    for (let times = 0; times < 3; times++) {
      await page.request.post(`${site.url}/api/submissions`, { data: post });
    }
    await page.getByRole("button", { name: "Delete everything" }).click();
    await page.getByText("The drafts and progress in this browser were deleted").waitFor();
    await assertPartAccessible(page, "main");
    assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), []);

    await page.goto(`${site.url}/progress`);
    await page.getByText("Start with the core.").waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
