import assert from "node:assert/strict";
import { findPlan } from "./counterexamples/find_plan.ts";
import { PUBLIC_CHECK_SEED } from "./public_check_seed.ts";
import { runSuite } from "./run_suite.ts";
import { planWalks } from "./schedulers/plan_walks.ts";
import { scriptedPlan } from "./schedulers/scripted_plan.ts";
import type { Check, Plan, Suite } from "./suite.ts";
import { withPublicPlans } from "./with_public_plans.ts";
import { trustedGuest } from "./world/trusted_guest.ts";

const guest = trustedGuest(() => ({}));
const scenario = { nodes: ["n1"], spawn: () => ({}), stepsMax: 5 };
const crash = scriptedPlan("a fault", scenario, "crash n1");
const pause = scriptedPlan("a fault", scenario, "pause n1");

const createSuite = (...checks: Check[]): Suite => ({ slug: "test", exports: {}, checks });
const accept = (name: string, ...plans: Plan[]): Check => ({
  name,
  promise: "Anything goes.",
  plans,
  monitor: () => ({ observe: () => undefined, hasJudged: () => true }),
});
const forbidCrashes = (name: string, ...plans: Plan[]): Check => ({
  ...accept(name, ...plans),
  monitor: () => ({
    observe: ({ step }, { kind }) =>
      kind === "crash" ? { message: "n1 crashed.", steps: [step], nodes: ["n1"] } : undefined,
  }),
});

Deno.test("a public plan fails the hidden check of its name, as its own monitor judges it", () => {
  const hidden = createSuite(accept("up", pause), accept("other", pause));
  const examples = createSuite(forbidCrashes("up", crash), forbidCrashes("public-only", crash));
  const suite = withPublicPlans(hidden, examples);

  const [, ...results] = runSuite(suite, guest, { seed: 7 }).checks;

  assert.deepEqual(results.map(({ name, verdict }) => `${name} ${verdict}`), [
    "up failed",
    "other passed",
    "public-only failed",
  ]);
  assert.equal(findPlan(suite, results[0].counterexample!)?.plan.name, "a fault (public)");
});

Deno.test("a second call adds nothing", () => {
  const examples = createSuite(accept("up", crash), accept("public-only", crash));
  const once = withPublicPlans(createSuite(accept("up", pause)), examples);

  assert.deepEqual(withPublicPlans(once, examples), once);
});

Deno.test("a hidden plan keeps its monitor, also if a public plan has the same scenario", () => {
  const hidden = createSuite(accept("up", crash));
  const suite = withPublicPlans(hidden, createSuite(forbidCrashes("up", pause)));

  assert.equal(runSuite(suite, guest, { seed: 7 }).verdict, "passed");
});

Deno.test("a hidden check can judge public plans with its own monitor", () => {
  const examples = createSuite(forbidCrashes("up", crash));
  const suite = withPublicPlans(createSuite(accept("up", pause)), examples, ["up"]);

  assert.equal(runSuite(suite, guest, { seed: 7 }).verdict, "passed");
});

Deno.test("a public plan runs once with the seed of Run, and with new seeds in a deep check", () => {
  const seeds: number[] = [];
  const walks = planWalks("walks", scenario, 1);
  const plan: Plan = {
    ...walks,
    run: (runContext, monitors) => (seeds.push(runContext.seed), walks.run(runContext, monitors)),
  };
  const examples = createSuite(accept("one", plan), accept("two", plan));
  const suite = withPublicPlans(createSuite(accept("one", pause), accept("two", pause)), examples);

  runSuite(suite, guest, { seed: 7 });
  runSuite(suite, guest, { seed: 7, moreRuns: { seed: 8, effort: 1 } });

  assert.deepEqual(seeds, [PUBLIC_CHECK_SEED, 8]);
});
