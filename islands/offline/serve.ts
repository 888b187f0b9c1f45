import type { OfflineFiles } from "@/lib/offline_files.ts";
import { nameImageCache } from "./image_cache.ts";

interface LifecycleEvent {
  waitUntil(end: Promise<unknown>): void;
}

interface FetchEvent {
  readonly request: Request;
  /** Response to a request that the browser sent while the worker was still starting. */
  readonly preloadResponse?: Promise<Response | undefined>;
  respondWith(answer: Promise<Response>): void;
}

/** The part of the service worker's global scope that is used, so that tests can replace it. */
export interface OfflineScope {
  oninstall: ((event: LifecycleEvent) => void) | null;
  onactivate: ((event: LifecycleEvent) => void) | null;
  onfetch: ((event: FetchEvent) => void) | null;
  /** Receives the name of a language that the reader uses. */
  onmessage: ((event: LifecycleEvent & { readonly data: unknown }) => void) | null;
  readonly location: { readonly origin: string };
  readonly caches: CacheStorage;
  readonly fetch: typeof fetch;
  readonly clients: { claim(): Promise<void> };
  readonly registration: { readonly navigationPreload?: { enable(): Promise<void> } };
}

const CACHE_NAME_PREFIX = "truthlab-";
/** Page to show if the requested one is not cached. */
const OFFLINE_PAGE = "/offline";
/**
 * Maximum number of concurrent downloads. They are not urgent, and other visitors need the server,
 * too.
 */
const CONCURRENT_FETCHES_MAX = 3;

/**
 * The service worker. Caches the files and pages of a build, and serves them when there is no
 * network.
 *
 * The cache contains the same for everybody: pages are fetched without cookies, as an anonymous
 * visitor sees them. Of everything else that a reader loads, only immutable files are cached. So
 * the next person at the browser finds no private data.
 *
 * With a network, pages always come from the server, so updates are not urgent. The worker of a new
 * build caches its files next to the old ones, and takes over when no page of the old build is
 * open.
 */
export function serveOffline(
  offline: OfflineFiles,
  scope = globalThis as unknown as OfflineScope,
): void {
  const cacheName = CACHE_NAME_PREFIX + offline.build;
  scope.oninstall = (event) => event.waitUntil(cacheAll(offline, cacheName, scope));
  scope.onactivate = (event) => event.waitUntil(takeOverPages(cacheName, scope));
  scope.onmessage = (event) => {
    const urls = Object.entries(offline.languageFiles).find(([name]) => name === event.data)?.[1];
    // After a failure, the next page asks again.
    event.waitUntil(cacheLanguageFiles(urls ?? [], cacheName, scope).catch(() => {}));
  };
  const languageFiles = new Set(Object.values(offline.languageFiles).flat());
  scope.onfetch = (event) => {
    const { method, mode, url } = event.request;
    const { origin, pathname, search } = new URL(url);
    if (method !== "GET" || origin !== scope.location.origin) return;
    if (mode === "navigate") event.respondWith(respondWithPage(event, pathname, scope));
    else if (isFilePath(pathname)) {
      event.respondWith(respondWithFile(event.request, cacheName, scope));
    } else if (languageFiles.has(pathname + search)) {
      event.respondWith(respondWithData(event.request, scope));
    }
  };
}

/**
 * Returns whether a path is a file that may be cached: it has an extension, and is not below
 * `/api/`.
 */
function isFilePath(pathname: string): boolean {
  return /\.[a-z0-9]+$/.test(pathname) && !pathname.startsWith("/api/");
}

/**
 * Caches all files and pages. Fails if one is missing. Otherwise, nobody would notice the missing
 * file until the network is gone.
 */
async function cacheAll(
  { build, files, pages, languageFiles }: OfflineFiles,
  cacheName: string,
  scope: OfflineScope,
) {
  const cache = await scope.caches.open(cacheName);
  await runDownloads([
    ...pages.map((url) => () => cachePage(url, build, { cache, scope })),
    ...files.map((url) => () => cacheFile(url, { cache, scope })),
  ]);
  for (const [language, urls] of Object.entries(languageFiles)) {
    const isInUse = (await scope.caches.keys()).includes(nameImageCache(language));
    if (isInUse) await cacheLanguageFiles(urls, cacheName, scope);
  }
}

async function cacheLanguageFiles(urls: readonly string[], cacheName: string, scope: OfflineScope) {
  const cache = await scope.caches.open(cacheName);
  await runDownloads(urls.map((url) => () => cacheFile(url, { cache, scope })));
}

