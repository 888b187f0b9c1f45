import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import { hasHeld } from "@/engine/scoring/has_held.ts";
import { scoreResults } from "@/engine/scoring/score_results.ts";
import type { Sample } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import type { JobOutcome, PauseChild } from "@/sandbox/child.ts";
import type { ResultsToConfirm } from "@/sandbox/protocol.ts";
import {
  confirmFailures,
  type GradingJob,
  isSameResult,
  listClaims,
  mergeResults,
} from "./confirm_failures.ts";
import { EarlyConfirmation } from "./early_confirmation.ts";
import type { SuiteSummary } from "./suite_summary.ts";

/** Number of runs of each plan that are repeated to confirm a passed check. */
const SAMPLE_RUNS = 2;
/** CPU time of the checks after which a failure does not wait for the verdict. */
const QUICK_VERDICT_MS = 250;
/** CPU time of the checks after which a pass is likely, unless one of them has failed. */
const LIKELY_PASS_MS = 20;

export interface VerificationRequest extends GradingJob {
  /** Called with each check that the first child process reports, and its result. */
  readonly onCheck?: (check: Pick<CheckResult, "name" | "verdict">) => void;
  /** Called with the first failure once it is confirmed, if the other checks take long. */
  readonly onFirstFailure?: (check: CheckResult, cpuMs: GradingCpuMs) => Promise<void>;
  readonly firstLook?: FirstLook;
  /** Like `run`, but the job ends as "abandoned" unless the machine has room for it. */
  readonly runSpare?: GradingJob["run"];
}

/** The beginning of a grading, after which others may go first. */
export interface FirstLook {
  /** CPU time of the checks. The look ends with the plan that reaches it. */
  readonly cpuMs: number;
  /**
   * Called after the look, if the checks are still running. Its failure is reported before a pause
   * begins its wait. The confirmation starts only once this has resolved. It must not reject.
   */
  readonly onEnd: (pause?: PauseChild) => Promise<void>;
}

/** Duration of each phase of grading, in milliseconds. */
export interface PhaseTimes {
  /** Time until a child process was ready and had read its job. */
  readonly start: number;
  /** Time for removing types, checking the syntax, instrumenting, and evaluating. */
  readonly prepare: number;
  /** Time for running the checks. */
  readonly run: number;
  /** Time for shortening counterexamples. */
  readonly shrink: number;
  /** Time from the end of the first child process to the end of the second. */
  readonly confirm: number;
}

/** The outcome that a child process reports, without the nonce. */
type ChildOutcome =
  Exclude<JobOutcome, { kind: "played" | "debugged" | "signature" | "stage" }> extends infer Each
    ? Each extends unknown ? Omit<Each, "nonce"> : never
    : never;

/** CPU time of the two child processes, in milliseconds. */
export interface GradingCpuMs {
  readonly first: number;
  readonly second: number;
}

/** An outcome after verification. */
export type VerifiedOutcome = (Exclude<ChildOutcome, { kind: "done" }> | GradedOutcome) & {
  readonly times: PhaseTimes;
  /**
   * Describes a disagreement between two child processes, or between two runs of one: see
   * docs/contributing/sandbox.md.
   */
  readonly incident?: string;
  /** For a program that ran out: all checks, if some had failed by then. */
  readonly keptChecks?: readonly CheckResult[];
};

const NOT_JUDGED = "Not judged: the program exceeded a limit before grading was done.";
const UNEXPECTED_REPLAY = "A child replayed a run instead of grading";
const UNEXPECTED_SIGNATURE = "A child sent a signature or a stage instead of grading";

type GradedOutcome = Omit<Extract<ChildOutcome, { kind: "done" }>, "cpuMs"> & {
  readonly cpuMs: GradingCpuMs;
  readonly scoreReason?: string;
};
type CompletedJob = Extract<JobOutcome, { kind: "done" }>;

export const NO_TIMES: PhaseTimes = { start: 0, prepare: 0, run: 0, shrink: 0, confirm: 0 };

/**
 * Grades a program in one child process and verifies the result in a second one, since the program
 * may have taken over the first. This process computes names and scores itself. Each counterexample
 * must replay byte for byte, each passed check must hold in a sample of its runs, and basic work
 * must be done again. A mismatch is reported as an incident and never counts as a pass.
 */
