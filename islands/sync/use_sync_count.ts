import { useLayoutEffect, useState } from "preact/hooks";

/** The window gets this event after a synchronization. Its detail lists the keys that changed. */
export const SYNCED_EVENT = "truthlab:synced";

/**
 * Counts how often the account has changed the browser's values at a key or below it. An effect
 * that loads them depends on this count. For the keys, see `progress_values.ts`.
 */
export function useSyncCount(path: string): number {
  const [count, setCount] = useState(0);
  useLayoutEffect(() => {
    const onSynced = (event: Event): void => {
      const keys = (event as CustomEvent<string[]>).detail;
      if (keys.some((key) => `${key}|`.startsWith(`${path}|`))) setCount((count) => count + 1);
    };
    addEventListener(SYNCED_EVENT, onSynced);
    return () => removeEventListener(SYNCED_EVENT, onSynced);
  }, [path]);
  return count;
}
