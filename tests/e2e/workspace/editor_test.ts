import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { collectScripts } from "../chapter/collect_scripts.ts";
import { appendText, pasteProgram } from "../edit_program.ts";
import { openSharedSite } from "../shared_site.ts";
import { assertPartAccessible, visit, type VisitOptions } from "../visit.ts";

const SLUG = "raft-election";

const site = await openSharedSite();

function editor(page: Page) {
  return page.locator(".cm-content");
}

/** Starting a type checker takes seconds of CPU time, so only tests that need one get it. */
function test(name: string, body: (page: Page) => Promise<void>, options?: VisitOptions): void {
  Deno.test(name, async () => {
    const { page, errors, close } = await visit(site.browser, options);
    try {
      await page.goto(`${site.url}/exercises/${SLUG}`);
      await editor(page).waitFor();
      await body(page);
      assert.deepEqual(errors, []);
    } finally {
      await close();
    }
  });
}

test("the editor reports type errors, and describes, completes and renames names", async (page) => {
  const starter = await page.locator("textarea[name=source]").inputValue();
  for (const check of [checkErrors, checkCompletion, checkKeys]) {
    await pasteProgram(page, starter);
    await page.getByText("No type errors.").waitFor();
    await check(page);
  }
}, { checksTypes: true });

/** Type errors and functions that are not available are listed, until they are gone. */
async function checkErrors(page: Page): Promise<void> {
  await appendText(page, "\nexport const wrong: string = Proxy.length;\n");
  await page.getByRole("button", { name: "2 errors" }).click();
  const problems = page.getByRole("listbox", { name: "Diagnostics" });
  const first = problems.getByText(
    /^Line \d+: Type 'number' is not assignable to type 'string'\.$/,
  );
  await first.waitFor();
  await page.locator(".cm-activeLine", { hasText: "Proxy.length" }).waitFor();
  await problems.getByText(/Proxy is not available here/).waitFor();
  assert.equal(await problems.getByRole("option").count(), 2, "unused names are no errors");
  await appendText(page, "\nexport class Echo { onMessage() { return [1]; } }\n");
  await problems.getByText(/The return value of onMessage is ignored/).waitFor();
  await assertPartAccessible(page, "#code");

  await page.getByRole("button", { name: "Reset" }).click();
  await page.getByText("No type errors.").waitFor();
  await problems.waitFor({ state: "detached" });
}

/** Advances the page's clock. A new list ignores keys, so that nobody accepts it by accident. */
async function skipCompletionDelay(page: Page): Promise<void> {
  await page.evaluate(() => {
    const { now } = Date;
    Date.now = () => now() + 1_000;
  });
}

