/** Keeps the browser's progress and the account's the same. Pages only ever read the browser's. */
import { isRealAccount } from "@/lib/page_owner.ts";
import type { SyncedProgress } from "@/lib/synced_progress.ts";
import { STORED_EVENT } from "../owner/get_learner_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import {
  getStorageOf,
  type LearnerStorage,
  listSignedOutAccounts,
  readLastOwner,
} from "../owner/storage_keys.ts";
import { SYNCED_EVENT } from "../owner/watch_storage.ts";
import { ApiError } from "../request/api_error.ts";
import { sendRequest } from "../request/send_request.ts";
import {
  adoptGuestProgress,
  findUnsent,
  mergeIntoBrowser,
  recordOfflineChanges,
  removeConfirmed,
} from "./browser_progress.ts";
import { oneAtATime } from "./one_at_a_time.ts";

/** Minimum time between two synchronizations. */
const PAUSE_MS = 1_000;

/**
 * Synchronizes now, after each change, and when the learner returns to the page. Whatever is unsent
 * when the page closes goes with a later page.
 *
 * @param onRefusal learns why the account has refused the progress, and when it no longer does.
 */
export function syncProgress(onRefusal: (message: string | undefined) => void): void {
  const exchangeOrReport = (news?: SyncedProgress) =>
    exchange(news).catch((error) => {
      if (!(error instanceof ApiError)) throw error;
      onRefusal(error.message);
    });
  // Each round asks the account for its progress, and then sends what it lacks.
  const runRound = oneAtATime(async () => {
    let news = await exchangeOrReport();
    if (news && !isEmpty(news)) news = await exchangeOrReport(news);
    if (news) onRefusal(undefined);
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  });
  const start = (): void => {
    listSignedOutAccounts().map(getStorageOf).forEach(removeConfirmed);
    runRound();
  };
  // A hidden page may be closed next, and has no time to ask the account first.
  const sendBeforeClosing = (): void => {
    if (!hasAccount() || isEmpty(findUnsent(getStorage()))) return;
    if (recordOfflineChanges(getStorage())) exchangeOrReport(findUnsent(getStorage()));
  };
  addEventListener(
    STORED_EVENT,
    () => hasAccount() && !isEmpty(findUnsent(getStorage())) && runRound(),
  );
  for (const name of ["online", "focus", "pageshow"]) addEventListener(name, runRound);
  document.addEventListener(
    "visibilitychange",
    () => document.hidden ? sendBeforeClosing() : runRound(),
  );
  getPageOwner().watch(start);
  start();
}

/** Sends entries, if any, and merges the answer. Returns the entries that are still to be sent. */
async function exchange(news?: SyncedProgress): Promise<SyncedProgress | undefined> {
  if (!hasAccount()) return undefined;
  const account = await sendRequest<SyncedProgress>("/api/progress?marks", {
    method: news === undefined ? "GET" : "POST",
    body: news,
    isBackground: true,
    onRetry: () => hasAccount() && recordOfflineChanges(getStorage()),
  });
  // An answer that comes after the sign-out must not bring the learner's data back.
  if (!hasAccount()) return undefined;
  mergeIntoBrowser(getStorage(), account);
  adoptGuestProgress(getStorage());
  dispatchEvent(new Event(SYNCED_EVENT));
  return findUnsent(getStorage());
}

/** Also false in a browser without storage, which has no progress. */
function hasAccount(): boolean {
  const { learnerId, isCurrent } = getPageOwner();
  return isRealAccount(learnerId) && isCurrent && learnerId === readLastOwner();
}

function getStorage(): LearnerStorage {
  return getStorageOf(getPageOwner().learnerId);
}

function isEmpty(progress: SyncedProgress): boolean {
  return Object.keys(progress).length === 0;
}
