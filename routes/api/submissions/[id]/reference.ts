import { resolveCheckName } from "@/server/submissions/public_submission.ts";
import { loadFullSubmission } from "@/server/submissions/load_submission.ts";
import { askerOf } from "@/server/submissions/grader/replay_queue.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /**
   * Runs the reference solution with the schedule of the failed check `?check=`, and returns the
   * events.
   */
  async GET(ctx) {
    const submission = await loadFullSubmission(ctx);
    const check = resolveCheckName(submission, ctx.url.searchParams.get("check") ?? "");
    const run = await ctx.state.services.grading.replaySolution(askerOf(ctx), submission, check);
    return ctx.json(run, { headers: { "Cache-Control": "no-store" } });
  },
});
