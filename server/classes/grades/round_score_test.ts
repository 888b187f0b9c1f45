import assert from "node:assert/strict";
import { computeLateScore } from "../due_times/late_score.ts";
import { roundScore } from "./round_score.ts";

Deno.test("a half rounds up, also where floating point is just below it", () => {
  assert.equal(roundScore(1.005, 2), 1.01);
  assert.equal(roundScore(8.345, 2), 8.35);
  assert.equal(roundScore(8.34499, 2), 8.34);
  assert.equal(roundScore(87.1 + 0.1, 2), 87.2);
});

Deno.test("every late score equals the result of integer arithmetic", () => {
  const [dueAt, createdAt] = ["2027-01-01T10:00:00.000Z", "2027-01-02T10:00:00.000Z"];
  for (let score = 0; score <= 100; score++) {
    for (let percent = 1; percent <= 100; percent++) {
      const terms = { dueAt, timeZone: "UTC", rule: "percent", percent } as const;
      const exact = Number((BigInt(score * (100 - percent)) + 50n) / 100n);
      assert.equal(
        computeLateScore({ createdAt, score }, terms).score,
        exact,
        `${score}, ${percent}%`,
      );
    }
  }
});
