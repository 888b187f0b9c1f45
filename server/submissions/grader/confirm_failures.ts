/** Repeats the failures that one child process has reported in another, before anyone sees them. */
import type { CounterexampleRef } from "@/engine/counterexamples/reproduce_failure.ts";
import type { CheckResult } from "@/engine/types.ts";
import type { ChildHooks, JobOutcome } from "@/sandbox/child.ts";
import type { ChildJob } from "@/sandbox/protocol.ts";
import type { CheckDefinition, SuiteSummary } from "./suite_summary.ts";

/** A program to grade, and the means to run it. */
export interface GradingJob {
  /** Runs a job in a new child process. */
  readonly run: (job: ChildJob, hooks?: ChildHooks) => Promise<JobOutcome>;
  readonly job: Omit<ChildJob, "nonce" | "confirm" | "moreRuns">;
  readonly summary: SuiteSummary;
}

export interface ConfirmedFailures {
  /** The failures that came out the same, byte for byte. */
  readonly checks: readonly CheckResult[];
  readonly cpuMs: number;
  /** Set if the child process ended early, through no fault of the program. */
  readonly interruption?: Extract<JobOutcome, { kind: "abandoned" | "died" | "not started" }>;
}

/** Confirms failures alone, without a verdict. Each must have a counterexample. */
export async function confirmFailures(
  { run, job, summary }: GradingJob,
  failures: readonly CheckResult[],
): Promise<ConfirmedFailures> {
  const repeated: CheckResult[] = [];
  const confirm = { failures: listClaims(failures), passed: [], sample: { first: 0, runs: 0 } };
  const outcome = await run(
    { ...job, nonce: crypto.randomUUID(), confirm },
    { onCheck: (check) => repeated.push(check) },
  );
  const checks = failures.flatMap((failure, index) => {
    const definition = summary.allChecks.find(({ name }) => name === failure.name);
    return definition !== undefined && isSameResult(failure, repeated[index])
      ? [mergeResults(failure, definition, repeated[index])]
      : [];
  });
  if (outcome.kind === "abandoned" || outcome.kind === "died" || outcome.kind === "not started") {
    return { checks, cpuMs: 0, interruption: outcome };
  }
  return { checks, cpuMs: outcome.kind === "done" ? outcome.cpuMs : 0 };
}

export function listClaims(checks: readonly CheckResult[]): CounterexampleRef[] {
  return checks.flatMap(({ counterexample }) => {
    if (counterexample === null) return [];
    const { check, plan, seed, schedule } = counterexample;
    return [{ check, plan, seed, schedule }];
  });
}

export function isSameResult(one: CheckResult, other: CheckResult | undefined): boolean {
  // A replay knows nothing of the check's other runs.
  const ofAllRuns = { coverage: undefined, isBackstop: undefined };
  return JSON.stringify({ ...one, ...ofAllRuns }) === JSON.stringify({ ...other, ...ofAllRuns });
}

/**
 * Combines the first child process's result of a check with the texts of the suite and the
 * counterexample that the second child process confirmed.
 */
export function mergeResults(
  result: CheckResult,
  definition: CheckDefinition,
  confirmed?: CheckResult,
): CheckResult {
  const { verdict, coverage } = result;
  return {
    name: definition.name,
    promise: definition.promise,
    verdict,
    message: verdict === "passed" ? "" : confirmed?.message ?? result.message,
    counterexample: confirmed?.counterexample ?? null,
    coverage,
    ...selectPointFields(result),
    ...verdict === "ran out" && result.position && { position: result.position },
  };
}

/** Selects what decides a check's cost, besides its verdict. */
function selectPointFields(result: CheckResult): Pick<CheckResult, "isUnreached" | "isBackstop"> {
  if (result.verdict === "not run" && result.isUnreached) return { isUnreached: true };
  return result.verdict === "failed" && result.isBackstop ? { isBackstop: true } : {};
}
