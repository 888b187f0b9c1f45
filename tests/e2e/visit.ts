import assert from "node:assert/strict";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { COPY_TIME_KEY } from "@/islands/offline/cache_course.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";
import { holdFrameClock } from "./frame_clock.ts";

/** A page in a new browser context, with all errors that occur. */
export interface Visit {
  readonly page: Page;
  /** Errors in the console, exceptions, and unexpected responses. */
  readonly errors: readonly string[];
  close(): Promise<void>;
}

/** Widths of a laptop's and a phone's screen, in pixels. Pages are tested at both. */
export const SCREEN_WIDTHS = [1280, 390] as const;
const VIEWPORT = { width: SCREEN_WIDTHS[0], height: 800 };

export interface VisitOptions extends BrowserContextOptions {
  /** True if the browser should cache the course for offline use at once, which takes a few seconds. */
  readonly keepsCourse?: boolean;
  /** True if the editor should check types, which takes TypeScript seconds of CPU time. */
  readonly checksTypes?: boolean;
  /** True if animated figures stand still until the test calls `playFor()`. */
  readonly holdsFrameClock?: boolean;
}

/** Open pages that earlier tests no longer need, by their browser settings. */
const idlePages = new Map<string, Page[]>();
/** Origins for which a page may have stored something. */
const visitedOrigins = new Set<string>();

/**
 * Opens a page for a new visitor, without cookies or drafts. If possible, it reuses the page of an
 * earlier test and deletes what that test has stored. A new page takes four times the CPU time,
 * since Chromium starts a process for it and parses every script again.
 */
export async function visit(browser: Browser, options: VisitOptions = {}): Promise<Visit> {
  const settings = JSON.stringify(options);
  const page = idlePages.get(settings)?.pop() ?? await openPage(browser, options);
  const close = async () => {
    if (!options.keepsCourse && await leave(page, options)) {
      idlePages.set(settings, [...idlePages.get(settings) ?? [], page]);
    } else await page.context().close();
  };
  return { page, errors: collectErrors(page), close };
}

async function openPage(
  browser: Browser,
  { keepsCourse = false, checksTypes = false, holdsFrameClock = false, ...options }: VisitOptions,
): Promise<Page> {
  const context = await browser.newContext({ viewport: VIEWPORT, ...options });
  if (keepsCourse) await context.addInitScript(startCopyAtOnce, COPY_TIME_KEY);
  else await context.addInitScript(removeServiceWorker);
  if (!checksTypes) await context.addInitScript(silenceTypeChecker);
  if (holdsFrameClock) await context.addInitScript(holdFrameClock);
  context.setDefaultTimeout(PATIENCE_MS);
  context.on("page", (page) =>
    page.on("framenavigated", (frame) => {
      if (frame.url().startsWith("http")) visitedOrigins.add(new URL(frame.url()).origin);
    }));
  return await context.newPage();
}

/** Returns an array that grows with each error of the page. */
function collectErrors(page: Page): readonly string[] {
  const errors: string[] = [];
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) {
      errors.push(`${page.url()}: ${message.text()}`);
    }
  });
  page.on("pageerror", (error) => errors.push(`${page.url()}: ${error.stack}`));
  page.on("requestfailed", (request) => {
    const text = request.failure()?.errorText ?? "";
    // Leaving a page cancels its requests.
    if (!text.includes("ERR_ABORTED")) errors.push(`${request.url()}: ${text}`);
  });
  return errors;
}

/**
 * Deletes everything that a test has stored or changed in a page. The page stays on the site, since
 * Chromium would end its process if it opened another site. Returns false if the page cannot be
 * reused.
 */
async function leave(page: Page, options: BrowserContextOptions): Promise<boolean> {
  const context = page.context();
  const isOnSite = !page.isClosed() && page.url().startsWith("http://127.0.0.1:");
  if (!isOnSite || context.pages().length > 1) return false;
  for (const event of ["console", "pageerror", "request", "requestfailed", "response"]) {
    page.removeAllListeners(event);
  }
  await page.unrouteAll({ behavior: "ignoreErrors" });
  // This page has no scripts that could store anything.
  const response = await page.goto(new URL("/healthz", page.url()).href).catch(() => null);
  // The test may have stopped its site.
  if (response === null) return false;
  const nowMs = await page.evaluate(() => {
    sessionStorage.clear();
    return Date.now();
  });
  // A test that has set the clock cannot set it back.
  if (Math.abs(nowMs - Date.now()) > PATIENCE_MS) return false;
  await clearStorage(page);
  await context.clearPermissions();
  await page.setViewportSize(options.viewport ?? VIEWPORT);
  const { colorScheme = "light", reducedMotion = "no-preference" } = options;
  await page.emulateMedia({ media: null, colorScheme, reducedMotion });
  return true;
}

/** Deletes cookies and local storage. The driver's own way would open a new page for that. */
async function clearStorage(page: Page): Promise<void> {
  await page.context().clearCookies();
  const session = await page.context().newCDPSession(page);
  for (const origin of visitedOrigins) {
    await session.send("Storage.clearDataForOrigin", { origin, storageTypes: "local_storage" });
  }
  await session.detach();
}

