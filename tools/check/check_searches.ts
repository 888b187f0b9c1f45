import type { TestProgram } from "./grade_programs.ts";
import { startWorkerPool } from "./worker_pool.ts";

/** Runs the searches of each solution's suite: see `findSearchProblems`. */
export async function checkSearches(solutions: readonly TestProgram[]): Promise<string[]> {
  const pool = startWorkerPool<TestProgram, string[]>(
    new URL("./search_worker.ts", import.meta.url),
  );
  return (await pool.run(solutions).finally(pool.close)).flat();
}
