import { listChecksOf, listPlans } from "@/engine/check_plans.ts";
import { numberActions } from "@/engine/counterexamples/failing_schedule.ts";
import {
  createShrinkReplay,
  type ShrinkableAction,
} from "@/engine/counterexamples/shrink_replay.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import type { ScriptedPlan, Suite } from "@/engine/suite.ts";
import { Random } from "@/engine/world/random.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";

const ATTEMPTS_MAX = 100;
const STEPS_MAX = 5_000;

/**
 * Leaves random steps and waits out of each script, as shrinking may. Returns how the program fails
 * such runs, apart from stalls.
 */
export function failPartsOfScripts({ slug, exports, checks }: Suite, source: string): string[] {
  const guest = createGuest(source, exports);
  const runContext = { guest, seed: 1, slug, stats: { schedules: 0, events: 0, states: 0 } };
  const scripts = listPlans(checks)
    .filter((plan): plan is ScriptedPlan => "record" in plan);
  return scripts.flatMap((plan) => {
    const { name, scenario } = plan;
    const replay = (entries: readonly ShrinkableAction[]) => {
      const { recorder, perform } = createShrinkReplay(guest, true);
      const monitors = listChecksOf(checks, plan)
        .map(({ monitor }) => monitor(runContext, scenario));
      const world = createWorld({ runContext, scenario, seed: 1, recorder, monitors });
      return { performed: perform(world, entries), world };
    };
    const { performed, world: { step } } = replay(numberActions(plan.record(runContext)));
    const hurried = performed.map((each) => ({ ...each, action: { ...each.action, atMs: 0 } }));
    const random = new Random(1, name);
    for (let attempt = 0; attempt < Math.min(ATTEMPTS_MAX, STEPS_MAX / step); attempt++) {
      const keptShare = random.pick([0.95, 0.85, 0.7]);
      const entries = random.pick([performed, hurried]).filter(() => random.chance(keptShare));
      const { world } = replay(entries);
      const failure = world.exception ?? world.violations.find((each) => each && !each.awaited);
      if (failure) return [`${name}: ${failure.message}`];
    }
    return [];
  });
}
