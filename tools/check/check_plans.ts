import type { Attack } from "./attack_suite.ts";
import type { TestProgram } from "./grade_programs.ts";
import { startWorkerPool } from "./worker_pool.ts";

/** A solution. With `attacks`, wrong programs are derived from it, and graded. */
export type PlanJob = TestProgram & { readonly attacks: boolean };

export interface PlanReport {
  readonly complaints: string[];
  attacks?: readonly Attack[];
}

/** Runs each suite's searches and scripts on its solution: see `plan_worker.ts`. */
export async function checkPlans(jobs: readonly PlanJob[]): Promise<PlanReport[]> {
  const pool = startWorkerPool<PlanJob, PlanReport>(new URL("./plan_worker.ts", import.meta.url));
  return await pool.run(jobs).finally(pool.close);
}
