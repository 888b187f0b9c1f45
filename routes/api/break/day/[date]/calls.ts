import { TASK_RUN_LIMITS } from "@/lib/raft_lab/task_outcome.ts";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";
import { define } from "@/server/site/define.ts";
import { readJsonBody } from "@/server/http/read_body.ts";
import { explainTooLarge } from "@/server/http/explain_too_large.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { loadDailyTask } from "@/server/practice/daily_task.ts";
import { recordDailyRun } from "@/server/practice/judge_run.ts";

const TOO_LONG_MESSAGE = `The task of the day allows at most ${TASK_RUN_LIMITS.steps} steps. ` +
  "Start again, or go back in time.";

export const handler = define.handlers({
  /**
   * Runs the program of a day's task with the body's `actions` until `untilMs`. Returns the calls
   * of its handlers with their effects. The lab shows the run from these, so the browser never gets
   * the program.
   */
  async POST(ctx) {
    const task = await loadDailyTask(ctx.params.date);
    const { actions, untilMs } = await readJsonBody(ctx.req).catch(
      explainTooLarge(TOO_LONG_MESSAGE),
    );
    const { learner, headers } = await ensureLearner(ctx);
    await ctx.state.services.taskRuns.countStepRequest(learner.id);
    const calls = recordDailyRun(task, { actions: String(actions), untilMs: Number(untilMs) });
    if (calls === undefined) throw new RequestError(422, "run-too-long", TOO_LONG_MESSAGE);
    headers.set("Cache-Control", "no-store");
    return ctx.json({ calls }, { headers });
  },
});
