import "@/sandbox/inner/lockdown.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

/**
 * Runs an exercise's hidden suite like the grader, but in this process. There is no time limit, so
 * the result is the same on a slow machine.
 *
 * @param only names of the checks to run. Default: all.
 */
export async function runHiddenSuite(
  slug: string,
  source: string,
  only?: readonly string[],
): Promise<ReturnType<typeof runSuite>> {
  const suite = await loadHiddenSuite(slug);
  return runSuite(suite, createGuest(source, suite.exports), { seed: HIDDEN_SUITE_SEED, only });
}
