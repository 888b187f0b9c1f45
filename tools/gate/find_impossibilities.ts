import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { replay } from "@/engine/counterexamples/replay.ts";
import { reproduceFailure } from "@/engine/counterexamples/reproduce_failure.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import { scenarioOfRun } from "@/engine/suite.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { listExcesses } from "./check_limits.ts";
import type { FailedProgram } from "./explanations/present_failure.ts";
import { RunMeter } from "./run_meter.ts";

/**
 * Returns the reasons why a counterexample cannot happen: it exceeds the world, or the solution fails
 * it too. A replay skips the messages and timers that the solution does not have, so for a program
 * of another design, only the comparison with the world is reliable.
 */
export function findImpossibilities(failed: FailedProgram): string[] {
  return [
    ...measureExcesses(failed).map((excess) => `it has ${excess}`),
    ...replaySolution(failed).map((message) => `the solution fails it: ${message}`),
  ];
}

function measureExcesses({ suite, guest, check }: FailedProgram): string[] {
  if (suite.world === undefined) return [];
  const { seed, schedule } = check.counterexample!;
  const { plan, check: { monitor } } = findPlan(suite, check.counterexample!)!;
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed, slug: suite.slug, stats };
  const scenario = scenarioOfRun(plan, seed);
  const monitors = monitor === undefined ? [] : [monitor(runContext, scenario)];
  const meter = new RunMeter(guest);
  replay(createWorld({ runContext, scenario, seed, monitors, recorder: meter }), schedule);
  return listExcesses(suite.world, { plan, meter });
}

function replaySolution({ suite, check }: FailedProgram): string[] {
  const source = Deno.readTextFileSync(`solutions/${suite.slug}/solution.ts`);
  const solution = createGuest(source, suite.exports);
  const claim = check.counterexample!;
  try {
    const { verdict, message } = reproduceFailure(suite, solution, { seed: claim.seed, claim });
    return verdict === "passed" ? [] : [message];
  } catch (error) {
    return [String(error)];
  }
}
