/**
 * Starts a site, and opens every section of the chapter in Chromium, each time with an empty cache.
 * Prints the median largest contentful paint of the slowest ones, in milliseconds, as JSON by slug.
 */
import type { Browser } from "playwright-core";
import { listFolder } from "@/files/hash_files.ts";
import { openBrowser } from "@/tests/e2e/open_browser.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { median } from "./benchmark.ts";

/** Number of sections that are loaded again, since their first load was the slowest. */
const SLOWEST_COUNT = 5;
/** Number of times each of them is loaded. The median counts. */
const PAGE_LOADS = 3;

async function measureLargestPaintMs(browser: Browser, url: string): Promise<number> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  try {
    const page = await context.newPage();
    await page.goto(url, { waitUntil: "networkidle" });
    return await page.evaluate(() =>
      new Promise<number>((resolve) => {
        const observer = new PerformanceObserver((list) =>
          resolve(list.getEntries().at(-1)!.startTime)
        );
        observer.observe({ type: "largest-contentful-paint", buffered: true });
      })
    );
  } finally {
    await context.close();
  }
}

const site = await startSite();
const chromium = await openBrowser();
const load = (slug: string) =>
  measureLargestPaintMs(chromium.browser, `${site.url}/chapter/${slug}`);
const sections: { slug: string; firstMs: number }[] = [];
for (const { name } of listFolder("content")) {
  if (!name.endsWith(".mdx")) continue;
  const slug = name.replace(/\.mdx$/, "").replaceAll("_", "-");
  sections.push({ slug, firstMs: await load(slug) });
}
sections.sort((one, other) => other.firstMs - one.firstMs);
const paintMsByPage: Record<string, number> = {};
for (const { slug, firstMs } of sections.slice(0, SLOWEST_COUNT)) {
  const times = [firstMs];
  while (times.length < PAGE_LOADS) times.push(await load(slug));
  paintMsByPage[slug] = Math.round(median(times));
}
await chromium.close();
await site.stop();
console.log(JSON.stringify(paintMsByPage));
