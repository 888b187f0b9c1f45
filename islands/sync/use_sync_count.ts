import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { watchStorage } from "../owner/watch_storage.ts";

/**
 * Counts how often the account or another tab has changed a stored value. An effect that loads the
 * value depends on this count.
 *
 * @param read returns the value. Only the first such function is used.
 * @param state the component's state, which changes whenever it stores the value itself.
 */
export function useSyncCount(read: () => unknown, state: unknown): number {
  const [count, setCount] = useState(0);
  const knownJson = useRef<string>(undefined);
  const noteValue = () => void (knownJson.current = JSON.stringify(read()));
  useLayoutEffect(noteValue, [state]);
  useLayoutEffect(() => {
    const unmounted = new AbortController();
    watchStorage(() => {
      if (JSON.stringify(read()) !== knownJson.current) setCount((count) => count + 1);
      noteValue();
    }, unmounted.signal);
    return () => unmounted.abort();
  }, []);
  return count;
}
