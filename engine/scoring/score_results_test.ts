import { deepEqual } from "node:assert/strict";
import type { CheckResult } from "../types.ts";
import { scoreResults } from "./score_results.ts";

function score(...verdicts: CheckResult["verdict"][]): number {
  const checks = [
    { name: "no-exception", verdict: "passed" as const, counterexample: null },
    ...verdicts.map((verdict, index) => ({ name: `own-${index}`, verdict, counterexample: null })),
  ];
  return scoreResults({}, { checks }).score;
}

Deno.test("without `scoring`, the score is the share of the suite's own checks that pass", () => {
  deepEqual(
    [
      score("passed", "passed"),
      score("passed", "passed", "failed"),
      score("passed", "failed", "ran out", "not run"),
      score("failed"),
      score(),
    ],
    [100, 66, 25, 0, 0],
  );
});
