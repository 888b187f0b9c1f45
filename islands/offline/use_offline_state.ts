import { useEffect, useState } from "preact/hooks";
import type { OfflineState } from "./describe_offline_state.ts";
import { type Abilities, readAbilities } from "./read_abilities.ts";

/** Interval for checking the server and the browser's copies again, while the page is visible. */
const POLL_INTERVAL_MS = 10_000;
const ANSWER_MS_MAX = 5_000;

/** Follows what the browser has kept, and whether the server answers. Returns undefined at first. */
export function useOfflineState(): OfflineState | undefined {
  const [abilities, setAbilities] = useState<Abilities>();
  const [hasNetwork, setHasNetwork] = useState(navigator.onLine);
  const [isReachable, setIsReachable] = useState(false);
  useEffect(() => {
    const check = async () => {
      setHasNetwork(navigator.onLine);
      readAbilities().then(setAbilities);
      setIsReachable(navigator.onLine && await isServerReachable());
    };
    const listening = new AbortController();
    const { signal } = listening;
    addEventListener("online", check, { signal });
    addEventListener("offline", check, { signal });
    const timer = setInterval(() => document.hidden || check(), POLL_INTERVAL_MS);
    const languageChoice = new MutationObserver(check);
    languageChoice.observe(document.documentElement, { attributeFilter: ["data-language"] });
    check();
    return () => {
      listening.abort();
      clearInterval(timer);
      languageChoice.disconnect();
    };
  }, []);
  if (abilities === undefined) return undefined;
  if (!hasNetwork) return { ...abilities, connectivity: "no network" };
  return { ...abilities, connectivity: isReachable ? "reachable" : "no answer" };
}

async function isServerReachable(): Promise<boolean> {
  try {
    const signal = AbortSignal.timeout(ANSWER_MS_MAX);
    const response = await fetch("/healthz", { cache: "no-store", signal });
    // The server is back even if it reports a fault, such as a full disk.
    return response.ok || (await response.json()).fault !== undefined;
  } catch {
    return false;
  }
}
