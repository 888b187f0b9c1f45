import assert from "node:assert/strict";
import type { CheckResult } from "../types.ts";
import { arePointsSettled, awardPoints, type ScoredResults } from "./award_points.ts";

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
});

Deno.test("awardPoints() gives a program whose safety is unknown the least that an unsafe one gets", () => {
  const unsafe = award({ safe: "failed", alive: "failed", fast: "failed" });

  assert.match(unsafe, /^20: /);
  assert.match(award({ "no-exception": "failed", "safe": "not run" }), /^20: .* Grading stopped/);
  assert.match(award({ safe: "ran out" }), /^20: /);
  assert.match(award({ "safe": "failed", "also-safe": "not run" }), /^20: /);
});

Deno.test("arePointsSettled() holds exactly if no other result can change the points", () => {
  const scoring = { safetyRules: ["safe", "also-safe"] };
  const states = [
    { verdict: "passed", counterexample: null },
    { verdict: "not run", counterexample: null },
    { verdict: "failed", counterexample: { schedule: [] } },
    { verdict: "failed", counterexample: { schedule: [{ kind: "crash", node: "n1", atMs: 0 }] } },
  ] as const;
  const stopped = [{ name: "safe", verdict: "ran out", counterexample: null }] as const;
  assert.ok(arePointsSettled(scoring, { checks: stopped, doesBasicWork: true }));
  const everyResult = NAMES.reduce<ScoredResults["checks"][]>(
    (lists, name) => lists.flatMap((list) => states.map((state) => [...list, { name, ...state }])),
    [[]],
  );
  const listFailures = (checks: ScoredResults["checks"]) =>
    checks.filter(({ verdict }) => verdict === "failed");

  for (const doesBasicWork of [false, true]) {
    for (const checks of everyResult.filter((each) => listFailures(each).length > 0)) {
      const isSettled = arePointsSettled(scoring, { checks: listFailures(checks), doesBasicWork });
      const scores = states.map((state) => {
        const others = checks.map((each) =>
          each.verdict === "failed" ? each : { ...each, ...state }
        );
        return awardPoints(scoring, { checks: others, doesBasicWork }).score;
      });

      if (listFailures(checks).length < 4) assert.equal(new Set(scores).size === 1, isSettled);
      else assert.ok(!isSettled || new Set(scores).size === 1);
    }
  }
});

Deno.test("awardPoints() charges nothing for a check without a situation", () => {
  const checks = [
    { name: "alive", verdict: "passed", counterexample: null },
    { name: "safe", verdict: "not run", isUnreached: true, counterexample: null },
  ] as const;
  const scoreIf = (doesBasicWork: boolean) =>
    awardPoints({ safetyRules: ["safe"] }, { checks, doesBasicWork }).score;

  assert.deepEqual([true, false].map(scoreIf), [100, 0]);
});

Deno.test("awardPoints() never gives less once a mistake is mended, also with backstops", () => {
  const failures = [["alive", false], ["fast", false], ["tidy", true], ["safe", true]] as const;
  const scoreOf = (mask: number) => {
    const checks = failures.map(([name, isBackstop], index) => ({
      name,
      verdict: mask >> index & 1 ? "failed" as const : "passed" as const,
      counterexample: null,
      ...isBackstop && { isBackstop },
    }));
    return awardPoints({ safetyRules: ["safe"] }, { checks, doesBasicWork: true }).score;
  };

  for (let mask = 0; mask < 16; mask++) {
    for (const mended of [1, 2, 4, 8]) assert.ok(scoreOf(mask & ~mended) >= scoreOf(mask));
  }
  assert.deepEqual([0b0100, 0b0101, 0b0111].map(scoreOf), [80, 80, 60]);
});
