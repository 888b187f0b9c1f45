import { getPageOwner } from "./page_owner.ts";
import { getStorageKey } from "./prepare_storage.ts";

/** The window gets this event whenever the page has stored a value. */
export const STORED_EVENT = "truthlab:stored";

/**
 * Returns the browser's storage for the page's learner. Learners who share a browser do not see
 * each other's values. The methods throw if the browser denies access.
 */
export function getLearnerStorage(): Pick<Storage, "getItem" | "setItem"> {
  const { learnerId } = getPageOwner();
  return {
    getItem: (key) => localStorage.getItem(getStorageKey(learnerId, key)),
    setItem(key, value) {
      localStorage.setItem(getStorageKey(learnerId, key), value);
      dispatchEvent(new Event(STORED_EVENT));
    },
  };
}
