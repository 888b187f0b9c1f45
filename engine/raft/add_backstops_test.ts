import assert from "node:assert/strict";
import { type Check, runSuite, scriptedPlan, trustedGuest } from "../mod.ts";
import { addBackstops } from "./add_backstops.ts";

const scenario = { nodes: ["n1"], spawn: () => ({}), stepsMax: 1 };
const [calm, first, second] = ["wait 1ms", "crash n1", "power off n1"]
  .map((script) => scriptedPlan(script, scenario, script));

/** Returns the failed checks, if a and b watch the second plan as a backstop. Each forbids crashes. */
function listFailed(ownPlan: typeof calm): string[] {
  const monitor: Check["monitor"] = () => ({
    observe: ({ step }, { kind }) => kind === "crash" ? { message: "", steps: [step] } : undefined,
  });
  const own = Object.entries({ own: ownPlan, a: calm, b: calm })
    .map(([name, plan]) => ({ name, promise: "", monitor, plans: [plan] }));
  const checks = addBackstops(own, { plans: [second], names: ["a", "b"] });
  return runSuite({ slug: "test", exports: {}, checks }, trustedGuest(() => ({})), { seed: 1 })
    .checks.filter(({ verdict }) => verdict === "failed")
    .map(({ name, isBackstop }) => isBackstop ? `${name} as a backstop` : name);
}

Deno.test("addBackstops() fails the same checks whether or not another has failed", () => {
  const backstops = ["a as a backstop", "b as a backstop"];

  assert.deepEqual(listFailed(calm), backstops);
  assert.deepEqual(listFailed(first), ["own", ...backstops]);
  assert.deepEqual(listFailed(second), ["own", ...backstops]);
});
