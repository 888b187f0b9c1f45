import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database, HintTable } from "@/server/db/schema.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { newId } from "@/lib/new_id.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";

/**
 * Records that a learner opened a hint; instructors see which ones and when.
 *
 * @param hint `number`: from 1. `count`: number of the exercise's hints.
 * @throws RequestError if there is no such hint, or the previous one was not opened.
 */
export async function recordOpenedHint(
  db: Database,
  learner: { readonly id: string; readonly name: string },
  hint: { readonly slug: string; readonly number: number; readonly count: number },
): Promise<readonly OpenedHint[]> {
  const { slug, number } = hint;
  if (!Number.isSafeInteger(number) || number < 1 || number > hint.count) {
    throw new RequestError(404, "unknown-hint", "There is no such hint.");
  }
  const shown_at = new Date().toISOString();
  await insertLearnerIfMissing(db, { id: learner.id, name: learner.name, createdAt: shown_at });
  const openedHints = await storeOpenedHint(db, { learner_id: learner.id, slug, number, shown_at });
  if (openedHints.length >= number) return openedHints;
  throw new RequestError(409, "hint-before", `Open hint ${openedHints.length + 1} first.`);
}

export type OpenedHint = Pick<HintTable, "number" | "shown_at">;

/** Returns the hints that a learner has opened, with times, from the first one. */
export async function listOpenedHints(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<OpenedHint[]> {
  return await db.selectFrom("hints")
    .where("learner_id", "=", learnerId)
    .where("slug", "=", slug)
    .groupBy("number")
    .orderBy("number")
    // A merge of two learners can leave two rows for a hint. Use the earlier time.
    .select((each) => ["number", each.fn.min("shown_at").as("shown_at")])
    .execute();
}

/**
 * Records that a learner has opened a hint. Does nothing if the previous hint is still closed.
 *
 * @returns the opened hints.
 */
export async function storeOpenedHint(
  db: Database,
  hint: Omit<HintTable, "id">,
): Promise<OpenedHint[]> {
  const { learner_id, slug, number } = hint;
  return await inTransaction(db, async (transaction) => {
    const openedHints = await listOpenedHints(transaction, learner_id, slug);
    if (number !== openedHints.length + 1) return openedHints;
    await transaction.insertInto("hints").values({ id: newId(), ...hint }).execute();
    return await listOpenedHints(transaction, learner_id, slug);
  });
}
