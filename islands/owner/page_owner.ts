import {
  compareOwners,
  isAccount,
  NOBODY,
  OWNER_HEADER,
  type Ownership,
} from "@/lib/page_owner.ts";
import { announceOwner, LAST_OWNER_KEY, prepareStorage, readLastOwner } from "./prepare_storage.ts";

/**
 * The learner that a page belongs to. Tracks whether the browser is still signed in as that
 * learner.
 */
export class PageOwner {
  readonly #watchers = new Set<(ownership: Ownership) => void>();
  readonly #storage: () => Storage;
  /** Responses to requests from before a sign-in or sign-out. */
  readonly #outdatedResponses = new WeakSet<Response>();
  #learnerId: string;
  #ownership: Ownership = "own";
  /** Number of times that the page's learner or its ownership has changed. */
  #updateCount = 0;
  #firstWrite: Promise<unknown> | undefined;

  constructor(ownerId: string, storage: () => Storage) {
    this.#learnerId = ownerId;
    this.#storage = storage;
  }

  get learnerId(): string {
    return this.#learnerId;
  }

  get ownership(): Ownership {
    return this.#ownership;
  }

  /**
   * False once the page's learner has signed out, and their data may be gone from the storage.
   * Unlike `ownership`, it does not wait for the event from the tab that signed out.
   */
  get isCurrent(): boolean {
    if (this.#ownership !== "own") return false;
    return !isAccount(this.#learnerId) || this.#learnerId === readLastStoredOwner(this.#storage);
  }

  /**
   * Sends a request that names the page's learner. The server rejects it if another learner is
   * signed in.
   */
  readonly fetch = async (input: RequestInfo | URL, init: RequestInit = {}): Promise<Response> => {
    if ((init.method ?? "GET") === "GET") return await this.#send(input, init);
    // The first request that stores something creates an anonymous learner. Send no other one
    // before its response, since that would create a second learner, who could not see the work of
    // the first.
    while (this.#learnerId === NOBODY && this.#firstWrite !== undefined) await this.#firstWrite;
    const response = this.#send(input, init);
    if (this.#learnerId === NOBODY) {
      this.#firstWrite = response.catch(() => {}).then(() => this.#firstWrite = undefined);
    }
    return await response;
  };

  /**
   * Like `fetch`, but rejects if somebody has signed in or out before the response arrives. Use it if
   * the response goes into the browser's storage.
   */
  readonly fetchUnlessOutdated: typeof fetch = async (input, init) => {
    const response = await this.fetch(input, init);
    if (this.#outdatedResponses.has(response)) throw new Error("The learner has changed");
    return response;
  };

  async #send(input: RequestInfo | URL, init: RequestInit): Promise<Response> {
    const updateCount = this.#updateCount;
    const headers = new Headers(init.headers);
    headers.set(OWNER_HEADER, this.#learnerId);
    const response = await fetch(input, { ...init, headers });
    const signedInLearner = response.headers.get(OWNER_HEADER);
    if (updateCount !== this.#updateCount) this.#outdatedResponses.add(response);
    else if (signedInLearner !== null) this.#handleSignedInLearner(signedInLearner);
    return response;
  }

  /** Asks the server who is signed in. Without a response, nothing changes. */
  async refresh(): Promise<Ownership> {
    await this.fetch("/api/owner").catch(() => {});
    return this.#ownership;
  }

  /**
   * Updates the ownership after a sign-in or sign-out.
   *
   * @param signedInLearner Id of the learner who is signed in to the browser now, or `NOBODY`.
   */
  updateOwnership(signedInLearner: string): void {
    const ownership = compareOwners(this.#learnerId, signedInLearner);
    // A page opened by an anonymous visitor belongs to the first account that signs in.
    const isTakenOver = ownership === "own" && signedInLearner !== NOBODY;
    const learnerId = isTakenOver ? signedInLearner : this.#learnerId;
    if (ownership === this.#ownership && learnerId === this.#learnerId) return;
    this.#updateCount++;
    this.#learnerId = learnerId;
    this.#ownership = ownership;
    for (const watcher of this.#watchers) watcher(ownership);
  }

  /**
   * Calls `watcher` whenever the page's learner or its ownership changes, because somebody signs in
   * or out in this browser.
   *
   * @returns a function that ends the subscription.
   */
  watch(watcher: (ownership: Ownership) => void): () => void {
    this.#watchers.add(watcher);
    return () => void this.#watchers.delete(watcher);
  }

  /** Resolves when the browser is signed in as the page's learner again. */
  waitForOwner(): Promise<void> {
    if (this.#ownership === "own") return Promise.resolve();
    const { promise, resolve } = Promise.withResolvers<void>();
    const unsubscribe = this.watch((ownership) => {
      if (ownership !== "own") return;
      unsubscribe();
      resolve();
    });
    return promise;
  }

  #handleSignedInLearner(signedInLearner: string): void {
    const lastOwner = readLastStoredOwner(this.#storage);
    // This page may be the first to learn of a sign-in, or of a session that has ended.
    const isNews = signedInLearner !== lastOwner &&
      (signedInLearner !== NOBODY || isAccount(lastOwner));
    if (isNews) prepareStorageIfChanged(this.#storage, signedInLearner);
    this.updateOwnership(signedInLearner);
  }
}

let currentPageOwner: PageOwner | undefined;

/** Returns the owner of the current page. */
export function getPageOwner(): PageOwner {
  return currentPageOwner ??= createPageOwner();
}

/**
 * Creates the page's owner. First prepares the browser's storage for this learner, before anything
 * reads it.
 */
function createPageOwner(): PageOwner {
  const { owner: renderedOwner, kept } = document.documentElement.dataset;
  const lastStoredOwner = readLastStoredOwner();
  // Pages that were cached for offline use do not name a learner: they are the same for everybody.
  const isOwnerKnown = renderedOwner !== undefined && kept === undefined;
  const owner = new PageOwner(isOwnerKnown ? renderedOwner : lastStoredOwner, () => localStorage);
  if (isOwnerKnown && !isFromHistory()) prepareStorageIfChanged(() => localStorage, renderedOwner);
  else owner.updateOwnership(lastStoredOwner);
  addEventListener("storage", ({ key, newValue }) => {
    if (key === LAST_OWNER_KEY && newValue !== null) owner.updateOwnership(newValue);
  });
  reloadPagesOfOthers(owner);
  return owner;
}

/**
 * Returns whether the browser kept the page in its history, which may be from before a sign-out.
 * Going back may also load a page again: then the server has just said who is signed in.
 */
function isFromHistory(): boolean {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  return navigation?.type === "back_forward" && navigation.transferSize === 0;
}

/**
 * Reloads pages of another learner, so that the next person at a computer cannot see them with the
 * Back button.
 */
function reloadPagesOfOthers(owner: PageOwner): void {
  if (isFromHistory() && owner.ownership !== "own") location.reload();
  addEventListener("pageshow", ({ persisted }) => {
    if (persisted && owner.learnerId !== readLastStoredOwner()) location.reload();
  });
}

function prepareStorageIfChanged(storage: () => Storage, signedInLearner: string): void {
  try {
    prepareStorage(storage(), signedInLearner);
    announceOwner(storage(), signedInLearner);
  } catch {
    // A browser that denies access to its storage has stored nothing.
  }
}

function readLastStoredOwner(storage: () => Storage = () => localStorage): string {
  try {
    return readLastOwner(storage());
  } catch {
    return NOBODY;
  }
}
