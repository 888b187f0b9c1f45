import type { TestProgram } from "./grade_programs.ts";
import { startWorkerPool, type WorkerPool } from "./worker_pool.ts";

/**
 * Starts workers that return a program's differences from its expected verdict. They run starters and
 * solutions against the whole hidden suite, each wrong program against the check that it must fail,
 * and each variant on a few schedules of every check.
 */
export function startProgramCheckers(): WorkerPool<TestProgram, string[]> {
  return startWorkerPool(new URL("./judge_worker.ts", import.meta.url));
}

/** Runs the searches of each solution's suite: see `findSearchProblems`. */
export async function checkSearches(solutions: readonly TestProgram[]): Promise<string[]> {
  const pool = startWorkerPool<TestProgram, string[]>(
    new URL("./search_worker.ts", import.meta.url),
  );
  return (await pool.run(solutions).finally(pool.close)).flat();
}
