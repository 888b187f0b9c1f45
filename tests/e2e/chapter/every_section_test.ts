import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { assertFitsScreen, assertPartAccessible } from "../visit.ts";
import { collectScripts, isFigureScript } from "./collect_scripts.ts";
import { listSectionSlugs, openChapter } from "./open_chapter.ts";

/** Maximum size of a section's scripts before a figure comes into view. */
const SCRIPT_BYTES_MAX = 37_000;
/** A window too low to contain or approach a figure. */
const LOW_WINDOW = { width: 1280, height: 100 };
/** The text, tasks and sources of a section. plain_pages_test.ts checks the frame around them. */
const OWN_PARTS = ".section-body, article > footer";

const chapter = await openChapter();

/** Compressed sizes of scripts by URL, measured once, since sections share most scripts. */
const sizes = new Map<string, Promise<number>>();

async function compressedSize(text: string): Promise<number> {
  const packed = new Blob([text]).stream().pipeThrough(new CompressionStream("gzip"));
  return (await new Response(packed).arrayBuffer()).byteLength;
}

/** Returns the compressed size of the page's scripts, inline ones included. */
async function measureScripts(page: Page, urls: readonly string[]): Promise<number> {
  for (const url of urls.filter((url) => !sizes.has(url))) {
    sizes.set(url, fetch(url).then((script) => script.text()).then(compressedSize));
  }
  const inline = await page.locator("script:not([src])").allTextContents();
  const scriptSizes = await Promise.all([
    ...inline.map(compressedSize),
    ...urls.map((url) => sizes.get(url)!),
  ]);
  return scriptSizes.reduce((sum, size) => sum + size, 0);
}

async function checkSection(page: Page, path: string): Promise<void> {
  await page.setViewportSize(LOW_WINDOW);
  page.removeAllListeners("request");
  const scripts = collectScripts(page);
  await page.goto(chapter.url + path);
  // Wait for two frames, in which the page would load the scripts of figures near the window.
  await page.evaluate(() =>
    new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
  );
  assert.ok(scripts.length > 0 && !scripts.some(isFigureScript));
  const bytes = await measureScripts(page, scripts);
  assert.ok(bytes < SCRIPT_BYTES_MAX, `${bytes} bytes of script, gzipped`);
  await assertFitsScreen(page);
  // On a phone, axe has more to check: tables and code scroll there.
  await page.setViewportSize({ ...LOW_WINDOW, width: 390 });
  await assertPartAccessible(page, OWN_PARTS);
}

Deno.test("every section loads little script at first, and passes axe", (t) =>
  chapter.on("/healthz", async (page) => {
    for (const slug of listSectionSlugs()) {
      await t.step(slug, () => checkSection(page, `/chapter/${slug}`));
    }
  }));

Deno.test("a larger font size in the browser makes the text larger", () =>
  chapter.on("/chapter/vector-clocks", async (page) => {
    const size = () =>
      page.locator(".section-body > p").first().evaluate((node) =>
        parseFloat(getComputedStyle(node).fontSize)
      );
    const before = await size();
    // Simulate the browser's setting for a larger font, which only changes 1rem.
    await page.evaluate(() => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync("html { font-size: 150% }");
      document.adoptedStyleSheets = [sheet];
    });
    assert.equal(await size(), before * 1.5);
  }));
