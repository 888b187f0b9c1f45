import { listFailures, readStages, runInStages } from "../stages/run_in_stages.ts";
import assert from "node:assert/strict";
import { runHiddenSuite } from "../run_hidden_suite.ts";
import type { CrossedProgram } from "./crossed_programs.ts";

/** Defines a test: a right program passes Run and Submit, and a wrong one fails with a run to look at. */
export function defineCrossingTest({ path, slug, source, isRight, stage }: CrossedProgram): void {
  Deno.test(`${isRight ? "passes" : "fails"} ${path}`, async () => {
    const { verdict, checks } = await runHiddenSuite(slug, source);

    assert.equal(verdict, isRight ? "passed" : "failed", listFailures(checks).join("\n"));
    assert.ok(isRight || checks.some(({ counterexample }) => counterexample !== null));
    if (!isRight && stage === undefined) return;

    const current = readStages(slug).length;
    const run = await runInStages(slug, { source, current });

    assert.equal(
      run.passedCount,
      isRight ? current : stage - 1,
      listFailures(run.checks).join("\n"),
    );
  });
}
