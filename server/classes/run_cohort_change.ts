import type { Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { assertScoresNotLower, readCohortScores } from "./grades/lowered_scores.ts";
import { notifyOfNewDueTimes } from "./due_times/notify_due_times.ts";

/** The instructor who changes a cohort, and whether the change may lower scores. */
export interface CohortChangeOptions {
  readonly actorId: string;
  /** False to throw a `LoweredScoresError` if the change lowers a score. Default: true. */
  readonly mayLowerScores?: boolean;
}

/**
 * Runs a change of a cohort's times or rules in a transaction. Notifies members of new due times.
 *
 * @throws LoweredScoresError if the change lowers a score but must not. Then nothing changes.
 */
export async function runCohortChange(
  db: Database,
  cohortId: string,
  { mayLowerScores = true }: Pick<CohortChangeOptions, "mayLowerScores">,
  change: (transaction: Database) => Promise<void>,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const previousScores = mayLowerScores
      ? undefined
      : await readCohortScores(transaction, cohortId);
    await notifyOfNewDueTimes(transaction, cohortId, () => change(transaction));
    if (previousScores !== undefined) {
      assertScoresNotLower(previousScores, await readCohortScores(transaction, cohortId));
    }
  });
}
