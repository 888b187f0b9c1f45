import type { CheckResult } from "@/engine/types.ts";

/**
 * Says why checks ran out, with one paragraph for each reason. The reason names the limit, the line
 * if it is known, and the usual cause.
 *
 * @param checks as the grader reports them, without the notes of `sortChecks`.
 */
export function describeLimits(checks: readonly CheckResult[]): string[] {
  const stopped = checks.filter(({ verdict }) => verdict === "ran out");
  return [...Map.groupBy(stopped, ({ message }) => message)].map(([reason, { length }]) =>
    `${reason} Until you fix this, ${length === 1 ? "1 check" : `${length} checks`} cannot finish.`
  );
}
