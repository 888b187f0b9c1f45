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
