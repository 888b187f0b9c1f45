import "@/sandbox/inner/lockdown.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import { loadProgram } from "@/tools/check/load_program.ts";
import { checkFailure } from "@/tools/gate/explanations/check_failures.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

/** A few runs of each plan find most failures, in a fraction of the time. */
const SAMPLE = { first: 0, runs: 20 };

/** Returns the message of each check that some programs fail, and the flaws of its explanation. */
export async function checkPairs(
  programs: readonly TestProgram[],
): Promise<{ message: string; complaints: string[] }[]> {
  const failures = [];
  for (const program of programs) {
    const suite = await loadHiddenSuite(program.slug);
    const guest = await loadProgram(suite, program);
    const { checks } = runSuite(suite, guest, { seed: HIDDEN_SUITE_SEED, sample: SAMPLE });
    for (const check of checks.filter(({ counterexample }) => counterexample !== null)) {
      const complaints = checkFailure({ suite, program, guest, check });
      failures.push({ message: check.message, complaints });
    }
  }
  return failures;
}
