/** Lets `/api/progress` read and write the drafts of warm-ups and answers as entries. */
import { createDraft, mergeDrafts, NUMBERED_WRITER } from "@/lib/draft.ts";
import { isLessonDraft, nameDraft, parseDraftName } from "@/lib/draft_name.ts";
import { addTexts, type EntryText, readTexts, toEntryKey } from "@/lib/progress_texts.ts";
import { findNews, type SyncedProgress } from "@/lib/synced_progress.ts";
import type { Database } from "@/server/db/schema.ts";
import { changeDraft, listDrafts } from "@/server/submissions/drafts.ts";
import { assertRoomForLessonDraft, assertValidChange } from "@/server/submissions/save_draft.ts";

export async function addDraftTexts(
  db: Database,
  learnerId: string,
  marks: SyncedProgress,
): Promise<SyncedProgress> {
  return addTexts(marks, await listEntryTexts(db, learnerId));
}

/**
 * Saves the texts of entries that win against the account's. A text that a page has saved is only
 * replaced by an entry that follows its epoch. Any other sender has not seen it, so both stay.
 */
export async function saveEntryTexts(db: Database, learnerId: string, { marks, changes }: {
  readonly marks: SyncedProgress;
  readonly changes: SyncedProgress;
}): Promise<void> {
  const stored = await listEntryTexts(db, learnerId);
  const entries = addTexts(marks, stored);
  const news = findNews(changes, entries);
  const sent = readTexts(news);
  const deletedNames = [...stored.keys()].filter((name) => news[toEntryKey(name)]?.[2] === "");
  for (const name of [...sent.keys(), ...deletedNames]) {
    const key = { learnerId, ...parseDraftName(name) };
    const entryKey = toEntryKey(name);
    const followsStored = news[entryKey][0] <= (entries[entryKey]?.[0] ?? 0) + 1;
    const { text = "", counter: sentCounter = 1 } = sent.get(name)?.versions[0] ?? {};
    await assertRoomForLessonDraft(db, key);
    await changeDraft(db, key, ({ draft, summary }) => {
      const counter = Math.max(sentCounter, (draft.seen[NUMBERED_WRITER] ?? 0) + 1);
      const versions = draft.versions.filter((each) =>
        !followsStored || each.text !== summary.source
      );
      const added = createDraft({ writer: NUMBERED_WRITER, counter, text });
      const merged = mergeDrafts(added, { versions, seen: draft.seen });
      assertValidChange(draft, merged);
      return merged;
    });
  }
}

async function listEntryTexts(db: Database, learnerId: string): Promise<Map<string, EntryText>> {
  const drafts = (await listDrafts(db, learnerId)).filter(({ slug }) => isLessonDraft(slug));
  return new Map(drafts.map(({ slug, language, draft, summary }) => {
    const laterEpochs = draft.versions[0]?.writer === NUMBERED_WRITER ? 0 : summary.version;
    return [nameDraft(slug, language), { text: summary.source, laterEpochs }];
  }));
}
