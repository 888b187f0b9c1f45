/** Lets a page follow what other tabs and the account write to the browser's storage. */
import { STORED_EVENT } from "./get_learner_storage.ts";
import { getPageOwner } from "./page_owner.ts";

/** The window gets this event after the page has merged the account's progress into the storage. */
export const SYNCED_EVENT = "truthlab:synced";

/**
 * Calls `listener` whenever something outside the page may have changed the storage. After a
 * sign-out, which deletes the learner's values, the page stays as it is.
 */
export function watchStorage(listener: () => void, signal?: AbortSignal): void {
  const owner = getPageOwner();
  const notify = () => owner.isCurrent && listener();
  // A page that waits for the Back button gets no `storage` events.
  for (const name of [SYNCED_EVENT, "storage", "pageshow"]) {
    addEventListener(name, notify, { signal });
  }
  const unsubscribe = owner.watch(notify);
  signal?.addEventListener("abort", unsubscribe);
}

/** A stored mark that the learner changes on this page. Typed text is a draft instead. */
export interface FollowedValue<Value> {
  /** Shows the stored value if something else has changed it, and returns whether it has. */
  update(): boolean;
  /** Stores an edit. If the stored value is not the one that the page has shown, shows it instead. */
  save(value: Value): void;
  stop(): void;
}

/** Keeps a page from saving over a value that it has not shown. The caller shows the first one. */
export function followValue<Value>({ read, write, show }: {
  readonly read: () => Value | undefined;
  readonly write: (value: Value) => void;
  readonly show: (value: Value | undefined) => void;
}): FollowedValue<Value> {
  let shownJson = JSON.stringify(read());
  const update = (): boolean => {
    const stored = read();
    const isSignedOut = stored === undefined && !getPageOwner().isCurrent;
    if (isSignedOut || JSON.stringify(stored) === shownJson) return false;
    shownJson = JSON.stringify(stored);
    show(stored);
    return true;
  };
  const stopped = new AbortController();
  watchStorage(update, stopped.signal);
  // Another part of this page may change it too, such as "Delete progress".
  addEventListener(STORED_EVENT, update, { signal: stopped.signal });
  return {
    update,
    save(value) {
      if (update() || JSON.stringify(value) === shownJson) return;
      shownJson = JSON.stringify(value);
      write(value);
      // A full storage still has the old value.
      shownJson = JSON.stringify(read());
    },
    stop: () => stopped.abort(),
  };
}
