/** Lost requests and answers in a real browser, through a proxy that cuts connections. */
import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { startProxy, type TestProxy } from "@/tests/support/start_proxy.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { appendText, pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertAccessible, visit } from "../visit.ts";
import { waitForSavedDraft } from "../wait_for_draft.ts";

const site = await openSharedSite();
const SUBMIT = /^POST \/api\/submissions$/;

/** Runs a test with one browser behind the proxy, and one that reaches the site directly. */
async function withBrowsers(body: (page: Page, proxy: TestProxy, direct: Page) => Promise<void>) {
  using proxy = await startProxy(site);
  const options = { reducedMotion: "reduce" } as const;
  const visits = [await visit(site.browser, options), await visit(site.browser, options)];
  try {
    await body(visits[0].page, proxy, visits[1].page);
  } finally {
    proxy.setMode("pass");
    for (const { close } of visits) await close();
  }
}

async function enter(page: Page, path: string, name: string): Promise<void> {
  const form = { name, email: `${name}@example.org`, password: "a few plain words" };
  await page.request.post(`${site.url}/account/${path}`, { form, maxRedirects: 0 });
}

async function openAnswer(page: Page, url: string) {
  await page.goto(`${url}/chapter/summary`);
  const question = page.locator("#question-is-anything-real");
  await question.scrollIntoViewIfNeeded();
  await question.getByRole("textbox").waitFor();
  return question.getByRole("textbox");
}

async function openWarmUp(page: Page, url: string) {
  await page.goto(`${url}/chapter/crdts`);
  await page.locator("#warm-up-merge").scrollIntoViewIfNeeded();
  await page.locator("#warm-up-merge .cm-content").waitFor();
  return page.locator("#warm-up-merge .cm-content");
}

async function write(editor, text: string): Promise<void> {
  await editor.press("Control+End");
  await editor.page().keyboard.insertText(text);
}

const readEditor = (editor) => editor.evaluate((node) => node.value ?? node.textContent);
const waitForText = (editor, text: string) =>
  waitUntil(`"${text}" is shown`, async () => (await readEditor(editor)).includes(text));

Deno.test("a sign-up whose answer is lost keeps the guest's texts, and signs in when it is repeated", () =>
  withBrowsers(async (page, proxy, direct) => {
    for (const open of [openAnswer, openWarmUp]) {
      await write(await open(page, proxy.url), "// mine");
    }
    await page.goto(`${proxy.url}/account/sign-up`);
    await page.getByLabel("Your name").fill("lost-answer");
    await page.locator("[name=email]").fill("lost-answer@example.org");
    await page.locator("[name=password]").fill("a few plain words");
    proxy.setMode("cut answer", /^POST \/account/);
    await Promise.all([
      page.waitForEvent("requestfailed", (request) => request.isNavigationRequest()),
      page.getByRole("button", { name: "Create account" }).click(),
    ]);
    proxy.setMode("pass");
    const tab = await page.context().newPage();
    await waitForText(await openAnswer(tab, proxy.url), "// mine");
    await tab.close();

    await page.reload();

    await page.getByRole("heading", { level: 1, name: "lost-answer" }).waitFor();
    await enter(direct, "sign-in", "lost-answer");
    for (const open of [openAnswer, openWarmUp]) {
      await waitForText(await open(page, proxy.url), "// mine");
      await waitForText(await open(direct, site.url), "// mine");
    }
  }));

for (const mode of ["cut answer", "hang"] as const) {
  Deno.test(`after "${mode}", Submit says that it does not know, and ends with one attempt`, () =>
    withBrowsers(async (page, proxy) => {
      await page.goto(`${proxy.url}/exercises/vector-clock`);
      await pasteProgram(page, await Deno.readTextFile("solutions/vector-clock/solution.ts"));
      proxy.setMode(mode, SUBMIT);

      await page.getByRole("button", { name: "Submit" }).click();
      await page.getByText("No answer from the server").first().waitFor();
      await page.getByRole("button", { name: "Submit" }).click();
      proxy.setMode("pass");

      await page.getByText(/^Passed/).first().waitFor();
      const attempts = await page.request.get(`${site.url}/api/exercises/vector-clock/attempts`);
      assert.equal((await attempts.json()).length, 1);
    }));
}

for (const [kind, open] of Object.entries({ answer: openAnswer, "warm-up": openWarmUp })) {
  Deno.test(`an offline edit of the ${kind} and an online one are both kept, and the page asks`, () =>
    withBrowsers(async (page, proxy, direct) => {
      await enter(page, "sign-up", `two-${kind}`);
      await enter(direct, "sign-in", `two-${kind}`);
      const [offline, online] = [await open(page, proxy.url), await open(direct, site.url)];
      proxy.setMode("refuse");
      await write(offline, "// a paragraph");
      await Promise.all([waitForSavedDraft(direct, "// !"), write(online, "// !")]);

      proxy.setMode("pass");

      await page.getByRole("region", { name: "The other draft" }).getByText("// !").waitFor();
      await waitForText(offline, "// a paragraph");
      await assertAccessible(page, "[role=alert]");
      await Promise.all([
        waitForSavedDraft(page, "// a paragraph"),
        page.getByRole("button", { name: "Keep this draft" }).press("Enter"),
      ]);
      await waitForText(await open(direct, site.url), "// a paragraph");
      assert.equal(await direct.getByRole("alert").count(), 0);
    }));
}

Deno.test("a new device opens each exercise in the language of its draft", () =>
  withBrowsers(async (page, _, direct) => {
    const languages = { "gcounter": "Python", "vector-clock": "TypeScript" };
    await enter(page, "sign-up", "two-languages");
    for (const [slug, language] of Object.entries(languages)) {
      await page.goto(`${site.url}/exercises/${slug}`);
      await page.getByRole("button", { name: language, exact: true }).click();
      await page.locator(`.cm-content[aria-label$=${language}]`).waitFor();
      await Promise.all([
        waitForSavedDraft(page, `my${language}`),
        appendText(page, `my${language}`),
      ]);
    }

    await enter(direct, "sign-in", "two-languages");

    for (const [slug, language] of Object.entries(languages)) {
      await direct.goto(`${site.url}/exercises/${slug}`);
      await waitForText(direct.locator("textarea[name=source]"), `my${language}`);
    }
  }));
