/** The gate has the solutions and the wrong programs, but no starters, and only some variants. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { checkVerdict, listTestPrograms } from "@/tools/check/grade_programs.ts";
import { findUnlistedSteps } from "@/tools/gate/explanations/check_failures.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

/** Number of random runs per plan for a variant. */
const VARIANT_RUNS = 8;

for (const folders of await readExerciseFolders()) {
  const { slug } = folders;
  const { starter, variant } = Object.groupBy(listTestPrograms(folders), ({ kind }) => kind);

  Deno.test(`the starter of ${slug} fails, with short runs`, async () => {
    const result = await runHiddenSuite(slug, starter[0].source);

    assert.deepEqual(checkVerdict(starter[0], { ...result, reason: "" }), []);
    assert.deepEqual(result.checks.flatMap(findUnlistedSteps), []);
  });

  Deno.test(`the variants of ${slug} pass a few runs of each plan`, async () => {
    const suite = await loadHiddenSuite(slug);
    const complaints = [];
    for (const program of variant) {
      // Each variant gets other runs.
      const sample = { first: program.source.length, runs: VARIANT_RUNS };
      const guest = createGuest(program.source, suite.exports);
      const result = runSuite(suite, guest, { seed: HIDDEN_SUITE_SEED, sample });
      const reason = result.checks.find(({ verdict }) => verdict === "ran out")?.message ?? "";
      complaints.push(...checkVerdict(program, { ...result, reason }));
    }

    assert.deepEqual(complaints, []);
  });
}
