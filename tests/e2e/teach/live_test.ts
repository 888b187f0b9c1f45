/** The page of a waiting submission while the server is killed and restarted. */
import type { Page } from "playwright-core";
import { startSite, type TestSite } from "@/tests/server/start_site.ts";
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
