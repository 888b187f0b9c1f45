import type { Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import {
  assertLossesAgreed,
  listDroppedExercises,
  listLoweredScores,
  readCohortScores,
} from "./grades/lowered_scores.ts";
import { recordClockTimes } from "./due_times/clock_times.ts";
import { notifyOfNewDueTimes } from "./due_times/notify_due_times.ts";

/** The instructor who changes a cohort, and whether the change may lower scores. */
export interface CohortChangeOptions {
  readonly actorId: string;
  /** False to throw a `LoweredScoresError` if the change lowers or drops a score. Default: true. */
  readonly mayLowerScores?: boolean;
  /** Losses that are allowed even so: see `nameLoss`. Default: none. */
  readonly agreedLosses?: readonly string[];
}

/**
 * Runs a change of a cohort's times or rules in a transaction. Notifies members of new due times.
 *
 * @throws LoweredScoresError if the change lowers or drops a score but must not. Then nothing changes.
 */
export async function runCohortChange(
  db: Database,
  cohortId: string,
  { mayLowerScores = true, agreedLosses = [] }: Omit<CohortChangeOptions, "actorId">,
  change: (transaction: Database) => Promise<void>,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const runAndCheck = async () => {
      if (mayLowerScores) return await change(transaction);
      const previousScores = await readCohortScores(transaction, cohortId);
      const previousSlugs = await listSlugs(transaction, cohortId);
      await change(transaction);
      const droppedSlugs = previousSlugs.difference(await listSlugs(transaction, cohortId));
      const losses = [
        ...await listDroppedExercises(transaction, cohortId, [...droppedSlugs]),
        ...listLoweredScores(previousScores, await readCohortScores(transaction, cohortId)),
      ];
      assertLossesAgreed(losses, agreedLosses);
    };
    // The check comes first, so that a refused change spends no time on notifications.
    await notifyOfNewDueTimes(transaction, cohortId, runAndCheck);
    await recordClockTimes(transaction, cohortId);
  });
}

async function listSlugs(db: Database, cohortId: string): Promise<Set<string>> {
  const rows = await db.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId)
    .orderBy("slug").select("slug").execute();
  return new Set(rows.map(({ slug }) => slug));
}
