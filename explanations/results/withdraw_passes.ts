import type { CheckResult } from "@/engine/types.ts";

const MESSAGE = "Not judged: its own runs passed, but the run of a failed check breaks this rule.";

/** Takes back the pass of each check whose rule the run of a failed one breaks. */
export function withdrawPasses(checks: readonly CheckResult[]): CheckResult[] {
  const broken = checks.map(({ counterexample }) => counterexample?.stall?.underlyingCheck);
  return checks.map((check) =>
    check.verdict === "passed" && broken.includes(check.name)
      ? { ...check, verdict: "not run", message: MESSAGE }
      : check
  );
}
