import assert from "node:assert/strict";
import { summarizeAttempts } from "./summarize_attempts.ts";

const DUE = "2026-11-23T12:00:00.000Z";
const PERCENT = { dueAt: DUE, timeZone: "UTC", rule: "percent", percent: 30 } as const;

Deno.test("summarizeAttempts() counts the latest attempts that failed the same check", () => {
  const failed = (failedCheck: string | null) => ({
    createdAt: DUE,
    verdict: failedCheck === null ? "ran out" as const : "failed" as const,
    score: 10,
    failedCheck,
  });
  const waiting = { createdAt: DUE, verdict: null, score: null, failedCheck: null };
  const run = (...attempts: (typeof waiting | ReturnType<typeof failed>)[]) => {
    const { state, failing_check, failing_run } = summarizeAttempts(attempts, PERCENT);
    return [state, failing_check, failing_run];
  };

  assert.deepEqual(run(failed("b"), failed("a"), failed("a")), ["failed", "a", 2]);
  assert.deepEqual(run(failed("a"), failed("a"), waiting), ["failed", "a", 2]);
  assert.deepEqual(run(failed("a"), failed(null)), ["ran out", null, 0]);
  assert.deepEqual(run(waiting), ["queued", null, 0]);
});

Deno.test("summarizeAttempts() uses a manual grade, even if there are no attempts", () => {
  const grade = { id: "o1", state: "passed", score: 70 } as const;

  const { state, score, attempts, override_id } = summarizeAttempts([], PERCENT, grade);

  assert.deepEqual([state, score, attempts, override_id], ["passed", 70, 0, "o1"]);
});

Deno.test("summarizeAttempts() returns the best score, counted as in time if any such attempt was", () => {
  const late = "2026-11-23T13:00:00.000Z";
  const attempt = (score: number, createdAt = DUE) => ({
    createdAt,
    verdict: "failed" as const,
    score,
    failedCheck: "a",
  });
  const bestScore = (...attempts: ReturnType<typeof attempt>[]) => {
    const { score, is_late } = summarizeAttempts(attempts, PERCENT);
    return [score, is_late];
  };

  assert.deepEqual(bestScore(attempt(60), attempt(40)), [60, 0]);
  assert.deepEqual(bestScore(attempt(40), attempt(60)), [60, 0]);
  // 80 points that are an hour late count as 56, the same as the attempt in time.
  assert.deepEqual(bestScore(attempt(56), attempt(80, late)), [56, 0]);
  assert.deepEqual(bestScore(attempt(55), attempt(80, late)), [56, 1]);
  assert.deepEqual(bestScore(attempt(0, late)), [0, 1]);
});

Deno.test("summarizeAttempts() keeps the first pass, and counts the attempts up to it", () => {
  const at = (minute: number, verdict: "passed" | "failed" | null) => ({
    createdAt: `2026-11-23T10:0${minute}:00.000Z`,
    verdict,
    score: verdict === null ? null : verdict === "passed" ? 100 : 50,
    failedCheck: verdict === "failed" ? "a" : null,
  });

  const passed = summarizeAttempts(
    [at(1, "failed"), at(2, "passed"), at(3, "failed"), at(4, "passed"), at(5, null)],
    PERCENT,
  );
  assert.deepEqual(passed, {
    state: "passed",
    score: 100,
    is_late: 0,
    attempts: 5,
    first_at: at(1, null).createdAt,
    last_at: at(5, null).createdAt,
    passed_at: at(2, null).createdAt,
    attempts_to_pass: 2,
    counted_at: "2026-11-23T10:02:00.000Z",
    failing_check: null,
    failing_run: 0,
    stalled_attempts: 0,
    override_id: null,
  });
  const { attempts_to_pass, passed_at } = summarizeAttempts([at(1, "failed")], PERCENT);
  assert.deepEqual([attempts_to_pass, passed_at], [null, null]);
  assert.equal(summarizeAttempts([at(1, null)], PERCENT).score, 0);
});

Deno.test("summarizeAttempts() does not count a fault of the grader as a score", () => {
  const late = "2026-11-24T12:00:00.000Z";
  const fault = { createdAt: late, verdict: "our fault", score: 0, failedCheck: null } as const;
  const zero = { ...fault, createdAt: DUE, verdict: "failed" } as const;

  const { is_late, counted_at } = summarizeAttempts([fault], PERCENT);

  assert.deepEqual([is_late, counted_at], [0, null]);
  assert.equal(summarizeAttempts([zero, fault], PERCENT).counted_at, DUE);
});
