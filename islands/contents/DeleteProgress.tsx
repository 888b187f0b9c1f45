import { useState } from "preact/hooks";
import { isRealAccount } from "@/lib/page_owner.ts";
import {
  changeProgress,
  type ChapterReadingProgress,
  loadProgress,
  NO_PROGRESS,
} from "../chapter/progress.ts";
import { getPageOwner } from "../owner/page_owner.ts";

/** Offers to delete the reading progress, and then to restore it. Works only in a browser. */
export function DeleteProgress() {
  const [deleted, setDeleted] = useState<ChapterReadingProgress>();
  const progress = loadProgress();
  if (!hasProgress(progress) && deleted === undefined) return null;
  const deleteOrRestore = (): void => {
    setDeleted(deleted === undefined ? progress : undefined);
    changeProgress((current) => deleted === undefined ? NO_PROGRESS : restore(deleted, current));
  };
  const place = isRealAccount(getPageOwner().learnerId)
    ? "in your account"
    : "only in this browser";
  return (
    <p class="mt-6 text-sm text-muted">
      <span role="status">
        {deleted === undefined
          ? `Your reading progress is stored ${place}. Deleting it removes the ticks on lessons ` +
            "and your choices in questions. Your written answers and your code stay."
          : "Your progress was deleted."}
      </span>{" "}
      <button type="button" onClick={deleteOrRestore} class="underline underline-offset-4">
        {deleted === undefined ? "Delete progress" : "Undo"}
      </button>
    </p>
  );
}

/** Keeps what the reader has done since the deletion, in another tab or on another device. */
function restore(
  deleted: ChapterReadingProgress,
  current: ChapterReadingProgress,
): ChapterReadingProgress {
  return {
    ...deleted,
    read: { ...deleted.read, ...current.read },
    answers: { ...deleted.answers, ...current.answers },
    doneStops: [...new Set([...deleted.doneStops, ...current.doneStops])],
    doneAt: { ...deleted.doneAt, ...current.doneAt },
  };
}

function hasProgress({ read, answers, doneStops }: ChapterReadingProgress): boolean {
  return Object.keys(read).length + Object.keys(answers).length + doneStops.length > 0;
}
