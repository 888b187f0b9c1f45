import { formatCount } from "@/lib/format_count.ts";
import { countProgress } from "../terminal/count_progress.ts";
import type { Attack } from "./attack_suite.ts";
import type { TestProgram } from "./grade_programs.ts";
import type { KnownResults } from "./known_results.ts";
import { startWorkerPool } from "./worker_pool.ts";

/** A solution. With `attacks`, wrong programs are derived from it, and graded. */
export type PlanJob = TestProgram & { readonly attacks: boolean };

export interface PlanReport {
  readonly complaints: string[];
  attacks?: readonly Attack[];
}

/** Runs each suite's searches and scripts on its solution: see `plan_worker.ts`. */
export async function checkPlans(
  jobs: readonly PlanJob[],
  known?: KnownResults,
): Promise<PlanReport[]> {
  const reports = new Map(jobs.map((job) => [job, known?.recall<PlanReport>(job)]));
  const waiting = jobs.filter((job) => reports.get(job) === undefined);
  if (waiting.length > 0) {
    const total = formatCount(waiting.length, "solution");
    const countOne = countProgress((count) => `Ran the suites on ${count} of ${total}`);
    const pool = startWorkerPool<PlanJob, PlanReport>(new URL("./plan_worker.ts", import.meta.url));
    await pool.run(waiting, (job, report) => {
      reports.set(job, report);
      if (report.complaints.length === 0) known?.remember(job, report);
      countOne();
    }).finally(pool.close);
  }
  return jobs.map((job) => reports.get(job)!);
}
