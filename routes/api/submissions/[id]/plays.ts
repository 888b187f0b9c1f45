import { hideOtherChecks, resolveCheckName } from "@/server/submissions/public_submission.ts";
import { REPLAY_REQUEST_BYTES_MAX } from "@/server/submissions/grader/replays.ts";
import { findCheckNamesRule, loadFullSubmission } from "@/server/submissions/load_submission.ts";
import { askerOf } from "@/server/submissions/grader/replay_queue.ts";
import { define } from "@/server/site/define.ts";
import { readJsonBody } from "@/server/http/read_body.ts";

export const handler = define.handlers({
  /**
   * Replays a failed hidden check. Body: `{ check }`, and optionally one of these: `branching`
   * changes an action of the run, `turn` lists the possible actions at a step, and `debug` asks the
   * debugger. `source` runs another program of the learner.
   */
  async POST(ctx) {
    const submission = await loadFullSubmission(ctx);
    const request = await readJsonBody(ctx.req, REPLAY_REQUEST_BYTES_MAX);
    const shownCheckName = request.check;
    const check = typeof shownCheckName === "string"
      ? resolveCheckName(submission, shownCheckName)
      : shownCheckName;
    const answer = await ctx.state.services.grading.replay(askerOf(ctx), submission, {
      ...request,
      check,
    });
    const rule = await findCheckNamesRule(ctx, submission);
    const visibleAnswer = rule === "all" ? answer : hideOtherChecks(answer, String(shownCheckName));
    return ctx.json(visibleAnswer, { headers: { "Cache-Control": "no-store" } });
  },
});
