/** What pages and the service worker agree on. */

/** Asks the service worker to keep a page. It decides itself whether the page is public. */
export interface KeepRequest {
  readonly path: string;
  /** URLs that the page has loaded, maybe before the worker could see them. */
  readonly loadedUrls: readonly string[];
  /** True if it is time to copy the rest of the course, too. */
  readonly isCourseDue: boolean;
}

/** Message that lets the next page wait for the server, however slow it is. */
export const WAIT_FOR_SERVER = "wait for the server";

/** Page to show if the requested one has no copy. */
export const OFFLINE_PAGE = "/offline";

/** An empty entry in a cache that has the whole course. */
export const COURSE_MARKER = "/offline/course";
