import assert from "node:assert/strict";
import * as fc from "fast-check";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import { listBasicRuns } from "@/engine/scoring/does_basic_work.ts";
import { scoreResults } from "@/engine/scoring/score_results.ts";
import type { ScriptedPlan, Suite } from "@/engine/suite.ts";
import type { Action, CheckResult } from "@/engine/types.ts";
import { checkPoints } from "@/tools/score/check_points.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

const suites: Suite[] = [];
for await (const { name, isDirectory } of Deno.readDir("graders")) {
  if (isDirectory) suites.push(await loadHiddenSuite(name));
}

const FIRE: Action = { kind: "fire", node: "n1", timer: "retry", atMs: 0 };
const failAfter = (...schedule: Action[]) => ({ verdict: "failed", counterexample: { schedule } });

/** Everything that can become of a check, apart from passing. */
const SETBACKS = [
  failAfter(FIRE),
  failAfter({ ...FIRE, torn: 1 }),
  failAfter(FIRE, { kind: "crash", node: "n1", atMs: 0 }),
  failAfter({ kind: "skew", node: "n1", byMs: 5, atMs: 0 }, FIRE),
  { verdict: "failed", counterexample: null },
  { verdict: "ran out", counterexample: null },
  { verdict: "not run", counterexample: null },
];
const PASSED = { verdict: "passed", counterexample: null } as const;

/** Draws the results of a suite. A check is left unjudged only if another one ends the suite. */
function drawChecks(suite: Suite): fc.Arbitrary<CheckResult[]> {
  const names = [NO_EXCEPTION, ...suite.checks].map(({ name }) => name);
  const setback = fc.tuple(fc.constantFrom(...names), fc.constantFrom(...SETBACKS));
  return fc.oneof(fc.array(setback, { maxLength: 2 }), fc.array(setback, { maxLength: 60 }))
    .map((entries) => new Map(entries))
    .map((setbacks) =>
      names.map((name) => ({ name, ...setbacks.get(name) ?? PASSED }) as CheckResult)
    )
    .filter((checks) =>
      checks.every(({ verdict }) => verdict === "passed") ||
      checks.some(({ verdict }) => verdict === "failed" || verdict === "ran out")
    );
}

for (const suite of suites) {
  Deno.test(`all results of ${suite.slug} get points within the promised bounds`, async () => {
    await fc.assert(fc.property(drawChecks(suite), fc.boolean(), (checks, doesBasicWork) => {
      const scored = scoreResults(suite, { checks, doesBasicWork });

      const program = { path: suite.slug, kind: "wrong" } as const;
      assert.deepEqual(checkPoints(program, { ...scored, checks }, suite.scoring!), []);
      assert.ok(Number.isInteger(scored.score) && scored.scoreReason !== undefined);
      if (!doesBasicWork) return;
      // Unjudged checks never take away the points for the basic work, and no repair costs points.
      const { safetyRules } = suite.scoring!;
      const mayBeUnsafe = checks.some(({ name, verdict }) =>
        verdict !== "passed" && (safetyRules === "all" || safetyRules.includes(name))
      );
      assert.ok(scored.score >= (mayBeUnsafe ? 20 : 40));
      checks.forEach((check, index) => {
        const repaired = checks.with(index, { ...check, ...PASSED });
        assert.ok(scoreResults(suite, { checks: repaired, doesBasicWork }).score >= scored.score);
      });
    }));
  });
}

Deno.test("every main safety rule names a check", () => {
  // The Raft exercises share one list.
  for (const [rules, sharing] of Map.groupBy(suites, ({ scoring }) => scoring!.safetyRules)) {
    if (rules === "all") continue;
    const names = sharing.flatMap(({ checks }) => checks.map(({ name }) => name));

    assert.deepEqual(rules.filter((rule) => !names.includes(rule)), []);
  }
});

Deno.test("basic work has faults only where it is a main safety rule", () => {
  for (const suite of suites) {
    const { safetyRules, otherBasicWork } = suite.scoring!;
    const runs = [...listBasicRuns(suite), ...listBasicRuns(suite, otherBasicWork)];
    for (const { check, plan } of runs) {
      if (safetyRules === "all" || safetyRules.includes(check.name)) continue;

      assert.doesNotMatch(
        (plan as ScriptedPlan).script!,
        /^\s*(?:drop|duplicate|crash|power|pause|cut|partition|skew)\b/m,
        `${suite.slug}: ${plan.name}`,
      );
    }
  }
});
