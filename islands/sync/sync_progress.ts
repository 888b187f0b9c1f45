/** Keeps the browser's progress and the account's the same. Pages only ever read the browser's. */
import {
  adoptValues,
  findNews,
  isSyncedProgress,
  listValues,
  mergeProgress,
  recordValues,
  type SyncedProgress,
} from "./synced_progress.ts";
import { getLearnerStorage, STORED_EVENT } from "../owner/get_learner_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { readValues, writeValues } from "./progress_values.ts";
import { SYNCED_EVENT } from "./use_sync_count.ts";

/** Key of the browser's copy. Its values tell what has changed since the last synchronization. */
const COPY_KEY = "truthlab:synced";
const SEND_DELAY_MS = 1_000;
/** Browsers finish 64 KB of requests after a page has closed, and a draft may need most of that. */
const KEEPALIVE_BYTES_MAX = 4_000;

/**
 * Synchronizes now, after each change, and when the learner returns to the page. Whatever a failed
 * request leaves unsent goes with the next one, also from a later page.
 *
 * @param onTooLarge learns whether the account has refused the progress for its size.
 */
export function syncProgress(onTooLarge: (isTooLarge: boolean) => void): void {
  let account: SyncedProgress | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Without news, only fetches the account's progress. */
  const exchange = async (news?: SyncedProgress): Promise<void> => {
    const response = await send(news);
    if (news !== undefined) onTooLarge(response?.status === 413);
    const answer: unknown = await response?.json().catch(() => undefined);
    if (!response?.ok || !isSyncedProgress(answer)) return;
    account = answer;
    await sendNews();
  };
  const sendNews = async (): Promise<void> => {
    if (account === undefined) return await exchange();
    // After a sign-out, the learner's data may have been deleted from the browser.
    if (getPageOwner().ownership !== "own") return;
    const news = findNews(mergeIntoBrowser(account), account);
    clearTimeout(timer); // This request covers everything stored so far.
    if (Object.keys(news).length > 0) await exchange(news);
  };
  addEventListener(STORED_EVENT, () => {
    clearTimeout(timer);
    // A hidden page may be about to close.
    timer = setTimeout(sendNews, document.hidden ? 0 : SEND_DELAY_MS);
  });
  addEventListener("pagehide", sendNews);
  addEventListener("online", () => exchange());
  document.addEventListener("visibilitychange", () => document.hidden ? sendNews() : exchange());
  exchange();
}

/** Returns undefined without a network. The server refuses if somebody else has signed in. */
function send(news: SyncedProgress | undefined): Promise<Response | undefined> {
  const body = news && JSON.stringify(news);
  return getPageOwner().fetch("/api/progress", {
    method: body === undefined ? "GET" : "POST",
    headers: { "Content-Type": "application/json", Accept: "application/json" },
    body,
    keepalive: body !== undefined && new Blob([body]).size < KEEPALIVE_BYTES_MAX,
  }).catch(() => undefined);
}

/** Adds the account's progress to the browser's, and returns the result. */
function mergeIntoBrowser(account: SyncedProgress): SyncedProgress {
  const values = readValues();
  const copy = readCopy();
  const own = copy === undefined ? adoptValues(account, values) : recordValues(copy, values);
  const merged = mergeProgress(own, account);
  const wanted = listValues(merged);
  const changedKeys = Object.keys(merged).filter((key) => wanted[key] !== values[key]);
  writeValues(wanted, changedKeys);
  // A value that a full storage has refused stays out of the copy, or it would look deleted later.
  const stored = readValues();
  const storedEntries = Object.entries(merged).filter(([key]) => stored[key] === wanted[key]);
  writeCopy({ ...own, ...Object.fromEntries(storedEntries) });
  const detail = changedKeys.filter((key) => stored[key] !== values[key]);
  dispatchEvent(new CustomEvent(SYNCED_EVENT, { detail }));
  return merged;
}

function readCopy(): SyncedProgress | undefined {
  try {
    return JSON.parse(getLearnerStorage().getItem(COPY_KEY) ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
}

function writeCopy(copy: SyncedProgress): void {
  try {
    const json = JSON.stringify(copy);
    if (json !== getLearnerStorage().getItem(COPY_KEY)) getLearnerStorage().setItem(COPY_KEY, json);
  } catch {
    // The next synchronization finds the same changes again, which does no harm.
  }
}
