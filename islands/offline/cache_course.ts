/**
 * Starts the offline copy of the course. It takes hundreds of requests, and a lecture hall arrives
 * together. So each browser picks a random time, well after its first visit.
 */

/** Key of that time, in ms since 1970. It belongs to the browser, so it lacks the learners' prefix. */
export const COPY_TIME_KEY = "truthlab-offline-copy-at";
const DELAY_MS_MIN = 5 * 60_000;
const DELAY_MS_MAX = 30 * 60_000;

/**
 * Installs the service worker, which caches the course, once its time has come and the page has
 * loaded. Does nothing if the reader has asked the browser to save data.
 */
export function cacheCourse(): void {
  const { serviceWorker, connection } = navigator as Partial<Navigator> & {
    readonly connection?: { readonly saveData?: boolean };
  };
  if (serviceWorker === undefined || connection?.saveData === true) return;
  const register = (): void => {
    // The browser refuses, for example in a private window. The course then needs the network.
    serviceWorker.register("/service-worker.js").catch(() => {});
  };
  const schedule = (): void => void setTimeout(register, chooseDelayMs());
  if (document.readyState === "complete") schedule();
  else addEventListener("load", schedule, { once: true });
}

function chooseDelayMs(): number {
  const delayMs = Math.round(DELAY_MS_MIN + Math.random() * (DELAY_MS_MAX - DELAY_MS_MIN));
  try {
    const copyAtMs = Number(localStorage.getItem(COPY_TIME_KEY));
    if (copyAtMs > 0) return Math.min(Math.max(copyAtMs - Date.now(), 0), DELAY_MS_MAX);
    localStorage.setItem(COPY_TIME_KEY, String(Date.now() + delayMs));
  } catch {
    // Without storage, the delay restarts on every page.
  }
  return delayMs;
}
