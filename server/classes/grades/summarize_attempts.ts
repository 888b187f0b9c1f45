import { type AttemptResult, countStalledAttempts } from "@/server/db/attempt_progress.ts";
import type { StandingTable } from "@/server/db/schema.ts";
import { computeLateScore, type LateWorkTerms } from "../due_times/late_score.ts";

/** The fields of a submission that determine the learner's standing. */
export interface GradedAttempt extends AttemptResult {
  readonly createdAt: string;
  /** The first check that it failed. */
  readonly failedCheck?: string | null;
}

/** A grade that an instructor set by hand, which replaces the grader's. */
export interface ManualGrade {
  readonly id: string;
  readonly state: "passed" | "failed";
  readonly score: number;
}

export type AttemptsSummary = Omit<
  StandingTable,
  "cohort_id" | "learner_id" | "slug" | "updated_at"
>;

/**
 * Summarizes all attempts at an exercise, sorted oldest first. Needs at least one attempt or a
 * manual grade. The best score counts, so trying again never lowers it.
 */
export function summarizeAttempts(
  attempts: readonly GradedAttempt[],
  terms: LateWorkTerms,
  grade?: ManualGrade,
): AttemptsSummary {
  const gradedAttempts = attempts.filter(({ verdict }) => verdict !== null);
  const firstPassed = gradedAttempts.find(({ verdict }) => verdict === "passed");
  const bestResult = findBestScore(
    gradedAttempts.filter(({ verdict }) => verdict !== "our fault"),
    terms,
  );
  const summary: AttemptsSummary = {
    state: firstPassed ? "passed" : gradedAttempts.at(-1)?.verdict ?? "queued",
    score: bestResult.score,
    is_late: bestResult.isLate ? 1 : 0,
    counted_at: bestResult.createdAt,
    attempts: attempts.length,
    first_at: attempts[0]?.createdAt ?? null,
    last_at: attempts.at(-1)?.createdAt ?? null,
    passed_at: firstPassed?.createdAt ?? null,
    attempts_to_pass: firstPassed ? attempts.indexOf(firstPassed) + 1 : null,
    ...findFailingCheck(firstPassed ? [] : gradedAttempts),
    stalled_attempts: firstPassed ? 0 : countStalledAttempts(attempts),
    override_id: null,
  };
  if (grade === undefined) return summary;
  return { ...summary, state: grade.state, score: grade.score, is_late: 0, override_id: grade.id };
}

/**
 * Returns the best score after deductions for late work. For equal scores, one on time beats a late
 * one.
 */
function findBestScore(graded: readonly GradedAttempt[], terms: LateWorkTerms) {
  let best = { score: 0, isLate: false, createdAt: null as string | null };
  graded.forEach((attempt, index) => {
    const score = computeLateScore(attempt, terms);
    if (index === 0 || score.score > best.score) best = { ...score, createdAt: attempt.createdAt };
  });
  return best;
}

function findFailingCheck(graded: readonly GradedAttempt[]) {
  const check = graded.at(-1)?.failedCheck ?? null;
  if (check === null) return { failing_check: null, failing_run: 0 };
  const lastOtherIndex = graded.findLastIndex(({ failedCheck }) => failedCheck !== check);
  return { failing_check: check, failing_run: graded.length - 1 - lastOtherIndex };
}
