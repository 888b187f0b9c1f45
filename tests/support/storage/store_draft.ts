import { createDraft } from "@/lib/draft.ts";
import type { Database } from "@/server/db/schema.ts";
import { type DraftKey, writeDraft } from "@/server/submissions/drafts.ts";

/** Stores a draft with one version, as if it had been saved at `updatedAt`. */
export async function storeDraft(
  db: Database,
  { source, updatedAt, ...key }: DraftKey & { source: string; updatedAt: string },
): Promise<void> {
  const draft = createDraft({ writer: "test", counter: 1, text: source });
  await writeDraft(db, key, { draft, version: 1, updatedAt });
}
