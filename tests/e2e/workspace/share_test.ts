/** Short links to a counterexample, and saving it as a test. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { chooseInMenu } from "../choose_in_menu.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";

/** The starter fails this check in stage 1, with a run that is too long to fit into a link. */
const SLUG = "raft-persistence";
const CHECK = "term-monotone";

const site = await openSharedSite();

async function run(page: Page): Promise<void> {
  await page.goto(`${site.url}/exercises/${SLUG}`);
  await pasteProgram(page, await Deno.readTextFile(`exercises/${SLUG}/starter.ts`));
  await page.getByRole("button", { name: "Run", exact: true }).click();
}

/** Runs the starter, and opens the failed run. */
async function openFailedRun(page: Page): Promise<void> {
  await run(page);
  const button = page.locator(`#check-${CHECK} h2 button`);
  if (await button.getAttribute("aria-expanded") === "false") await button.click();
}

/** Copies the link to the open run, and checks it against a pattern. */
async function copyLink(page: Page, pattern: RegExp, item = "Copy link"): Promise<string> {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await chooseInMenu(page, item);
  await page.getByText("Copied.").waitFor();
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText());
  const link = await waitUntil("a link is copied", async () => await readClipboard() || null);
  assert.match(link, pattern);
  return link;
}

Deno.test("a long run has a short link; others can save it as a test, until it is revoked", async () => {
  const owner = await visit(site.browser);
  const friend = await visit(site.browser);
  try {
    await openFailedRun(owner.page);
    // If the server does not answer, the link contains the whole run.
    await owner.page.route("**/api/shares", (route) => route.abort(), { times: 1 });
    await copyLink(owner.page, /\/theatre#[\w-]{1000,}$/);
    const link = await copyLink(owner.page, /\/t\/[\w-]{11}$/);

    await friend.page.goto(link);
    await friend.page.getByText("fails here").first().waitFor();
    assert.equal(await friend.page.getByRole("button", { name: "Revoke" }).count(), 0);
    await assertAccessible(friend.page);
    await chooseInMenu(friend.page, "Save as test");
    await run(friend.page);
    await friend.page.locator("#check-kept-1").locator("[aria-expanded=true]").first().waitFor();

    await owner.page.goto(`${site.url}/account/links`);
    await assertAccessible(owner.page);
    await owner.page.getByRole("button", { name: /^Revoke: / }).click();
    await owner.page.getByText("None yet.").waitFor();
    const answer = await friend.page.goto(link);
    assert.equal(answer?.status(), 404);

    await openFailedRun(owner.page);
    await friend.page.goto(await copyLink(owner.page, /\/t\//, "Copy link with program"));
    await friend.page.locator(".cm-ran").first().waitFor();
    assert.deepEqual(friend.page.workers(), [], "the program runs on the server");
    // The browser logs the aborted request, and the response with status 404.
    assert.deepEqual(owner.errors.filter((error) => !error.includes("ERR_FAILED")), []);
    assert.deepEqual(friend.errors.filter((error) => !error.includes("404")), []);
  } finally {
    await owner.close();
    await friend.close();
  }
});
