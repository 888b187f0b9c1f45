/** An account's work follows the learner to another browser, and home. */
import assert from "node:assert/strict";
import { strFromU8, unzipSync } from "fflate";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { appendText, pasteProgram } from "../edit_program.ts";
import { passExercise } from "../pass_exercise.ts";
import { readLesson } from "../read_lesson.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";

const site = await openSharedSite();

/** What a reader of the previous release has in their browser. */
const STORED = {
  "truthlab:progress": { read: { "working-cluster": true }, doneStops: ["warm-up/majority"] },
  "truthlab:stages": { "raft-election": { python: { passedCount: 2, bestCount: 3 } } },
  "truthlab:bets": { claim: { before: 70 } },
};

async function withBrowsers(body) {
  const options = { reducedMotion: "reduce" };
  const visits = [await visit(site.browser, options), await visit(site.browser, options)];
  try {
    await body(...visits.map(({ page }) => page));
  } finally {
    for (const { close } of visits) await close();
  }
}

async function enter(page, path, name) {
  const form = { name, email: `${name}@example.org`, password: "a few plain words" };
  await page.request.post(`${site.url}/account/${path}`, { form, maxRedirects: 0 });
}

const readAccount = async (page) =>
  await (await page.request.get(`${site.url}/api/progress`)).json();
const waitForKey = (page, key, json = "true") =>
  waitUntil(`the account has ${key}`, async () => (await readAccount(page))[key]?.[2] === json);

async function readOffline(page, slug) {
  await page.goto(`${site.url}/chapter/${slug}`);
  await page.getByRole("button", { name: "Check" }).first().waitFor();
  await page.route("**/api/progress?*", (route) => route.abort());
  await readLesson(page);
}

Deno.test("an account takes over a browser's progress, merges it, and gives it to nobody else", () =>
  withBrowsers(async (laptop, phone) => {
    await laptop.goto(`${site.url}/healthz`);
    await laptop.evaluate((stored) => {
      for (const key in stored) localStorage[key] = JSON.stringify(stored[key]);
    }, STORED);
    await enter(laptop, "sign-up", "two-browsers");
    await laptop.goto(`${site.url}/exercises/raft-election`);
    await laptop.getByRole("button", { name: "Python", exact: true }).click();
    await laptop.locator(".cm-content", { hasText: "def " }).waitFor();
    await appendText(laptop, "# mine");
    await laptop.getByText("Your draft is saved.").waitFor();
    await waitForKey(laptop, "bets|claim|before", "70");

    await enter(phone, "sign-in", "two-browsers");
    await phone.goto(`${site.url}/chapter`);
    await phone.getByText("2 of 23 done").first().waitFor();
    await phone.getByRole("link", { name: /^Continue: .*Back to your program/ }).click();
    await phone.getByRole("radio", { name: /^Stage 3/, checked: true }).waitFor();
    await waitUntil(
      "the draft opens",
      async () => (await phone.locator("textarea[name=source]").inputValue()).includes("# mine"),
    );

    await Promise.all([readOffline(laptop, "flp"), readOffline(phone, "calm")]);
    for (const page of [laptop, phone]) {
      await page.unrouteAll();
      await page.evaluate(() => dispatchEvent(new Event("online")));
    }
    for (const slug of ["flp", "calm"]) await waitForKey(phone, `reading|read|${slug}`);
    await phone.getByRole("button", { name: "Mark as unread" }).click();
    await waitForKey(phone, "reading|read|calm", "false");
    await laptop.goto(`${site.url}/chapter/calm`);
    await laptop.getByText("Not read yet.").waitFor();

    await laptop.request.post(`${site.url}/account/sign-out`, { form: {}, maxRedirects: 0 });
    await enter(laptop, "sign-up", "next-person");
    await laptop.goto(`${site.url}/chapter`);
    await waitForKey(laptop, "recall|asked", "0");
    assert.deepEqual(Object.keys(await readAccount(laptop)), ["recall|asked"]);
  }));

Deno.test("a first pass warns once, and the track's end runs and offers the learner's Raft", () =>
  withBrowsers(async (page) => {
    const advice = page.getByText("Your work depends on this browser");
    await page.goto(`${site.url}/progress/tracks/raft`);
    await page.getByText("To download it, pass").waitFor();
    await passExercise(page, "raft-persistence");
    await page.goto(`${site.url}/exercises/raft-persistence`);
    await page.getByRole("tab", { name: "Result" }).click();
    await page.getByText("Your Raft has passed in TypeScript").waitFor();
    await advice.click();

    const solution = await Deno.readTextFile("solutions/raft-kv/solution.ts");
    const link = page.getByRole("link", { name: "Download your TypeScript project" });
    await page.goto(`${site.url}/exercises/raft-kv`);
    await pasteProgram(page, solution);
    await page.getByRole("button", { name: "Submit" }).click();
    await link.waitFor({ timeout: 120_000 });
    assert.equal(await advice.count(), 0);

    await page.goto(`${site.url}/progress/tracks/raft`);
    await page.getByText("that passed the persistence exercise").waitFor();
    await assertAccessible(page);
    const [download] = await Promise.all([page.waitForEvent("download"), link.click()]);

    assert.equal(download.suggestedFilename(), "my-raft-store.zip");
    const files = unzipSync(await (await page.request.get(download.url())).body());
    const store = strFromU8(files["my-raft-store/store/store.ts"]);
    assert.equal(store, solution);
  }));
