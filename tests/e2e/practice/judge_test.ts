import assert from "node:assert/strict";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertPartAccessible, visit } from "../visit.ts";

const SOLUTION = removeTopComments(await Deno.readTextFile("solutions/judge-election/solution.ts"));

const { url, browser } = await openSharedSite();

Deno.test("a learner's monitor misses a second leader, then reports it, and passes", async () => {
  const { page, errors, close } = await visit(browser);
  try {
    await page.goto(`${url}/exercises#judge-it`);
    await page.getByRole("link", { name: /At most one leader per term/ }).click();
    await page.getByRole("button", { name: "Run", exact: true }).click();

    const result = page.getByRole("tabpanel", { name: "Result" });
    await result.getByRole("listitem").getByText(
      /^Missed: Term 1 has two leaders: .* Your monitor did not report it/,
    )
      .waitFor();
    await assertPartAccessible(page, "#result");

    await pasteProgram(page, SOLUTION);
    await page.getByRole("button", { name: "Submit" }).click();
    await result.getByText(/^Passed: all/).waitFor();
    await assertPartAccessible(page, "#result");
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
