import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { listSections } from "@/server/chapter/sections.ts";
import { COURSE_MARKER } from "@/islands/offline/protocol.ts";
import { BREAK_SOLUTIONS } from "@/server/practice/solutions.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { openFigure } from "./open_figure.ts";
import { pasteProgram } from "./edit_program.ts";
import { readLesson } from "./read_lesson.ts";
import { openSharedBrowser } from "./shared_site.ts";
import { assertAccessible, visit } from "./visit.ts";

const SLUG = "vector-clock";
const SOLUTION = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);

const browser = await openSharedBrowser();
const dataDir = await Deno.makeTempDir({ prefix: "offline-" });
let site = await startSite(dataDir, { GRADERS: "0" });
const { url } = site;

/** Opens the site for a new visitor, and waits until the browser has cached the course. */
async function visitOnce() {
  const visited = await visit(browser, {
    keepsCourse: true,
    checksTypes: true,
    reducedMotion: "reduce",
  });
  await visited.page.goto(`${url}/chapter/truth-is-negotiated`);
  await waitForCourse(visited.page);
  return visited;
}

async function waitForCourse(page: Page): Promise<void> {
  const isKept = async (marker: string) => await caches.match(marker) !== undefined;
  await waitUntil("the course is kept", () => page.evaluate(isKept, COURSE_MARKER));
}

/** Disconnects the browser, so that only its cache can respond. */
async function disconnect(page: Page): Promise<void> {
  await page.context().setOffline(true);
  await site.kill();
}

async function reconnect(page: Page): Promise<void> {
  site = await startSite(dataDir, { GRADERS: "0", PORT: new URL(url).port });
  await page.context().setOffline(false);
}

function editor(page: Page) {
  return page.locator(".cm-content").first();
}

/** Returns whether an error only says that there is no network. */
function isExpected(error: string): boolean {
  return /ERR_INTERNET_DISCONNECTED|ERR_CONNECTION_REFUSED|ERR_FAILED/.test(error);
}

Deno.test("after one visit, the course and Run work offline, and a draft is sent later", async () => {
  const { page, errors, close } = await visitOnce();
  try {
    await readLesson(page);
    const data = { actions: BREAK_SOLUTIONS["two-leaders-of-four"].run };
    await page.request.post(`${url}/api/break/two-leaders-of-four`, { data });
    // TypeScript is large, so the browser caches it only after its first use.
    await page.goto(`${url}/exercises/${SLUG}`);
    await page.getByText("No type errors.").waitFor();
    await disconnect(page);
    const notice = page.getByText("No network.");
    await notice.waitFor();

    await openFigure(page, `${url}/chapter/vector-clocks`, "figure-who-knew");
    await notice.waitFor();

    await page.goto(`${url}/exercises/${SLUG}`);
    await pasteProgram(page, SOLUTION);
    await page.getByText("No type errors.").waitFor();
    await page.getByRole("button", { name: "Run" }).click();
    await page.getByText(/^All \d public checks passed/).waitFor();

    await page.goto(`${url}/chapter`);
    assert.match(await page.locator("#core-1").innerText(), /2 of 8 done/);

    await page.goto(`${url}/progress/core`);
    await page.getByRole("heading", { name: "This page is not available offline" }).waitFor();
    await assertAccessible(page);

    await page.goto(`${url}/exercises/${SLUG}`);
    await editor(page).waitFor();
    const draftResponse = page.waitForResponse((response) =>
      response.url().includes("/api/drafts?") && response.request().method() === "PUT"
    );
    await reconnect(page);
    assert.equal((await draftResponse).status(), 200);
    const draft = await page.evaluate(
      async (path) => await (await fetch(path)).json(),
      `/api/exercises/${SLUG}/draft`,
    );
    assert.equal(draft.source, SOLUTION);
    await page.getByText("The server is answering again.").waitFor();
    assert.deepEqual(errors.filter((error) => !isExpected(error)), []);
  } finally {
    await close();
  }
});

Deno.test("cached pages are those that an anonymous visitor sees", async () => {
  const { page, close } = await visit(browser, { keepsCourse: true });
  try {
    // Create a learner with a submission before the browser caches anything.
    const post = { slug: SLUG, source: "export const secretOfMine = 1;" };
    const submission = await page.request.post(`${url}/api/submissions`, { data: post });
    assert.equal(submission.status(), 201);
    await page.goto(`${url}/exercises/${SLUG}`);
    assert.match(await page.content(), /secretOfMine[^]*saved as <bdi[^>]*>/);
    await waitForCourse(page);
    await page.goto(`${url}${(await submission.json()).url}`);

    const cachedPages = await page.evaluate(async () => {
      const texts: [string, string][] = [];
      for (const name of await caches.keys()) {
        const cache = await caches.open(name);
        for (const request of await cache.keys()) {
          texts.push([request.url, await (await cache.match(request))!.text()]);
        }
      }
      return texts;
    });
    const sections = cachedPages.filter(([address]) => address.includes("/chapter/"));
    assert.equal(sections.length, (await listSections()).length);
    for (const [address, text] of cachedPages) {
      assert.doesNotMatch(address, /\/(?:api|submissions|teach|account|progress)\b/);
      assert.doesNotMatch(text, /secretOfMine|saved as <bdi[^>]*>/, address);
    }
  } finally {
    await close();
  }
});

Deno.test.afterAll(async () => {
  assert.equal(await site.stop(), 0);
  await Deno.remove(dataDir, { recursive: true });
});
