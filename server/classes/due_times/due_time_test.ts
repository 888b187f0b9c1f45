import assert from "node:assert/strict";
import { countLateDays, isLate } from "./due_time.ts";

Deno.test("isLate() accepts submissions until the end of the due minute", () => {
  const due = "2026-11-23T05:15:00.000Z";

  assert.equal(isLate("2026-11-23T05:15:59.999Z", due), false);
  assert.equal(isLate("2026-11-23T05:16:00.000Z", due), true);
  assert.equal(isLate(Date.parse(due), due), false);
});

Deno.test("countLateDays() counts days in the cohort's time zone", () => {
  const days = (at: string, due: string) => countLateDays(at, due, "Europe/Berlin");

  // Set the due time to 23:59 on the day before clocks go back, so that the next day has 25 hours.
  const autumn = "2026-10-24T21:59:00.000Z";
  assert.equal(days("2026-10-24T21:59:30.000Z", autumn), 0);
  assert.equal(days("2026-10-25T22:59:59.999Z", autumn), 1);
  assert.equal(days("2026-10-25T23:00:00.000Z", autumn), 2);
  // Set it to 23:59 on the day before clocks go forward, so that the next day has 23 hours.
  const spring = "2026-03-28T22:59:00.000Z";
  assert.equal(days("2026-03-29T21:59:59.999Z", spring), 1);
  assert.equal(days("2026-03-29T22:00:00.000Z", spring), 2);
});

Deno.test("a late day ends at the second occurrence of a repeated time, and only of that time", () => {
  const days = (at: string, due: string) => countLateDays(at, due, "America/New_York");

  // On 1 November, clocks show 01:00 to 01:59 from 05:00 UTC, and again from 06:00 UTC.
  const halfPastOne = "2026-10-31T05:30:00.000Z";
  assert.equal(days("2026-11-01T06:30:59.000Z", halfPastOne), 1);
  assert.equal(days("2026-11-01T06:31:00.000Z", halfPastOne), 2);
  assert.equal(days("2026-11-01T05:00:00.000Z", "2026-10-31T04:59:00.000Z"), 2);
  // On 8 March, the minute after 01:59 is 03:00. The next day still ends after 01:59.
  assert.equal(days("2026-03-09T06:00:00.000Z", "2026-03-08T06:59:00.000Z"), 2);
});
