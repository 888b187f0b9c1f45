import { FORMER_SECTIONS } from "@/lib/former_sections.ts";
import type { StopId } from "@/lib/path.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { readVisits, type Visits } from "./visits.ts";

/** A reader's progress in this browser. An account keeps it too: see `islands/sync/`. */
export interface ChapterReadingProgress {
  /** Sections by slug: true if read, false if the reader marked it as unread. */
  readonly read: Readonly<Record<string, boolean>>;
  /** The latest answer to each question, by key. */
  readonly answers: Readonly<Record<string, StoredAnswer>>;
  readonly visits: Visits;
  /** Stops of the path that only the browser knows to be done: warm-ups, and finishes. */
  readonly doneStops: readonly string[];
  /** When sections and those stops were done, by stop, in ISO format. */
  readonly doneAt: Readonly<Record<string, string>>;
  /** How often the reader has moved on from a stop without doing it. */
  readonly skipCounts?: Readonly<Record<string, number>>;
  /** Id of the track that the reader entered by way of a lesson of the core. */
  readonly enteredTrack?: string;
}

export interface StoredAnswer {
  /**
   * Index of the chosen option, or the indexes of all items in the reader's order. Empty for an
   * open question, whose text is a draft.
   */
  readonly given: readonly number[];
  readonly isRight: boolean;
  /**
   * Time of the answer, in milliseconds since 1970. Missing in answers that an older version of the
   * site stored.
   */
  readonly at?: number;
}

const PROGRESS_STORAGE_KEY = "truthlab:progress";
export const NO_PROGRESS: ChapterReadingProgress = {
  read: {},
  answers: {},
  visits: {},
  doneStops: [],
  doneAt: {},
};

/** The window gets this event after each change of the progress. */
export const PROGRESS_EVENT = "truthlab:progress";

type BrowserStorage = Pick<Storage, "getItem" | "setItem">;

/** Loads the progress. It is empty if the browser denies access to its storage. */
export function loadProgress(
  storage: BrowserStorage = getLearnerStorage(),
): ChapterReadingProgress {
  try {
    return readProgress(JSON.parse(storage.getItem(PROGRESS_STORAGE_KEY) ?? "null"));
  } catch {
    return NO_PROGRESS;
  }
}

export function changeProgress(
  change: (progress: ChapterReadingProgress) => ChapterReadingProgress,
  storage: BrowserStorage = getLearnerStorage(),
): void {
  try {
    storage.setItem(PROGRESS_STORAGE_KEY, JSON.stringify(change(loadProgress(storage))));
    dispatchEvent(new Event(PROGRESS_EVENT));
  } catch {
    // The browser cannot store the progress. The page works without it.
  }
}

export function saveAnswer(
  key: string,
  answer: StoredAnswer | undefined,
  storage?: BrowserStorage,
): void {
  changeProgress((progress) => {
    const { [key]: _, ...others } = progress.answers;
    return { ...progress, answers: answer === undefined ? others : { ...others, [key]: answer } };
  }, storage);
}

export function saveSectionRead(slug: string, isRead: boolean, storage?: BrowserStorage): void {
  changeProgress((progress) => ({
    ...progress,
    read: { ...progress.read, [slug]: isRead },
    doneAt: { ...progress.doneAt, [`section/${slug}`]: new Date().toISOString() },
  }), storage);
}

export function saveStopDone(id: StopId, storage?: BrowserStorage): void {
  changeProgress((progress) => ({
    ...progress,
    doneStops: [...new Set([...progress.doneStops, id])],
    doneAt: { [id]: new Date().toISOString(), ...progress.doneAt },
  }), storage);
}

export function saveStopSkipped(id: StopId): void {
  changeProgress(({ skipCounts, ...progress }) => ({
    ...progress,
    skipCounts: { ...skipCounts, [id]: (skipCounts?.[id] ?? 0) + 1 },
  }));
}

/** Reads stored progress. Ignores values with the wrong shape, maybe from another version. */
function readProgress(value: unknown): ChapterReadingProgress {
  const { read, answers, visits, doneStops, doneAt, skipCounts, enteredTrack } =
    (value ?? {}) as Partial<Record<keyof ChapterReadingProgress, unknown>>;
  const counts = Object.entries(skipCounts ?? {}).filter(([, count]) => Number.isInteger(count));
  const isFlag = (entry: [string, unknown]): entry is [string, boolean] =>
    typeof entry[1] === "boolean";
  const isTime = (entry: [string, unknown]): entry is [string, string] =>
    typeof entry[1] === "string";
  const isAnswer = (entry: [string, unknown]): entry is [string, StoredAnswer] => {
    const { given, isRight, at } = (entry[1] ?? {}) as Partial<
      Record<keyof StoredAnswer, unknown>
    >;
    return Array.isArray(given) && given.every(Number.isInteger) && typeof isRight === "boolean" &&
      ["undefined", "number"].includes(typeof at);
  };
  return {
    read: moveFormerMarks(Object.entries(read ?? {}).filter(isFlag)),
    answers: Object.fromEntries(Object.entries(answers ?? {}).filter(isAnswer)),
    visits: readVisits(visits),
    doneStops: Array.isArray(doneStops) ? doneStops.filter((id) => typeof id === "string") : [],
    doneAt: Object.fromEntries(Object.entries(doneAt ?? {}).filter(isTime)),
    ...counts.length > 0 && { skipCounts: Object.fromEntries(counts) },
    ...typeof enteredTrack === "string" && { enteredTrack },
  };
}

/** Counts a former section that was read as its successor, unless that has a mark of its own. */
function moveFormerMarks(marks: readonly [string, boolean][]): Record<string, boolean> {
  const movedMarks = marks.flatMap(([slug, isRead]) => {
    const successor = FORMER_SECTIONS.get(slug);
    return successor !== undefined && isRead ? [[successor.slug, true] as const] : [];
  });
  const ownMarks = marks.filter(([slug]) => !FORMER_SECTIONS.has(slug));
  return Object.fromEntries([...movedMarks, ...ownMarks]);
}
