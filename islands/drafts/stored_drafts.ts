/** A learner's drafts in the browser's storage. */
import { type Draft, isDraft } from "@/lib/draft.ts";
import { type LearnerStorage, readJson, STORAGE_PREFIX } from "../owner/storage_keys.ts";

const DRAFT_PREFIX = `${STORAGE_PREFIX}versions:`;

export function getDraftKey(name: string): string {
  return DRAFT_PREFIX + name;
}

/** Returns the key of the editor's undo history, which contains the text too. */
export function getHistoryKey(name: string): string {
  return `${STORAGE_PREFIX}history:${name}`;
}

export function readStoredDraft(storage: LearnerStorage, name: string): Draft | undefined {
  const draft = readJson(storage, getDraftKey(name));
  return isDraft(draft) ? draft : undefined;
}

/** @throws if the storage is full, or the browser denies access. */
export function writeStoredDraft(storage: LearnerStorage, name: string, draft: Draft): void {
  storage.setItem(getDraftKey(name), JSON.stringify(draft));
}

/** Lists the names of the drafts. There are none if the browser denies access. */
export function listStoredDrafts(storage: LearnerStorage): string[] {
  try {
    return storage.listKeys().filter((key) => key.startsWith(DRAFT_PREFIX))
      .map((key) => key.slice(DRAFT_PREFIX.length));
  } catch {
    return [];
  }
}
