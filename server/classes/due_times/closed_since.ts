import type { CohortExerciseTable } from "@/server/db/schema.ts";

/**
 * Returns since when an exercise counts as closed after it gets a new opening time. Work that was
 * submitted while it was open must keep its score, so closing it again starts a new period.
 *
 * @param before the exercise until now; undefined if the cohort did not have it.
 */
export function findClosedSince(
  before: Pick<CohortExerciseTable, "opens_at" | "closed_since"> | undefined,
  opensAt: string | null,
  now: string,
): string {
  if (!before?.opens_at || !before.closed_since) return now;
  const isStillClosed = now < before.opens_at;
  const opensNoLater = opensAt === null || opensAt <= before.opens_at;
  return isStillClosed || opensNoLater ? before.closed_since : now;
}
