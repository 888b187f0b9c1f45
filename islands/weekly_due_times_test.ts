import assert from "node:assert/strict";
import { weeklyDueTimes } from "./weekly_due_times.ts";

Deno.test("weeklyDueTimes() keeps the weekday and the time of day, also after a change to winter time", () => {
  assert.deepEqual(weeklyDueTimes("2026-10-18T23:59", { count: 3, perWeek: 1 }), [
    "2026-10-18T23:59",
    "2026-10-25T23:59",
    "2026-11-01T23:59",
  ]);
});

Deno.test("weeklyDueTimes() lets several exercises be due at the end of a week", () => {
  assert.deepEqual(weeklyDueTimes("2026-12-28T10:00", { count: 3, perWeek: 2 }), [
    "2026-12-28T10:00",
    "2026-12-28T10:00",
    "2027-01-04T10:00",
  ]);
});
