import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import { planPct } from "@/engine/schedulers/plan_pct.ts";
import { planSearch } from "@/engine/schedulers/plan_search.ts";
import { planWalks } from "@/engine/schedulers/plan_walks.ts";
import { scriptedPlan } from "@/engine/schedulers/scripted_plan.ts";
import type { Plan, Scenario } from "@/engine/suite.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { describeCoverage } from "./describe_coverage.ts";
import { describeWeakenedSearch } from "./describe_weakened_search.ts";

/** Two nodes that send each other one message. */
const SCENARIO: Scenario = {
  nodes: ["n1", "n2"],
  spawn: (context) => ({ onStart: () => context.send(context.peers[0], "hello") }),
  stepsMax: 20,
};

/** Returns the grader's coverage line of a check that passes these plans. */
function coverageOf(plans: readonly Plan[]): string {
  const monitor = () => ({ observe: () => undefined });
  const checks = [{ name: "holds", promise: "Nothing fails.", monitor, plans }];
  const suite = { slug: "test", exports: {}, checks };
  return runSuite(suite, trustedGuest(() => ({})), { seed: 1 }).checks[1].coverage;
}

Deno.test("describeCoverage() adds up the runs of every kind of plan", () => {
  const scripts = [..."abcd"].map((name) => scriptedPlan(name, SCENARIO, "deliver n1>n2"));
  const searches = ["one", "two"].map((name) =>
    planSearch(name, SCENARIO, {
      bounds: { timeouts: 0 },
      boundsInWords: "no timeout",
      statesMax: 100,
    })
  );
  const walks = planWalks("walks", SCENARIO, 1_200);
  const pct = planPct("pct", SCENARIO, { runs: 30, depth: 2 });

  assert.equal(
    describeCoverage(coverageOf([...scripts, walks, pct, ...searches])),
    "4 prepared runs, 1,230 random runs, and every order of events in small clusters (8 states)",
  );
  assert.equal(describeCoverage(coverageOf(scripts.slice(0, 1))), "1 prepared run");
  assert.equal(describeCoverage(""), "");
});

Deno.test("describeCoverage() does not say every order if a search has stopped early", () => {
  const searches = [100, 3].map((statesMax) =>
    planSearch(`${statesMax}`, SCENARIO, { bounds: {}, boundsInWords: "no faults", statesMax })
  );

  assert.match(describeCoverage(coverageOf(searches)), / runs? and some orders of events in small/);
  assert.match(
    describeWeakenedSearch([{ coverage: coverageOf(searches) }]),
    /reached its limit, and went on with random runs/,
  );
  assert.equal(describeWeakenedSearch([{ coverage: coverageOf([searches[0]]) }]), "");
});
