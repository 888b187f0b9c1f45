/** Stores drafts. The first version's text has a column of its own, which staff and the API read. */
import type { Selectable } from "kysely";
import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import { createDraft, type Draft, NO_DRAFT, NUMBERED_WRITER } from "@/lib/draft.ts";
import { generateLearnerName } from "@/server/learners/learner_name.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database, DraftTable } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";

/** Identifies a draft. A learner has one for each text and language. */
export interface DraftKey {
  readonly learnerId: string;
  /** Of an exercise, a warm-up or an answer: see `lib/draft_name.ts`. */
  readonly slug: string;
  /** Default: TypeScript. */
  readonly language?: LanguageName;
}

/** The first version of a draft, as the API shows it. */
export interface DraftSummary {
  readonly source: string;
  /** Increases with each change. 0 if nothing was saved. */
  readonly version: number;
  /** ISO 8601, UTC. Null if nothing was saved. */
  readonly updatedAt: string | null;
}

export interface StoredDraft {
  readonly slug: string;
  readonly language: LanguageName;
  readonly draft: Draft;
  readonly summary: DraftSummary;
}

export const EMPTY_SUMMARY: DraftSummary = { source: "", version: 0, updatedAt: null };

/** Returns an empty draft if nothing was saved. */
export async function readDraft(db: Database, key: DraftKey): Promise<StoredDraft> {
  const { learnerId, slug, language = DEFAULT_LANGUAGE.name } = key;
  const row = await selectDrafts(db, learnerId).where("slug", "=", slug)
    .where("language", "=", language).executeTakeFirst();
  if (row === undefined) return { slug, language, draft: NO_DRAFT, summary: EMPTY_SUMMARY };
  return fromRow(row);
}

/** Lists a learner's drafts, newest first. */
export async function listDrafts(db: Database, learnerId: string): Promise<StoredDraft[]> {
  return (await selectDrafts(db, learnerId).orderBy("updated_at", "desc").execute()).map(fromRow);
}

/**
 * Changes a draft in one transaction, and returns the result.
 *
 * @param change returns the new draft, or undefined to leave it as it is.
 */
export async function changeDraft(
  db: Database,
  key: DraftKey,
  change: (stored: StoredDraft) => Draft | undefined,
): Promise<StoredDraft> {
  const name = await generateLearnerName(key.learnerId);
  return await inTransaction(db, async (transaction) => {
    const stored = await readDraft(transaction, key);
    const draft = change(stored);
    if (draft === undefined) return stored;
    const updatedAt = new Date().toISOString();
    await insertLearnerIfMissing(transaction, { id: key.learnerId, name, createdAt: updatedAt });
    const summary = { version: stored.summary.version + 1, updatedAt };
    await writeDraft(transaction, key, { draft, ...summary });
    return { ...stored, draft, summary: { source: draft.versions[0]?.text ?? "", ...summary } };
  });
}

export async function writeDraft(db: Database, key: DraftKey, { draft, version, updatedAt }: {
  readonly draft: Draft;
  readonly version: number;
  readonly updatedAt: string;
}): Promise<void> {
  const { learnerId, slug, language } = key;
  const versions = draft.versions.map((each, index) => index === 0 ? { ...each, text: "" } : each);
  const columns = {
    source: draft.versions[0]?.text ?? "",
    versions: JSON.stringify({ versions, seen: draft.seen }),
    version,
    updated_at: updatedAt,
  };
  await db.insertInto("drafts")
    .values({ learner_id: learnerId, slug, language, begun_at: updatedAt, ...columns })
    .onConflict((conflict) =>
      conflict.columns(["learner_id", "slug", "language"]).doUpdateSet(columns)
    )
    .execute();
}

function selectDrafts(db: Database, learnerId: string) {
  return db.selectFrom("drafts").where("learner_id", "=", learnerId).selectAll();
}

function fromRow(row: Selectable<DraftTable>): StoredDraft {
  const { slug, language, source, version, updated_at: updatedAt } = row;
  return { slug, language, draft: parseDraft(row), summary: { source, version, updatedAt } };
}

function parseDraft({ source: text, version, versions: json }: Selectable<DraftTable>): Draft {
  if (json === null) return createDraft({ writer: NUMBERED_WRITER, counter: version, text });
  const { versions, seen }: Draft = JSON.parse(json);
  return { versions: versions.map((each, index) => index === 0 ? { ...each, text } : each), seen };
}