function startCopyAtOnce(key: string): void {
  // Blank pages and sandboxed frames have no storage.
  if (origin.startsWith("http")) localStorage.setItem(key, "1");
}

/**
 * Removes service workers from the page, so that the browser does not cache the course. Some
 * browsers have none, so pages must work without them.
 */
function removeServiceWorker(): void {
  Reflect.deleteProperty(Navigator.prototype, "serviceWorker");
}

/** Replaces the type checker's worker with one that never answers, as if it were still loading. */
function silenceTypeChecker(): void {
  const silentWorker = { postMessage() {}, terminate() {} };
  globalThis.Worker = new Proxy(Worker, {
    construct: (RealWorker, [url, options]) =>
      String(url).includes("/language/") ? silentWorker : new RealWorker(url, options),
  });
}

/**
 * Asserts that axe finds no violations, and that nothing overflows, on a wide and a narrow screen:
 * one in light mode, the other in dark mode. Which is which depends on the page, since most pages
 * share their frame.
 *
 * @param part Selector of the only element that axe checks. Default: the whole page.
 */
export async function assertAccessible(page: Page, part?: string): Promise<void> {
  for (const width of SCREEN_WIDTHS) {
    await page.setViewportSize({ width, height: VIEWPORT.height });
    await assertAccessibleAtCurrentSize(page, part);
  }
  await page.setViewportSize(VIEWPORT);
  await page.emulateMedia({ colorScheme: "light" });
}

/**
 * Checks one part of a page at the window's current size, in about a third of the time that
 * `assertAccessible()` takes. Use it for a new state of a page that another test checks as a whole.
 */
export async function assertPartAccessible(page: Page, part: string): Promise<void> {
  assert.ok(await page.locator(part).first().isVisible(), `axe would skip the hidden ${part}`);
  await assertAccessibleAtCurrentSize(page, part);
  await page.emulateMedia({ colorScheme: "light" });
}

async function assertAccessibleAtCurrentSize(page: Page, part?: string): Promise<void> {
  const { pathname } = new URL(page.url());
  const { width } = page.viewportSize()!;
  const isWide = width >= VIEWPORT.width;
  const colorScheme = isWide === (pathname.length % 2 === 0) ? "light" : "dark";
  await page.emulateMedia({ colorScheme });
  await assertFitsScreen(page);
  await settleColors(page);
  assert.deepEqual(await findViolations(page, part), [], `${pathname} at ${width}, ${colorScheme}`);
}

/** Asserts that nothing overflows, is squeezed or is cut off at the window's current size. */
export async function assertFitsScreen(page: Page): Promise<void> {
  const where = `${new URL(page.url()).pathname} at ${page.viewportSize()!.width}`;
  assert.equal(await measureOverflow(page), 0, `${where} is wider than the screen`);
  assert.deepEqual(await listSqueezedText(page), [], `${where} has text in too narrow a column`);
  assert.equal(await hasCutNavigation(page), false, `${where} cuts a link in the header`);
}

/**
 * Returns all violations that axe finds, as `rule: element`. Faster than axe's package for this
 * driver, which injects axe again each time and also returns all passed rules.
 */
export async function findViolations(page: Page, part?: string): Promise<string[]> {
  if (!await page.evaluate(() => "axe" in globalThis)) {
    await page.evaluate(await Deno.readTextFile("node_modules/axe-core/axe.min.js"));
  }
  return await page.evaluate(async (part) => {
    const { axe } = globalThis as unknown as { readonly axe: typeof import("axe-core") };
    const { violations } = await axe.run(part ?? document, {
      resultTypes: ["violations"],
      selectors: false,
      // Do not load the style sheets again, for a rule about a locked orientation of the screen.
      preload: false,
    });
    return violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`);
  }, part);
}

/**
 * Ends all color transitions, since axe would measure colors in between. A transition inside a
 * closed `details` never ends by itself, since it is not rendered.
 */
async function settleColors(page: Page): Promise<void> {
  await page.evaluate(() => {
    const running = () =>
      document.getAnimations().filter((animation) => animation instanceof CSSTransition);
    // A child that inherits a color starts its transition after its parent's has ended.
    for (let animations = running(); animations.length > 0; animations = running()) {
      for (const animation of animations) animation.finish();
    }
  });
}

/**
 * Returns paragraphs with about one word per line, which a grid produces from text in the wrong
 * column.
 */
function listSqueezedText(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll("main p")]
      .filter((paragraph) => paragraph.clientWidth > 0 && paragraph.clientWidth < 60)
      .filter((paragraph) => paragraph.clientHeight > 2 * paragraph.clientWidth)
      .map((paragraph) => paragraph.textContent!)
  );
}

/** Returns whether the site's navigation has to scroll, so that a link is cut off. */
function hasCutNavigation(page: Page): Promise<boolean> {
  return page.evaluate(async () => {
    await document.fonts.ready;
    const navigation = document.querySelector("header nav[aria-label=Main]");
    return navigation !== null && navigation.scrollWidth > navigation.clientWidth;
  });
}

/** Returns the number of pixels by which the page overflows horizontally. */
function measureOverflow(page: Page): Promise<number> {
  return page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    return Math.max(0, scrollWidth - clientWidth);
  });
}