async function runDownloads(downloads: (() => Promise<void>)[]): Promise<void> {
  const downloadFromQueue = async () => {
    for (let next = downloads.shift(); next !== undefined; next = downloads.shift()) await next();
  };
  await Promise.all(Array.from({ length: CONCURRENT_FETCHES_MAX }, downloadFromQueue));
}

interface CacheTarget {
  readonly cache: Cache;
  readonly scope: OfflineScope;
}

async function cacheFile(url: string, { cache, scope }: CacheTarget): Promise<void> {
  if (await cache.match(url) !== undefined) return;
  const response = await scope.fetch(url, { credentials: "omit" });
  const isFile = isFilePath(url.split("?")[0]);
  if (isFile ? !isImmutable(response) : !response.ok) {
    throw new Error(`${url} answered ${response.status}`);
  }
  await cache.put(url, response);
}

async function cachePage(url: string, build: string, { cache, scope }: CacheTarget): Promise<void> {
  // Fetch the page without cookies, and not from the browser's cache, which may contain the page of
  // a signed-in learner.
  const response = await scope.fetch(url, { credentials: "omit", cache: "no-store" });
  const html = await response.text();
  if (!response.ok || !html.includes(build)) {
    throw new Error(`${url} answered ${response.status}, or is of another build than ${build}`);
  }
  const headers = new Headers(response.headers);
  for (const name of ["content-encoding", "content-length"]) headers.delete(name);
  // `data-kept` tells `watchConnectivity` that the page comes from the cache.
  await cache.put(url, new Response(html.replace("<html ", "<html data-kept "), { headers }));
}

async function takeOverPages(cacheName: string, { caches, registration, clients }: OfflineScope) {
  for (const other of await caches.keys()) {
    if (other.startsWith(CACHE_NAME_PREFIX) && other !== cacheName) await caches.delete(other);
  }
  await registration.navigationPreload?.enable();
  await clients.claim();
}

async function respondWithPage(
  { request, preloadResponse }: FetchEvent,
  pathname: string,
  { caches, fetch }: OfflineScope,
): Promise<Response> {
  const findCopy = async () => await caches.match(pathname) ?? await caches.match(OFFLINE_PAGE);
  try {
    const preloaded = await preloadResponse;
    // Without a network, Firefox resolves the promise with an error instead of rejecting it.
    const response = preloaded === undefined || preloaded.type === "error"
      ? await fetch(request)
      : preloaded;
    return isGatewayError(response) ? await findCopy() ?? response : response;
  } catch (error) {
    const page = await findCopy();
    if (page === undefined) throw error;
    return page;
  }
}

/**
 * Returns whether a proxy answered because the site is down. The site's own errors explain more than
 * a cached page would, and so may a maintenance page with status 503.
 */
function isGatewayError({ status }: Response): boolean {
  return status === 502 || status === 504;
}

/** Asks the server for data that may change, and returns the cached copy if there is no answer. */
async function respondWithData(
  request: Request,
  { caches, fetch }: OfflineScope,
): Promise<Response> {
  const response = await fetch(request).catch(() => Response.error());
  if (response.type !== "error" && !isGatewayError(response)) return response;
  return await caches.match(request.url) ?? response;
}

async function respondWithFile(
  request: Request,
  name: string,
  scope: OfflineScope,
): Promise<Response> {
  const { caches, fetch } = scope;
  const cached = await caches.match(request.url);
  if (cached !== undefined) return cached;
  try {
    const response = await fetch(request);
    // This also caches files that are too large to download for every reader, once they have been
    // used.
    if (isImmutable(response)) {
      await cacheIfPossible(request.url, response.clone(), { caches, name });
    }
    return response;
  } catch (error) {
    // If the cache has the file of another build, return that: only the hash in its URL differs.
    const cachedWithOtherQuery = await caches.match(request.url, { ignoreSearch: true });
    if (cachedWithOtherQuery === undefined) throw error;
    return cachedWithOtherQuery;
  }
}

/** Caches a file if the browser has enough storage. Errors do not affect the page. */
async function cacheIfPossible(
  url: string,
  response: Response,
  { caches, name }: { readonly caches: CacheStorage; readonly name: string },
): Promise<void> {
  try {
    await (await caches.open(name)).put(url, response);
  } catch {
    // Ignore the error. The next visit fetches the file again.
  }
}

function isImmutable(response: Response): boolean {
  return response.status === 200 && !response.redirected &&
    (response.headers.get("cache-control") ?? "").includes("immutable");
}
