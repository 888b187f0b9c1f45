import { getPageOwner } from "./page_owner.ts";
import { getStorageOf, type LearnerStorage } from "./storage_keys.ts";

/** The window gets this event whenever the page has stored a value. */
export const STORED_EVENT = "truthlab:stored";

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
