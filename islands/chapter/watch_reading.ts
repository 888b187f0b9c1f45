import { getPageOwner } from "../owner/page_owner.ts";
import { STORAGE_PREFIX } from "../owner/storage_keys.ts";

/** Share of a lesson's paragraphs that a reader must have had on screen. */
const SEEN_SHARE_MIN = 0.75;
const INPUT_EVENTS = ["wheel", "touchstart", "pointerdown", "keydown"];
const CONTINUE_LINKS = "#continue a";

/**
 * Calls `onRead` when the reader has seen most of the lesson's text, and then scrolls to its end or
 * opens a task there. Continue counts too, for a reader who has seen the beginning. Only the reader's
 * own scrolling counts, since links, Back and a reload also scroll the page.
 *
 * @param endId id of the tasks that close the lesson, if it has any.
 */
export function watchReading(endId: string, onRead: () => void, signal: AbortSignal): void {
  const end = document.getElementById(endId) ?? document.getElementById("continue")!;
  const paragraphs = [...document.querySelectorAll(".section-body > p")]
    .filter((each) => each.compareDocumentPosition(end) & Node.DOCUMENT_POSITION_FOLLOWING);
  const seen = loadSeen();
  let isReaderScrolling = false;
  let wasEndAhead = false;
  const hasSeenMost = () => seen.size >= paragraphs.length * SEEN_SHARE_MIN;
  const isEndAhead = () => end.getBoundingClientRect().top > innerHeight;
  const look = () => {
    for (const [index, paragraph] of paragraphs.entries()) {
      const { top, bottom } = paragraph.getBoundingClientRect();
      if (top < innerHeight && bottom > 0) seen.add(index);
    }
    wasEndAhead ||= isEndAhead();
  };
  const listen = (type: string, listener: (event: Event) => void) =>
    addEventListener(type, listener, { signal, capture: true, passive: true });
  for (const type of INPUT_EVENTS) {
    listen(type, () => {
      isReaderScrolling = true;
      look();
    });
  }
  // The browser sends this before it scrolls to the target of a link within the page.
  listen("popstate", () => isReaderScrolling = wasEndAhead = false);
  listen("scroll", () => {
    if (!isReaderScrolling) return;
    look();
    if (wasEndAhead && !isEndAhead() && hasSeenMost()) onRead();
  });
  listen("click", ({ target }) => {
    const isIn = (selector: string) => (target as Element).closest(selector) !== null;
    const isGoingOn = hasSeenMost()
      ? isIn(`${CONTINUE_LINKS}, #${endId}, #${endId} ~ a, #${endId} + div a`)
      : isIn(`${CONTINUE_LINKS}:not([data-skip])`) && seen.has(0);
    if (isGoingOn) onRead();
  });
  listen("pagehide", () => saveSeen(seen));
  if (location.hash === "") look();
}

/** The tab remembers what was on screen, so a reader can follow a link, come back and finish. */
function loadSeen(): Set<number> {
  try {
    const stored = sessionStorage[getSeenKey()];
    // It is stored again unless the lesson gets its mark.
    sessionStorage.removeItem(getSeenKey());
    return new Set(JSON.parse(stored));
  } catch {
    return new Set();
  }
}

function saveSeen(seen: ReadonlySet<number>): void {
  try {
    sessionStorage[getSeenKey()] = JSON.stringify([...seen]);
  } catch {
    // Without storage, the count starts over on each visit.
  }
}

function getSeenKey(): string {
  return `${STORAGE_PREFIX}seen:${getPageOwner().learnerId}${location.pathname}`;
}
