import { filterPlans, listPlans } from "@/engine/check_plans.ts";
import { hasUniqueValues } from "@/engine/declared_world.ts";
import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import { runPlan } from "@/engine/run_plan.ts";
import { findEnding } from "@/engine/schedulers/find_ending.ts";
import { scriptedPlan } from "@/engine/schedulers/scripted_plan.ts";
import { sortPlansByCost } from "@/engine/schedulers/sort_plans_by_cost.ts";
import type { Check, Plan, RunContext, ScriptedPlan, Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";

/** Returns the errors of `findBlindSpots` for both suites of an exercise, with their folders. */
export function findBlindSpotsOfExercise(
  hidden: Suite,
  examples: Suite,
  solution: Guest,
): string[] {
  const { slug } = hidden;
  return [
    ...findBlindSpots(hidden, solution, HIDDEN_SUITE_SEED).map((text) =>
      `graders/${slug}: ${text}`
    ),
    ...findBlindSpots(examples, solution, PUBLIC_CHECK_SEED)
      .map((text) => `exercises/${slug}: ${text}`),
  ];
}

/**
 * Runs a suite on its solution. Returns an error for each script that misses its situation, and for
 * each check that never sees its own. Both would pass any program.
 */
export function findBlindSpots(suite: Suite, solution: Guest, seed: number): string[] {
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest: solution, seed, slug: suite.slug, stats };
  // The public suite reports its own runs. Here, they would cover for a blind hidden monitor.
  const ownChecks = suite.checks.filter((check) => !isOnlyPublic(check))
    .map((check) => filterPlans(check, ({ isPublic }) => !isPublic));
  const unjudged = new Set(ownChecks.map(({ name }) => name));
  const isWanted = ({ name }: Check): boolean => unjudged.has(name);
  const problems: string[] = [];
  for (const plan of sortPlansByCost(listPlans(ownChecks))) {
    const isNeeded = plan.kind === "script" ||
      listPlans(ownChecks.filter(isWanted)).includes(plan);
    if (!isNeeded) continue;
    const { checks, judged, found, ...result } = runPlan(suite, plan, runContext, { isWanted });
    for (const [index, { name }] of checks.entries()) {
      // Grading reports a check that the solution fails.
      if (judged[index] || found[index] !== undefined) unjudged.delete(name);
    }
    const miss = result.miss ?? findSolutionsMiss(suite, plan, runContext);
    if (miss === undefined) continue;
    problems.push(
      `with the solution, the script "${plan.name}" misses its situation. ${miss}. Fix the script`,
    );
  }
  return [
    ...problems,
    ...ownChecks.filter(isWanted).map((check) => explain(suite, check, runContext)),
    ...ownChecks.filter((check) => lacksNewCommand(suite, check, runContext)).map(({ name }) =>
      `the check ${name} never sends a new command after the faults, since the world's values are ` +
      "unique. Give its monitor `createClients`, or give the check a swarm"
    ),
  ];
}

function isOnlyPublic(check: Check): boolean {
  return check.plans.length > 0 && listPlans([check]).every(({ isPublic }) => isPublic);
}

/** The engine cannot repeat a command with unique values, and only a swarm has clients of its own. */
function lacksNewCommand(suite: Suite, check: Check, runContext: RunContext): boolean {
  const plans = listPlans([check]);
  if (!suite.isHidden || plans.length === 0 || plans.some(({ kind }) => kind === "swarm")) {
    return false;
  }
  const ending = findEnding({ ...suite, checks: [check] }, plans[0], runContext);
  return ending?.commandMs !== undefined && ending.createClients === undefined &&
    hasUniqueValues(ending.world);
}

/** A `# @expect` comment is an `expect` line that only the solution must meet. */
function findSolutionsMiss(suite: Suite, plan: Plan, runContext: RunContext): string | undefined {
  const { name, scenario, script = "" } = plan as ScriptedPlan;
  if (!script.includes("# @expect")) return undefined;
  const strict = scriptedPlan(name, scenario, script.replaceAll("# @expect", "expect"));
  return strict.run({ ...runContext, ending: findEnding(suite, plan, runContext) }, []).miss;
}

function explain(suite: Suite, check: Check, runContext: RunContext): string {
  return `with the solution, the check ${check.name} judges nothing: ${
    findCause(suite, check, runContext)
  }`;
}

function findCause(suite: Suite, check: Check, runContext: RunContext): string {
  const [plan] = listPlans([check]);
  if (plan === undefined) return "it has no plan";
  const monitor = check.monitor(runContext, plan.scenario);
  if (monitor.hasJudged?.() === undefined) {
    return "its scripts miss their situation, or the nodes do nothing. Give it a run in which they act";
  }
  const checksProgress = monitor.describeProgress?.() !== undefined;
  if (checksProgress && plan.kind !== "search" && !findEnding(suite, plan, runContext)) {
    return "its runs get no time to recover. Add `deadlines` to the suite's world";
  }
  const situation = checksProgress ? "a task and the end of its deadline" : "its situation";
  return `its monitor never sees ${situation}. Check that its callbacks match the solution's ` +
    "commands and answers, and that a plan leads there";
}
