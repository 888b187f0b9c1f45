/** Turns the texts that releases before 2.0 stored in a browser into drafts. */
import {
  createDraft,
  createWriter,
  type Draft,
  editDraft,
  mergeDrafts,
  NO_DRAFT,
  NUMBERED_WRITER,
} from "@/lib/draft.ts";
import { isWarmUpKey, readTexts, removeTexts } from "@/lib/progress_texts.ts";
import { isSyncedProgress, selectKeys, type SyncedProgress } from "@/lib/synced_progress.ts";
import { CONFIRMED_KEY, type LearnerStorage, moveValue, readJson } from "../owner/storage_keys.ts";
import { readStoredDraft, writeStoredDraft } from "./stored_drafts.ts";

const TEXT_PREFIX = "truthlab:draft:";
const PROGRESS_KEY = "truthlab:progress";

/** @throws if the storage is full. The next page goes on with the texts that are left. */
export function migrateTexts(storage: LearnerStorage): void {
  const confirmed = readTexts(readEntries(storage, CONFIRMED_KEY));
  const add = (name: string, text: string, base = confirmed.get(name) ?? NO_DRAFT) => {
    const baseText = base.versions[0]?.text;
    const edit = { writer: createWriter(), text, replaced: [baseText] };
    const draft = text === baseText ? base : editDraft(base, edit);
    writeStoredDraft(storage, name, mergeDrafts(draft, readStoredDraft(storage, name) ?? NO_DRAFT));
  };
  for (const key of storage.listKeys().filter((key) => key.startsWith(TEXT_PREFIX))) {
    const name = key.slice(TEXT_PREFIX.length);
    const baseKey = `truthlab:draft-base:${name}`;
    const base = readBase(storage, baseKey);
    storage.removeItem(baseKey);
    moveValue(storage, key, (text) => add(name, text, base));
  }
  const progress = readJson(storage, PROGRESS_KEY) as {
    answers?: Record<string, { text?: unknown }>;
  };
  for (const [key, answer] of Object.entries(progress?.answers ?? {})) {
    if (typeof answer?.text !== "string") continue;
    add(`answer/${key}`, answer.text);
    delete answer.text;
    storage.setItem(PROGRESS_KEY, JSON.stringify(progress));
  }
  for (const key of ["truthlab:synced", CONFIRMED_KEY]) {
    const entries = readEntries(storage, key);
    const marks = JSON.stringify(selectKeys(removeTexts(entries), (key) => !isWarmUpKey(key)));
    if (marks !== JSON.stringify(entries)) storage.setItem(key, marks);
  }
}

/** Returns the last version of a program that the server has confirmed. */
function readBase(storage: LearnerStorage, key: string): Draft | undefined {
  const { source, version } = (readJson(storage, key) ?? {}) as Record<string, unknown>;
  if (typeof source !== "string" || typeof version !== "number" || version < 1) return undefined;
  return createDraft({ writer: NUMBERED_WRITER, counter: version, text: source });
}

function readEntries(storage: LearnerStorage, key: string): SyncedProgress {
  const entries = readJson(storage, key);
  return isSyncedProgress(entries) ? entries : {};
}
