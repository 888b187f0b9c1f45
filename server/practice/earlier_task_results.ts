import { findNextTask, type TaskLink } from "@/islands/raft_lab/break_tasks.ts";
import { formatStepCount } from "@/islands/raft_lab/describe_steps.ts";
import { decodeActions } from "@/islands/raft_lab/timed_actions.ts";
import type { PracticeContext } from "./task_runs.ts";
import { findFewestSteps } from "./solutions.ts";

/** Earlier results of a "Break it" task, as its page shows them. */
export interface EarlierTaskResults {
  /** Fewest steps with which the task has been solved: "1 step". */
  readonly fewestStepsText: string;
  /** The next task, unless the learner has solved all others. */
  readonly next: TaskLink | undefined;
  /** True if the site's own solution sends writes to the cluster. */
  readonly hasWrites: boolean;
}

/**
 * Returns the best results for a task, and the next task that the learner has not solved.
 *
 * @param task `name`: the name under which results are stored. `run`: a run that solves the task.
 */
export async function readEarlierTaskResults(
  { learner, services: { taskRuns } }: PracticeContext["state"],
  task: { readonly name: string; readonly run: string },
): Promise<EarlierTaskResults> {
  const [records, ownResults] = await Promise.all([
    taskRuns.records(),
    learner === undefined ? [] : taskRuns.list(learner.id),
  ]);
  return {
    fewestStepsText: formatStepCount(findFewestSteps(task, records)),
    next: findNextTask(task.name, ownResults.map(({ task }) => task)),
    hasWrites: decodeActions(task.run)!.some(({ action }) => action.kind === "command"),
  };
}
