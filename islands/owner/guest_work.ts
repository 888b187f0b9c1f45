/** What somebody has stored in this browser while signed out. Texts move only if they are claimed. */
import { fingerprintDraft, joinDrafts, NO_DRAFT } from "@/lib/draft.ts";
import { isRealAccount, NOBODY } from "@/lib/page_owner.ts";
import {
  getDraftKey,
  getHistoryKey,
  listStoredDrafts,
  readStoredDraft,
  writeStoredDraft,
} from "../drafts/stored_drafts.ts";
import { getStorageOf, LATEST_WORK_KEY, moveValue, readJson } from "./storage_keys.ts";

/** Storage key for the fingerprints of the guest's drafts that an account has declined. */
const DECLINED_KEY = "truthlab:declined-guest";

/** Storage key for the time at which an account last took over the guest's work. */
const CLAIMED_KEY = "truthlab:claimed-guest";

const guest = getStorageOf(NOBODY);

export function countGuestDrafts(): number {
  return listStoredDrafts(guest).length;
}

/** Moves the guest's drafts to an account. Where it has its own, both versions stay. */
export function adoptGuestDrafts(owner: string): void {
  const account = getStorageOf(owner);
  for (const name of listStoredDrafts(guest)) {
    const own = readStoredDraft(account, name);
    const joined = joinDrafts(own ?? NO_DRAFT, readStoredDraft(guest, name) ?? NO_DRAFT);
    if (own !== undefined) guest.removeItem(getHistoryKey(name));
    moveValue(guest, getDraftKey(name), () => writeStoredDraft(account, name, joined));
  }
  guest.removeItem(LATEST_WORK_KEY);
  account.setItem(CLAIMED_KEY, String(Date.now()));
}

export function hasClaimedSince(owner: string, timeMs: number): boolean {
  return Number(readJson(getStorageOf(owner), CLAIMED_KEY)) >= timeMs;
}

/**
 * Moves the guest's other values to an account that lacks them, unless drafts may show that the guest
 * is somebody else. `islands/sync/` merges the progress that both have.
 */
export function adoptGuestValues(owner: string): void {
  if (!isRealAccount(owner) || countGuestDrafts() > 0) return;
  const account = getStorageOf(owner);
  for (const key of guest.listKeys().filter((key) => account.getItem(key) === null)) {
    moveValue(guest, key, (value) => account.setItem(key, value));
  }
}

/** Returns whether the guest has drafts about which an account has not been asked. */
export function hasUnclaimedDrafts(owner: string): boolean {
  return isRealAccount(owner) && countGuestDrafts() > 0 &&
    readJson(getStorageOf(owner), DECLINED_KEY) !== identifyGuestDrafts();
}

export function declineGuestWork(owner: string): void {
  try {
    getStorageOf(owner).setItem(DECLINED_KEY, JSON.stringify(identifyGuestDrafts()));
  } catch {
    // The storage is full, so the next page asks again.
  }
}

function identifyGuestDrafts(): string {
  const drafts = listStoredDrafts(guest).map((name) => readStoredDraft(guest, name) ?? NO_DRAFT);
  return drafts.map(fingerprintDraft).sort().join();
}
