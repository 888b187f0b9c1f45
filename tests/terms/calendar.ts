/** The days of a term, in a zone whose clocks go back on its fourth day. */

export const TIME_ZONE = "Europe/Berlin";
export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;

const FIRST_DAY = Temporal.PlainDate.from("2026-10-22");

/** Returns the time at which clocks show `time` on a day of the term, counted from 0. */
export function timeOn(day: number, time = "23:59"): number {
  return FIRST_DAY.add({ days: day })
    .toZonedDateTime({ timeZone: TIME_ZONE, plainTime: time }).epochMilliseconds;
}

/** Returns the time at which clocks last show the same as at `ms`, some days later. */
export function addDays(ms: number, days: number): number {
  return inZone(ms).toPlainDateTime().add({ days })
    .toZonedDateTime(TIME_ZONE, { disambiguation: "later" }).epochMilliseconds;
}

/** Formats a time for a form's field: "2026-10-22T23:59". */
export function toFieldText(ms: number | null): string {
  return ms === null ? "" : inZone(ms).toPlainDateTime().toString({ smallestUnit: "minute" });
}

/** Formats a time as learners read it: "22 Oct 2026, 23:59". */
export const toPageText: (ms: number) => string = new Intl.DateTimeFormat("en-GB", {
  dateStyle: "medium",
  timeStyle: "short",
  timeZone: TIME_ZONE,
}).format;

function inZone(ms: number): Temporal.ZonedDateTime {
  return Temporal.Instant.fromEpochMilliseconds(ms).toZonedDateTimeISO(TIME_ZONE);
}
