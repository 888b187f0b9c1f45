import { define } from "@/server/site/define.ts";
import { loadDailyTask } from "@/server/practice/daily_task.ts";
import { judgeDailyRun } from "@/server/practice/judge_run.ts";
import { judgeSubmittedRun } from "@/server/practice/judge_submitted_run.ts";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";

export const handler = define.handlers({
  /**
   * Checks whether the posted run breaks a property of the Raft program in a day's task: see
   * `judgeSubmittedRun`.
   */
  async POST(ctx) {
    const task = await loadDailyTask(ctx.params.date);
    const countStepsToFailure = (actions: string) => judgeDailyRun(task, actions);
    return await judgeSubmittedRun(ctx, { ...task, countStepsToFailure }, () => ensureLearner(ctx));
  },
});
