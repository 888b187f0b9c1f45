import { formatStepCount } from "@/lib/raft_lab/describe_steps.ts";
import { decodeActions } from "@/lib/raft_lab/timed_actions.ts";
import type { PracticeContext } from "./task_runs.ts";
import { findFewestSteps } from "./solutions.ts";

/** Earlier results of a "Break it" task, as its page shows them. */
export interface EarlierTaskResults {
  /** Fewest steps with which the task has been solved: "1 step". */
  readonly fewestStepsText: string;
  /** True if the site's own solution sends writes to the cluster. */
  readonly hasWrites: boolean;
  /** True if the visitor has a saved run. */
  readonly isSolved: boolean;
}

/**
 * Returns the best results for a task.
 *
 * @param task `name`: the name under which results are stored. `run`: a run that solves the task.
 */
export async function readEarlierTaskResults(
  { learner, services: { taskRuns } }: PracticeContext["state"],
  task: { readonly name: string; readonly run: string },
): Promise<EarlierTaskResults> {
  const ownRuns = learner === undefined ? [] : await taskRuns.list(learner.id);
  return {
    isSolved: ownRuns.some((run) => run.task === task.name),
    fewestStepsText: formatStepCount(findFewestSteps(task, await taskRuns.records())),
    hasWrites: decodeActions(task.run)!.some(({ action }) => action.kind === "command"),
  };
}
