/** A browser that has not copied the whole course yet, behind a network that fails or hangs. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { MERGE_WARM_UP } from "@/islands/figures/like_counter/merge_warm_up.ts";
import { COURSE_MARKER, OFFLINE_PAGE } from "@/islands/offline/protocol.ts";
import { startProxy } from "@/tests/support/start_proxy.ts";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";
import { scrollToFigure } from "./open_figure.ts";
import { runWarmUp } from "./run_warm_up.ts";
import { openSharedSite } from "./shared_site.ts";
import { assertPartAccessible } from "./visit.ts";

const LESSON = "/chapter/consistent-snapshots";

const site = await openSharedSite();

/** Opens a new browser behind a proxy. `prepare` runs in each page, before the site's scripts. */
async function openNewBrowser(prepare = () => {}) {
  const proxy = await startProxy(site);
  const context = await site.browser.newContext({ baseURL: proxy.url, reducedMotion: "reduce" });
  context.setDefaultTimeout(PATIENCE_MS);
  await context.addInitScript(prepare);
  const page = await context.newPage();
  return {
    page,
    proxy,
    /** Opens the browser's first page, and waits until it is kept. The offline page comes after it. */
    async keepFirst(path: string) {
      await page.goto(path);
      await waitUntil("the page is kept", () => isKept(page, OFFLINE_PAGE));
    },
    /** Breaks the network, and empties the HTTP cache, which would hide a missing file. */
    async disconnect(mode: "refuse" | "hang") {
      proxy.setMode(mode);
      await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
    },
    async [Symbol.asyncDispose]() {
      await context.close();
      proxy[Symbol.dispose]();
    },
  };
}

function isKept(page: Page, path: string): Promise<boolean> {
  return page.evaluate(async (path) => await caches.match(path) !== undefined, path);
}

function readBanner(page: Page, title: string): Promise<string> {
  return page.locator(".at-the-foot", { hasText: title }).innerText();
}

async function run(page: Page): Promise<void> {
  await page.locator(".workspace .cm-content").first().waitFor();
  await page.locator(".workspace").getByRole("button", { name: "Run", exact: true }).click();
  await page.getByText(/\d+ of \d+ public checks/).first().waitFor();
}

Deno.test("the first lesson works after an offline reload, and costs few requests", async () => {
  await using browser = await openNewBrowser();
  const { page, proxy } = browser;
  await browser.keepFirst(LESSON);
  const repeated = proxy.requests.filter((each, index) => proxy.requests.indexOf(each) !== index);
  assert.deepEqual(repeated, [`GET ${LESSON}`]);
  assert.ok(proxy.requests.length < 60, `${proxy.requests.length} requests`);

  await browser.disconnect("refuse");
  const failedFiles: string[] = [];
  page.on("requestfailed", (request) => {
    if (/\.\w+$/.test(new URL(request.url()).pathname)) failedFiles.push(request.url());
  });
  await page.reload();

  await scrollToFigure(page, "figure-branch-audit");
  assert.match(await readBanner(page, "The server is not answering."), /Only visited lessons/);
  await assertPartAccessible(page, ".at-the-foot");
  assert.deepEqual(failedFiles, []);

  await page.goto("/chapter/truetime");
  await page.getByRole("heading", { name: "This page is not available offline" }).waitFor();
  assert.doesNotMatch(await readBanner(page, "Only visited lessons"), /This is an offline copy/);
  proxy.setMode("pass");
  await page.getByRole("link", { name: "Try again" }).click();
  await page.getByRole("heading", { level: 1, name: /TrueTime/ }).waitFor();
});

Deno.test("the rest of the course is copied within half an hour", async () => {
  await using browser = await openNewBrowser();
  const { page } = browser;
  await page.clock.install();
  await browser.keepFirst("/glossary");
  assert.equal(await isKept(page, LESSON), false);

  await page.clock.fastForward("30:01");

  await waitUntil("the course is kept", () => isKept(page, COURSE_MARKER));
  await page.context().setOffline(true);
  assert.match(await readBanner(page, "No network."), /All lessons work offline/);
});

Deno.test("while the network hangs, a lesson opens, and its warm-up and exercise run", async () => {
  await using browser = await openNewBrowser();
  const { page } = browser;
  await browser.keepFirst("/chapter/crdts");

  await browser.disconnect("hang");
  await page.reload();

  assert.match(await readBanner(page, "is not answering"), /offline copy.*Run works in TypeScript/);
  const warmUp = page.locator("#warm-up-merge");
  await warmUp.scrollIntoViewIfNeeded();
  await runWarmUp(warmUp, MERGE_WARM_UP.code.typescript.solution, /That's right/);
  await page.locator("#exercise-gcounter").scrollIntoViewIfNeeded();
  await run(page);
});

Deno.test("a visited exercise runs offline, and the banner promises only that language", async () => {
  await using browser = await openNewBrowser();
  const { page } = browser;
  await browser.keepFirst("/exercises/vector-clock");

  await browser.disconnect("refuse");
  await page.reload();

  await readBanner(page, "Run works in TypeScript");
  await run(page);
  await page.getByRole("button", { name: "Python", exact: true }).click();
  await readBanner(page, "Run in Python needs the server.");
});

Deno.test("a copy that replaces a slow page says so, and offers to wait for the real one", async () => {
  await using browser = await openNewBrowser();
  const { page, proxy } = browser;
  await browser.keepFirst("/");
  const form = { name: "Sam Slow", email: "sam.slow@example.org", password: "a few plain words" };
  await page.request.post("/account/sign-up", { form, maxRedirects: 0 });
  proxy.setMode("delay", /^GET \/$/);

  await page.reload();
  assert.match(await readBanner(page, "is answering again"), /offline copy, without your account/);
  proxy.setMode("refuse");
  await page.evaluate(() => dispatchEvent(new Event("online")));
  await readBanner(page, "is not answering");
  proxy.setMode("delay", /^GET \/$/);
  await page.getByRole("button", { name: "Reload from the server" }).click();
  await page.getByText("Signed in as Sam Slow").waitFor();

  // A copy would not tell the browser that the learner has signed out.
  await page.goto("/account");
  await page.getByRole("button", { name: "Sign out", exact: true }).click();
  await page.waitForURL("/");
  assert.equal(await page.locator("html").getAttribute("data-kept"), null);
});

Deno.test("the banner warns about a private page, and about storage that is full", async () => {
  await using browser = await openNewBrowser(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("Full", "QuotaExceededError");
    };
  });
  const { page } = browser;
  await browser.keepFirst("/progress");

  await page.context().setOffline(true);

  const banner = await readBanner(page, "No network.");
  assert.match(banner, /no offline copy of the course.*Keep this page open.*cannot save your work/);
});

Deno.test("a browser that saves data keeps nothing, and says so", async () => {
  await using browser = await openNewBrowser(() => {
    Object.defineProperty(navigator, "connection", { value: { saveData: true } });
  });
  const { page, proxy } = browser;
  await page.goto(LESSON);
  await scrollToFigure(page, "figure-branch-audit");

  await page.context().setOffline(true);

  assert.match(await readBanner(page, "No network."), /no offline copy, so keep this page open/);
  assert.ok(!proxy.requests.includes("GET /service-worker.js"));
});
