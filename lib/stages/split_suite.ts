import { filterPlans, listPlans } from "@/engine/check_plans.ts";
import type { Demo, Plan, ScriptedPlan, Suite } from "@/engine/suite.ts";
import type { Stage } from "./stage.ts";

/**
 * Returns, for each stage, the part of a suite that is new in it. A check runs one of its plans in
 * the first stage that has both, so the parts add up to the whole suite.
 */
export function splitSuite(suite: Suite, stages: readonly Stage[]): Suite[] {
  const findStage = createStageFinder(stages);
  return stages.map((_, index) => ({
    ...selectRuns(suite, (check, plan) => findStage(check, plan) === index),
    isEarlyStage: index < stages.length - 1,
  }));
}

/** Returns the part of a suite that belongs to its first `count` stages. */
export function selectFirstStages(suite: Suite, stages: readonly Stage[], count: number): Suite {
  const findStage = createStageFinder(stages);
  const selected = selectRuns(suite, (check, plan) => findStage(check, plan) < count);
  return { ...selected, isEarlyStage: true };
}

/** Returns the run to watch after a stage, or undefined if the suite has no such script. */
export function findStageDemo({ checks, demos = [] }: Suite, { demo }: Stage): Demo | undefined {
  const plan = [...demos.map(({ plan }) => plan), ...listPlans(checks)]
    .find((each): each is ScriptedPlan => each.name === demo.plan && "record" in each);
  return plan && { plan, about: demo.about };
}

function createStageFinder(stages: readonly Stage[]): (check: string, plan: Plan) => number {
  return (check, plan) => {
    const checkIndex = stages.findIndex(({ checks }) => checks.includes(check));
    const planIndex = stages.findIndex(({ plans }) => plans.includes(plan.name));
    return checkIndex < 0 ? stages.length - 1 : Math.max(checkIndex, planIndex);
  };
}

function selectRuns(suite: Suite, isSelected: (check: string, plan: Plan) => boolean): Suite {
  const checks = suite.checks
    .map((check) => filterPlans(check, (plan) => isSelected(check.name, plan)))
    .filter(({ plans }) => plans.length > 0);
  return { ...suite, checks };
}
