/** The two ways to save a draft: pages send their whole copy, and API clients a text. */
import { hashText } from "@/engine/world/hash_text.ts";
import { createWriter, type Draft, editDraft, fingerprintDraft, mergeDrafts } from "@/lib/draft.ts";
import { isLessonDraft } from "@/lib/draft_name.ts";
import type { Database } from "@/server/db/schema.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { assertSourceSize, decodeDraft } from "./decode_source.ts";
import { changeDraft, type DraftKey, type DraftSummary } from "./drafts.ts";

/** Maximum number of versions that can wait for the learner's choice. */
const VERSIONS_MAX = 8;
/** Maximum number of a learner's warm-ups and answers. The course has far fewer. */
const LESSON_DRAFTS_MAX = 50;
const LESSON_SLUG_PATTERN = /^[\w/-]{1,100}$/;

const PROCESS_WRITER = createWriter();

/**
 * Merges another copy into the stored draft, and returns the result.
 *
 * @throws RequestError if a new version is no valid text, or there would be too many.
 */
export async function mergeIntoDraft(db: Database, key: DraftKey, sent: Draft): Promise<Draft> {
  if (isLessonDraft(key.slug)) await assertRoomForLessonDraft(db, key);
  const { draft } = await changeDraft(db, key, ({ draft: stored }) => {
    const merged = mergeDrafts(stored, sent);
    if (fingerprintDraft(merged) === fingerprintDraft(stored)) return undefined;
    assertValidChange(stored, merged);
    return merged;
  });
  return draft;
}

/**
 * Replaces the first version of a draft, unless its number is no longer `base`.
 *
 * @returns the stored draft, whose source differs if somebody else saved first.
 */
export async function replaceDraft(db: Database, key: DraftKey, { source, base }: {
  readonly source: string;
  /** Default: any number. */
  readonly base?: number;
}): Promise<DraftSummary> {
  const text = decodeDraft(source);
  const writer = PROCESS_WRITER.slice(0, 8) + hashText(key.learnerId).toString(36);
  const { summary } = await changeDraft(db, key, ({ draft, summary: { source, version } }) => {
    const isStale = base !== undefined && base !== version && version > 0;
    return isStale ? undefined : editDraft(draft, { writer, text, replaced: [source] });
  });
  return summary;
}

/** @throws RequestError if the change adds an invalid text, or a version too many. */
export function assertValidChange(before: Draft, after: Draft): void {
  for (const { text } of after.versions) {
    if (before.versions.some((version) => version.text === text)) continue;
    assertSourceSize(new Blob([text]).size, "It");
    decodeDraft(text);
  }
  if (after.versions.length <= Math.max(VERSIONS_MAX, before.versions.length)) return;
  const message = `This draft has more than ${VERSIONS_MAX} versions. Delete some under ` +
    "“Other drafts” on your account page.";
  throw new RequestError(413, "too-many-versions", message);
}

/** @throws RequestError unless the slug is valid, and the learner has this draft or room for it. */
export async function assertRoomForLessonDraft(db: Database, key: DraftKey): Promise<void> {
  if (!LESSON_SLUG_PATTERN.test(key.slug)) {
    throw new RequestError(400, "bad-request", "This is not the name of a warm-up or an answer.");
  }
  const rows = await db.selectFrom("drafts").where("learner_id", "=", key.learnerId)
    .select("slug").distinct().execute();
  const slugs = rows.map(({ slug }) => slug).filter(isLessonDraft);
  if (slugs.length < LESSON_DRAFTS_MAX || slugs.includes(key.slug)) return;
  const message = `You can keep at most ${LESSON_DRAFTS_MAX} warm-ups and answers.`;
  throw new RequestError(413, "too-many-drafts", message);
}
