import { findOffset } from "./zoned_time.ts";

/** Zones that stopped changing their clocks in 2026, each with a zone that has kept their old rules. */
const FORMER_RULES: Readonly<Record<string, string>> = {
  "America/Vancouver": "America/Los_Angeles",
  "America/Edmonton": "America/Denver",
  "America/Inuvik": "America/Denver",
  "America/Winnipeg": "America/Chicago",
};

const MOROCCAN_ZONES = ["Africa/Casablanca", "Africa/El_Aaiun"];
/** Morocco was to be an hour ahead of UTC, except in these weeks around Ramadan. */
const RAMADANS = [
  ["2027-02-07T02", "2027-03-14T02"],
  ["2028-01-23T02", "2028-03-05T02"],
  ["2029-01-14T02", "2029-02-18T02"],
  ["2029-12-30T02", "2030-02-10T02"],
];

/**
 * Returns a time zone's offset at a future instant according to Deno 2.9.6, which came with the
 * releases before 2.0 and lacks the changes of 2026.
 */
export function findFormerOffset(iso: string, timeZone: string): string {
  const time = Temporal.Instant.from(iso).toZonedDateTimeISO(timeZone);
  // Unlike a comparison of names, this also recognizes aliases such as Canada/Pacific.
  const isZone = (name: string) => time.equals(time.withTimeZone(name));
  if (MOROCCAN_ZONES.some(isZone)) {
    return RAMADANS.some(([start, end]) => start <= iso && iso < end) ? "+00:00" : "+01:00";
  }
  const changedZone = Object.keys(FORMER_RULES).find(isZone);
  return findOffset(iso, changedZone === undefined ? timeZone : FORMER_RULES[changedZone]);
}
