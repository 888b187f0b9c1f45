import { deepEqual, match } from "node:assert/strict";
import { runSuite } from "../run_suite.ts";
import type { Check, Plan, RunContext } from "../suite.ts";
import type { Context } from "../types.ts";
import { LimitExceededError } from "../world/guest.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { scriptedPlan } from "./scripted_plan.ts";
import { skipIfTooLarge, unlessTooLarge } from "./skip_if_too_large.ts";

const spawn = (context: Context) => ({ onCommand: () => context.send("n1", "hello") });
const SMALL_PLAN = scriptedPlan("small", { nodes: ["n1"], spawn, stepsMax: 10 }, "command n1 1");
const LARGE_PLAN: Plan = skipIfTooLarge({ ...SMALL_PLAN, name: "large", run: exceedLimit });
const monitor = () => ({ observe: () => undefined });

function exceedLimit(): never {
  throw new LimitExceededError("fuel", "Too much work.");
}

/** Runs a check beside one that passes. */
function judge(check: Pick<Check, "monitor" | "plans">) {
  const checks = [
    { name: "large", promise: "", ...check },
    { name: "small", promise: "", monitor, plans: [SMALL_PLAN] },
  ];
  const suite = { slug: "test", exports: {}, checks };
  const { score, checks: results } = runSuite(suite, trustedGuest(() => ({})), { seed: 1 });
  return { ...results[1], outcome: [score, results[1].verdict, results[2].verdict] };
}

const skipping = (runContext: RunContext) => ({
  ...monitor(),
  finish: () => unlessTooLarge(runContext, exceedLimit),
});

Deno.test("a check whose monitor skips a large test is not judged, and costs nothing", () => {
  const { outcome, message } = judge({ monitor: skipping, plans: [SMALL_PLAN] });

  deepEqual(outcome, [100, "not run", "passed"]);
  match(message, /had to skip its largest test/);
});

Deno.test("a check passes if it skips a test only as a backstop", () => {
  const backstop = { plan: { ...SMALL_PLAN, name: "other" }, monitor: skipping, isBackstop: true };

  deepEqual(judge({ monitor, plans: [SMALL_PLAN, backstop] }).outcome, [100, "passed", "passed"]);
});

Deno.test("a run that is too large for a program judges nothing, and the coverage says so", () => {
  const { outcome, coverage } = judge({ monitor, plans: [SMALL_PLAN, LARGE_PLAN] });

  deepEqual(outcome, [100, "passed", "passed"]);
  match(coverage, /^the scenario "small"; without a run that was too large/);
  deepEqual(judge({ monitor, plans: [LARGE_PLAN] }).outcome, [100, "not run", "passed"]);
});
