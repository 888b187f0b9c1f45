import type { CheckResult } from "@/engine/types.ts";
import type { ExerciseFamilies } from "./families.ts";

/**
 * Returns the failed check whose run shows a family's mistake best: the one that most of its mutants
 * fail. Of equally good ones it returns the first, which tests the most specific rule.
 */
export function chooseFittingCheck(
  checks: readonly CheckResult[],
  { families, signatures }: Pick<ExerciseFamilies, "families" | "signatures">,
  familyId: string,
): CheckResult | undefined {
  const mutants = families.find(({ id }) => id === familyId)?.mutants ?? [];
  const countMutants = ({ name }: CheckResult) =>
    mutants.filter((mutant) => signatures.byMutant.get(mutant)?.some(({ check }) => check === name))
      .length;
  return checks.filter(({ counterexample }) => counterexample !== null)
    .toSorted((one, other) => countMutants(other) - countMutants(one)).at(0);
}
