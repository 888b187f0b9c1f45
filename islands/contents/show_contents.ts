import { h, render } from "preact";
import type { ContentsData } from "@/lib/contents_data.ts";
import { findNextStop, trackAt } from "@/lib/path.ts";
import { PROGRESS_EVENT } from "../chapter/progress.ts";
import { watchStorage } from "../owner/watch_storage.ts";
import { addBrowserMarks, recallServerMarks, saveServerMarks } from "../path/browser_marks.ts";
import { cleanRenderedText } from "../clean_rendered_text.ts";
import { supportTranslation } from "../translation/support_translation.ts";
import { addBrowserResults } from "./add_browser_results.ts";
import { Contents } from "./Contents.tsx";
import { DeleteProgress } from "./DeleteProgress.tsx";

/** Replaces the server's table of contents with one that also has the browser's progress. */
export function showContents(root: HTMLElement, contents: ContentsData): void {
  const isOfflineCopy = "kept" in document.documentElement.dataset;
  if (!isOfflineCopy) saveServerMarks(contents.entries);
  const serverEntries = isOfflineCopy ? recallServerMarks(contents.entries) : contents.entries;
  const update = (): void => {
    const entries = addBrowserResults(addBrowserMarks(serverEntries));
    const props = { contents: { ...contents, entries } };
    render([h(Contents, props), h(DeleteProgress, null)], root);
  };
  supportTranslation();
  cleanRenderedText();
  root.replaceChildren();
  update();
  const next = findNextStop(addBrowserMarks(serverEntries));
  unfold(root, next && trackAt(next));
  root.classList.remove("provisional");
  addEventListener(PROGRESS_EVENT, update);
  watchStorage(update);
  addEventListener("hashchange", () => unfold(root));
  root.addEventListener("toggle", () => rememberOpenParts(root), { capture: true });
  // Some browsers keep even an uncacheable page for "Back", with the results that it had then.
  addEventListener("pagehide", ({ persisted }) => root.classList.toggle("invisible", persisted));
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
}

/** Unfolds what was open before "Back", or else the linked track, or else the learner's own. */
function unfold(root: HTMLElement, ownTrackId?: string): void {
  const linked = document.getElementById(location.hash.slice(1));
  const trackId = linked?.closest<HTMLElement>("[data-track]")?.dataset.track ?? ownTrackId;
  const openIds: string[] = history.state?.openIds ?? [`${trackId}-steps`];
  for (const details of root.querySelectorAll("details")) {
    details.open ||= openIds.includes(details.id);
  }
}

/** Lets "Back" return to the same open parts. */
function rememberOpenParts(root: HTMLElement): void {
  const openIds = [...root.querySelectorAll("details[open]")].map(({ id }) => id);
  history.replaceState({ openIds }, "");
}
