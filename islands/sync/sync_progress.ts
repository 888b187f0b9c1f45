/** Keeps the browser's progress and the account's the same. Pages only ever read the browser's. */
import { isAccount } from "@/lib/page_owner.ts";
import { findNews, isSyncedProgress, type SyncedProgress } from "@/lib/synced_progress.ts";
import { getStorageOf, type LearnerStorage, STORED_EVENT } from "../owner/get_learner_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { listAccountsToClear } from "../owner/prepare_storage.ts";
import { SYNCED_EVENT, watchStorage } from "../owner/watch_storage.ts";
import { ANSWER_MS_MAX, RETRY_DELAY_MS } from "../workspace/draft_sync.ts";
import { sendUnsentDrafts } from "../workspace/send_unsent_drafts.ts";
import {
  findUnsent,
  mergeIntoBrowser,
  recordLateEdits,
  recordOfflineChanges,
  removeConfirmed,
} from "./browser_progress.ts";
import { offerSignedOutWork, removeAdoptedWork } from "./signed_out_work.ts";
import { readCopy } from "./stored_copies.ts";

/** Minimum time between two synchronizations. */
const PAUSE_MS = 1_000;
/** A closing page cannot ask the account first. It only sends if its last answer is this recent. */
const CLOSING_ANSWER_AGE_MS_MAX = 10_000;
/** Browsers finish 64 KB of requests after a page has closed, and a draft may need most of that. */
const KEEPALIVE_BYTES_MAX = 4_000;

/**
 * Synchronizes now, after each change, and when the learner returns to the page. It repeats what
 * has failed. Whatever is unsent when the page closes goes with a later page.
 *
 * @param onTooLarge learns whether the account has refused the progress for its size.
 */
export function syncProgress(onTooLarge: (isTooLarge: boolean) => void): void {
  const sync = new ProgressSync(onTooLarge);
  const wake = () => sync.wake();
  const clearAccounts = () =>
    listAccountsToClear(localStorage).map(getStorageOf).forEach(removeConfirmed);
  clearAccounts();
  getPageOwner().watch(() => {
    clearAccounts();
    wake();
  });
  let shownCopy = readCopy(getStorage());
  watchStorage(() => shownCopy = readCopy(getStorage()));
  addEventListener(STORED_EVENT, () => {
    const { learnerId, isCurrent } = getPageOwner();
    if (!isAccount(learnerId)) return;
    if (!isCurrent) recordLateEdits(getStorage(), shownCopy);
    if (!isEmpty(findUnsent(getStorage()))) wake();
  });
  for (const name of ["online", "focus", "pageshow"]) addEventListener(name, wake);
  addEventListener("pagehide", () => sync.sendBeforeClosing());
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) sync.sendBeforeClosing();
    else wake();
  });
  sync.run();
}

/** One page's requests. Each round asks the account for its progress, and then sends what it lacks. */
class ProgressSync {
  readonly #onTooLarge: (isTooLarge: boolean) => void;
  #wakeUp = Promise.withResolvers<void>();
  #answeredAtMs = -Infinity;
  #hasSentDrafts = false;

  constructor(onTooLarge: (isTooLarge: boolean) => void) {
    this.#onTooLarge = onTooLarge;
  }

  /** Runs one round after another, for as long as the page is open. */
  async run(): Promise<never> {
    while (true) {
      this.#wakeUp = Promise.withResolvers();
      const hasFailed = !await this.#runRound();
      const retryTimer = hasFailed ? setTimeout(() => this.wake(), RETRY_DELAY_MS) : undefined;
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      await this.#wakeUp.promise;
      clearTimeout(retryTimer);
    }
  }

  /** Asks for another round. */
  wake(): void {
    this.#wakeUp.resolve();
  }

  sendBeforeClosing(): void {
    const isRecent = Date.now() - this.#answeredAtMs < CLOSING_ANSWER_AGE_MS_MAX;
    if (!isRecent || !getPageOwner().isCurrent) return;
    recordOfflineChanges(getStorage());
    const unsent = findUnsent(getStorage());
    if (isEmpty(unsent)) return;
    // A closing page gets two events, and one request is enough.
    this.#answeredAtMs = -Infinity;
    this.#exchange(unsent);
  }

  /** Returns false if the round has to be repeated. */
  async #runRound(): Promise<boolean> {
    const { learnerId, ownership } = getPageOwner();
    if (!isAccount(learnerId) || ownership !== "own") {
      this.#hasSentDrafts = false;
      return true;
    }
    const news = await this.#exchange();
    if (news === undefined) {
      recordOfflineChanges(getStorage());
      return false;
    }
    if (isEmpty(news)) this.#onTooLarge(false);
    else if (await this.#exchange(news) === undefined) return false;
    return this.#hasSentDrafts ||= await sendUnsentDrafts();
  }

  /**
   * Sends entries, if any, and merges the answer. Returns the entries that are still to be sent, or
   * undefined if the request failed.
   */
  async #exchange(news?: SyncedProgress): Promise<SyncedProgress | undefined> {
    const response = await send(news);
    const isTooLarge = response?.status === 413;
    if (news !== undefined && response !== undefined) this.#onTooLarge(isTooLarge);
    // Only a change can help.
    if (isTooLarge) return {};
    const account: unknown = await response?.json().catch(() => undefined);
    const { isCurrent, learnerId } = getPageOwner();
    // An answer that comes after the sign-out must not bring the learner's data back.
    if (!response?.ok || !isSyncedProgress(account) || !isCurrent) return undefined;
    this.#answeredAtMs = Date.now();
    const merged = mergeIntoBrowser(getStorage(), account);
    removeAdoptedWork(learnerId, account);
    dispatchEvent(new Event(SYNCED_EVENT));
    return { ...findNews(merged, account), ...offerSignedOutWork(learnerId, merged) };
  }
}

/** Returns undefined without an answer. The server refuses if somebody else has signed in. */
function send(news: SyncedProgress | undefined): Promise<Response | undefined> {
  const body = news && JSON.stringify(news);
  return getPageOwner().fetchUnlessOutdated("/api/progress", {
    method: body === undefined ? "GET" : "POST",
    headers: { "Content-Type": "application/json", Accept: "application/json" },
    body,
    keepalive: body !== undefined && new Blob([body]).size < KEEPALIVE_BYTES_MAX,
    signal: AbortSignal.timeout(ANSWER_MS_MAX),
  }).catch(() => undefined);
}

function getStorage(): LearnerStorage {
  return getStorageOf(getPageOwner().learnerId);
}

function isEmpty(progress: SyncedProgress): boolean {
  return Object.keys(progress).length === 0;
}
