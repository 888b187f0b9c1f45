import { HttpError } from "fresh";
import { isBreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { define } from "@/server/site/define.ts";
import { BREAK_SOLUTIONS } from "@/server/practice/solutions.ts";

export const handler = define.handlers({
  /** Returns the solution of a "Break it" task for learners who are stuck: `{ mistake, run }`. */
  GET(ctx) {
    const { task } = ctx.params;
    if (!isBreakTaskName(task)) throw new HttpError(404, "There is no such task.");
    return ctx.json(BREAK_SOLUTIONS[task]);
  },
});
