/**
 * Starts the offline copy. A visited page is kept at once. The whole course takes hundreds of
 * requests, and a lecture hall arrives together. So each browser picks a random time for that, well
 * after its first visit.
 */
import type { KeepRequest } from "./protocol.ts";

/** Key of that time, in ms since 1970. It belongs to the browser, so it lacks the learners' prefix. */
export const COPY_TIME_KEY = "truthlab-offline-copy-at";
const DELAY_MS_MIN = 5 * 60_000;
const DELAY_MS_MAX = 30 * 60_000;

let registration: ServiceWorkerRegistration | undefined;
let isCourseDue = false;

/**
 * Installs the service worker once the page has loaded, and tells it what to keep. Does nothing if
 * the reader has asked the browser to save data.
 */
export function cacheCourse(): void {
  const { connection } = navigator as { readonly connection?: { readonly saveData?: boolean } };
  if (connection?.saveData) return;
  if (document.readyState !== "complete") return addEventListener("load", cacheCourse);
  // Browsers offer service workers only over HTTPS and on localhost, and some refuse them in a
  // private window. The course then needs the network.
  navigator.serviceWorker?.register("/service-worker.js").then((registered) => {
    registration = registered;
    registered.onupdatefound = keepPage;
    addEventListener("online", keepPage);
    keepPage();
    setTimeout(() => {
      isCourseDue = true;
      keepPage();
    }, chooseDelayMs());
  }).catch(() => {});
}

/** Asks for whatever is still missing. Only the newest worker can keep a page of a new build. */
export function keepPage(): void {
  const worker = registration?.installing ?? registration?.waiting ?? registration?.active;
  const loadedUrls = performance.getEntriesByType("resource").map(({ name }) => name);
  worker?.postMessage({ path: location.pathname, loadedUrls, isCourseDue } satisfies KeepRequest);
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
