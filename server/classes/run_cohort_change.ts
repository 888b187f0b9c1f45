import type { Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import {
  assertLossesAgreed,
  listCutExercises,
  listDroppedExercises,
  listLoweredScores,
  readCohortScores,
} from "./grades/lowered_scores.ts";
import { recordClockTimes } from "./due_times/clock_times.ts";
import { readSchedule, type Schedule } from "./due_times/schedule.ts";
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
      const before = await readSchedule(transaction, cohortId);
      await change(transaction);
      const after = await readSchedule(transaction, cohortId);
      const droppedSlugs = listSlugs(before).difference(listSlugs(after));
      const losses = [
        ...await listDroppedExercises(transaction, cohortId, [...droppedSlugs]),
        ...listLoweredScores(previousScores, await readCohortScores(transaction, cohortId)),
        ...listCutExercises(previousScores, before, after),
      ];
      assertLossesAgreed(losses, agreedLosses);
    };
    // The check comes first, so that a refused change spends no time on notifications.
    await notifyOfNewDueTimes(transaction, cohortId, runAndCheck);
    await recordClockTimes(transaction, cohortId);
  });
}

function listSlugs({ exercises }: Schedule): Set<string> {
  return new Set(exercises.map(({ slug }) => slug));
}