export async function gradeAndVerify(request: VerificationRequest): Promise<VerifiedOutcome> {
  const sample = { first: crypto.getRandomValues(new Uint32Array(1))[0], runs: SAMPLE_RUNS };
  await using early = new EarlyConfirmation(createClaim(request.summary.allChecks, sample));
  const { firstOutcome, failures, startupMs } = await runFirstChild(request, early);
  const startTimes = { ...NO_TIMES, start: startupMs };
  if (firstOutcome.kind === "played" || firstOutcome.kind === "debugged") {
    return reportIncident(UNEXPECTED_REPLAY, startTimes);
  }
  if (firstOutcome.kind === "signature" || firstOutcome.kind === "stage") {
    return reportIncident(UNEXPECTED_SIGNATURE, startTimes);
  }
  if (firstOutcome.kind !== "done") {
    return await keepFailures(request, { ...firstOutcome, times: startTimes }, failures);
  }
  const times = { ...NO_TIMES, ...firstOutcome.times, start: startupMs };
  const error = validateResults(firstOutcome, request.summary);
  if (error !== undefined) return reportIncident(error, times);
  const { checks, doesBasicWork } = firstOutcome;
  const claim = { ...createClaim(checks.filter(hasHeld), sample), failures: listClaims(checks) };
  const confirm = { ...claim, doesBasicWork };
  const outcome = await confirmResults(request, firstOutcome, { confirm, early, times });
  return await keepFailures(request, outcome, failures);
}

interface FirstRun {
  readonly firstOutcome: JobOutcome;
  /** The failures with a counterexample that it reported on the way. */
  readonly failures: readonly CheckResult[];
  readonly startupMs: number;
}

/** Runs the first child process, and everything that may begin before it has ended. */
async function runFirstChild(
  request: VerificationRequest,
  early: EarlyConfirmation,
): Promise<FirstRun> {
  const startMs = performance.now();
  let startupMs = 0;
  const { run, runSpare, job, onCheck, firstLook } = request;
  const failures: CheckResult[] = [];
  let firstCpuMs = 0;
  let hasEnded = false;
  let firstReport: Promise<void> | undefined;
  let lookEnd: Promise<void> | undefined;
  const endLook = async (pause?: PauseChild) => {
    if (pause === undefined) await firstReport;
    if (hasEnded) return;
    // Pause at once, so that the look stays short while its failure is being confirmed.
    await firstLook?.onEnd(
      pause && ((wait) =>
        pause(async (memoryMb) => {
          await firstReport;
          await wait(memoryMb);
        })),
    );
  };
  const firstOutcome = await run(
    { ...job, nonce: crypto.randomUUID() },
    {
      onAccepted: () => startupMs = performance.now() - startMs,
      onCheck(check, cpuMs) {
        if (!hasHeld(check)) early.cancel();
        onCheck?.(check);
        const isNew = failures.every(({ name }) => name !== check.name);
        if (check.verdict !== "failed" || check.counterexample === null || !isNew) return;
        if (failures.length === 0) firstCpuMs = cpuMs;
        failures.push(check);
      },
      onPlan(cpuMs, pause) {
        if (runSpare !== undefined && cpuMs >= LIKELY_PASS_MS) early.start({ run: runSpare, job });
        const isLookOver = firstLook !== undefined && cpuMs >= firstLook.cpuMs;
        if (failures.length > 0 && (isLookOver || cpuMs >= QUICK_VERDICT_MS)) {
          firstReport ??= reportFirstFailure(request, failures[0], firstCpuMs);
        }
        if (isLookOver) lookEnd ??= endLook(pause);
      },
    },
  );
  hasEnded = true;
  await Promise.all([firstReport, lookEnd]);
  return { firstOutcome, failures, startupMs };
}

async function reportFirstFailure(
  request: VerificationRequest,
  failure: CheckResult,
  firstCpuMs: number,
): Promise<void> {
  if (request.onFirstFailure === undefined) return;
  const { checks: [check], cpuMs } = await confirmFailures(request, [failure]);
  if (check !== undefined) {
    await request.onFirstFailure(check, { first: firstCpuMs, second: cpuMs });
  }
}

/** Adds to the outcome of a program that ran out the failures that were found before. */
async function keepFailures(
  request: VerificationRequest,
  outcome: VerifiedOutcome,
  failures: readonly CheckResult[],
): Promise<VerifiedOutcome> {
  if (outcome.kind !== "ran out" || failures.length === 0) return outcome;
  const { checks, interruption } = await confirmFailures(request, failures);
  if (interruption !== undefined) return { ...interruption, times: outcome.times };
  const notJudged = {
    verdict: "not run",
    message: NOT_JUDGED,
    counterexample: null,
    coverage: "",
  } as const;
  const keptChecks = request.summary.allChecks.map(({ name, promise }) =>
    checks.find((check) => check.name === name) ?? { name, promise, ...notJudged }
  );
  return checks.length === 0 ? outcome : { ...outcome, keptChecks };
}

