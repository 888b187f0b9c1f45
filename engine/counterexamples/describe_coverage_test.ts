import { equal } from "node:assert/strict";
import { planWalks } from "../schedulers/plan_walks.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Plan, Scenario } from "../suite.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { describeCoverage } from "./describe_coverage.ts";

/** A node that does something in every step. */
const SCENARIO: Scenario = {
  nodes: ["n1"],
  spawn: (context) => ({
    onStart: () => context.setTimer("tick", 10),
    onTimer() {
      context.setTimer("tick", 10);
      context.note("tick");
    },
  }),
  stepsMax: 30,
};

/** Returns the coverage line of a plan whose runs all pass. */
function lineOf(plan: Plan): string {
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest: trustedGuest(() => ({})), seed: 1, slug: "test", stats };
  return plan.run(runContext, [() => ({ observe: () => undefined })]).coverage;
}

Deno.test("describeCoverage() lists a few scenarios, counts many, and adds up random schedules", () => {
  const [a, b, c, d] = [..."abcd"].map((name) =>
    lineOf(scriptedPlan(name, SCENARIO, "timeout n1"))
  );
  const departed = lineOf(scriptedPlan("e", SCENARIO, "restart n1"));
  const walks = [40, 2].map((runs) => lineOf(planWalks("walks", SCENARIO, runs)));

  equal(describeCoverage([a, walks[0], b]), `${a}; ${b}; 40 random schedules (1,200 events)`);
  equal(
    describeCoverage([a, b, c, d, ...walks, departed, "all 9 states"]),
    `4 scenarios; ${departed}; 42 random schedules (1,260 events); all 9 states`,
  );
  equal(describeCoverage([]), "");
});
