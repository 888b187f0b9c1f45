import type { OfflineFiles } from "@/lib/offline_files.ts";
import { OfflineStore } from "./offline_store.ts";
import { isFilePath } from "./page_needs.ts";
import { type KeepRequest, OFFLINE_PAGE, WAIT_FOR_SERVER } from "./protocol.ts";
import { type FetchEvent, Responder } from "./responder.ts";

interface LifecycleEvent {
  waitUntil(end: Promise<unknown>): void;
}

interface MessageEvent extends LifecycleEvent {
  /** Pages of another build may send other things. */
  readonly data: KeepRequest | string;
}

/** The part of the service worker's global scope that is used, so that tests can replace it. */
export interface OfflineScope {
  onactivate: ((event: LifecycleEvent) => void) | null;
  onfetch: ((event: FetchEvent) => void) | null;
  onmessage: ((event: MessageEvent) => void) | null;
  readonly location: { readonly origin: string };
  readonly caches: CacheStorage;
  readonly fetch: typeof fetch;
  readonly clients: { claim(): Promise<void> };
  readonly registration: Pick<ServiceWorkerRegistration, "installing" | "waiting"> & {
    readonly navigationPreload?: { enable(): Promise<void> };
  };
}

/**
 * The service worker. Keeps the pages and files of a build, and serves them when the server fails
 * or is slow.
 *
 * With a network, pages come from the server, so updates are not urgent. The worker of a new build
 * keeps its copies next to the old ones, and takes over when no page of the old worker is open.
 */
export function serveOffline(
  offline: OfflineFiles,
  scope = globalThis as unknown as OfflineScope,
): void {
  const store = new OfflineStore(offline, scope);
  const responder = new Responder(store, (request) => scope.fetch(request));
  const keep = createKeeper(store, scope);
  const languageFiles = new Set(Object.values(offline.languageFiles).flat());
  scope.onactivate = (event) => event.waitUntil(takeOverPages(scope));
  scope.onmessage = (event) => {
    if (event.data === WAIT_FOR_SERVER) responder.requestWait();
    else if (typeof event.data === "object") event.waitUntil(keep(event.data));
  };
  scope.onfetch = (event) => {
    const { method, mode, url } = event.request;
    const { origin, pathname, search } = new URL(url);
    if (mode === "navigate") return responder.handleNavigation(event);
    if (method !== "GET" || origin !== scope.location.origin) return;
    if (isFilePath(pathname)) event.respondWith(responder.respondWithFile(event.request));
    else if (languageFiles.has(pathname + search)) {
      event.respondWith(responder.respondWithData(event.request));
    }
  };
}

async function takeOverPages({ registration, clients }: OfflineScope): Promise<void> {
  await registration.navigationPreload?.enable();
  await clients.claim();
}

/**
 * Returns a function that handles the requests of pages. Pages are kept one after another, so that
 * they share their files, but never wait for the whole course. After a failure, the next page asks
 * again.
 */
function createKeeper(store: OfflineStore, { location, registration }: OfflineScope) {
  let lastPage = Promise.resolve();
  let lastCourse = Promise.resolve();
  const keepVisited = async ({ path, loadedUrls }: KeepRequest) => {
    await store.keepPage(path).catch(ignore);
    await store.keepPage(OFFLINE_PAGE).catch(ignore);
    for (const url of loadedUrls) {
      const { origin, pathname } = new URL(url);
      if (origin !== location.origin || !isFilePath(pathname)) continue;
      await store.keepLoadedFile(url).catch(ignore);
    }
  };
  return async (request: KeepRequest): Promise<void> => {
    lastPage = lastPage.then(() => keepVisited(request)).catch(ignore);
    await lastPage;
    if (request.isCourseDue) {
      lastCourse = lastCourse.then(() => store.keepCourse()).catch(ignore);
      await lastCourse;
    }
    // While there is a second worker, its pages or its new copies need the other cache.
    if (registration.installing === null && registration.waiting === null) {
      await store.removeReplacedBuilds().catch(ignore);
    }
  };
}

function ignore(): void {}
