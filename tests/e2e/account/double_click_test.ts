/** Double clicks in a browser, where the second click drops the answer to the first. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { startSite } from "@/tests/server/start_site.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { openSharedBrowser } from "../shared_site.ts";
import { visit } from "../visit.ts";

const browser = await openSharedBrowser();
const site = await startSite(undefined, { GRADERS: "0" });

/** Starts a proxy that can hold back the answer to a form until the form is sent again. */
function startProxy() {
  let held: { isAnswered: boolean; release: PromiseWithResolvers<void> } | undefined;
  const server = Deno.serve({ hostname: "127.0.0.1", port: 0, onListen() {} }, async (request) => {
    const { pathname, search } = new URL(request.url);
    const isForm = request.method === "POST" && !pathname.startsWith("/api/");
    const { method, headers } = request;
    const body = method === "GET" ? undefined : await request.bytes();
    const answer = await fetch(site.url + pathname + search, {
      method,
      headers,
      body,
      redirect: "manual",
    });
    if (isForm && held?.isAnswered) held.release.resolve();
    else if (isForm && held !== undefined) {
      held.isAnswered = true;
      await held.release.promise;
    }
    return answer;
  });
  return {
    url: `http://127.0.0.1:${server.addr.port}`,
    async doubleClick(page: Page, name: string | RegExp) {
      const button = page.getByRole("button", { name });
      await button.scrollIntoViewIfNeeded();
      const { x, y } = (await button.boundingBox())!;
      held = { isAnswered: false, release: Promise.withResolvers() };
      const loaded = page.waitForEvent("load");
      await page.mouse.click(x + 9, y + 9);
      await waitUntil("the site has answered the first click", () => held!.isAnswered);
      await page.mouse.click(x + 9, y + 9);
      let isRepeated = false;
      held.release.promise.then(() => isRepeated = true);
      await Promise.all([
        waitUntil("the site has answered the second click", () => isRepeated),
        loaded,
      ]);
      held = undefined;
    },
    [Symbol.asyncDispose]: () => server.shutdown(),
  };
}

Deno.test("double clicks sign up, announce, reset and delete once", async () => {
  await using proxy = startProxy();
  const [ada, owner] = [await visit(browser), await visit(browser)];
  try {
    const { page } = ada;
    await page.goto(`${proxy.url}/account/sign-up`);
    await page.getByLabel("Your name").fill("Ada");
    await page.locator("[name=email]").fill("ada@uni.example");
    await page.locator("[name=password]").fill("a few plain words");
    await proxy.doubleClick(page, "Create account");
    await page.getByRole("heading", { level: 1, name: "Ada" }).waitFor();

    await announce(owner.page, proxy);
    assert.equal(await owner.page.getByText("Come at ten.").count(), 1);

    await owner.page.goto(`${proxy.url}/teach/people`);
    await owner.page.getByRole("link", { name: "Ada" }).click();
    await owner.page.getByRole("button", { name: "Create reset link" }).click();
    await owner.page.getByRole("button", { name: "Replace reset link" }).waitFor();
    const [link] = (await owner.page.content()).match(/\/account\/reset[#?][\w=-]+/)!;
    await page.goto(proxy.url + link);
    await page.waitForURL(`${proxy.url}/account/reset`);
    await page.getByRole("button", { name: "Continue" }).click();
    await page.locator("[name=password]").fill("some other words");
    await proxy.doubleClick(page, "Save and sign in");
    await page.getByRole("heading", { level: 1, name: "Ada" }).waitFor();

    await page.goto(`${proxy.url}/progress/delete`);
    await page.locator("[name=words]").fill("delete everything");
    await proxy.doubleClick(page, "Delete everything");
    assert.match(await page.getByRole("heading", { level: 1 }).innerText(), /deleted/i);
    assert.deepEqual([...ada.errors, ...owner.errors], []);
  } finally {
    await Promise.all([ada.close(), owner.close()]);
  }
});

async function announce(page: Page, proxy: ReturnType<typeof startProxy>): Promise<void> {
  await page.goto(`${proxy.url}/teach/open`);
  await page.locator("[name=token]").fill(site.token);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await page.getByRole("link", { name: "Do this later" }).click();
  await page.waitForURL("**/teach");
  await page.goto(`${proxy.url}/teach/cohorts/new`);
  await page.locator("[name=name]").fill("Autumn");
  await page.getByRole("button", { name: "Create class" }).click();
  await page.getByRole("link", { name: "Announcements" }).click();
  await page.locator("[name=title]").fill("Exam");
  await page.locator("[name=text]").fill("Come at ten.");
  await page.locator("[name=signature]").fill("Grace Hopper");
  await proxy.doubleClick(page, /^Send/);
}

Deno.test("a form in an island has one key after hydration", async () => {
  const { page, errors, close } = await visit(browser);
  try {
    await page.goto(`${site.url}/exercises/vector-clock`);
    await page.locator(".cm-content").first().waitFor();
    await page.getByRole("tab", { name: "Hints" }).click();
    await page.getByRole("button", { name: "Show the first hint" }).click();
    await page.getByRole("button", { name: /Show hint 2/ }).waitFor();

    const keys = await page.locator("form[method=post]").evaluateAll((forms) =>
      forms.map((form) => new FormData(form as HTMLFormElement).getAll("idempotency-key").join())
    );

    assert(keys.length >= 3);
    for (const key of keys) assert.match(key, /^[\da-f]{32}$/);
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});

Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));
