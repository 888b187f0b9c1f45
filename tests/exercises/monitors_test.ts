import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { listExercises } from "@/server/exercises/exercises.ts";

/**
 * Returns the checks that a learner's monitor fails if it always reports the same. `undefined`
 * means that it never reports a violation.
 */
function failedChecks(suite: Suite, report: string | undefined): string[] {
  const Monitor = class {
    observe(): string | undefined {
      return report;
    }
  };
  const { checks } = runSuite(suite, trustedGuest(() => ({ Monitor })), {
    seed: HIDDEN_SUITE_SEED,
  });
  return checks.filter(({ verdict }) => verdict === "failed").map(({ name }) => name);
}

for (const { slug, unit } of await listExercises(Deno.cwd())) {
  if (unit !== "Judge it") continue;

  Deno.test(`${slug} gives no points to a monitor that never reports anything, or always`, async () => {
    // Without the checks that only Run has: one of them has no run that breaks its rule.
    const { suite } = await import(`@/graders/${slug}/grader.ts`);
    const names = suite.checks.map(({ name }) => name);

    assert.deepEqual(failedChecks(suite, undefined), names);
    assert.deepEqual(failedChecks(suite, "Wrong!"), names);
  });
}
