import { HttpError } from "fresh";
import { isBreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { define } from "@/server/site/define.ts";
import { judgeTaskRun } from "@/server/practice/judge_run.ts";
import { BREAK_SOLUTIONS } from "@/server/practice/solutions.ts";
import { judgeSubmittedRun } from "@/server/practice/judge_submitted_run.ts";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";

export const handler = define.handlers({
  /**
   * Checks whether the posted run breaks a property of the task's Raft program: see
   * `judgeSubmittedRun`.
   */
  async POST(ctx) {
    const { task } = ctx.params;
    if (!isBreakTaskName(task)) throw new HttpError(404, "There is no such task.");
    const countStepsToFailure = (actions: string) => judgeTaskRun(task, actions);
    const judgedTask = { name: task, countStepsToFailure, ...BREAK_SOLUTIONS[task] };
    return await judgeSubmittedRun(ctx, judgedTask, () => ensureLearner(ctx));
  },
});
