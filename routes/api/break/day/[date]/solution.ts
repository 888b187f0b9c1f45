import { define } from "@/server/site/define.ts";
import { loadDailyTask } from "@/server/practice/daily_task.ts";

export const handler = define.handlers({
  /** Returns the solution of a day's task for learners who are stuck: `{ mistake, run }`. */
  async GET(ctx) {
    const { mistake, run } = await loadDailyTask(ctx.params.date);
    return ctx.json({ mistake, run });
  },
});
