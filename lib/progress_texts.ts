/**
 * Written answers and warm-ups as entries of the progress. They are drafts, but `/api/progress` takes
 * and returns them in this form, and releases before 2.0 stored them in it.
 */
import { createDraft, type Draft, NUMBERED_WRITER } from "./draft.ts";
import type { ProgressEntry, SyncedProgress } from "./synced_progress.ts";

const WARM_UP_PREFIX = "warm-ups|";
const ANSWER_PREFIX = "reading|answers|";

/** Returns the text of each entry that has one, by the name of its draft. */
export function readTexts(progress: SyncedProgress): Map<string, Draft> {
  const drafts = new Map<string, Draft>();
  for (const [key, [epoch, rank, json]] of Object.entries(progress)) {
    const text = readText(key, json);
    if (text === undefined) continue;
    // The counters keep the order of the entries. A warm-up's rank is a length, an answer's a time.
    const counter = Math.max(1, epoch * (isWarmUpKey(key) ? 1e6 : 1e13) + rank + 2);
    const name = key.replace(WARM_UP_PREFIX, "warm-up/").replace(ANSWER_PREFIX, "answer/");
    drafts.set(name, createDraft({ writer: NUMBERED_WRITER, counter, text }));
  }
  return drafts;
}

/** Leaves a mark in place of each text, which keeps its epoch and rank. */
export function removeTexts(progress: SyncedProgress): SyncedProgress {
  const entries = Object.entries(progress).map(([key, [epoch, rank, json]]) => {
    if (readText(key, json) === undefined) return [key, [epoch, rank, json]];
    const mark = isWarmUpKey(key) ? true : { ...JSON.parse(json), text: undefined };
    return [key, [epoch, rank, JSON.stringify(mark)]];
  });
  return Object.fromEntries(entries);
}

/** A draft's first version. */
export interface EntryText {
  readonly text: string;
  /** Grows with each save by a page, and is 0 if the text came as an entry. */
  readonly laterEpochs: number;
}

/** Turns marks into entries with the text of their drafts. An empty text counts as deleted. */
export function addTexts(marks: SyncedProgress, texts: Map<string, EntryText>): SyncedProgress {
  const progress: Record<string, ProgressEntry> = { ...marks };
  for (const [name, { text, laterEpochs }] of texts) {
    const key = toEntryKey(name);
    const [epoch, rank, json] = marks[key] ?? [0, 0, ""];
    const { given = [], isRight = true, ...others } = JSON.parse(json || "{}") ?? {};
    const value = isWarmUpKey(key) ? text : { given, isRight, text, ...others };
    progress[key] = [epoch + laterEpochs, rank, text === "" ? "" : JSON.stringify(value)];
  }
  return progress;
}

export function toEntryKey(draftName: string): string {
  return draftName.replace(/^warm-up\//, WARM_UP_PREFIX).replace(/^answer\//, ANSWER_PREFIX);
}

export function isWarmUpKey(key: string): boolean {
  return key.startsWith(WARM_UP_PREFIX);
}

function readText(key: string, json: string): string | undefined {
  if (json === "" || !(isWarmUpKey(key) || key.startsWith(ANSWER_PREFIX))) return undefined;
  const text: unknown = isWarmUpKey(key) ? JSON.parse(json) : JSON.parse(json)?.text;
  return typeof text === "string" ? text : undefined;
}
