import assert from "node:assert/strict";
import { findCatchingPlan } from "./find_catching_plan.ts";

/** Returns the plan that was found, and the plans that ran. */
function search(fails: string, lastPlan?: string) {
  const ran: string[] = [];
  const plan = (name: string, result: object) => ({
    name,
    scenario: {},
    run() {
      ran.push(name);
      return { found: [], ...result };
    },
  });
  const monitor = () => ({});
  const checks = [
    { name: "one", monitor, plans: [plan("misses", {}), plan("catches", { found: [{}] })] },
    { name: "other", monitor, plans: [plan("throws", { exception: {} })] },
  ];
  return [findCatchingPlan({ checks }, {}, { fails, lastPlan })?.plan.name, ran.join()];
}

Deno.test("findCatchingPlan() begins with the last plan, and goes on if that is gone or misses", () => {
  assert.deepEqual(search("one", "catches"), ["catches", "catches"]);
  assert.deepEqual(search("one", "misses"), ["catches", "misses,catches"]);
  assert.deepEqual(search("one", "gone"), ["catches", "misses,catches"]);
});

Deno.test("findCatchingPlan() counts only a failure of the named check", () => {
  assert.deepEqual(search("other", "catches"), [undefined, "throws"]);
  assert.deepEqual(search("gone", "catches"), [undefined, ""]);
  assert.deepEqual(search("no-exception"), ["throws", "misses,catches,throws"]);
});
