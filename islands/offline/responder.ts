import { isImmutable, type OfflineStore } from "./offline_store.ts";
import { OFFLINE_PAGE } from "./protocol.ts";

export interface FetchEvent {
  readonly request: Request;
  /** Identifies the page that a navigation opens. It stays the same after a redirect. */
  readonly resultingClientId?: string;
  /** Response to a request that the browser sent while the worker was still starting. */
  readonly preloadResponse?: Promise<Response | undefined>;
  respondWith(answer: Promise<Response>): void;
}

/** Time that the server gets if there is a copy. It leaves a second for the copy to open. */
const SERVER_WAIT_MS_MAX = 2_000;

/** Chooses between the server's answer and a copy. */
export class Responder {
  readonly #store: OfflineStore;
  readonly #fetch: typeof fetch;
  #isWaitRequested = false;
  #lastPageId = "";
  /** True if the server has failed the latest page. Its data then need not wait a second time. */
  #isServerAway = false;

  constructor(store: OfflineStore, fetchFromServer: typeof fetch) {
    this.#store = store;
    this.#fetch = fetchFromServer;
  }

  /** Lets the next page wait for the server. It may be called just after that page's request. */
  requestWait(): void {
    this.#isWaitRequested = true;
  }

  /** Answers the request for a page, but leaves a form's POST to the browser. */
  handleNavigation(event: FetchEvent): void {
    const { request, resultingClientId: pageId = "" } = event;
    const isRedirected = pageId !== "" && pageId === this.#lastPageId;
    this.#lastPageId = pageId;
    if (request.method === "GET") event.respondWith(this.#respondWithPage(event, isRedirected));
  }

  /** Asks the server for data that may change, and returns the copy if there is no answer. */
  async respondWithData(request: Request): Promise<Response> {
    const copy = await this.#store.find(request.url);
    if (copy === undefined) return await this.#fetch(request);
    if (this.#isServerAway) return copy;
    return await awaitInTime(this.#fetch(request), () => false) ?? copy;
  }

  async respondWithFile(request: Request): Promise<Response> {
    const copy = await this.#store.find(request.url);
    if (copy !== undefined) return copy;
    try {
      const response = await this.#fetch(request);
      // This also keeps files that are too large to download for every reader, once they have been
      // used. The page gets the file even if the storage is full.
      if (isImmutable(response)) {
        await this.#store.put(request.url, response.clone()).catch(() => {});
      }
      return response;
    } catch (error) {
      // If the cache has the file of another build, return that: only the hash in its URL differs.
      const ofOtherBuild = await this.#store.find(request.url, { ignoreSearch: true });
      if (ofOtherBuild === undefined) throw error;
      return ofOtherBuild;
    }
  }

  async #respondWithPage(event: FetchEvent, isRedirected: boolean): Promise<Response> {
    const answer = this.#requestPage(event);
    const response = await awaitInTime(answer, () => {
      // A redirect shows that the server is there. It may follow a sign-out, which a copy would hide.
      const shouldWait = isRedirected || this.#isWaitRequested;
      this.#isWaitRequested = false;
      return shouldWait;
    });
    this.#isWaitRequested = false;
    this.#isServerAway = response === undefined;
    if (response !== undefined) return response;
    // Without a copy, only a failure leads to the offline page: an export may take long.
    return await this.#store.find(new URL(event.request.url).pathname) ??
      await dropFailure(answer) ?? await this.#store.find(OFFLINE_PAGE) ?? await answer;
  }

  async #requestPage({ request, preloadResponse }: FetchEvent): Promise<Response> {
    const preloaded = await preloadResponse;
    // Without a network, Firefox resolves the promise with an error instead of rejecting it.
    if (preloaded === undefined || preloaded.type === "error") return await this.#fetch(request);
    return preloaded;
  }
}

/**
 * Returns the server's answer, or undefined if it fails or is late.
 *
 * @param shouldWait is asked when the time is up, and can lift the limit.
 */
async function awaitInTime(
  answer: Promise<Response>,
  shouldWait: () => boolean,
): Promise<Response | undefined> {
  const deadline = Promise.withResolvers<undefined>();
  const timer = setTimeout(() => shouldWait() || deadline.resolve(undefined), SERVER_WAIT_MS_MAX);
  const response = await Promise.race([dropFailure(answer), deadline.promise]);
  clearTimeout(timer);
  return response;
}

/**
 * Returns undefined if the network fails, or a proxy reports that the site is down. The site's own
 * errors explain more than a copy would, and so may a maintenance page with status 503.
 */
async function dropFailure(answer: Promise<Response>): Promise<Response | undefined> {
  const response = await answer.catch(() => undefined);
  return response?.status === 502 || response?.status === 504 ? undefined : response;
}
