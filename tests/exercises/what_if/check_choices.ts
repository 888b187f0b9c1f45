import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { listChecksOf, listPlans } from "@/engine/check_plans.ts";
import {
  listAlternativeActions,
  replayCounterexample,
  type ReplayOptions,
} from "@/engine/counterexamples/replay_request.ts";
import type { Plan, ScriptedPlan, Suite } from "@/engine/suite.ts";
import { listFolder } from "@/files/hash_files.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";

const SLUGS = listFolder("exercises").map(({ name }) => name).sort();
const SEED = 1;
/** Number of steps of each run at which a reader chooses something else. */
const BRANCHES = 3;

/** Defines one test for each exercise, which tries the choices in its first public scripts. */
export function defineChoiceTests(scope: string, scriptsMax: number): void {
  for (const slug of SLUGS) {
    Deno.test(`no choice of What if makes a correct program fail in ${scope} of ${slug}`, async () => {
      const { suite }: { suite: Suite } = await import(`@/exercises/${slug}/examples.ts`);
      const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
      const guest = createGuest(source, suite.exports);
      const stats = { schedules: 0, events: 0, states: 0 };

      const plans = listPlans(suite.checks).filter(isScripted);
      for (const plan of plans.values().take(scriptsMax)) {
        const [{ name: check }] = listChecksOf(suite.checks, plan);
        const schedule = plan.record({ guest, seed: SEED, slug, stats });
        const claim = { check, plan: plan.name, seed: SEED, schedule };
        assert.deepEqual(listBrokenBranches({ suite, guest, seed: SEED, claim }), []);
      }
    });
  }
}

function isScripted(plan: Plan): plan is ScriptedPlan {
  return "record" in plan;
}

/** Returns a description of each choice after which a check fails. */
function listBrokenBranches(options: ReplayOptions): string[] {
  const { events } = replayCounterexample(options)!.counterexample.trace;
  const steps = Array.from(
    { length: BRANCHES },
    (_, index) => 1 + Math.floor(index * Math.min(events.length, 12) / BRANCHES),
  );
  return [...new Set(steps)].flatMap((step) => {
    const turn = { step, isInstead: false };
    const choices = listAlternativeActions(options, turn)!;
    assert.ok(choices.length > 0 || events.length < 5, "there is something to choose");
    // One choice of each kind is enough.
    const kinds = [...Map.groupBy(choices, ({ kind }) => kind).values()];
    return kinds.flatMap(([choice]) => {
      const branching = { ...turn, choice, then: "calm" } as const;
      return replayCounterexample({ ...options, branching })!.judgements
        .filter(({ failedAt }) => failedAt !== undefined)
        .map(({ message }) => `${choice.kind} after step ${step}: ${message}`);
    });
  });
}
