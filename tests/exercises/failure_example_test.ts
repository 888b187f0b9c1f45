import assert from "node:assert/strict";
import { failureExample } from "@/components/FailureExample.tsx";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";

Deno.test("the failure on the front page is the one that the grader reports", async () => {
  const { slug, check, promise, observation, steps } = failureExample;
  const { checks } = await runHiddenSuite(slug, await readMutant(slug, "forgets_vote_in_crash"), [
    check,
  ]);

  const failed = checks.find(({ name }) => name === check);
  assert.equal(failed?.message, `${observation} ${promise}`);
  assert.deepEqual(
    failed?.counterexample?.trace.events.map(({ node, kind }) => ({ node, kind })),
    steps.map(({ node, kind }) => ({ node, kind })),
  );
});
