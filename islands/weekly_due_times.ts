const DAY_MS = 24 * 3_600_000;

/**
 * Returns due times for `count` exercises, some of them each week.
 *
 * @param first local time of the first due date, such as "2026-10-18T23:59". All others are at the
 *   same time of day.
 */
export function weeklyDueTimes(
  first: string,
  { count, perWeek }: { readonly count: number; readonly perWeek: number },
): string[] {
  // A local time has no time zone, so calculate as if it were UTC, which has no summer time.
  const firstMs = Date.parse(`${first}Z`);
  return Array.from({ length: count }, (_, index) => {
    const week = Math.floor(index / perWeek);
    return new Date(firstMs + week * 7 * DAY_MS).toISOString().slice(0, 16);
  });
}
