const MINUTE_MS = 60_000;

/**
 * Returns whether a time is after the due time. People read a due time to the minute, so the whole
 * minute still counts as on time.
 */
export function isLate(at: string | number, dueAt: string): boolean {
  return new Date(at).getTime() >= firstLateMs(dueAt);
}

/**
 * Returns the number of late days; 0 if it is on time. A late day ends when clocks in the time zone
 * show the due time again, so a change to or from summer time costs nobody a day.
 */
export function countLateDays(at: string, dueAt: string, timeZone: string): number {
  if (!isLate(at, dueAt)) return 0;
  const start = toZonedDateTime(firstLateMs(dueAt), timeZone);
  return start.until(toZonedDateTime(Date.parse(at), timeZone), { largestUnit: "days" }).days + 1;
}

function firstLateMs(dueAt: string): number {
  return (Math.floor(Date.parse(dueAt) / MINUTE_MS) + 1) * MINUTE_MS;
}

function toZonedDateTime(ms: number, timeZone: string): Temporal.ZonedDateTime {
  return Temporal.Instant.fromEpochMilliseconds(ms).toZonedDateTimeISO(timeZone);
}
