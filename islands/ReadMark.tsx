import { useEffect, useRef, useState } from "preact/hooks";
import { loadProgress, saveSectionRead } from "./chapter/progress.ts";
import { useSyncCount } from "./sync/use_sync_count.ts";

/** Stretches the window upward, so that an element counts as seen after a jump past it. */
const ABOVE_WINDOW = "1000000px 0px 0px 0px";

/**
 * Marks a section as read when the reader reaches the end of its text. The list of sources comes
 * after that. If the reader only followed a link to a source or an exercise, the section stays unread,
 * and a button offers to mark it.
 */
export default function ReadMark({ slug, endId }: {
  slug: string;
  /** Id of the tasks that close the section, if it has any. Readers leave through them. */
  endId: string;
}) {
  const [isRead, setIsRead] = useState<boolean>();
  const mark = useRef<HTMLParagraphElement>(null);
  const changeMark = (isNowRead: boolean) => {
    saveSectionRead(slug, isNowRead);
    setIsRead(isNowRead);
  };
  const syncCount = useSyncCount(() => loadProgress().read[slug], isRead);
  useEffect(() => {
    const savedMark = loadProgress().read[slug];
    if (savedMark !== undefined) {
      setIsRead(savedMark);
      return;
    }
    // If the mark was deleted on another page, this one must not bring it back.
    if (syncCount > 0 || location.hash.startsWith("#exercise-")) return setIsRead(false);
    const end = document.getElementById(endId) ?? mark.current!;
    const stopWatching = () => {
      observer.disconnect();
      removeEventListener("pagehide", markIfAtEnd);
    };
    const markIfAtEnd = () => {
      if (end.getBoundingClientRect().top > innerHeight) return;
      if (isAtLinkedSource()) return setIsRead(false);
      stopWatching();
      changeMark(true);
    };
    const observer = new IntersectionObserver(markIfAtEnd, { rootMargin: ABOVE_WINDOW });
    observer.observe(end);
    // A quick reader can leave before the observer has reported.
    addEventListener("pagehide", markIfAtEnd);
    return stopWatching;
  }, [syncCount]);
  return (
    <p
      ref={mark}
      class="not-printed flex min-h-[1.5rem] flex-wrap items-baseline gap-x-3 text-sm text-muted"
    >
      {isRead !== undefined && (
        <>
          <span>{isRead ? "Marked as read." : "Marked as unread."}</span>
          <button
            type="button"
            onClick={() => changeMark(!isRead)}
            class="underline underline-offset-4 hover:text-ink"
          >
            {isRead ? "Mark as unread" : "Mark as read"}
          </button>
        </>
      )}
    </p>
  );
}

function isAtLinkedSource(): boolean {
  const source = location.hash.startsWith("#source") ? document.querySelector(":target") : null;
  return source !== null && source.getBoundingClientRect().top < innerHeight;
}
