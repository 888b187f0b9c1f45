import { HIDDEN_CHECK_PROMISE, resolveCheckName } from "@/server/submissions/public_submission.ts";
import type { ReplayAnswer } from "@/server/submissions/grader/replays.ts";
import { findCheckNamesRule, loadFullSubmission } from "@/server/submissions/load_submission.ts";
import { askerOf } from "@/server/submissions/grader/replay_queue.ts";
import { define } from "@/server/site/define.ts";
import { readJsonBody } from "@/server/http/read_body.ts";

/** Maximum size of a request, which contains a program and the schedule of a long run. */
const REQUEST_BYTES_MAX = 1024 * 1024;

export const handler = define.handlers({
  /**
   * Replays a failed hidden check. Body: `{ check }`, and optionally one of these: `branching`
   * changes an action of the run, `turn` lists the possible actions at a step, and `source` runs
   * another program of the learner.
   */
  async POST(ctx) {
    const submission = await loadFullSubmission(ctx);
    const request = await readJsonBody(ctx.req, REQUEST_BYTES_MAX);
    const shownCheckName = request.check;
    const check = typeof shownCheckName === "string"
      ? resolveCheckName(submission, shownCheckName)
      : shownCheckName;
    const answer = await ctx.state.services.grading.replay(askerOf(ctx), submission, {
      ...request,
      check,
    });
    const rule = await findCheckNamesRule(ctx, submission);
    const visibleAnswer = rule === "all" ? answer : hideCheckNames(answer, String(shownCheckName));
    return ctx.json(visibleAnswer, { headers: { "Cache-Control": "no-store" } });
  },
});

/**
 * Removes the results of other checks from the answer. The requested check gets the name that the
 * learner sees.
 */
function hideCheckNames(answer: ReplayAnswer, shownCheckName: string): ReplayAnswer {
  if (answer.kind !== "played" || answer.played === null) return answer;
  const { counterexample, judgements } = answer.played;
  return {
    ...answer,
    played: {
      ...answer.played,
      counterexample: { ...counterexample, check: shownCheckName },
      judgements: judgements.slice(0, 1).map((each) => ({
        ...each,
        name: shownCheckName,
        promise: shownCheckName === each.name ? each.promise : HIDDEN_CHECK_PROMISE,
      })),
    },
  };
}
