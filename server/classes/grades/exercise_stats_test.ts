import assert from "node:assert/strict";
import {
  countFailuresByPeriod,
  countLearnersByAttempts,
  countLearnersByTime,
} from "./exercise_stats.ts";

const createPassedStanding = (attempts: number, minutes: number) => ({
  ...{ learner_id: "a", state: "passed", attempts, attempts_to_pass: attempts } as const,
  first_at: "2026-11-01T00:00:00.000Z",
  passed_at: new Date(Date.UTC(2026, 10, 1, 0, minutes)).toISOString(),
  last_at: "",
  failing_check: null,
  failing_run: 0,
});
const formatFilledBars = (bars: { label: string; value: number }[]) =>
  bars.filter(({ value }) => value > 0).map(({ label, value }) => `${label}: ${value}`);

Deno.test("countLearnersByAttempts() and countLearnersByTime() count each learner who has passed once", () => {
  const failing = { ...createPassedStanding(9, 9), state: "failed" as const };
  const standings = [
    createPassedStanding(1, 0),
    createPassedStanding(2, 15),
    createPassedStanding(5, 60),
    createPassedStanding(60, 60 * 24 * 30),
    { ...failing, attempts_to_pass: null, passed_at: null },
  ];

  assert.deepEqual(formatFilledBars(countLearnersByAttempts(standings)), [
    "1: 1",
    "2: 1",
    "4 or 5: 1",
    "More: 1",
  ]);
  assert.deepEqual(formatFilledBars(countLearnersByTime(standings)), [
    "First attempt: 1",
    "Up to 15 minutes: 1",
    "1 hour: 1",
    "Longer: 1",
  ]);
});

Deno.test("countFailuresByPeriod() has a column for each day, or for each week of a long period", () => {
  const orderFailures = { day: "2026-11-01", check: "order", count: 2 };
  const mergeFailures = { day: "2026-11-03", check: "merge", count: 5 };

  const byDay = countFailuresByPeriod([orderFailures, mergeFailures]);
  const byWeek = countFailuresByPeriod([orderFailures, mergeFailures, {
    ...mergeFailures,
    day: "2027-01-01",
  }]);

  assert.deepEqual(byDay.periods, ["2026-11-01", "2026-11-02", "2026-11-03"]);
  assert.deepEqual(byDay.rows, [
    { check: "merge", counts: [0, 0, 5], total: 5 },
    { check: "order", counts: [2, 0, 0], total: 2 },
  ]);
  assert.equal(byWeek.periods.length, 9);
  assert.deepEqual(byWeek.rows[0].counts, [5, 0, 0, 0, 0, 0, 0, 0, 5]);
  assert.deepEqual(countFailuresByPeriod([]), { rows: [], periods: [] });
});
