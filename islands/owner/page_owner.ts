import {
  compareOwners,
  isAccount,
  NOBODY,
  OWNER_HEADER,
  type Ownership,
} from "@/lib/page_owner.ts";
import { countGuestDrafts, hasClaimedSince } from "./guest_work.ts";
import { finishSignOut, migrateStorage, prepareStorage } from "./prepare_storage.ts";
import { LAST_OWNER_KEY, readLastOwner } from "./storage_keys.ts";

/**
 * The learner that a page belongs to. Tracks whether the browser is still signed in as that
 * learner.
 */
export class PageOwner {
  readonly #watchers = new Set<(ownership: Ownership) => void>();
  #learnerId: string;
  #ownership: Ownership = "own";
  /** Number of times that the page's learner or its ownership has changed. */
  #updateCount = 0;
  /** Time at which this page first saved or submitted anything. */
  #workedAtMs: number | undefined;
  /** Ends requests that may create a guest. After a sign-up, their cookie would leave its texts behind. */
  #guestCreation = new AbortController();

  constructor(ownerId: string) {
    this.#learnerId = ownerId;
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
    const lastOwner = readLastOwner();
    // A browser without storage knows no last owner, and has nothing to keep apart.
    return compareOwners(this.#learnerId, lastOwner) === "own" || !canReadStorage();
  }

  /** Must be called before the page saves or submits anything. */
  noteWork(): void {
    this.#workedAtMs ??= Date.now();
  }

  /**
   * Sends one request that names the page's learner. The server rejects it if another learner is
   * signed in. Only `sendRequest` calls this.
   */
  async fetch(path: string, init: RequestInit & { signal: AbortSignal }): Promise<Response> {
    const [updateCount, lastOwner] = [this.#updateCount, readLastOwner()];
    const headers = new Headers(init.headers);
    headers.set(OWNER_HEADER, this.#learnerId);
    const mayCreateGuest = !isAccount(this.#learnerId) && init.method !== undefined;
    const signal = mayCreateGuest
      ? AbortSignal.any([init.signal, this.#guestCreation.signal])
      : init.signal;
    const response = await fetch(path, { ...init, headers, signal });
    const signedInLearner = response.headers.get(OWNER_HEADER);
    // A response from before a sign-in or sign-out is out of date.
    const isOutdated = updateCount !== this.#updateCount || lastOwner !== readLastOwner();
    if (signedInLearner === null || isOutdated) return response;
    // This page may be the first to learn of a sign-in, or of a session that has ended.
    if (signedInLearner !== lastOwner) prepareStorage(signedInLearner);
    this.updateOwnership(signedInLearner);
    return response;
  }

  /**
   * Updates the ownership after a sign-in or sign-out.
   *
   * @param signedInLearner Id of the learner who is signed in to the browser now, or `NOBODY`.
   */
  updateOwnership(signedInLearner: string): void {
    // A guest's page passes to an account if there is no work to keep apart, or it was claimed.
    const isTakenOver = !isAccount(this.#learnerId) && countGuestDrafts() === 0 &&
      (this.#workedAtMs === undefined || hasClaimedSince(signedInLearner, this.#workedAtMs));
    const ownership = isTakenOver ? "own" : compareOwners(this.#learnerId, signedInLearner);
    const learnerId = ownership === "own" ? signedInLearner : this.#learnerId;
    if (ownership === this.#ownership && learnerId === this.#learnerId) return;
    this.#updateCount++;
    if (isAccount(signedInLearner)) {
      this.#guestCreation.abort();
      this.#guestCreation = new AbortController();
    }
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
  migrateStorage();
  // Pages that were cached for offline use do not name a learner: they are the same for everybody.
  const isOwnerKnown = renderedOwner !== undefined && kept === undefined;
  if (!isOwnerKnown) finishSignOut();
  const lastStoredOwner = readLastOwner();
  const owner = new PageOwner(isOwnerKnown ? renderedOwner : lastStoredOwner);
  if (isOwnerKnown && !isFromHistory()) prepareStorage(renderedOwner);
  else owner.updateOwnership(lastStoredOwner);
  addEventListener("storage", ({ key, newValue }) => {
    if (key === LAST_OWNER_KEY && newValue !== null) owner.updateOwnership(newValue);
  });
  addEventListener("focus", () => finishSignOut() && owner.updateOwnership(NOBODY));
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
    if (persisted && owner.learnerId !== readLastOwner()) location.reload();
  });
}

function canReadStorage(): boolean {
  try {
    return localStorage.length >= 0;
  } catch {
    return false;
  }
}
