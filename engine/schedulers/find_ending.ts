import { listChecksOf } from "../check_plans.ts";
import { findLongestDeadlineMs } from "../declared_world.ts";
import { combineProgress } from "../monitors/combine_monitors.ts";
import type { Ending, Plan, RunContext, Suite } from "../suite.ts";
import { createEnding } from "./create_ending.ts";

/**
 * Returns how the runs of a plan end, if one of its monitors checks progress. All checks of the suite
 * have a say, so that a run is the same whichever of them have already failed.
 */
export function findEnding(
  suite: Omit<Suite, "slug" | "exports">,
  plan: Plan,
  runContext: RunContext,
): Ending | undefined {
  if (plan.kind === "search") return undefined;
  const world = plan.world ?? suite.world;
  const progress = combineProgress(
    listChecksOf(suite.checks, plan).map(({ monitor }) => monitor(runContext, plan.scenario)),
  );
  const recoveryMs = progress?.recoveryMs ?? findLongestDeadlineMs(world) ??
    (plan.scenario.settleMs || undefined);
  if (progress === undefined || recoveryMs === undefined) return undefined;
  const { basicWork = {}, otherBasicWork = {} } = suite.scoring ?? {};
  const isBasic = [basicWork, otherBasicWork].flatMap(Object.values).includes(plan.name);
  const isHard = (plan.kind === "swarm" || (suite.isHidden === true && !plan.isPublic)) && !isBasic;
  // A public run must end the same in Submit, where it may have another name.
  const planName = isHard ? plan.name : "";
  const isOnRequest = suite.isEarlyStage === true && plan.kind === "script";
  const ending = { ...progress, recoveryMs, planName, world, isHard, isOnRequest };
  return { ...ending, createForRun: (seed) => createEnding(ending, seed) };
}
