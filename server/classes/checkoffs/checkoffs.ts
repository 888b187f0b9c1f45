import { recordAudit } from "@/server/audit/audit.ts";
import type { CheckoffTable, Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { authorName } from "@/server/people/author_names.ts";
import { newId } from "../../new_id.ts";
import { selectBrokenRule } from "../grades/uncounted_submissions.ts";
import { notifyOfCheckoff, notifyOfWithdrawal } from "./notify_of_checkoff.ts";
import { type ReplacedValue, saveUnlessStale } from "@/server/forms/save_form.ts";

export const MARK_LABELS: Readonly<Record<CheckoffTable["mark"], string>> = {
  explained: "Explained it",
  partly: "Partly",
  "come back": "Come back",
};

export function isMark(text: string): text is CheckoffTable["mark"] {
  return Object.hasOwn(MARK_LABELS, text);
}

export type CheckoffKey = Record<"cohort_id" | "learner_id" | "slug", string>;
/** A checkoff with its author's name, which is null if the author's account is gone. */
export type StoredCheckoff = CheckoffTable & { readonly author: string | null };

/**
 * Stores a mark, which counts from now on. Sending the same mark twice stores it once.
 *
 * @param replacedId the newest checkoff that the author has seen, or "" if there was none.
 * @returns false, and stores nothing, if another mark was given in the meantime.
 */
export async function markCheckoff(
  db: Database,
  checkoff: CheckoffKey & Omit<CheckoffTable, "id" | "created_at">,
  replacedId: string,
): Promise<boolean> {
  const { cohort_id, learner_id, slug, mark, note, author_id } = checkoff;
  let newest: StoredCheckoff | undefined;
  const list = async (transaction: Database): Promise<ReplacedValue[]> => {
    newest = (await listCheckoffs(transaction, { cohort_id, learner_id, slug })).at(0);
    if (newest === undefined) return [];
    const isRepeated = newest.author_id === author_id && newest.mark === mark &&
      newest.note === note;
    return [{
      name: "mark",
      label: "Mark",
      stored: newest.id,
      typed: isRepeated ? newest.id : mark,
    }];
  };
  const save = async (transaction: Database): Promise<void> => {
    await transaction.insertInto("checkoffs")
      .values({ ...checkoff, id: newId(), created_at: new Date().toISOString() })
      .execute();
    await notifyOfCheckoff(transaction, checkoff, { isFirst: newest === undefined });
    // The log leaves out the note, since entries remain when a learner is deleted.
    await recordAudit(transaction, {
      actorId: author_id,
      action: "checkoff.mark",
      subject: learner_id,
      detail: { cohort: cohort_id, exercise: slug, from: newest?.mark ?? null, to: mark },
    });
  };
  const { stale } = await saveUnlessStale(db, { seen: { mark: replacedId }, list, save });
  return stale === undefined;
}

/**
 * Deletes the newest mark with its note, so that the one before counts again. The audit log records it.
 *
 * @returns false, and deletes nothing, if another mark has replaced it in the meantime.
 */
export async function withdrawCheckoff(
  db: Database,
  { id, ...key }: CheckoffKey & { readonly id: string },
  actorId: string,
): Promise<boolean> {
  return await inTransaction(db, async (transaction) => {
    const [newest, ...earlier] = await listCheckoffs(transaction, key);
    // After a double click, the mark is already gone.
    if (newest?.id !== id) return !earlier.some((checkoff) => checkoff.id === id);
    await transaction.deleteFrom("checkoffs").where("id", "=", id).execute();
    await notifyOfWithdrawal(transaction, key);
    const marks = { from: newest.mark, to: earlier.at(0)?.mark ?? null };
    await recordAudit(transaction, {
      actorId,
      action: "checkoff.withdraw",
      subject: key.learner_id,
      detail: { cohort: key.cohort_id, exercise: key.slug, ...marks },
    });
    return true;
  });
}

/** Lists the checkoffs that match, newest first, including those that were replaced. */
export function listCheckoffs(
  db: Database,
  filter: Partial<CheckoffKey>,
): Promise<StoredCheckoff[]> {
  return db.selectFrom("checkoffs")
    .where((each) => each.and(filter))
    .orderBy("checkoffs.id", "desc")
    .selectAll("checkoffs")
    .select(authorName("checkoffs.author_id").as("author"))
    .execute();
}

/** Returns the id of a learner's newest submission that passed, and counts in the cohort. */
export async function findPassingSubmissionId(
  db: Database,
  { cohort_id, learner_id, slug }: CheckoffKey,
): Promise<string | undefined> {
  const row = await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("learner_id", "=", learner_id)
    .where("slug", "=", slug)
    .where("verdict", "=", "passed")
    .where(selectBrokenRule(cohort_id), "is", null)
    .orderBy("id", "desc").limit(1).select("id").executeTakeFirst();
  return row?.id;
}
