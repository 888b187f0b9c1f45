import assert from "node:assert/strict";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import { startWorkerPool } from "@/tools/check/worker_pool.ts";

/** Enough programs to keep all workers busy, and few enough for less than a minute of CPU time. */
const PROGRAMS_PER_TEST = 20;

/** Adds tests that run the hidden suites with some programs, and check their verdicts and explanations. */
export function testVerdicts(programs: readonly TestProgram[]): void {
  const programCheckers = startWorkerPool<TestProgram, string[]>(
    new URL("./explanations/explanation_worker.ts", import.meta.url),
  );
  Deno.test.afterAll(programCheckers.close);

  for (let first = 0; first < programs.length; first += PROGRAMS_PER_TEST) {
    const batch = programs.slice(first, first + PROGRAMS_PER_TEST);
    const slugs = [...new Set(batch.map(({ slug }) => slug))].join(", ");
    const range = `${first + 1} to ${first + batch.length} of ${programs.length}`;

    Deno.test(`programs ${range} get the right verdict: ${slugs}`, async () => {
      const complaints = await programCheckers.run(batch);

      assert.deepEqual(complaints.flat(), []);
    });
  }
}
