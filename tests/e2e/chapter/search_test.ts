import assert from "node:assert/strict";
import { assertAccessible } from "../visit.ts";
import { openChapter } from "./open_chapter.ts";

const chapter = await openChapter();

Deno.test("a slash opens the search, arrows choose, Enter goes to the heading", () =>
  chapter.on("/search", async (page) => {
    await page.locator("a[aria-keyshortcuts]").waitFor();
    await page.keyboard.press("/");
    const input = page.getByRole("combobox", { name: /^Search/ });
    await input.waitFor();
    await page.keyboard.type("fencing tok");

    const options = page.getByRole("option");
    await options.nth(1).waitFor();
    await page.getByRole("option", { selected: true }).getByText(/fencing token/i).first()
      .waitFor();
    await assertAccessible(page, "dialog");
    await page.keyboard.press("ArrowDown");
    assert.equal(await options.nth(1).getAttribute("aria-selected"), "true");
    assert.equal(
      await input.getAttribute("aria-activedescendant"),
      await options.nth(1).getAttribute("id"),
    );
    await page.keyboard.press("ArrowUp");
    await page.keyboard.press("Enter");

    await page.waitForURL(/\/(?:chapter|glossary|exercises)/);
  }));

Deno.test("the search keeps what is typed while it loads", () =>
  chapter.on("/glossary", async (page) => {
    await page.locator("a[aria-keyshortcuts]").waitFor();
    let load = () => {};
    const isTyped = new Promise<void>((resolve) => load = resolve);
    await page.route(/SearchDialog/, async (route) => {
      await isTyped;
      await route.continue();
    });
    await page.keyboard.type("/fencing");
    load();
    const input = page.getByRole("combobox", { name: /^Search/ });
    await input.waitFor();
    await page.keyboard.type(" tok");

    assert.equal(await input.inputValue(), "fencing tok");
  }));

Deno.test("Escape closes the search, and the focus returns to where it was", () =>
  chapter.on("/glossary", async (page) => {
    const opener = page.getByRole("button", { name: /^Search/ });
    await opener.focus();
    await page.keyboard.press("Enter");
    await page.getByRole("dialog", { name: "Search" }).waitFor();
    await page.keyboard.type("lease");
    await page.keyboard.press("Escape");
    await page.getByRole("dialog", { name: "Search" }).waitFor({ state: "hidden" });

    assert.equal(await opener.evaluate((node) => node === document.activeElement), true);
  }));

Deno.test("Enter on the Close button closes the search, and opens no result", () =>
  chapter.on("/glossary", async (page) => {
    await page.getByRole("button", { name: /^Search/ }).click();
    await page.getByRole("combobox", { name: /^Search/ }).fill("quorum");
    await page.getByRole("option").first().waitFor();
    const opened = [];
    page.on("request", (request) => request.isNavigationRequest() && opened.push(request.url()));
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.getByRole("dialog", { name: "Search" }).waitFor({ state: "hidden" });

    assert.deepEqual(opened, []);
    assert.equal(new URL(page.url()).pathname, "/glossary");
  }));

Deno.test("a search without results says so, and a slash in a text field is a slash", () =>
  chapter.on("/search", async (page) => {
    await page.locator("a[aria-keyshortcuts]").waitFor();
    await page.getByRole("searchbox").fill("");
    await page.getByRole("searchbox").press("/");
    assert.equal(await page.getByRole("searchbox").inputValue(), "/");
    assert.equal(await page.getByRole("dialog").count(), 0);

    await page.getByRole("heading", { level: 1 }).click();
    await page.keyboard.press("/");
    await page.getByRole("combobox").fill("zyzzyva");
    await page.getByText("No results for zyzzyva").waitFor();
  }));

Deno.test("the search index loads when you focus the search, and then works offline", () =>
  chapter.on("/glossary", async (page) => {
    const fetched: string[] = [];
    page.on("request", (request) => fetched.push(new URL(request.url()).pathname));
    await page.locator("a[aria-keyshortcuts]").waitFor();
    assert.ok(!fetched.includes("/search.json"));

    const loaded = page.waitForResponse(/\/search\.json/);
    await page.getByRole("button", { name: /^Search/ }).focus();
    await (await loaded).finished();
    await page.context().setOffline(true);
    await page.keyboard.press("/");
    await page.getByRole("dialog").getByRole("combobox").fill("concurrent events");

    await page.getByRole("dialog").getByRole("option").first().waitFor();
    await page.context().setOffline(false);
  }));

async function openFirstHit(page, query, title) {
  await page.getByRole("button", { name: /^Search/ }).click();
  await page.getByRole("combobox", { name: /^Search/ }).fill(query);
  await page.getByRole("option").filter({ hasText: title }).first().click();
}

Deno.test("a result opens the paragraph that answers a question", () =>
  chapter.on("/glossary", async (page) => {
    await openFirstHit(page, "what does Lifeguard do?", "Gossip");
    const paragraph = page.locator("p:target");
    await paragraph.waitFor();

    assert.match(await paragraph.innerText(), /Lifeguard/);
    assert.ok((await paragraph.boundingBox()).y < page.viewportSize().height);
  }));

for (const language of ["TypeScript", "Python"]) {
  Deno.test(`a result opens its stage or its folded part of a task, in ${language}`, () =>
    chapter.on("/exercises/raft-election", async (page) => {
      await page.getByRole("button", { name: language, exact: true }).click();
      await openFirstHit(page, "raft election limits", /^Limits/);
      await page.locator("details[open]:visible", { hasText: /^Limits/ }).waitFor();

      await page.goto(`${chapter.url}/glossary`);
      await openFirstHit(page, "stage timers", "Stage 4: Timers");
      await page.getByRole("heading", { name: "Stage 4: Timers" }).waitFor();
      assert.ok(await page.getByRole("radio", { name: /^Stage 4/ }).isChecked());
    }));
}

Deno.test("a link to a stage is followed once, and works again later", () =>
  chapter.on("/glossary", async (page) => {
    const findStage = (number, checked) =>
      page.getByRole("radio", { name: new RegExp(`^Stage ${number}`), checked });
    await openFirstHit(page, "stage timers", "Stage 4: Timers");
    await findStage(4, true).waitFor();
    await page.getByRole("radiogroup", { name: "Stages" }).locator("label").nth(1).click();
    await findStage(2, true).waitFor();

    await openFirstHit(page, "stage timers", "Stage 4: Timers");
    await findStage(4, true).waitFor();
    // A reload must not take the learner back here from a later stage.
    assert.equal(new URL(page.url()).hash, "");
  }));
