import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { assertAccessible } from "../visit.ts";
import { collectScripts, isFigureScript } from "./collect_scripts.ts";
import { listSectionSlugs, openChapter } from "./open_chapter.ts";

/** Maximum size of a section's scripts before a figure comes into view. */
const SCRIPT_BYTES_MAX = 30_000;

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
  const scripts = collectScripts(page);
  await page.goto(chapter.url + path);
  // Wait for two frames, in which the page would load the scripts of figures near the window.
  await page.evaluate(() =>
    new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
  );
  assert.ok(scripts.length > 0 && !scripts.some(isFigureScript));
  const bytes = await measureScripts(page, scripts);
  assert.ok(bytes < SCRIPT_BYTES_MAX, `${bytes} bytes of script, gzipped`);
  await assertAccessible(page);
}

/** A window too low to contain or approach a figure. */
const LOW_WINDOW = { viewport: { width: 1280, height: 100 } };

for (const slug of listSectionSlugs()) {
  Deno.test(`${slug} loads little script at first, and passes axe`, () =>
    chapter.on("/healthz", (page) => checkSection(page, `/chapter/${slug}`), LOW_WINDOW));
}

Deno.test("without JavaScript, every section has its text and its sources", async () => {
  for (const slug of listSectionSlugs()) {
    const html = await (await fetch(`${chapter.url}/chapter/${slug}`)).text();
    const body = html.slice(html.indexOf("section-body"), html.indexOf("</main>"));
    const words = body.replace(/<script.*?<\/script>|<[^>]*>/gs, " ").split(/\s+/).length;
    assert.ok(words > 150, `${slug} has ${words} words`);
    for (const [, id] of body.matchAll(/<a [^>]*href="#([^"=]+)/g)) {
      assert.ok(html.includes(`id="${id}"`), `${slug} links to #${id}`);
    }
  }
});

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
