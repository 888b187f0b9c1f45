import type { TestProgram } from "./grade_programs.ts";
import { startWorkerPool } from "./worker_pool.ts";

/** Runs each suite's searches and scripts on its solution: see `plan_worker.ts`. */
export async function checkPlans(solutions: readonly TestProgram[]): Promise<string[]> {
  const pool = startWorkerPool<TestProgram, string[]>(
    new URL("./plan_worker.ts", import.meta.url),
  );
  return (await pool.run(solutions).finally(pool.close)).flat();
}
