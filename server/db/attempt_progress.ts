import type { StandingState } from "./schema.ts";

/** The fields of a submission that show whether the learner has made progress. */
export interface AttemptResult {
  /** Null if it has not been graded. */
  readonly verdict: StandingState | null;
  /** The score before deductions for late work. */
  readonly score: number | null;
  /** JSON list of the checks that it passed: see `listPassedChecks`. */
  readonly passedChecks?: string | null;
}

/**
 * Counts the attempts since the last one that beat the best score, or passed checks that no single
 * earlier one had all passed. That covers a new stage, whose checks may each have passed before: a
 * program that does nothing keeps every safety rule. The first attempt has nothing to beat, so it
 * counts too. Attempts must be sorted oldest first.
 */
export function countStalledAttempts(attempts: readonly AttemptResult[]): number {
  const judged = attempts.filter(({ verdict }) => verdict !== null && verdict !== "our fault");
  const passedBefore: Set<string>[] = [];
  let bestScore = 0;
  let count = 0;
  for (const [index, { score, passedChecks }] of judged.entries()) {
    const passed = new Set<string>(JSON.parse(passedChecks ?? "[]"));
    const isNew = !passedBefore.some((earlier) => passed.isSubsetOf(earlier));
    count = index > 0 && (isNew || (score ?? 0) > bestScore) ? 0 : count + 1;
    bestScore = Math.max(bestScore, score ?? 0);
    if (isNew) passedBefore.push(passed);
  }
  return count;
}

/**
 * Returns the value of `submissions.passed_checks` for the JSON of a verdict. The failed checks
 * cannot tell this: after an exception, the remaining checks have neither failed nor passed.
 *
 * If grading stopped early, hardly any check has passed. The list then also has the plans in which
 * checks failed, so that getting as far as another plan counts as progress.
 */
export function listPassedChecks(verdictJson: string): string | null {
  const { verdict, checks = [] } = parseVerdict(verdictJson);
  if (verdict === "passed") return null;
  const names = checks.filter((check) => check.verdict === "passed").map(({ name }) => name);
  const hasStopped = checks[0]?.verdict === "not run";
  for (const { counterexample } of hasStopped ? checks : []) {
    if (counterexample) names.push(`reached ${counterexample.plan}`);
  }
  return names.length === 0 ? null : JSON.stringify(names);
}

interface StoredVerdict {
  readonly verdict?: string;
  /** The first is the check for exceptions, which watches all runs. */
  readonly checks?: readonly StoredCheck[];
}

interface StoredCheck {
  readonly name: string;
  readonly verdict: string;
  readonly counterexample?: { readonly plan: string } | null;
}

function parseVerdict(json: string): StoredVerdict {
  try {
    return JSON.parse(json) ?? {};
  } catch {
    // One damaged verdict must not stop an upgrade.
    return {};
  }
}
