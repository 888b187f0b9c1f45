import assert from "node:assert/strict";
import { listMonitoredPlans, listPlans } from "../check_plans.ts";
import type { DeclaredWorld } from "../declared_world.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Check, Plan, RunContext } from "../suite.ts";
import type { Monitor } from "../types.ts";
import { cluster } from "./clusters.ts";
import { inheritChecks } from "./inherit_checks.ts";

const world: DeclaredWorld = { nodes: { min: 2, usual: 3, max: 5 }, faults: ["partition"] };

function createCheck(name: string, plans: readonly Plan[], monitor?: Monitor): Check {
  return { name, promise: "It holds.", plans, monitor: () => monitor! };
}

const createPlan = (name: string, script = "run 1ms", nodeCount = 3): Plan =>
  scriptedPlan(name, cluster(nodeCount), script);

Deno.test("inheritChecks() leaves out scripts that go beyond the heir's world", () => {
  const plans = [
    createPlan("split", "partition n1 | n2 n3"),
    createPlan("power", "power off n1"),
    createPlan("clock", "skew n1 +5ms"),
    createPlan("large", "run 1ms", 7),
  ];
  const checks = [createCheck("some", plans), createCheck("none", plans.slice(1))];

  const inherited = inheritChecks([], { slug: "earlier", checks }, { world });

  assert.deepEqual(
    inherited.map((check) => [check.name, listPlans([check]).map(({ name }) => name)]),
    [["some", ["split (from earlier)"]]],
  );
});

Deno.test("inheritChecks() gives each plan of a check with a shared name its own monitor", () => {
  const monitors: Monitor[] = [{ observe: () => undefined }, { observe: () => undefined }];
  const own = createCheck("same", [createPlan("new")], monitors[0]);
  const checks = [createCheck("same", [createPlan("old")], monitors[1])];

  const [merged, ...others] = inheritChecks([own], { slug: "earlier", checks }, { world });

  const used = listMonitoredPlans(merged)
    .map(({ plan, monitor }) => monitor({} as RunContext, plan.scenario));
  assert.deepEqual(used.map((monitor) => monitors.indexOf(monitor)), [0, 1]);
  assert.deepEqual(others, []);
});

Deno.test("inheritChecks() lets checks that shared a script still share its run", () => {
  const plans = [createPlan("shared")];
  const checks = [createCheck("one", plans), createCheck("other", plans)];

  const [one, other] = inheritChecks([], { slug: "earlier", checks }, { world });

  assert.equal(one.plans.length, 1);
  assert.equal(other.plans.length, 1);
  assert.equal(listPlans([one, other]).length, 1);
});

Deno.test("inheritChecks() adapts the inherited monitors, and no others", () => {
  const [original, adapted]: Monitor[] = [{ observe() {} }, { observe() {} }];
  const checks = ["old", "same"].map((name) => createCheck(name, [createPlan(name)], original));
  const own = createCheck("same", [createPlan("new")], original);
  const heir = { world, adaptMonitor: () => () => adapted };

  const all = inheritChecks([own], { slug: "earlier", checks }, heir);

  const adaptedPlans = all.flatMap(listMonitoredPlans)
    .filter(({ plan, monitor }) => monitor({} as RunContext, plan.scenario) === adapted);
  assert.deepEqual(adaptedPlans.map(({ plan }) => plan.name), [
    "same (from earlier)",
    "old (from earlier)",
  ]);
});
