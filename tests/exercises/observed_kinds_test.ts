import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { listMonitoredPlans } from "@/engine/check_plans.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { encodeGraph } from "@/engine/schedulers/search/graph.ts";
import type { Check } from "@/engine/suite.ts";
import type { Monitor } from "@/engine/types.ts";
import { kindOfObservation, kindsOfMonitor } from "@/engine/world/observed_kinds.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

/** Reading a monitor's state is slow, so each run tests only the first few of each kind. */
const TESTS_PER_KIND_MAX = 3;

const readState = (monitor: Monitor): string =>
  encodeGraph(monitor, { keep: () => false, isOrdered: true });

/** Shows a monitor every observation, and fails if it reacts to a kind that it does not name. */
function showAllKinds(name: string, monitor: Monitor): Monitor {
  const counts = new Map<string, number>();
  return {
    observe(moment, observation) {
      const { kind } = observation;
      const count = counts.get(kind) ?? 0;
      if (kindsOfMonitor(monitor) & kindOfObservation(observation) || count >= TESTS_PER_KIND_MAX) {
        return monitor.observe(moment, observation);
      }
      counts.set(kind, count + 1);
      const before = readState(monitor);
      const isIgnored = !monitor.observe(moment, observation) && readState(monitor) === before;
      assert.ok(isIgnored, `The monitor of ${name} reacts to "${kind}": add it to observedKinds`);
    },
    finish: () => monitor.finish?.(),
    describeProgress: () => monitor.describeProgress?.(),
  };
}

for (const slug of await listExerciseSlugs(Deno.cwd())) {
  Deno.test(`the monitors of ${slug} react only to the kinds that they name`, async () => {
    const suite = await loadHiddenSuite(slug);
    const guest = createGuest(
      Deno.readTextFileSync(`solutions/${slug}/solution.ts`),
      suite.exports,
    );
    const checks = suite.checks.map((check): Check => ({
      ...check,
      plans: listMonitoredPlans(check).map(({ plan, monitor }) => ({
        plan,
        monitor: (runContext, scenario) => showAllKinds(check.name, monitor(runContext, scenario)),
      })),
    }));

    const { verdict } = runSuite({ ...suite, checks }, guest, {
      seed: 1,
      sample: { first: 0, runs: 2 },
    });

    assert.equal(verdict, "passed");
  });
}
