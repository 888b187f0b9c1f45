import assert from "node:assert/strict";
import type { CheckResult } from "../types.ts";
import { awardPoints } from "./award_points.ts";

const NAMES = ["no-exception", "safe", "also-safe", "alive", "fast", "tidy"];

function award(verdicts: Record<string, CheckResult["verdict"]>, doesBasicWork = true): string {
  const checks = NAMES.map((name) => ({
    name,
    verdict: verdicts[name] ?? "passed",
    counterexample: null,
  }));
  const scoring = { safetyRules: ["safe", "also-safe"] };
  const { score, scoreReason } = awardPoints(scoring, { checks, doesBasicWork });
  return `${score}: ${scoreReason}`;
}

Deno.test("awardPoints() gives nothing without the basic work", () => {
  assert.match(award({ alive: "failed" }, false), /^0: .* simplest runs/);
});

Deno.test("awardPoints() takes 20 points for each check, down to 40", () => {
  assert.match(award({}), /^100: /);
  assert.match(award({ alive: "failed" }), /^80: 1 check costs 20 points, which leaves 80\./);
  assert.match(award({ alive: "failed", fast: "ran out" }), /^60: 2 checks cost 20 points each/);
  assert.match(
    award({ "no-exception": "failed", "alive": "failed", "fast": "failed", "tidy": "failed" }),
    /^40: 4 checks cost 20 points each, but the basic work keeps 40\./,
  );
});

Deno.test("awardPoints() halves the points once for broken safety rules", () => {
  assert.match(award({ safe: "failed" }), /^40: .* leaves 80\. .* halves that to 40\.$/);
  assert.match(award({ "safe": "failed", "also-safe": "failed" }), /^30: /);
});

Deno.test("awardPoints() does not count an unjudged check as failed", () => {
  assert.equal(award({ alive: "failed", fast: "not run" }), award({ alive: "failed" }));
  assert.match(award({ alive: "failed", safe: "not run" }), /^40: The basic work earns 40/);
});
