import { listPlans } from "@/engine/check_plans.ts";
import { runPlan } from "@/engine/run_plan.ts";
import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";

/** Returns the share of a suite's scripts that reach their situation, or undefined if it has none. */
export function measureReach(suite: Suite, guest: Guest, seed: number): number | undefined {
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed, slug: suite.slug, stats };
  const scripts = listPlans(suite.checks).filter(({ kind }) => kind === "script");
  const reached = scripts.filter((plan) =>
    runPlan(suite, plan, runContext, { isWanted: () => false }).miss === undefined
  );
  return scripts.length === 0 ? undefined : reached.length / scripts.length;
}

/** Takes the shares by design, and names those below 100 %, lowest first. */
export function describeReach(slug: string, shares: ReadonlyMap<string, number>): string {
  const partial = [...shares].filter(([, share]) => share < 1)
    .sort(([, one], [, other]) => one - other)
    .map(([design, share]) => `\n    ${Math.floor(100 * share)} % with ${design}`);
  const fullCount = shares.size - partial.length;
  return `  ${slug}: 100 % with ${fullCount} of ${shares.size} right designs${partial.join("")}`;
}
