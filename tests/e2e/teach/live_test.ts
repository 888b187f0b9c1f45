/** Pages that wait for verdicts. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { openDatabase } from "@/server/db/open_database.ts";
import { leaseSubmission } from "@/server/submissions/queue/queue.ts";
import { startSite, type TestSite } from "@/tests/server/start_site.ts";
import { pasteProgram } from "../edit_program.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { assertPartAccessible, visit } from "../visit.ts";

const SLUG = "vector-clock";

const browser = await openSharedBrowser();

/** Submits a program as the page's learner, without the editor, and opens its page. */
async function submitFrom(page: Page, url: string): Promise<void> {
  await page.goto(`${url}/exercises/${SLUG}`);
  await page.locator(".cm-content").waitFor();
  await page.getByRole("button", { name: "Submit" }).click();
  await page.getByRole("link", { name: "Submission page" }).waitFor();
}

Deno.test("a page that waits for a verdict survives a restart of the server", async () => {
  const dataDir = await Deno.makeTempDir();
  // Without graders, all submissions stay in the queue.
  const first = await startSite(dataDir, { GRADERS: "0" });
  const { page, close } = await visit(browser);
  let restarted: TestSite | undefined;
  try {
    await submitFrom(page, first.url);
    await page.getByText(/in line for the grader/).waitFor();
    const [pageLink] = await page.getByRole("link", { name: "Submission page" }).all();
    const ownPage = await page.context().newPage();
    await ownPage.goto(first.url + await pageLink.getAttribute("href"));
    await ownPage.getByText(/in line for the grader/).waitFor();

    await first.kill();
    for (const each of [page, ownPage]) {
      await each.getByText("this page reconnects automatically").waitFor();
    }
    await assertPartAccessible(ownPage, "main");
    restarted = await startSite(dataDir, { PORT: new URL(first.url).port });

    await page.getByText(/^(Not yet|Passed): /).first().waitFor();
    await ownPage.getByRole("heading", { level: 1, name: /failed|passed/ }).waitFor();
  } finally {
    await close();
    await restarted?.stop();
    await Deno.remove(dataDir, { recursive: true });
  }
});

Deno.test("Submit works while a program waits, and its late pass leaves the newer result", async () => {
  const dataDir = await Deno.makeTempDir();
  let site = await startSite(dataDir, { GRADERS: "0" });
  const db = await openDatabase(site.dataDir);
  const { page, close } = await visit(browser);
  const submit = page.getByRole("button", { name: "Submit" });
  try {
    await page.goto(`${site.url}/exercises/${SLUG}`);
    await pasteProgram(page, await Deno.readTextFile(`solutions/${SLUG}/solution.ts`));
    await submit.dblclick();
    await page.getByText("Next in line").waitFor();
    await page.reload();
    await page.locator(".cm-content").press("Control+Shift+Enter");
    await page.getByText("Next in line").waitFor();
    // These are more than a browser has connections.
    for (let place = 2; place <= 8; place++) {
      await pasteProgram(page, `const = ${place};`);
      await submit.click();
      await page.getByText(`Number ${place} in line`).waitFor();
    }

    const lease = { workerId: "test", nowMs: 0, untilMs: Number.MAX_SAFE_INTEGER };
    // Hold the oldest one, as a slow grading would.
    await leaseSubmission(db, lease);
    await site.stop();
    site = await startSite(dataDir, { PORT: new URL(site.url).port });
    await page.getByText("The program cannot be graded").waitFor();
    await db.updateTable("submissions").set({ lease_until_ms: 0 })
      .where("lease_owner", "=", lease.workerId).execute();

    await page.getByText("has passed in the meantime").waitFor();
    assert.ok(await page.getByText("The program cannot be graded").isVisible());
    assert.match((await page.locator("#attempts li").nth(7).textContent())!, /Passed/);
  } finally {
    await close();
    await db.destroy();
    await site.stop();
    await Deno.remove(dataDir, { recursive: true });
  }
});

Deno.test("on a closed site, Submit leads to joining a class", async () => {
  const site = await startSite(undefined, { MEMBERS_ONLY: "1", GRADERS: "0" });
  const { page, close } = await visit(browser);
  try {
    await page.goto(`${site.url}/exercises/${SLUG}`);
    await page.locator(".cm-content").press("Control+Shift+Enter");
    await page.locator("#result").getByRole("link", { name: "Join a class" }).click();
    await page.getByLabel("Join code").waitFor();
    assert.equal(new URL(page.url()).searchParams.get("from"), `/exercises/${SLUG}`);
  } finally {
    await close();
    await site.stop();
  }
});
