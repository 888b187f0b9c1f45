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

export async function checkWrongPrograms(programs: readonly TestProgram[]): Promise<void> {
  const pool = startWorkerPool<TestProgram, Findings>(new URL("check_worker.ts", import.meta.url));
  const results = await pool.run(programs).finally(pool.close);
  const complaints = programs.flatMap(({ path, language }, index) => {
    const { complaints, formulas } = results[index];
    const falseFormulas = [...formulas].filter((formula) => isFalseFormula(formula, language));
    return [...complaints, ...falseFormulas].map((complaint) => `${path}: ${complaint}`);
  });
  assert.deepEqual(complaints, []);
  assert.ok(results.some(({ formulas, links }) => formulas.size > 0 && links.size > 0));
}
