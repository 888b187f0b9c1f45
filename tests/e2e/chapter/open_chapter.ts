import type { BrowserContextOptions, Page } from "playwright-core";
import assert from "node:assert/strict";
import { listFolder } from "@/files/hash_files.ts";
import { openSharedSite } from "../shared_site.ts";
import { visit } from "../visit.ts";

/** Opens the shared site and browser, for tests that visit pages of the course. */
export async function openChapter() {
  const { url, browser } = await openSharedSite();
  return {
    url,
    /** Opens a page for a new visitor. Fails if the page causes any error, even in the console. */
    async on(
      path: string,
      body: (page: Page) => Promise<void>,
      options: BrowserContextOptions = {},
    ): Promise<void> {
      const { page, errors, close } = await visit(browser, {
        reducedMotion: "reduce",
        ...options,
      });
      try {
        await page.goto(url + path);
        await body(page);
        // Without JavaScript, the driver rejects scripts that the page preloads.
        assert.deepEqual(options.javaScriptEnabled === false ? [] : errors, []);
      } finally {
        await close();
      }
    },
  };
}

/** Returns the slugs of all sections. */
export function listSectionSlugs(): string[] {
  return listFolder("content").map(({ name }) => name)
    .filter((name) => name.endsWith(".mdx"))
    .map((name) => name.replace(/\.mdx$/, "").replaceAll("_", "-"))
    .sort();
}
