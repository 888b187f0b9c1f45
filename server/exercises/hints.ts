import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database, HintTable } from "@/server/db/schema.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { newId } from "../new_id.ts";

/**
 * Records that a learner opened a hint; instructors see which ones and when.
 *
 * @param hint `number`: from 1. `groups`: the numbers of each stage's hints.
 * @returns the opened hints.
 * @throws RequestError if there is no such hint, or an earlier one of its stage was not opened.
 */
export async function recordOpenedHint(
  db: Database,
  learner: { readonly id: string; readonly name: string },
  hint: { readonly slug: string; readonly number: number; readonly groups: readonly number[][] },
): Promise<readonly OpenedHint[]> {
  const { slug, number } = hint;
  const group = hint.groups.find((numbers) => numbers.includes(number));
  if (group === undefined) throw new RequestError(404, "unknown-hint", "There is no such hint.");
  const shown_at = new Date().toISOString();
  await insertLearnerIfMissing(db, { id: learner.id, name: learner.name, createdAt: shown_at });
  return await inTransaction(db, async (transaction) => {
    const opened = await listOpenedHints(transaction, learner.id, slug);
    const closed = group.filter((each) => !opened.some((other) => other.number === each));
    if (!closed.includes(number)) return opened;
    if (closed[0] !== number) {
      throw new RequestError(409, "hint-before", `Open hint ${closed[0]} first.`);
    }
    await transaction.insertInto("hints")
      .values({ id: newId(), learner_id: learner.id, slug, number, shown_at }).execute();
    return await listOpenedHints(transaction, learner.id, slug);
  });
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
