import assert from "node:assert/strict";
import { computeLateScore } from "./late_score.ts";

const DUE = "2026-11-23T12:00:00.000Z";
const PERCENT = { dueAt: DUE, timeZone: "UTC", rule: "percent", percent: 30 } as const;

Deno.test("computeLateScore() deducts a part for each late day that has begun, and never returns less than 0", () => {
  const score = (createdAt: string) => computeLateScore({ createdAt, score: 80 }, PERCENT);

  assert.deepEqual(score(DUE), { score: 80, isLate: false });
  assert.deepEqual(score("2026-11-23T12:01:00.000Z"), { score: 56, isLate: true });
  assert.deepEqual(score("2026-11-24T12:00:59.999Z"), { score: 56, isLate: true });
  assert.deepEqual(score("2026-11-24T12:01:00.000Z"), { score: 32, isLate: true });
  assert.deepEqual(score("2027-01-01T00:00:00.000Z"), { score: 0, isLate: true });
});
