/** A browser that has cached one build of the site, and then gets another. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { COURSE_MARKER, type KeepRequest } from "@/islands/offline/protocol.ts";
import { completeServiceWorker } from "@/server/assets/service_worker.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { openSharedBrowser } from "./shared_site.ts";
import { visit } from "./visit.ts";

const browser = await openSharedBrowser();

/** Returns the site's real service worker, with a list of this build's files to cache. */
async function buildWorker(build: string): Promise<string> {
  const realWorker = await Deno.readTextFile("_fresh/offline/service-worker.js");
  return completeServiceWorker(realWorker, {
    build,
    files: [`/part-${build}.js`],
    pages: ["/", "/offline"],
    languageFiles: {},
  });
}

/** Responds like a site with two pages, whose files exist only in their own build. */
function answer(build: string, worker: string, pathname: string): Response {
  if (pathname === "/service-worker.js") {
    return new Response(worker, { headers: { "Content-Type": "text/javascript" } });
  }
  if (pathname === `/part-${build}.js`) {
    const headers = { "Content-Type": "text/javascript", "Cache-Control": "immutable" };
    return new Response(`export const part = "${build}";`, { headers });
  }
  if (!["/", "/offline"].includes(pathname)) return new Response("", { status: 404 });
  const body =
    `<!DOCTYPE html><html lang="en"><link rel="icon" href="data:,"><p>${build}</p></html>`;
  return new Response(body, { headers: { "Content-Type": "text/html" } });
}

/** Asks the newest worker for the whole course, as the site's pages do, and waits for it. */
async function copyCourse(page: Page, build: string): Promise<void> {
  const request: KeepRequest = { path: "/", loadedUrls: [], isCourseDue: true };
  await page.evaluate(async (request) => {
    const { waiting, active } = await navigator.serviceWorker.ready;
    (waiting ?? active)!.postMessage(request);
  }, request);
  const isKept = async ([marker, cacheName]: string[]) =>
    await caches.match(marker, { cacheName }) !== undefined;
  await waitUntil(
    "the course is kept",
    () => page.evaluate(isKept, [COURSE_MARKER, `truthlab-${build}`]),
  );
}

function listCachedBuilds(page: Page): Promise<string[]> {
  return page.evaluate(() => caches.keys());
}

Deno.test("a new build is used at the next load, and does not break open pages", async () => {
  let build = "one";
  let worker = await buildWorker(build);
  const server = Deno.serve(
    { port: 0, hostname: "127.0.0.1", onListen: () => {} },
    (request) => answer(build, worker, new URL(request.url).pathname),
  );
  const url = `http://127.0.0.1:${server.addr.port}/`;
  const { page: openPage, errors, close } = await visit(browser, { keepsCourse: true });
  try {
    await openPage.goto(url);
    await openPage.evaluate(async () => {
      await navigator.serviceWorker.register("/service-worker.js");
      await navigator.serviceWorker.ready;
    });
    await copyCourse(openPage, "one");
    assert.deepEqual(await listCachedBuilds(openPage), ["truthlab-one"]);

    build = "two";
    worker = await buildWorker(build);
    const page = await openPage.context().newPage();
    await page.goto(url);
    assert.equal(await page.locator("p").innerText(), "two");
    await page.evaluate(async () => void await (await navigator.serviceWorker.ready).update());
    await waitUntil(
      "the new service worker is installed",
      () => page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null),
    );
    // The new service worker fills its cache while the old one is still active.
    await copyCourse(page, "two");
    assert.deepEqual(await listCachedBuilds(page), ["truthlab-one", "truthlab-two"]);
    // The server no longer has this file, and the page has not loaded it before.
    const part = await openPage.evaluate(async () => (await import(`/part-${"one"}.js`)).part);
    assert.equal(part, "one");

    await openPage.close();
    await page.goto("about:blank");
    const replaced = await page.context().newPage();
    await replaced.goto(url);
    await waitUntil(
      "the new service worker has taken over",
      () => replaced.evaluate(async () => (await navigator.serviceWorker.ready).waiting === null),
    );
    await copyCourse(replaced, "two");
    await waitUntil(
      "the old build is deleted",
      async () => (await listCachedBuilds(replaced)).join() === "truthlab-two",
    );
    assert.deepEqual(errors, []);
  } finally {
    await close();
    await server.shutdown();
  }
});
