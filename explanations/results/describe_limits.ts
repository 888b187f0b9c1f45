import type { CheckResult } from "@/engine/types.ts";

/**
 * Says why checks ran out, with one paragraph for each reason. Leaves out a limit that has a
 * run, whose finding says the same.
 *
 * @param checks as the grader reports them, without the notes of `sortChecks`.
 */
export function describeLimits(checks: readonly CheckResult[]): string[] {
  const told = checks.find(({ counterexample }) => counterexample?.isEndless)?.message;
  const stopped = checks.filter(({ verdict, message }) =>
    verdict === "ran out" && message !== told
  );
  return [...Map.groupBy(stopped, ({ message }) => message)].map(([reason, { length }]) =>
    `${reason} Until you fix this, ${length === 1 ? "1 check" : `${length} checks`} cannot finish.`
  );
}
