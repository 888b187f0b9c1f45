/** "This is my Raft. Try to break it.": a learner's program in the browsers of others. */
import assert from "node:assert/strict";
import type { Frame, Locator, Page } from "playwright-core";
import { openDraftInLab, RAFT_LAB_ID } from "../open_draft_in_lab.ts";
import { scrollToFigure } from "../open_figure.ts";
import { stepUntil } from "../play_scene.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, assertPartAccessible, visit } from "../visit.ts";

const { url, browser } = await openSharedSite();

/** Shares the draft that runs in the lab, and returns the link. */
async function shareDraft(page: Page): Promise<string> {
  await page.getByRole("button", { name: "Let others break this program" }).press("Enter");
  return (await page.getByRole("link", { name: /\/lab\// }).getAttribute("href"))!;
}

/** Checks that the lab shows the server's reason, and no link, if sharing is not allowed. */
async function showRefusal(page: Page): Promise<void> {
  const json = { error: { code: "forbidden", message: "Share it after the due time." } };
  await page.route("**/api/shares**", (route) => route.fulfill({ status: 403, json }), {
    times: 1,
  });
  await page.getByRole("button", { name: "Let others break this program" }).press("Enter");
  await page.getByText(json.error.message).waitFor();
  assert.equal(await page.getByRole("link", { name: /\/lab\// }).count(), 0);
}

/** Lets the timers of two servers run out at once, so that both get the votes of all others. */
async function electTwo(page: Page, figure: Locator): Promise<void> {
  await page.getByRole("button", { name: "Time out" }).press("Enter");
  for (const id of ["n1", "n2"]) {
    await figure.getByRole("button", { name: new RegExp(`^${id}: .* run out$`) }).press("Enter");
  }
  await stepUntil(figure, /A property is broken/);
}

Deno.test("visitors break a shared program, and share the shortest run, until sharing ends", async () => {
  const owner = await visit(browser, { reducedMotion: "reduce" });
  const visitor = await visit(browser, { reducedMotion: "reduce" });
  const friend = await visit(browser, { reducedMotion: "reduce" });
  try {
    await openDraftInLab(owner.page, url);
    await owner.page.getByText("Anyone with the link can read it.").waitFor();
    const link = await shareDraft(owner.page);
    await assertPartAccessible(owner.page, "main");

    await visitor.page.goto(link);
    const figure = await scrollToFigure(visitor.page, RAFT_LAB_ID);
    await electTwo(visitor.page, figure);
    await figure.getByText(/Election Safety is broken. Two leaders of one term/).waitFor();
    const shortest = visitor.page.getByRole("link", { name: /^Shortest run that breaks it: / });
    const run = (await shortest.getAttribute("href"))!;
    assert.match(run, /^\/lab\/[\w-]{11}\?preset=attack&at=\d+/);
    await assertAccessible(visitor.page);

    await friend.page.goto(url + run);
    const sharedFigure = await scrollToFigure(friend.page, RAFT_LAB_ID);
    await sharedFigure.getByText(/Election Safety is broken/).first().waitFor();
    await friend.page.getByText("Read the program").press("Enter");
    await friend.page.getByText("const isFree = true;").waitFor();

    await owner.page.goto(link);
    await owner.page.getByRole("button", { name: "Revoke" }).press("Enter");
    await owner.page.getByText("None yet.").waitFor();
    assert.deepEqual([...owner.errors, ...visitor.errors, ...friend.errors], []);
    assert.equal((await friend.page.goto(url + run))?.status(), 404);
    await friend.page.getByText("stopped sharing it").waitFor();
  } finally {
    await Promise.all([owner, visitor, friend].map(({ close }) => close()));
  }
});

/** Tries to reach the site from the frame's document, and from a worker in it. */
async function attack(frame: Frame): Promise<readonly string[]> {
  return await frame.evaluate(async (site) => {
    const attempts: [string, () => unknown][] = [
      ["cookies", () => document.cookie],
      ["storage", () => localStorage.length],
      ["session", () => sessionStorage.length],
      ["page", () => parent.document.title],
      ["site", () => fetch(`${site}/api/owner`)],
      ["blind", () => fetch(`${site}/api/owner`, { mode: "no-cors" })],
    ];
    const ofWorker = `
      const tries = [
        ["fetch", () => fetch("${site}/api/owner", { mode: "no-cors", credentials: "include" })],
        ["script", () => importScripts("${site}/theme.js")],
        ["database", () => indexedDB.open("x")],
        ["cache", () => caches.open("x")],
      ];
      Promise.all(tries.map(async ([name, body]) => {
        try { await body(); return [name]; } catch { return []; }
      })).then((found) => postMessage(found.flat()));`;
    const results = await Promise.all(attempts.map(async ([name, body]) => {
      try {
        await body();
        return [name];
      } catch {
        return [];
      }
    }));
    const worker = new Worker(URL.createObjectURL(new Blob([ofWorker])));
    const inWorker = await new Promise<string[]>((resolve) => {
      worker.onmessage = ({ data }) => resolve(data);
    });
    return [...results.flat(), ...inWorker];
  }, url);
}

Deno.test("a shared program cannot reach the site, and an endless loop does not stop the page", async () => {
  const owner = await visit(browser, { reducedMotion: "reduce" });
  try {
    const { page } = owner;
    await openDraftInLab(page, url);
    await showRefusal(page);
    await page.goto(await shareDraft(page));
    const figure = await scrollToFigure(page, RAFT_LAB_ID);
    const frame = page.frames().find((each) => each.url().includes("/program_frame.html"))!;
    assert.equal(await frame.evaluate(() => origin), "null");
    // The page itself has a cookie and a draft.
    assert.notEqual((await page.context().cookies()).length, 0);
    assert.notEqual(await page.evaluate(() => localStorage.length), 0);

    assert.deepEqual(await attack(frame), []);

    await frame.evaluate(() =>
      new Promise((resolve) => {
        const code = "postMessage(0); for (;;) {}";
        const worker = new Worker(URL.createObjectURL(new Blob([code])));
        worker.onmessage = resolve;
      })
    );
    await figure.getByRole("button", { name: /^n3: .* Crash it/ }).press("Enter");
    await figure.getByRole("button", { name: /^n3: down/ }).waitFor();
  } finally {
    await owner.close();
  }
});
