/** The name of a mistake, from the background work to the learner's hint. */
import assert from "node:assert/strict";
import { applyEdits } from "@/lib/apply_edits.ts";
import { removeTopComments } from "@/lib/hidden_program.ts";
import mutants from "@/solutions/raft-election/mutants.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";

const SOLUTION = await Deno.readTextFile("solutions/raft-election/solution.ts");
const SOURCE = applyEdits(removeTopComments(SOLUTION), mutants.forgets_vote_in_crash.edits);
const SENTENCE = /^Your program fails like one that .*vote/;

const site = await openSharedSite();

Deno.test("after a failed Submit, the learner can open the likely mistake", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/exercises/raft-election`);
    await page.locator(".cm-content").waitFor();
    await pasteProgram(page, SOURCE);
    await page.getByRole("button", { name: "Submit", exact: true }).click();

    const button = page.getByRole("button", { name: "Show the likely mistake" });
    await button.waitFor();
    assert.equal(await page.getByText(SENTENCE).count(), 0);
    await button.press("Enter");
    await page.getByText(SENTENCE).waitFor();
    await assertAccessible(page);

    await page.getByRole("link", { name: "Submission page" }).click();
    await page.waitForURL(/\/submissions\//);
    await page.getByText(SENTENCE).waitFor();
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
