import assert from "node:assert/strict";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "@/tools/check/grade_programs.ts";
import { startWorkerPool } from "@/tools/check/worker_pool.ts";
import { nameProgram } from "@/tools/gate/catch_wrong_programs.ts";
import plans from "@/tools/gate/plans.json" with { type: "json" };
import type { Findings } from "./check_debugger.ts";
import { isFalseFormula } from "./evaluate_formula.ts";

export const WRONG_PROGRAMS: readonly TestProgram[] = [
  ...await readExerciseFolders(undefined, "typescript"),
  ...await readExerciseFolders(undefined, "python"),
].flatMap(listTestPrograms).filter(({ kind }) => kind === "wrong")
  .map((each) => ({ ...each, lastPlan: Object(plans)[each.slug]?.[nameProgram(each)] }));

/** The test runner takes a long silence for a hang, so results are reported in small steps. */
const PROGRAMS_PER_STEP = 16;

export async function checkWrongPrograms(
  test: Deno.TestContext,
  programs: readonly TestProgram[],
): Promise<void> {
  const pool = startWorkerPool<TestProgram, Findings | null>(
    new URL("check_worker.ts", import.meta.url),
  );
  const batches = Map.groupBy(programs, (_, index) => Math.floor(index / PROGRAMS_PER_STEP));
  let hasAnswers = false;
  for (const batch of batches.values()) {
    await test.step(`from ${batch[0].path}`, async () => {
      const results = await pool.run(batch);
      hasAnswers ||= results.some((each) => each?.formulas.size && each.links.size);
      assert.deepEqual(
        batch.flatMap((each, index) => results[index] ? listComplaints(each, results[index]) : []),
        [],
      );
    });
  }
  pool.close();
  assert.ok(hasAnswers);
}

function listComplaints(
  { path, language }: TestProgram,
  { complaints, formulas }: Findings,
): string[] {
  const falseFormulas = [...formulas].filter((formula) => isFalseFormula(formula, language));
  return [...complaints, ...falseFormulas].map((complaint) => `${path}: ${complaint}`);
}
