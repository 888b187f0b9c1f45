import { getPageOwner } from "./page_owner.ts";
import { getStorageKey } from "./prepare_storage.ts";

/** The window gets this event whenever the page has stored a value. */
export const STORED_EVENT = "truthlab:stored";

/** One learner's part of the browser's storage. The methods throw if the browser denies access. */
export type LearnerStorage = Pick<Storage, "getItem" | "setItem" | "removeItem">;

/**
 * Returns the browser's storage for the page's learner. Learners who share a browser do not see
 * each other's values.
 */
export function getLearnerStorage(): LearnerStorage {
  const storage = getStorageOf(getPageOwner().learnerId);
  return {
    ...storage,
    setItem(key, value) {
      storage.setItem(key, value);
      dispatchEvent(new Event(STORED_EVENT));
    },
  };
}

/** Returns the storage of any learner, for the synchronization. Its writes send no event. */
export function getStorageOf(owner: string): LearnerStorage {
  return {
    getItem: (key) => localStorage.getItem(getStorageKey(owner, key)),
    setItem: (key, value) => localStorage.setItem(getStorageKey(owner, key), value),
    removeItem: (key) => localStorage.removeItem(getStorageKey(owner, key)),
  };
}
