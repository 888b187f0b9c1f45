/**
 * A worker that looks for the plan that catches a wrong program. It is a separate worker since
 * lockdown freezes all built-in objects.
 */
import "@/sandbox/inner/lockdown.ts";
import type { Suite } from "@/engine/suite.ts";
import { GuestError, LimitExceededError } from "@/engine/world/guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import type { TestProgram } from "../check/grade_programs.ts";
import { loadProgram } from "../check/load_program.ts";
import { type ExpectedFailure, findCatchingPlan } from "./find_catching_plan.ts";

export type CatchJob = TestProgram & ExpectedFailure;
export type CatchResult = { readonly plan: string } | { readonly complaint: string };

const workerScope = self as unknown as {
  onmessage: (event: MessageEvent<CatchJob>) => void;
  postMessage(result: CatchResult): void;
};

workerScope.onmessage = async ({ data }) => workerScope.postMessage(await catchProgram(data));

async function catchProgram(job: CatchJob): Promise<CatchResult> {
  const { slug, path, fails } = job;
  const { suite } = await import(`@/graders/${slug}/grader.ts`) as { suite: Suite };
  try {
    const guest = await loadProgram(suite, job);
    const stats = { schedules: 0, events: 0, states: 0 };
    const plan = findCatchingPlan(suite, { guest, seed: HIDDEN_SUITE_SEED, slug, stats }, job);
    if (plan !== undefined) return { plan: plan.name };
    return {
      complaint: `${path} must fail ${fails}, but no plan catches it: strengthen the check`,
    };
  } catch (error) {
    if (!(error instanceof GuestError || error instanceof LimitExceededError)) throw error;
    return { complaint: `${path} must fail ${fails}, but cannot be judged: ${error.message}` };
  }
}
