import { useEffect, useState } from "preact/hooks";
import { loadProgress, saveSectionRead } from "./chapter/progress.ts";
import { watchReading } from "./chapter/watch_reading.ts";
import { useSyncCount } from "./sync/use_sync_count.ts";

/** Marks a section as read once the reader has read it, and has a button to change the mark. */
export default function ReadMark({ slug, endId }: {
  slug: string;
  /** Id of the tasks that close the section, if it has any. Readers leave through them. */
  endId: string;
}) {
  const [isRead, setIsRead] = useState<boolean>();
  const changeMark = (isNowRead: boolean) => {
    saveSectionRead(slug, isNowRead);
    setIsRead(isNowRead);
  };
  const syncCount = useSyncCount(() => loadProgress().read[slug], isRead);
  useEffect(() => {
    const savedMark = loadProgress().read[slug];
    setIsRead(savedMark ?? false);
    // If the mark was deleted on another page, this one must not bring it back.
    if (savedMark !== undefined || syncCount > 0) return;
    const watching = new AbortController();
    watchReading(endId, () => {
      watching.abort();
      if (loadProgress().read[slug] === undefined) changeMark(true);
    }, watching.signal);
    return () => watching.abort();
  }, [syncCount]);
  return (
    <p class="not-printed flex min-h-[1.5rem] flex-wrap items-baseline gap-x-3 text-sm text-muted">
      {isRead !== undefined && (
        <>
          <span>{isRead ? "Marked as read." : "Not read yet."}</span>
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
