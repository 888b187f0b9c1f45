import { NO_EXCEPTION } from "@/engine/run_suite.ts";
import type { Plan, RunContext, Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import type { ScriptFailure, SignatureRequest } from "./protocol.ts";
import { runProbes } from "./run_probes.ts";

/** A plan with one run: a script, or one of the random walks of a plan. */
interface Script extends Pick<RunContext, "sample"> {
  readonly name: string;
  readonly plan: Plan;
}

/** Lists the runs that make up a signature. */
export function listScripts({ checks }: Suite, { walkCount }: SignatureRequest): Script[] {
  return [...new Set(checks.flatMap(({ plans }) => plans))].flatMap((plan): Script[] => {
    if (plan.kind === "script") return [{ name: plan.name, plan }];
    return Array.from({ length: plan.kind === "walks" ? walkCount : 0 }, (_, first) => ({
      name: `${plan.name}, walk ${first + 1}`,
      plan,
      sample: { first, runs: 1 },
    }));
  });
}

/**
 * Returns the checks that a program fails in each script. Unlike in `runSuite`, a check that has
 * failed also watches the remaining scripts. If the suite has probes, it runs these instead.
 *
 * @throws GuestError, LimitExceededError
 */
export function computeSignature(
  suite: Suite,
  guest: Guest,
  request: SignatureRequest & { readonly seed: number },
): ScriptFailure[] {
  const stats = { schedules: 0, events: 0, states: 0 };
  if (suite.probes !== undefined) {
    return runProbes(suite.probes, { guest, seed: request.seed, slug: suite.slug, stats });
  }
  const failures: ScriptFailure[] = [];
  for (const { name: script, plan, sample } of listScripts(suite, request)) {
    const checks = suite.checks.filter(({ plans }) => plans.includes(plan));
    const runContext = { guest, seed: request.seed, slug: suite.slug, stats, sample };
    const monitors = checks.map(({ monitor }) => monitor);
    const result = plan.survey?.(runContext, monitors) ?? plan.run(runContext, monitors);
    checks.forEach(({ name: check }, index) => {
      if (result.found[index] !== undefined) failures.push({ script, check });
    });
    if (result.exception !== undefined) failures.push({ script, check: NO_EXCEPTION.name });
  }
  return failures;
}
