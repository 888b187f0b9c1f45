import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { Check, Suite } from "@/engine/suite.ts";
import { loadHiddenSuite } from "../../exercises/load_suites.ts";

/** A check as its suite defines it, as opposed to what a child process reports. */
export type CheckDefinition = Pick<Check, "name" | "promise">;

/** The checks of an exercise's hidden suite, and its rule for points. */
export interface SuiteSummary extends Pick<Suite, "scoring"> {
  /** A verdict must contain these checks, in this order. */
  readonly allChecks: readonly CheckDefinition[];
}

/** Reads the names and promises of an exercise's hidden checks. */
export async function readSuiteSummary(root: string, slug: string): Promise<SuiteSummary> {
  const { checks, scoring } = await loadHiddenSuite(slug, root);
  const definitions = checks.map(({ name, promise }) => ({ name, promise }));
  return { allChecks: [NO_EXCEPTION, ...definitions], scoring };
}

/** Keeps only some of the checks, like the option `only` of `runSuite`. */
export function selectChecks(
  summary: SuiteSummary,
  only: readonly string[] | undefined,
): SuiteSummary {
  const allChecks = summary.allChecks.filter(({ name }) =>
    name === NO_EXCEPTION.name || (only?.includes(name) ?? true)
  );
  return { ...summary, allChecks };
}
