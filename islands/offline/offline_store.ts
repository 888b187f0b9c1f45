import { getLanguage, type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import type { OfflineFiles } from "@/lib/offline_files.ts";
import { locateWorker } from "../run/locate_worker.ts";
import { nameImageCache } from "./image_cache.ts";
import {
  isFilePath,
  listImports,
  listMentionedPaths,
  listRunFiles,
  listSlugs,
} from "./page_needs.ts";
import { COURSE_MARKER } from "./protocol.ts";

const CACHE_NAME_PREFIX = "truthlab-";
/** Downloads of the whole course are not urgent, and other visitors need the server, too. */
const CONCURRENT_FETCHES_MAX = 3;
const DOWNLOAD_MS_MAX = 60_000;

/**
 * The copies of one build. They are the same for everybody: pages are on the build's list and
 * fetched without cookies, and files are public and immutable.
 *
 * A page is stored after its files, in the same cache. So a page that is there works, wherever a
 * download has stopped. Methods that keep something reject at a failure, and continue when they are
 * called again.
 */
export class OfflineStore {
  readonly #offline: OfflineFiles;
  readonly #caches: CacheStorage;
  readonly #fetch: typeof fetch;
  readonly #cacheName: string;

  constructor(offline: OfflineFiles, scope: Pick<typeof globalThis, "caches" | "fetch">) {
    this.#offline = offline;
    this.#caches = scope.caches;
    this.#fetch = scope.fetch.bind(scope);
    this.#cacheName = CACHE_NAME_PREFIX + offline.build;
  }

  /** Returns this build's copy, or else that of another build. Storage that fails has none. */
  async find(url: string, options?: CacheQueryOptions): Promise<Response | undefined> {
    try {
      return await this.#findOwn(url) ?? await this.#caches.match(url, options);
    } catch {
      return undefined;
    }
  }

  async put(url: string, response: Response): Promise<void> {
    await (await this.#caches.open(this.#cacheName)).put(url, response);
  }

  /** Keeps a page with its scripts, styles and fonts, and what Run needs. Ignores private pages. */
  async keepPage(path: string): Promise<void> {
    if (!this.#offline.pages.includes(path)) return;
    const kept = await this.#findOwn(path);
    const page = kept ?? await this.#downloadPage(path);
    const html = await page.clone().text();
    const urls = await this.#keepWithImports(this.#selectUrls(listMentionedPaths(html)));
    const hasWarmUp = urls.some((url) => url.includes("/create_function_editor-"));
    const slugs = listSlugs(path, html);
    // The lesson must not wait for Run, which is much larger.
    if (kept === undefined) await this.put(path, page);
    for (const language of await this.#listUsedLanguages()) {
      const paths = listRunFiles(slugs, language);
      if (hasWarmUp) paths.push(locateWorker("calls", language));
      await this.#keepWithImports(this.#selectUrls(paths));
    }
  }

  /** Keeps those of a page's files that the browser's HTTP cache has, without a request. */
  async keepLoadedFile(url: string): Promise<void> {
    if (await this.#findOwn(url) !== undefined) return;
    const response = await this.#fetch(url, { cache: "only-if-cached", mode: "same-origin" });
    if (isImmutable(response)) await this.put(url, response);
  }

  async keepCourse(): Promise<void> {
    const { files, pages, languageFiles } = this.#offline;
    const ofLanguages = (await this.#listUsedLanguages()).flatMap((name) =>
      languageFiles[name] ?? []
    );
    await this.#keepMissing([...files, ...ofLanguages], (url) => this.#keepFile(url));
    await this.#keepMissing(pages, async (path) => this.put(path, await this.#downloadPage(path)));
    await this.put(COURSE_MARKER, new Response());
  }

  /** Deletes the cache of another build once this build has all of its pages. */
  async removeReplacedBuilds(): Promise<void> {
    const missingPages = await this.#listMissing(this.#offline.pages);
    for (const cacheName of await this.#caches.keys()) {
      if (!cacheName.startsWith(CACHE_NAME_PREFIX) || cacheName === this.#cacheName) continue;
      const copies = missingPages.map((path) => this.#caches.match(path, { cacheName }));
      const isNeeded = (await Promise.all(copies)).some((copy) => copy !== undefined);
      if (!isNeeded) await this.#caches.delete(cacheName);
    }
  }

  #findOwn(url: string): Promise<Response | undefined> {
    return this.#caches.match(url, { cacheName: this.#cacheName });
  }

  /** A language with an image counts once the reader has downloaded that. */
  async #listUsedLanguages(): Promise<LanguageName[]> {
    const cacheNames = await this.#caches.keys();
    return LANGUAGES.map(({ name }) => name).filter((name) =>
      getLanguage(name).imagePackages === undefined || cacheNames.includes(nameImageCache(name))
    );
  }

  /** Returns the URLs of those paths that the build lists. Some have the build's id in addition. */
  #selectUrls(paths: readonly string[]): string[] {
    const { files, languageFiles } = this.#offline;
    return [...files, ...Object.values(languageFiles).flat()]
      .filter((url) => paths.includes(url) || paths.includes(url.split("?")[0]));
  }

  /** Keeps files and all that they refer to. Returns the URLs of both. */
  async #keepWithImports(urls: readonly string[]): Promise<string[]> {
    const seen = new Set<string>();
    const keep = async (url: string): Promise<void> => {
      if (seen.has(url)) return;
      seen.add(url);
      const text = await (await this.#keepFile(url)).text();
      const paths = [...listMentionedPaths(text), ...listImports(url, text)];
      await Promise.all(this.#selectUrls(paths).map(keep));
    };
    await Promise.all(urls.map(keep));
    return [...seen];
  }

  async #keepMissing(urls: readonly string[], keep: (url: string) => Promise<unknown>) {
    const queue = await this.#listMissing(urls);
    const keepFromQueue = async () => {
      for (let url = queue.shift(); url !== undefined; url = queue.shift()) await keep(url);
    };
    await Promise.all(Array.from({ length: CONCURRENT_FETCHES_MAX }, keepFromQueue));
  }

  async #listMissing(urls: readonly string[]): Promise<string[]> {
    const requests = await (await this.#caches.open(this.#cacheName)).keys();
    const kept = new Set(requests.map(({ url }) => url.slice(new URL(url).origin.length)));
    return urls.filter((url) => !kept.has(url));
  }

  async #keepFile(url: string): Promise<Response> {
    const response = await this.#findOwn(url);
    if (response !== undefined) return response;
    const downloaded = await this.#downloadFile(url);
    await this.put(url, downloaded.clone());
    return downloaded;
  }

  async #downloadFile(url: string): Promise<Response> {
    const signal = AbortSignal.timeout(DOWNLOAD_MS_MAX);
    const isData = !isFilePath(url.split("?")[0]);
    // A file is requested as the page does it, so that the browser's HTTP cache can answer.
    const response = isData
      ? await this.#fetch(url, { credentials: "omit", signal })
      : await this.#caches.match(url) ?? await this.#fetch(url, { signal });
    if (isData ? response.ok : isImmutable(response)) return response;
    throw new Error(`${url} answered ${response.status}`);
  }

  async #downloadPage(path: string): Promise<Response> {
    const { build } = this.#offline;
    const signal = AbortSignal.timeout(DOWNLOAD_MS_MAX);
    // The browser's HTTP cache may contain the page of a signed-in learner.
    const response = await this.#fetch(path, { credentials: "omit", cache: "no-store", signal });
    const html = await response.text();
    if (!response.ok || response.redirected || !html.includes(build)) {
      throw new Error(`${path} answered ${response.status}, or is of another build than ${build}`);
    }
    const headers = new Headers(response.headers);
    for (const name of ["content-encoding", "content-length"]) headers.delete(name);
    // `data-kept` tells the page's scripts that it is a copy.
    return new Response(html.replace("<html ", "<html data-kept "), { headers });
  }
}

export function isImmutable(response: Response): boolean {
  return response.status === 200 && !response.redirected &&
    (response.headers.get("cache-control") ?? "").includes("immutable");
}
