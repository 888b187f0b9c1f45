import { filterPlans } from "@/engine/check_plans.ts";
import { runSuite } from "@/engine/run_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { deriveWrongPrograms, DOES_NOTHING } from "./derive_wrong_programs.ts";

/** How a wrong program that follows from the solution has fared. */
export interface Attack {
  /** Completes "A program that …". */
  readonly does: string;
  readonly score: number;
  readonly failedChecks: readonly string[];
}

/** Grades the derived programs that act unlike the solution. */
export function attackSuite(suite: Suite, solution: Guest, seed: number): Attack[] {
  // A search copies nodes, and can't copy these wrappers.
  const checks = suite.checks.map((check) => filterPlans(check, ({ kind }) => kind !== "search"));
  return deriveWrongPrograms(solution).flatMap(({ does, guest, hasDiffered }) => {
    const result = runSuite({ ...suite, checks }, guest, { seed });
    const failedChecks = result.checks.filter(({ verdict }) => verdict === "failed")
      .map(({ name }) => name);
    return hasDiffered() ? [{ does, score: result.score, failedChecks }] : [];
  });
}

/** Formats the points of an exercise's derived programs. */
export function formatAttacks(slug: string, attacks: readonly Attack[]): string {
  const width = Math.max(...attacks.map(({ does }) => does.length));
  const rows = attacks.map(({ does, score, failedChecks }) => {
    const outcome = failedChecks.length > 0 ? `fails ${failedChecks.join(", ")}` : "fails nothing";
    return `  ${does.padEnd(width)}  ${String(score).padStart(3)} points, ${outcome}`;
  });
  return [`In ${slug}, a program that`, ...rows].join("\n");
}

/**
 * Returns an error if doing nothing earns points, and one for each check that no wrong program fails.
 *
 * @param failedChecks those that the starter and the author's own wrong programs fail.
 */
export function findWeakSpots(
  suite: Suite,
  attacks: readonly Attack[],
  failedChecks: readonly string[],
): string[] {
  const { slug, checks } = suite;
  const { score } = attacks.find(({ does }) => does === DOES_NOTHING)!;
  const failed = new Set([...failedChecks, ...attacks.flatMap((attack) => attack.failedChecks)]);
  const problems = checks.filter(({ name }) => !failed.has(name)).map(({ name }) =>
    `${slug}: no wrong program fails ${name}, so it may be unable to fail. ` +
    `Add a mutant that does to solutions/${slug}/mutants.ts: see mutants.md in the docs`
  );
  if (score === 0) return problems;
  const idleProblem = `graders/${slug}: a program that does nothing gets ${score} points. ` +
    "Add a run that it fails to `scoring.basicWork`";
  return [idleProblem, ...problems];
}
