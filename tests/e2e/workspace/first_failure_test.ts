/** The failure that arrives before its verdict stays, even if the verdict has a more useful one. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import type { Submission } from "@/islands/workspace/api_client.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { visit } from "../visit.ts";

const site = await openSharedSite();

/** Holds a verdict back until the event "release", and reports no failure but that of "report". */
function holdEvents(): void {
  const listen = EventSource.prototype.addEventListener;
  const source: EventTarget = EventSource.prototype;
  source.addEventListener = function (this: EventSource, name: string, hear: EventListener) {
    if (name === "failure") return addEventListener("report", hear);
    if (name !== "verdict") return listen.call(this, name, hear);
    listen.call(this, name, (event) => {
      this.close();
      addEventListener("release", () => hear(event));
      document.body.dataset.verdict = (event as MessageEvent).data;
    });
  };
}

/** Reports the least useful failure of the held verdict, and returns the promises of all. */
async function reportLastFailure(page: Page): Promise<string[]> {
  const json = await page.locator("body[data-verdict]").getAttribute("data-verdict");
  const { checks } = (JSON.parse(json!) as Submission).verdict!;
  const failures = sortChecks(checks).filter(({ verdict }) => verdict === "failed");
  const data = JSON.stringify(failures.at(-1));
  await page.evaluate((data) => dispatchEvent(new MessageEvent("report", { data })), data);
  return failures.map(({ promise }) => promise);
}

Deno.test("the verdict leaves the run that the learner reads in its place, at its step", async () => {
  const { page, errors, close } = await visit(site.browser);
  try {
    await page.goto(`${site.url}/exercises/raft-election`);
    await pasteProgram(page, await readMutant("raft-election", "all_must_vote"));
    await page.evaluate(holdEvents);
    await page.getByRole("button", { name: "Submit", exact: true }).click();
    const promises = await reportLastFailure(page);
    assert.ok(promises.length > 1);
    await page.getByRole("group", { name: /Story of the run/ }).press("Home");
    const firstStep = page.locator("#result li:first-child > [aria-current=step]");
    await firstStep.waitFor();

    await page.evaluate(() => dispatchEvent(new Event("release")));
    await page.getByText(/^Not yet: /).waitFor();

    const titles = page.locator("#result h2 > button");
    assert.equal(await titles.first().getAttribute("aria-expanded"), "true");
    assert.equal(await firstStep.count(), 1);
    await page.getByText("All checks").click();
    assert.deepEqual((await titles.allInnerTexts()).slice(0, 2), [promises.at(-1), promises[0]]);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
