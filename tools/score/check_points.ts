import type { Scoring } from "@/engine/suite.ts";
import type { Action, CheckResult } from "@/engine/types.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import type { TestProgram } from "../check/grade_programs.ts";

const UNSAFE_POINTS_MAX = 50;
const UNSAFE_POINTS_MIN = 20;
const SAFE_POINTS_MIN = 40;

/**
 * Checks a score against the bounds that the rule for points promises, and returns those that it
 * breaks. It shares no code with the rule. A suite without `scoring` promises nothing.
 */
export function checkPoints(
  { path, kind }: Pick<TestProgram, "path" | "kind">,
  { verdict, score, checks }: Pick<SubmissionVerdict, "verdict" | "score" | "checks">,
  scoring: Pick<Scoring, "safetyRules"> | undefined,
): string[] {
  if (scoring === undefined) return [];
  const { safetyRules } = scoring;
  const rules = checks.filter(({ name }) => safetyRules === "all" || safetyRules.includes(name))
    .filter(({ isUnreached }) => !isUnreached);
  const isUnsafe = rules.some((rule) => rule.verdict === "failed");
  const failsOnlyAfterFaults = verdict === "failed" &&
    rules.every((rule) => rule.verdict === "passed") &&
    checks.every((check) => ["passed", "not run"].includes(check.verdict) || hasFault(check));
  const bounds: readonly [isBroken: boolean, promise: string][] = [
    [(score === 100) !== (verdict === "passed"), "a pass gets 100, and nothing else does"],
    [kind === "starter" && score > 0, "a starter gets 0: add a run that it fails to basicWork"],
    [
      isUnsafe && score > UNSAFE_POINTS_MAX,
      `a program that breaks a main safety rule gets at most ${UNSAFE_POINTS_MAX}`,
    ],
    [
      rules.some((rule) => ["not run", "ran out"].includes(rule.verdict)) &&
      score > UNSAFE_POINTS_MIN,
      `a program whose safety is not judged gets at most ${UNSAFE_POINTS_MIN}`,
    ],
    [
      failsOnlyAfterFaults && score < SAFE_POINTS_MIN,
      `a safe program that fails only after a fault gets at least ${SAFE_POINTS_MIN}`,
    ],
  ];
  return bounds.filter(([isBroken]) => isBroken)
    .map(([, promise]) => `${path} gets ${score} points, but ${promise}`);
}

const HARMLESS_KINDS: readonly Action["kind"][] = [
  "deliver",
  "fire",
  "command",
  "restart",
  "resume",
  "heal",
  "settle",
];

function hasFault({ counterexample }: CheckResult): boolean {
  return (counterexample?.schedule ?? []).some((action) =>
    !HARMLESS_KINDS.includes(action.kind) || (action as { torn?: number }).torn !== undefined
  );
}
