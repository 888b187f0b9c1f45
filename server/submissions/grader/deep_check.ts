/**
 * The deep check gives a program that has passed many more random runs. It comes in slices, so that
 * each fits the limits of a child process, and an interruption loses little.
 */
import { scoreResults } from "@/engine/scoring/score_results.ts";
import type { CheckResult } from "@/engine/types.ts";
import { deriveSeed } from "@/engine/world/random.ts";
import { confirmFailures, type GradingJob } from "./confirm_failures.ts";
import type { SubmissionVerdict } from "./verdict.ts";
import { NO_TIMES, reportIncident, type VerifiedOutcome } from "./verify_verdict.ts";

export const DEEP_SLICE_COUNT = 5;
/** Factor for the budgets of swarms in each slice. All slices together have 20 times the budget. */
const SLICE_EFFORT = 4;

/** The result of one slice. The same program, grader and seed always give the same. */
export interface DeepSlice {
  readonly runs: number;
  /** The verdict that the program gets if this slice counts. Absent if it broke no check. */
  readonly finding?: SubmissionVerdict;
  /** True if the slice exceeded a limit, or the grader had an error. That is not a finding. */
  readonly isIncomplete?: boolean;
}

const PASSED = { verdict: "passed", message: "", counterexample: null, coverage: "" } as const;
const NO_STATS = { schedules: 0, events: 0, states: 0 };

/**
 * Runs a slice, counted from 0. A second child process confirms only its failures, since surviving
 * earns no points. All other checks stay as they are in the program's verdict: passed, or not judged.
 */
export async function runSlice(
  grading: GradingJob,
  slice: number,
  verdictChecks: readonly CheckResult[] = [],
): Promise<VerifiedOutcome> {
  const { run, job, summary } = grading;
  const reported = new Map<string, CheckResult>();
  const moreRuns = { seed: deriveSeed(job.seed, "deep check", slice), effort: SLICE_EFFORT };
  const outcome = await run(
    { ...job, moreRuns, nonce: crypto.randomUUID() },
    { onCheck: (check) => check.counterexample !== null && reported.set(check.name, check) },
  );
  if (
    outcome.kind === "played" || outcome.kind === "debugged" || outcome.kind === "signature" ||
    outcome.kind === "stage"
  ) {
    return reportIncident(`A child of the deep check ended with "${outcome.kind}"`, NO_TIMES);
  }
  const isDone = outcome.kind === "done";
  if (!isDone && (outcome.kind !== "ran out" || reported.size === 0)) {
    return { ...outcome, times: NO_TIMES };
  }
  const stats = isDone ? outcome.stats : NO_STATS;
  const cpuMs = { first: isDone ? outcome.cpuMs : 0, second: 0 };
  const base = { kind: "done", stats, cpuMs, times: NO_TIMES } as const;
  if (isDone && reported.size === 0) {
    // Without a run to show, even a failure gives the learner nothing to work with.
    const verdict = outcome.verdict === "passed" ? "passed" : "ran out";
    return { ...base, verdict, score: 0, checks: [] };
  }
  const failures = await confirmFailures(grading, [...reported.values()]);
  if (failures.interruption !== undefined) return { ...failures.interruption, times: NO_TIMES };
  if (failures.checks.length === 0) {
    return reportIncident("A failure of the deep check did not repeat in another child", NO_TIMES);
  }
  const unpassed = [...failures.checks, ...verdictChecks.filter(({ isUnreached }) => isUnreached)];
  const checks = summary.allChecks.map(({ name, promise }) =>
    unpassed.find((check) => check.name === name) ?? { name, promise, ...PASSED }
  );
  return { ...base, checks, ...scoreResults(summary, { checks, doesBasicWork: true }) };
}

/** Reads the result of a slice from the verdict that `runSlice` led to. */
export function toDeepSlice(verdict: SubmissionVerdict): DeepSlice {
  const { times: _, ...stats } = verdict.stats;
  const runs = stats.schedules;
  if (verdict.verdict === "failed") {
    return { runs, finding: { ...verdict, isFromDeepCheck: true, stats } };
  }
  return verdict.verdict === "passed" ? { runs } : { runs: 0, isIncomplete: true };
}