/** Names from the exercise's types are described and completed. */
async function checkCompletion(page: Page): Promise<void> {
  await editor(page).press("Control+Home");
  // Point at the first imported name.
  const first = page.locator(".cm-line", { hasText: /^\s*Context,$/ });
  await first.hover({ position: { x: 40, y: 10 } });
  await page.locator(".cm-tooltip", { hasText: "Everything that a node can use." }).waitFor();

  await appendText(page, "\nexport const use = (context: Context) => context.");
  await page.keyboard.type("setT");
  const list = page.getByRole("listbox");
  await list.getByRole("option", { name: /setTimer/ }).waitFor();
  await page.getByText(/Calls `onTimer/).waitFor();
  await assertPartAccessible(page, "#code");
  await skipCompletionDelay(page);
  await page.keyboard.press("Enter");
  await page.locator(".cm-activeLine", { hasText: "context.setTimer" }).waitFor();
}

/** F12 and Ctrl-click go to definitions, F2 renames, and Tab completes or indents. */
async function checkKeys(page: Page): Promise<void> {
  const typeAtEnd = async (text: string) => {
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+End");
    await page.keyboard.type(text);
  };
  await typeAtEnd("\nexport const use = (context: Context) => context.setT");
  await page.getByRole("listbox").getByRole("option", { name: /setTimer/ }).waitFor();
  await skipCompletionDelay(page);
  await page.keyboard.press("Tab");
  const line = page.locator(".cm-activeLine", { hasText: "context.setTimer" });
  await line.waitFor();
  await page.keyboard.press("Home");
  await page.keyboard.press("Tab");
  assert.match(await line.innerText(), /^ {2}export const use/);

  await page.keyboard.press("End");
  await page.keyboard.press("F12");
  const api = page.getByRole("textbox", { name: "Types of this exercise, read-only" });
  const waitForLine = (text: string) => api.locator(".cm-line", { hasText: text }).waitFor();
  await waitForLine("setTimer(name: string, delayMs: number)");
  await assertPartAccessible(page, "#code");
  await page.getByRole("button", { name: "program.ts" }).click();
  await page.locator(".cm-content").click();
  await page.keyboard.press("Control+Home");
  await page.locator(".cm-line", { hasText: /^\s*Entry,$/ })
    .click({ modifiers: ["Control"], position: { x: 40, y: 8 } });
  await waitForLine("export interface Entry {");
  await page.getByRole("button", { name: "program.ts" }).click();

  await typeAtEnd("\nconst height = 1;\nexport const box = { height };");
  for (let step = 0; step < 4; step++) await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("F2");
  await page.getByLabel("New name for height").fill("depth");
  await assertPartAccessible(page, "#code");
  await page.keyboard.press("Enter");
  await page.locator(".cm-line", { hasText: "const depth = 1;" }).waitFor();
  await page.locator(".cm-line", { hasText: "{ height: depth }" }).waitFor();
}

test("the editor indents Python, checks its types and completes its names", async (page) => {
  await page.getByRole("button", { name: "Python", exact: true }).click();
  await page.locator('.cm-content[data-language="python"]').waitFor();
  assert.equal(await page.getByRole("button", { name: "Format" }).count(), 0);

  await appendText(page, "\nimport api\ndef read(request: api.RequestVote):");
  // The editor can indent a line once it has parsed it.
  await page.locator(".cm-activeLine span", { hasText: "def" }).waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.insertText("return request.lastLogTerm");
  await page.getByRole("button", { name: "1 error" }).waitFor();
  await page.keyboard.insertText(", request.last_log_");
  await page.keyboard.type("t");
  // The list for `lastLogTerm` has the same name. It stays, without effect, until the new one comes.
  const option = page.locator(".cm-completionMatchedText", { hasText: /^last_log_t$/ });
  await option.waitFor();
  await page.locator(".cm-completionInfo", { hasText: "last_log_term: int" }).waitFor();
  await option.dispatchEvent("mousedown");
  assert.equal(
    (await page.locator("textarea[name=source]").inputValue()).split("\n").at(-1),
    "    return request.lastLogTerm, request.last_log_term",
  );
  await page.getByRole("button", { name: "1 error" }).click();
  await page.getByRole("option", { name: /^Line \d+: Cannot access .*"lastLogTerm"/ }).waitFor();
}, { checksTypes: true });

test("selected code has the text's color, and api.ts can be copied as a whole", async (page) => {
  await editor(page).click();
  await page.keyboard.press("Control+a");
  await editor(page).locator("span").first().waitFor();
  // The editor replaces tokens at any time, and a replaced one has no style: find it in the same task.
  const [selected, text] = await editor(page).evaluate((content) => [
    getComputedStyle(content.querySelector("span")!, "::selection").color,
    getComputedStyle(document.body).color,
  ]);
  assert.equal(selected, text);

  await page.getByRole("button", { name: "api.ts" }).click();
  await page.getByRole("textbox", { name: /^Types of this exercise/ }).locator(".cm-line").first()
    .click();
  await page.keyboard.press("Control+a");
  const copied = await page.evaluate(() => getSelection()!.toString());
  assert.match(copied, /^\/\*\* The name of a node/);
  assert.doesNotMatch(copied, /Submit/);
});

test("the editor finds, edits with several cursors, and formats", async (page) => {
  await appendText(page, "\nexport const apple=1\nexport const pear={a:apple}\n");
  await page.keyboard.press("Shift+Alt+F");
  await page.locator(".cm-line", { hasText: "export const pear = { a: apple };" }).waitFor();

  await page.keyboard.press("Control+f");
  await page.getByPlaceholder("Find").pressSequentially("apple");
  await page.keyboard.press("Enter");
  await assertPartAccessible(page, "#code");
  await page.keyboard.press("Escape");
  // Select the next occurrence too, so that typing replaces both.
  await page.keyboard.press("Control+d");
  await page.keyboard.type("quince");
  await page.locator(".cm-line", { hasText: "export const quince = 1;" }).waitFor();
  await page.locator(".cm-line", { hasText: "export const pear = { a: quince };" }).waitFor();

  // Typing replaces a selected line, and a bracket encloses selected text.
  await page.locator(".cm-line", { hasText: "export const quince = 1;" }).click();
  await page.keyboard.press("Home");
  await page.keyboard.press("Shift+End");
  await page.keyboard.type("const kiwi = 1;");
  await page.keyboard.press("Home");
  await page.keyboard.press("Control+Shift+ArrowRight");
  await page.keyboard.type("[");
  await page.locator(".cm-line", { hasText: "[const] kiwi = 1;" }).waitFor();

  await appendText(page, "\nconst = ;\n");
  await page.getByRole("button", { name: "Format" }).click();
  await page.getByText(/^Not formatted: line \d+, column \d+/).waitFor();
});

test("changes can be undone after a reload", async (page) => {
  await appendText(page, "\n// first thought");
  await page.locator(".cm-line", { hasText: "first thought" }).waitFor();
  await page.reload();
  await editor(page).click();
  await page.keyboard.press("Control+End");
  await page.locator(".cm-line", { hasText: "first thought" }).waitFor();

  await page.keyboard.press("Control+z");

  await page.locator(".cm-line", { hasText: "first thought" }).waitFor({ state: "detached" });
});

test("Ctrl-S and Ctrl-Enter run the program, and a reset can be undone", async (page) => {
  const result = page.getByRole("tabpanel", { name: "Result" });
  await editor(page).click();
  await page.keyboard.press("Control+s");
  await result.getByText(/public checks failed/).waitFor();
  await appendText(page, "\n// mine\nconst = ;\n");
  await page.keyboard.press("Control+Enter");
  await result.getByText("The program cannot run").waitFor();

  await page.getByRole("button", { name: "Reset" }).click();
  await page.getByRole("button", { name: "Undo the reset" }).waitFor();
  // The shortcut also works while a button of the form has the focus.
  await page.getByRole("button", { name: "Format" }).focus();
  await page.keyboard.press("Control+s");
  await result.getByText(/public checks failed/).waitFor();
  await page.getByRole("button", { name: "Undo the reset" }).click();
  await page.getByRole("button", { name: "Reset" }).waitFor();
  await editor(page).click();
  await page.keyboard.press("Control+End");
  await page.locator(".cm-line", { hasText: "// mine" }).waitFor();
});

Deno.test("the editor works if the type checker does not load", async () => {
  const { page, close } = await visit(site.browser, { checksTypes: true });
  try {
    const failure = Promise.withResolvers<void>();
    await page.route(/\/language\//, (route) => failure.promise.then(() => route.abort()));
    await page.goto(`${site.url}/exercises/${SLUG}`);
    const gutters = await page.locator(".cm-gutters").first().elementHandle();
    failure.resolve();
    const source = page.locator("textarea[name=source]");
    const [starter, added] = [await source.inputValue(), "\nexport const wrong: string = 1;\n"];
    await appendText(page, added);
    await page.getByText("A part of this page has not loaded yet.").waitFor();
    assert.equal(await source.inputValue(), starter + added);
    assert.ok(await gutters.evaluate((node) => node.isConnected), "the editor is not rebuilt");
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await page.getByRole("tabpanel", { name: "Result" }).locator("[aria-expanded=true]").first()
      .waitFor();
  } finally {
    await close();
  }
});

/** Waits for the requested scripts, except those of workers, and returns their compressed sizes. */
function scriptsOf(page: Page, requested: readonly string[]): Promise<Map<string, number>> {
  const isOfPage = (url: string) => /^(?!.*\/(?:run|language)\/).*\.js(?:\?|$)/.test(url);
  return waitUntil("the scripts have loaded", async () => {
    const entries = await page.evaluate(() =>
      performance.getEntriesByType("resource").map((each) => [each.name, each.encodedBodySize])
    );
    const sizes = new Map(entries.filter(([url]) => isOfPage(url)));
    return requested.filter(isOfPage).every((url) => sizes.has(url)) && sizes;
  });
}

function total(sizes: Iterable<number>): number {
  return [...sizes].reduce((sum, size) => sum + size, 0);
}

Deno.test("an exercise's page loads little script before its editor, and no formatter", async () => {
  const { page, close } = await visit(site.browser);
  try {
    const requested = collectScripts(page);
    await page.route(/code_editor/, (route) => route.abort());
    await Promise.all([
      page.waitForRequest(/code_editor/),
      page.goto(`${site.url}/exercises/${SLUG}`),
    ]);
    const before = total((await scriptsOf(page, requested)).values());
    await page.unroute(/code_editor/);
    // These parts begin to load as soon as the editor is there, and would count in some runs.
    await page.route(/after_editor/, (route) => route.abort());
    await page.goto(`${site.url}/exercises/${SLUG}`);
    await editor(page).waitFor();
    const scripts = await scriptsOf(page, requested);

    assert.ok(before > 0 && before < 48_000, `${before} bytes before the editor`);
    assert.ok(total(scripts.values()) < 250_000, `${total(scripts.values())} bytes with it`);
    const names = [...scripts.keys()];
    assert.deepEqual(
      names.filter((name) => /format_program|TraceViewer|create_comparison_view/.test(name)),
      [],
    );
  } finally {
    await close();
  }
});

Deno.test("on a phone, the rest of a wrapped line is indented more than its start", async () => {
  const viewport = { width: 390, height: 800 };
  const { page, errors, close } = await visit(site.browser, { viewport });
  try {
    await page.goto(`${site.url}/exercises/${SLUG}`);
    await page.getByRole("tab", { name: "Code" }).click();
    await pasteProgram(page, `        ${"long".repeat(12)} = ${"word + ".repeat(8)}1;`);

    const rowStarts = await page.locator(".cm-line", { hasText: "longlong" }).evaluate((line) => {
      const range = document.createRange();
      range.selectNodeContents(line);
      range.setStartAfter(line.firstChild!);
      const rows = Map.groupBy(range.getClientRects(), ({ top }) => Math.round(top));
      return [...rows.values()].map((boxes) => Math.min(...boxes.map(({ left }) => left)));
    });

    const [first, ...others] = rowStarts;
    assert.ok(others.length > 1 && others.every((left) => left > first), rowStarts.join());
    assert.deepEqual(errors, []);
  } finally {
    await close();
  }
});
