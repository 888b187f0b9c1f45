import assert from "node:assert/strict";
import { scoreResults } from "@/engine/scoring/score_results.ts";
import type { Check } from "@/engine/suite.ts";
import { summarizeSuite } from "./suite_summary.ts";

Deno.test("summarizeSuite() keeps the deprecated weights, starter's checks and penalties", () => {
  const checks = ["heavy", "light", "given", "safe"]
    .map((name) => ({ name, weight: name === "heavy" ? 3 : undefined }) as Check);
  const summary = summarizeSuite({ checks, passedByStarter: ["given"], penalties: { safe: 0.2 } });
  const passed = ["heavy", "given"].map((name) => ({ name, verdict: "passed" as const }));

  const { score } = scoreResults({ ...summary, checks: summary.scoredChecks }, { checks: passed });

  assert.equal(score, 75 * 0.8);
});
