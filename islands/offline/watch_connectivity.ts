/** Reachability of the server from the page. */
export type Connectivity =
  /** The server responds, as far as the page knows. */
  | "online"
  /** The browser is offline, or the page comes from the cache. */
  | "offline"
  /** The page comes from the cache, but the server is reachable again. */
  | "online again";

/** Interval for checking whether the server is reachable again, while the page is visible. */
const POLL_INTERVAL_MS = 10_000;

/**
 * Reports whether the server can be reached, at once and after every change. A page from the cache
 * asks the server regularly. Any other page relies on the browser's `online` and `offline` events.
 *
 * @returns a function that stops the reports.
 */
export function watchConnectivity(onChange: (connectivity: Connectivity) => void): () => void {
  const isCached = document.documentElement.dataset.kept !== undefined;
  const stopped = new AbortController();
  const check = async () => {
    const isOnline = isCached ? await isServerReachable(stopped.signal) : navigator.onLine;
    if (stopped.signal.aborted) return;
    if (isOnline) clearInterval(timer);
    onChange(isOnline ? isCached ? "online again" : "online" : "offline");
  };
  const timer = isCached
    ? setInterval(() => document.hidden || check(), POLL_INTERVAL_MS)
    : undefined;
  for (const name of ["online", "offline"]) {
    addEventListener(name, check, { signal: stopped.signal });
  }
  check();
  return () => {
    clearInterval(timer);
    stopped.abort();
  };
}

async function isServerReachable(signal: AbortSignal): Promise<boolean> {
  if (!navigator.onLine) return false;
  try {
    const response = await fetch("/healthz", { cache: "no-store", signal });
    // The server is back even if it reports a fault, such as a full disk.
    return response.ok || (await response.json()).fault !== undefined;
  } catch {
    return false;
  }
}
