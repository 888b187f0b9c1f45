import type { LearnerStop } from "@/lib/path.ts";
import { type ChapterReadingProgress, loadProgress } from "../chapter/progress.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { SERVER_MARKS_KEY } from "../owner/storage_keys.ts";

/** Script for the head of a page. It tells `provisional.css` whether the browser has progress. */
export const DETECT_PROGRESS_SCRIPT = `{
  const detect = () => {
    try {
      const hasProgress = Object.keys(localStorage).some((key) => /(progress|stages)$/.test(key));
      document.documentElement.toggleAttribute("data-has-progress", hasProgress);
    } catch {}
  };
  detect();
  addEventListener("pageshow", ({ persisted }) => persisted && detect());
}`;

/** Adds what only the browser knows: more stops that are done, and the track that the learner came for. */
export function addBrowserMarks<Stop extends LearnerStop>(
  stops: readonly Stop[],
  { read, doneStops, doneAt, skipCounts, enteredTrack }: ChapterReadingProgress = loadProgress(),
): Stop[] {
  const marked = stops.map((stop) => ({
    ...stop,
    isDone: stop.kind === "section"
      ? read[stop.section!] === true
      : stop.isDone || doneStops.includes(stop.id),
    doneAt: stop.doneAt ?? doneAt[stop.id],
    skipCount: skipCounts?.[stop.id],
  }));
  if (enteredTrack === undefined || hasReadUpToEntrance(marked, enteredTrack)) return marked;
  return marked.map((stop) => stop.entranceOf === enteredTrack ? { ...stop, enteredTrack } : stop);
}

/** A learner who had a look at a track, and then took the core in order, stays in the core. */
function hasReadUpToEntrance(stops: readonly LearnerStop[], trackId: string): boolean {
  return stops.slice(0, stops.findIndex(({ entranceOf }) => entranceOf === trackId))
    .every(({ kind, isDone, isOptional }) => isDone || isOptional || kind !== "section");
}

/** Remembers the passes and wins that the server has reported, since offline pages have none. */
export function saveServerMarks(stops: readonly LearnerStop[]): void {
  if (getPageOwner().ownership !== "own") return;
  const ids = stops.filter(({ isDone }) => isDone).map(({ id }) => id).join(" ");
  try {
    if (ids !== readServerMarks()) getLearnerStorage().setItem(SERVER_MARKS_KEY, ids);
  } catch {
    // Without storage, offline pages show no progress.
  }
}

/** Marks the stops that were done when the server last answered. */
export function recallServerMarks<Stop extends LearnerStop>(stops: readonly Stop[]): Stop[] {
  const ids = readServerMarks().split(" ");
  return stops.map((stop) => ({ ...stop, isDone: stop.isDone || ids.includes(stop.id) }));
}

function readServerMarks(): string {
  try {
    return getLearnerStorage().getItem(SERVER_MARKS_KEY) ?? "";
  } catch {
    return "";
  }
}