async function confirmResults(
  request: VerificationRequest,
  first: CompletedJob,
  { confirm, early, times }: {
    readonly confirm: ResultsToConfirm;
    readonly early: EarlyConfirmation;
    readonly times: PhaseTimes;
  },
): Promise<VerifiedOutcome> {
  const startMs = performance.now();
  const confirmedChecks: CheckResult[] = [];
  const confirmation = await early.takeFor(confirm) ?? await request.run(
    { ...request.job, nonce: crypto.randomUUID(), confirm },
    { onCheck: (check) => confirmedChecks.push(check) },
  );
  const allTimes = { ...times, confirm: performance.now() - startMs };
  if (confirmation.kind === "played" || confirmation.kind === "debugged") {
    return reportIncident(UNEXPECTED_REPLAY, allTimes);
  }
  if (confirmation.kind === "signature" || confirmation.kind === "stage") {
    return reportIncident(UNEXPECTED_SIGNATURE, allTimes);
  }
  if (confirmation.kind === "not gradable" || confirmation.kind === "our fault") {
    return reportIncident(
      `The second child says that it is ${confirmation.kind}: ${confirmation.reason}`,
      allTimes,
    );
  }
  if (confirmation.kind !== "done") return { ...confirmation, times: allTimes };
  const error = findDifferingFailure(first, confirmedChecks) ??
    findFailureInSample(confirmation) ?? findMissingBasicWork(first, confirmation);
  if (error !== undefined) return reportIncident(error, allTimes);
  return combineResults(
    request,
    { first, confirmedChecks, secondCpuMs: confirmation.cpuMs },
    allTimes,
  );
}

interface ResultsOfBothChildren {
  readonly first: CompletedJob;
  /** Failed checks, as reported by the second child process. Learners see these results. */
  readonly confirmedChecks: readonly CheckResult[];
  /** CPU time of the second child process. */
  readonly secondCpuMs: number;
}

function combineResults(
  { summary }: VerificationRequest,
  { first, confirmedChecks, secondCpuMs }: ResultsOfBothChildren,
  times: PhaseTimes,
): VerifiedOutcome {
  const { kind, stats, doesBasicWork, warnings } = first;
  const cpuMs = { first: first.cpuMs, second: secondCpuMs };
  const checks = first.checks.map((check, index) => {
    const confirmed = confirmedChecks.find(({ name }) => name === check.name);
    return mergeResults(check, summary.allChecks[index], confirmed);
  });
  const verdictAndScore = scoreResults(summary, { checks, doesBasicWork });
  return { kind, stats, cpuMs, checks, ...warnings && { warnings }, ...verdictAndScore, times };
}

/**
 * Validates a result without running the program again. Returns an error message, or undefined if
 * valid.
 */
function validateResults(results: CompletedJob, summary: SuiteSummary) {
  const { checks, verdict, score } = results;
  const { allChecks } = summary;
  const names = checks.map(({ name }) => name).join();
  const expectedNames = allChecks.map(({ name }) => name).join();
  if (names !== expectedNames) return `The checks are ${names}, but the suite has ${expectedNames}`;
  const verdictAndScore = scoreResults(summary, results);
  if (verdictAndScore.verdict !== verdict || verdictAndScore.score !== score) {
    return `The checks give ${verdictAndScore.verdict}, ${verdictAndScore.score}, but the child says ${verdict}, ${score}`;
  }
  if (verdict === "passed" && !checks.every(hasHeld)) {
    return "The child says passed, but has not judged every check";
  }
  const inconsistent = checks.find((check) =>
    check.counterexample === null
      ? check.verdict === "failed" && !check.isTooLongToShow
      : check.verdict !== "failed"
  );
  if (inconsistent !== undefined) {
    const { name, verdict } = inconsistent;
    return `${name} is ${verdict}, which does not match its counterexample`;
  }
  const mismatched = checks.find(({ name, counterexample }) =>
    counterexample !== null && counterexample.check !== name
  );
  return mismatched && `The counterexample of ${mismatched.name} belongs to another check`;
}

/** Returns the claim that some checks have held, and nothing else. */
function createClaim(held: readonly { readonly name: string }[], sample: Sample): ResultsToConfirm {
  const passed = held.map(({ name }) => name).filter((name) => name !== NO_EXCEPTION.name);
  return { failures: [], passed, sample };
}

/**
 * Compares the failures of both child processes. Returns an error message for the first one that
 * differs.
 */
function findDifferingFailure(
  { checks }: CompletedJob,
  confirmedFailures: readonly CheckResult[],
): string | undefined {
  const failed = checks.filter(({ counterexample }) => counterexample !== null);
  const differing = failed.find((check, index) => !isSameResult(check, confirmedFailures[index]));
  return differing &&
    `${differing.name} failed in one child, but differently or not at all in another`;
}

function findFailureInSample({ verdict, checks }: CompletedJob): string | undefined {
  if (verdict === "passed") return undefined;
  const failedCheck = checks.find((check) => check.verdict !== "passed");
  return `${failedCheck?.name} held in one child and is ${failedCheck?.verdict} in another`;
}

function findMissingBasicWork(first: CompletedJob, second: CompletedJob): string | undefined {
  return first.doesBasicWork && !second.doesBasicWork
    ? "The program did the basic work in one child, but not in another"
    : undefined;
}

export function reportIncident(reason: string, times: PhaseTimes): VerifiedOutcome {
  return { kind: "our fault", reason, incident: reason, times };
}
