/** The browser and the site that all browser tests share: see tools/test/run_tests.ts. */
import assert from "node:assert/strict";
import type { Browser } from "playwright-core";
import { startSite, type TestSite } from "@/tests/server/start_site.ts";
import { openBrowser } from "./open_browser.ts";

export interface SharedSite {
  readonly url: string;
  readonly dataDir: string;
  readonly browser: Browser;
}

/** Flags that save CPU time: fewer processes and frames, and less compiling of short-lived scripts. */
const FRUGAL_FLAGS = [
  "--in-process-gpu",
  "--enable-features=NetworkServiceInProcess2",
  "--disable-features=RenderDocument,PaintHolding,SpareRendererForSitePerProcess",
  "--disable-smooth-scrolling",
  "--js-flags=--no-turbofan",
];

let sharedBrowser: Promise<Browser> | undefined;
let sharedSite: Promise<TestSite> | undefined;

/** Returns the shared browser. Call it outside tests, since it closes after the last one. */
export function openSharedBrowser(): Promise<Browser> {
  return sharedBrowser ??= startBrowser();
}

/** Returns the shared site and browser, for tests that only use their own learners. */
export async function openSharedSite(): Promise<SharedSite> {
  sharedSite ??= startSharedSite();
  const [browser, { url, dataDir }] = await Promise.all([openSharedBrowser(), sharedSite]);
  return { url, dataDir, browser };
}

async function startBrowser(): Promise<Browser> {
  const { browser, close } = await openBrowser(FRUGAL_FLAGS);
  Deno.test.afterAll(close);
  return browser;
}

async function startSharedSite(): Promise<TestSite> {
  const site = await startSite();
  Deno.test.afterAll(async () => assert.equal(await site.stop(), 0));
  return site;
}
