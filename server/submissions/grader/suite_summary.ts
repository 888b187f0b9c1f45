import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { ScoredSuite } from "@/engine/scoring/score_results.ts";
import type { Check, Suite } from "@/engine/suite.ts";
import { importFile } from "@/files/import_file.ts";

/** A check as its suite defines it, as opposed to what a child process reports. */
export type CheckDefinition = Pick<Check, "name" | "promise" | "weight">;

/**
 * The checks of an exercise's hidden suite. A verdict must contain `allChecks`, in this order. Only
 * `scoredChecks` count for the score.
 */
export interface SuiteSummary extends Omit<ScoredSuite, "checks"> {
  readonly allChecks: readonly CheckDefinition[];
  readonly scoredChecks: readonly CheckDefinition[];
}

/** Reads the names and promises of an exercise's hidden checks. */
export async function readSuiteSummary(root: string, slug: string): Promise<SuiteSummary> {
  const module = await importFile(`${root}/graders/${slug}/grader.ts`) as { suite: Suite };
  return summarizeSuite(module.suite);
}

export function summarizeSuite(
  { checks, scoring, passedByStarter, penalties }: Pick<Suite, keyof ScoredSuite>,
): SuiteSummary {
  const definitions = checks.map(({ name, promise, weight }) => ({ name, promise, weight }));
  return {
    allChecks: [NO_EXCEPTION, ...definitions],
    scoredChecks: definitions,
    scoring,
    passedByStarter,
    penalties,
  };
}

/** Keeps only some of the checks, like the option `only` of `runSuite`. */
export function selectChecks(
  summary: SuiteSummary,
  only: readonly string[] | undefined,
): SuiteSummary {
  const selectedChecks = summary.scoredChecks.filter(({ name }) => only?.includes(name) ?? true);
  return { ...summary, allChecks: [NO_EXCEPTION, ...selectedChecks], scoredChecks: selectedChecks };
}
