/** A failed Submit: from the first failing run to the name of the mistake. */
import assert from "node:assert/strict";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import mutants from "@/solutions/raft-election/mutants.ts";
import { pasteProgram } from "../edit_program.ts";
import { locateStory } from "../locate_story.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertPartAccessible, visit } from "../visit.ts";

const SOLUTION = await Deno.readTextFile("solutions/raft-election/solution.ts");
const SOURCE = applyEdits(removeTopComments(SOLUTION), mutants.forgets_vote_in_crash.edits);
const SENTENCE = /^Your program fails like one that .*vote/;

const site = await openSharedSite();

Deno.test("a failing run appears before the verdict and stays open, and the likely mistake follows", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/exercises/raft-election`);
    await page.locator(".cm-content").waitFor();
    // Hold the verdict back, whatever the machine's speed.
    await page.evaluate(() => {
      const listen = EventSource.prototype.addEventListener;
      const isReleased = new Promise((resolve) => addEventListener("release", resolve));
      EventSource.prototype.addEventListener = function (name: string, hear: (e: Event) => void) {
        listen.call(this, name, async (event: Event) => {
          if (name === "verdict") this.close(), await isReleased;
          hear(event);
        });
      };
    });
    await pasteProgram(page, SOURCE);
    await page.getByRole("button", { name: "Submit", exact: true }).click();

    await page.getByText("A hidden check failed").waitFor();
    await locateStory(page).waitFor();
    const title = page.locator("#result h2 [aria-expanded=true]");
    const firstTitle = await title.innerText();
    await page.evaluate(() => dispatchEvent(new Event("release")));
    await page.getByText(/^Not yet: /).waitFor();
    assert.equal(await title.innerText(), firstTitle);

    const button = page.getByRole("button", { name: "Show the likely mistake" });
    await button.waitFor();
    assert.equal(await page.getByText(SENTENCE).count(), 0);
    await button.press("Enter");
    await page.getByText(SENTENCE).waitFor();
    await assertPartAccessible(page, "#result");

    await page.getByRole("link", { name: "Submission page" }).click();
    await page.waitForURL(/\/submissions\//);
    await page.getByText(SENTENCE).waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
