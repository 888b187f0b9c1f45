/** A worker that finds the failing run of a wrong program, and checks the debugger on it. */
import "@/sandbox/inner/lockdown.ts";
import { HIDDEN_SUITE_SEED as seed } from "@/server/submissions/grader/grader.ts";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import { openProgram } from "@/tools/check/load_program.ts";
import { describeCatch, findCatchingPlan } from "@/tools/gate/find_catching_plan.ts";
import { checkDebugger, type Failure } from "./check_debugger.ts";

export async function findFailure(program: TestProgram): Promise<Failure> {
  const { slug, fails } = program;
  const { suite } = await import(`@/graders/${slug}/grader.ts`);
  const load = await openProgram(suite, program);
  const context = { guest: load(), seed, slug, stats: { schedules: 0, events: 0, states: 0 } };
  const { checks } = describeCatch(suite, context, findCatchingPlan(suite, context, program)!);
  return { suite, seed, load, claim: checks.find(({ name }) => name === fails)!.counterexample! };
}

self.onmessage = async ({ data }) => self.postMessage(checkDebugger(await findFailure(data)));
