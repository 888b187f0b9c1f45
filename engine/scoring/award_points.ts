import type { Scoring } from "../suite.ts";
import type { Action, CheckResult, Counterexample } from "../types.ts";
import { hasHeld } from "./has_held.ts";

const POINTS_MAX = 100;
/** Points that each check costs if it fails or runs out. */
const POINTS_PER_CHECK = 20;
/** Points for the basic work, before a broken safety rule halves them. */
const BASIC_POINTS = 40;
/** Number of failed checks after which further ones cost nothing. */
const COSTLY_CHECKS_MAX = (POINTS_MAX - BASIC_POINTS) / POINTS_PER_CHECK;

const NO_BASIC_WORK = {
  score: 0,
  scoreReason: "The program does not get through the simplest runs yet. " +
    "It earns no points until it does.",
} as const;

/** The results on which a score depends. */
export interface ScoredResults {
  readonly checks: readonly ScoredCheck[];
  /** True if the program gets through the runs of `Scoring.basicWork`. */
  readonly doesBasicWork?: boolean;
}

interface ScoredCheck extends Pick<CheckResult, "name" | "verdict" | "isUnreached" | "isBackstop"> {
  readonly counterexample: Pick<Counterexample, "schedule"> | null;
}

/**
 * Applies the rule for points. A program gets 0 until it does the basic work. Then it gets 100, less
 * 20 for each check that fails or runs out, but at least 40. It keeps half if it breaks a main safety
 * rule. While one is undecided, it gets 20: the least that an unsafe program gets. A check that never
 * had its situation costs nothing, and failed backstops cost their 20 points only if no other
 * check has failed.
 *
 * The reason names no check, since a class may hide their names.
 */
export function awardPoints(
  scoring: Pick<Scoring, "safetyRules">,
  { checks, doesBasicWork = false }: ScoredResults,
): { readonly score: number; readonly scoreReason: string } {
  const hasPassedAll = checks.every(({ verdict }) => verdict === "passed");
  if (hasPassedAll) return { score: POINTS_MAX, scoreReason: "Every check passed." };
  const open = checks.filter((check) => !hasHeld(check));
  if (open.length === 0) {
    return doesBasicWork ? { score: POINTS_MAX, scoreReason: "No check failed." } : NO_BASIC_WORK;
  }
  const openRules = open.filter((check) => isSafetyRule(scoring, check));
  const costly = open.filter(({ verdict }) => verdict !== "not run");
  // If every failure on display needs a fault, the learner could not tell why basic work is missing.
  const failsOnlyAfterFaults = openRules.length === 0 && costly.every(needsFault) &&
    !checks.some(({ isUnreached }) => isUnreached);
  if (!doesBasicWork && !failsOnlyAfterFaults) return NO_BASIC_WORK;
  const failures = open.filter(({ verdict }) => verdict === "failed");
  const isSettled = arePointsSettled(scoring, { checks: failures, doesBasicWork });
  // This also holds if another rule is broken. Otherwise, fixing that one would cost points.
  if (!isSettled && openRules.some(({ verdict }) => verdict !== "failed")) {
    return {
      score: BASIC_POINTS / 2,
      scoreReason: `The basic work earns ${BASIC_POINTS} points. Grading stopped before it could ` +
        `judge all main safety rules, which halves that to ${BASIC_POINTS / 2}.`,
    };
  }
  const count = Math.max(1, countCostly(costly));
  const { points, calculation: deduction } = deductPoints(count);
  const calculation = count < costly.length
    ? `Some of these failures often come from one mistake, and count together. ${deduction}`
    : deduction;
  if (openRules.length > 0) {
    const scoreReason = `${calculation} A broken main safety rule halves that to ${points / 2}.`;
    return { score: points / 2, scoreReason };
  }
  return { score: points, scoreReason: `${calculation} All main safety rules hold.` };
}

/**
 * Returns whether some checks that have failed or run out decide the points, whatever the results of
 * the others.
 */
export function arePointsSettled(
  scoring: Pick<Scoring, "safetyRules">,
  { checks, doesBasicWork = false }: ScoredResults,
): boolean {
  const rules = checks.filter((check) => isSafetyRule(scoring, check));
  if (rules.some(({ verdict }) => verdict === "ran out")) return true;
  const failures = checks.filter(({ verdict }) => verdict === "failed");
  const isUnsafe = rules.length > 0;
  return doesBasicWork
    ? isUnsafe && countCostly(failures) >= COSTLY_CHECKS_MAX
    : isUnsafe || !failures.every(needsFault);
}

function countCostly(checks: readonly ScoredCheck[]): number {
  return checks.filter(({ isBackstop }) => !isBackstop).length;
}

function isSafetyRule(
  { safetyRules }: Pick<Scoring, "safetyRules">,
  { name }: Pick<CheckResult, "name">,
): boolean {
  return safetyRules === "all" || safetyRules.includes(name);
}

function deductPoints(checkCount: number): { points: number; calculation: string } {
  const points = POINTS_MAX - POINTS_PER_CHECK * checkCount;
  const checks = checkCount === 1 ? "1 check costs" : `${checkCount} checks cost`;
  const cost = `${checks} ${POINTS_PER_CHECK} points${checkCount === 1 ? "" : " each"}`;
  return points < BASIC_POINTS
    ? { points: BASIC_POINTS, calculation: `${cost}, but the basic work keeps ${BASIC_POINTS}.` }
    : { points, calculation: `${cost}, which leaves ${points}.` };
}

const FAULT_KINDS: readonly Action["kind"][] = [
  "drop",
  "duplicate",
  "crash",
  "pause",
  "cut",
  "skew",
];

/** Returns whether a check has a counterexample in which a fault survived shrinking. */
function needsFault({ counterexample }: ScoredCheck): boolean {
  return counterexample?.schedule.some((action) =>
    FAULT_KINDS.includes(action.kind) || ("torn" in action && action.torn !== undefined)
  ) ?? false;
}
