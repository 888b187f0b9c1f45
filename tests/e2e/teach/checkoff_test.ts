import assert from "node:assert/strict";
import { startSite } from "@/tests/server/start_site.ts";
import { passExercise } from "../pass_exercise.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";
import { openAsOwner } from "@/tests/e2e/open_as_owner.ts";

const browser = await openSharedBrowser();
/** A site for this file alone, since a cohort changes what learners without one may see. */
const site = await startSite();
Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));

Deno.test("an instructor opens a checkoff from the list, and saves a mark", async () => {
  const [teacher, learner] = [await visit(browser), await visit(browser)];
  try {
    const { page } = teacher;
    await openAsOwner(page, site);
    await page.getByRole("link", { name: "New class" }).click();
    await page.getByLabel("Name", { exact: true }).fill("Autumn");
    await page.getByRole("button", { name: "Create class" }).click();
    const code = await page.getByText(/^[A-Z2-9]{4}-[A-Z2-9]{4}$/).textContent();
    await learner.page.goto(`${site.url}/account/sign-up?code=${code}`);
    await learner.page.getByLabel("Your name").fill("Ada Lovelace");
    await learner.page.getByLabel("E-mail address").fill(`${crypto.randomUUID()}@uni.example`);
    await learner.page.getByLabel("Password").fill("correct horse battery");
    await learner.page.getByRole("button", { name: "Create account" }).click();
    await learner.page.waitForURL((url) => !url.pathname.includes("sign-up"));
    await passExercise(learner.page, "vector-clock");

    await page.getByRole("link", { name: "Exercises" }).last().click();
    await page.getByRole("link", { name: "Checkoffs" }).click();
    await page.getByLabel("Exercise").selectOption("vector-clock");
    await page.getByRole("button", { name: "Show" }).click();
    await page.getByRole("region", { name: "To be seen" }).getByText("Ada Lovelace").click();
    await page.getByRole("heading", { name: "Ada Lovelace" }).waitFor();
    assert.equal(await page.getByRole("heading", { name: /^Question \d/ }).count(), 1);
    for (const width of [390, 1280]) {
      await page.setViewportSize({ width, height: 720 });
      for (const part of [page.getByLabel("Come back"), page.getByText("Save mark")]) {
        const box = (await part.boundingBox())!;
        assert.ok(box.y + box.height <= 720 && box.x + box.width <= width, "the mark is in view");
      }
    }
    // Only the script scrolls to the change, so from here on the buttons work.
    await page.waitForFunction(() => document.querySelector(".quiz-program")!.scrollTop > 0);
    await page.getByRole("button", { name: "Show the answer" }).click();
    await page.getByRole("img", { name: "Right" }).waitFor();
    await assertAccessible(page);
    const workers = page.workers().map((worker) => worker.url());
    assert.deepEqual(workers, [], "the learner's program does not run in this browser");

    await page.getByLabel("Partly").check();
    await page.getByLabel(/^Note/).fill("Reread how you merge.");
    await page.getByLabel("Your name").fill("Grace Hopper");
    await page.getByRole("button", { name: "Save mark" }).click();
    await page.getByText("Saved the mark for Ada Lovelace.").waitFor();
    const seen = page.getByRole("region", { name: "Seen", exact: true });
    await seen.getByText("Partly, by Grace Hopper").waitFor();
    await assertAccessible(page);
    assert.deepEqual([...teacher.errors, ...learner.errors], []);
  } finally {
    await teacher.close();
    await learner.close();
  }
});
