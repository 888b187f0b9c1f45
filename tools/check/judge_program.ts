/** Runs a hidden suite with one of the project's own programs. Only for workers, after lockdown. */
import {
  joinSentence,
  listNamedSteps,
  splitPlainSentence,
} from "@/engine/counterexamples/split_sentence.ts";
import { NO_EXCEPTION, runSuite } from "@/engine/run_suite.ts";
import type { Sample, Suite } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import { type Guest, GuestError } from "@/engine/world/guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { checkVerdict, type TestProgram } from "./grade_programs.ts";
import { loadProgram } from "./load_program.ts";

/** Number of random runs per plan for a variant, which is an unusual correct program. */
const VARIANT_RUNS = 8;

/** A wrong program with a check that it has failed. */
export interface FailedProgram {
  readonly suite: Suite;
  readonly program: TestProgram;
  readonly guest: Guest;
  readonly check: CheckResult;
}

/** Returns the differences from the expected verdict, and what `checkFailure` finds in each failure. */
export async function judgeProgram(
  program: TestProgram,
  checkFailure: (failed: FailedProgram) => string[] = () => [],
): Promise<string[]> {
  const { suite } = await import(`@/graders/${program.slug}/grader.ts`) as { suite: Suite };
  try {
    const guest = await loadProgram(suite, program);
    const options = {
      seed: HIDDEN_SUITE_SEED,
      only: listNamedChecks(program),
      sample: chooseSample(program),
    };
    const { verdict, checks } = runSuite(suite, guest, options);
    const reason = checks.find((check) => check.verdict === "ran out")?.message ?? "";
    return [
      ...checkVerdict(program, { verdict, checks, reason }),
      ...checks.flatMap((check) => checkListedSteps(program, check)),
      ...checks.filter(({ counterexample }) => counterexample !== null)
        .flatMap((check) => checkFailure({ suite, program, guest, check })),
    ];
  } catch (error) {
    if (!(error instanceof GuestError)) throw error;
    return checkVerdict(program, { verdict: "not gradable", checks: [], reason: error.message });
  }
}

/** Checks that a violation lists each step that its message names. An exception may say anything. */
function checkListedSteps({ path }: TestProgram, { name, counterexample }: CheckResult): string[] {
  if (name === NO_EXCEPTION.name) return [];
  const sentence = counterexample?.sentence ?? [];
  const text = joinSentence(sentence);
  return listNamedSteps(splitPlainSentence(text))
    .filter((step) => !listNamedSteps(sentence).includes(step))
    .map((step) => `${path}: ${name} must list step ${step} in steps or otherSteps: "${text}"`);
}

/** Returns the name of the only check to run for a wrong program; undefined if all must run. */
function listNamedChecks({ kind, fails }: TestProgram): string[] | undefined {
  // `no-exception` observes the runs of all other checks, so it needs all of them.
  const isOneCheckEnough = kind === "wrong" && fails !== undefined && fails !== NO_EXCEPTION.name;
  return isOneCheckEnough ? [fails] : undefined;
}

/**
 * Selects a few random runs for a variant, different ones for each. Returns undefined for other
 * programs, which get all runs.
 */
function chooseSample({ kind, source }: TestProgram): Sample | undefined {
  return kind === "variant" ? { first: source.length, runs: VARIANT_RUNS } : undefined;
}
