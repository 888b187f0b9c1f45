import { addCalendarDays } from "./zoned_time.ts";

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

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
  const [dueMinuteMs, atMs] = [firstLateMs(dueAt) - MINUTE_MS, Date.parse(at)];
  // A change of the clocks moves the end of a late day by less than a day.
  let days = Math.max(1, Math.floor((atMs - dueMinuteMs - MINUTE_MS) / DAY_MS));
  while (addCalendarDays(dueMinuteMs, days, timeZone) + MINUTE_MS <= atMs) days++;
  return days;
}

function firstLateMs(dueAt: string): number {
  return (Math.floor(Date.parse(dueAt) / MINUTE_MS) + 1) * MINUTE_MS;
}
