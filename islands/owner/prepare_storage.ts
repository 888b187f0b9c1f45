import { type BrowserNote, NOTE_DELETION_COOKIE, parseBrowserNote } from "@/lib/browser_note.ts";
import { fingerprintDraft, NO_DRAFT } from "@/lib/draft.ts";
import { compareOwners, isAccount, NOBODY } from "@/lib/page_owner.ts";
import { migrateTexts } from "../drafts/migrate_texts.ts";
import {
  getDraftKey,
  getHistoryKey,
  listStoredDrafts,
  readStoredDraft,
} from "../drafts/stored_drafts.ts";
import { adoptGuestDrafts, adoptGuestValues } from "./guest_work.ts";
import {
  getStorageOf,
  LAST_OWNER_KEY,
  LATEST_WORK_KEY,
  listStoredOwners,
  readLastOwner,
  SERVER_MARKS_KEY,
  SIGNED_OUT_KEY,
} from "./storage_keys.ts";

/** Brings what earlier releases have stored into today's form. */
export function migrateStorage(): void {
  attempt(() => {
    const guest = getStorageOf(NOBODY);
    // 1.0 stored an account's values under the guest's keys. 1.7 marked what it left to the guest.
    if (guest.getItem("truthlab:declined") === null) adoptGuestValues(readLastOwner());
    for (const owner of listStoredOwners()) attempt(() => migrateTexts(getStorageOf(owner)));
    guest.removeItem("truthlab:declined");
  });
}

/** Prepares the browser's storage for the learner who is signed in now, and tells the other tabs. */
export function prepareStorage(owner: string): void {
  const lastOwner = readLastOwner();
  attempt(() => {
    const note = parseBrowserNote(document.cookie);
    if (note === undefined) return;
    document.cookie = NOTE_DELETION_COOKIE;
    followNote(note);
  });
  attempt(() => {
    const hasSignedUp = isAccount(owner) && !isAccount(lastOwner) &&
      compareOwners(lastOwner, owner) === "own";
    if (hasSignedUp) adoptGuestDrafts(owner);
    adoptGuestValues(owner);
  });
  attempt(() => {
    // Browsers only send an event if the value changes. Removing the key first ensures that it does;
    // the other tabs ignore the removal.
    localStorage.removeItem(LAST_OWNER_KEY);
    localStorage.setItem(LAST_OWNER_KEY, owner);
    if (owner === NOBODY) localStorage.removeItem(LAST_OWNER_KEY);
  });
}

/** Finishes a sign-out whose next page did not come from the server. Returns whether there was one. */
export function finishSignOut(): boolean {
  const note = parseBrowserNote(document.cookie);
  if (note === undefined || note.event === "claimed" || note.owner !== readLastOwner()) {
    return false;
  }
  prepareStorage(NOBODY);
  return true;
}

function followNote({ event, owner, fingerprints = [] }: BrowserNote): void {
  const storage = getStorageOf(owner);
  if (event === "claimed") return adoptGuestDrafts(owner);
  if (event === "deleted") return storage.listKeys().forEach(storage.removeItem);
  for (const name of listStoredDrafts(storage)) {
    const fingerprint = fingerprintDraft(readStoredDraft(storage, name) ?? NO_DRAFT);
    if (!fingerprints.includes(fingerprint)) continue;
    storage.removeItem(getDraftKey(name));
    storage.removeItem(getHistoryKey(name));
  }
  storage.removeItem(SERVER_MARKS_KEY);
  storage.removeItem(LATEST_WORK_KEY);
  storage.setItem(SIGNED_OUT_KEY, "true");
}

/** A browser whose storage is full or denied must still show the page. */
function attempt(change: () => void): void {
  try {
    change();
  } catch {
    // What was stored stays as it is.
  }
}
