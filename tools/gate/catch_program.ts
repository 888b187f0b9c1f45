/** Judges one wrong program. Only for processes and workers after lockdown. */
import type { RunFact } from "@/engine/check_hints.ts";
import { GuestError, LimitExceededError } from "@/engine/world/guest.ts";
import { listRunFacts } from "@/explanations/hints/list_run_facts.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import type { TestProgram } from "../check/grade_programs.ts";
import { loadProgram } from "../check/load_program.ts";
import { isBuiltIn } from "./checkout.ts";
import { describeCatch, type ExpectedFailure, findCatchingPlan } from "./find_catching_plan.ts";
import { findImpossibilities } from "./find_impossibilities.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

export interface CatchJob extends TestProgram, ExpectedFailure {
  readonly checksExplanation: boolean;
}

export interface CatchResult {
  /** Name of the plan that caught the program. */
  readonly plan?: string;
  readonly complaints: readonly string[];
  /** The facts about its failing runs, if the explanation was checked. */
  readonly facts?: readonly RunFact[];
}

/** Looks for the plan that catches a wrong program, and checks its counterexample. */
export async function catchProgram(program: CatchJob): Promise<CatchResult> {
  const { slug, path, fails } = program;
  const suite = await loadHiddenSuite(slug);
  const complain = (reason: string): CatchResult => ({
    complaints: [`${path} must fail ${fails}, but ${reason}`],
  });
  try {
    const guest = await loadProgram(suite, program);
    const stats = { schedules: 0, events: 0, states: 0 };
    const runContext = { guest, seed: HIDDEN_SUITE_SEED, slug, stats };
    const caught = findCatchingPlan(suite, runContext, program);
    if (caught === undefined) return complain("no plan catches it: strengthen the check");
    const plan = caught.plan.name;
    if (!program.checksExplanation && !isBuiltIn(slug)) return { plan, complaints: [] };
    const result = describeCatch(suite, runContext, caught);
    if (!program.checksExplanation) {
      const complaints = result.checks.filter(({ counterexample }) => counterexample !== null)
        .flatMap((check) => findImpossibilities({ suite, program, guest, check }))
        .map((reason) => `${path} has a run that cannot happen: ${reason}`);
      return { plan, complaints };
    }

    // Loaded only here, since it imports the whole trace viewer.
    const { checkFailures } = await import("./explanations/check_failures.ts");
    const complaints = checkFailures({ suite, program, guest }, result);
    const facts = result.checks.flatMap(({ counterexample }) =>
      counterexample ? [...listRunFacts(counterexample)] : []
    );
    return { plan, complaints, facts };
  } catch (error) {
    if (!(error instanceof GuestError || error instanceof LimitExceededError)) throw error;
    return complain(`cannot be judged: ${error.message}`);
  }
}
