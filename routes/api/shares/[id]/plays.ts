import { HttpError } from "fresh";
import { findSharedLink } from "@/server/accounts/shared_link.ts";
import { readJsonBody } from "@/server/http/read_body.ts";
import { define } from "@/server/site/define.ts";
import { askerOf } from "@/server/submissions/grader/replay_queue.ts";
import { REPLAY_REQUEST_BYTES_MAX } from "@/server/submissions/grader/replays.ts";
import { hideOtherChecks, resolveCheckName } from "@/server/submissions/public_submission.ts";
import { findSharedSubmission, readStoredRun } from "@/server/submissions/shares/stored_run.ts";

export const handler = define.handlers({
  /**
   * Replays the run of a link that has its program. The body is that of a submission's replay, but
   * the link determines the check and the program.
   */
  async POST(ctx) {
    const { grading } = ctx.state.services;
    const { share } = await findSharedLink(ctx);
    const run = await readStoredRun(ctx, share);
    if (!run?.counterexample.program) throw new HttpError(404, "This link has no program.");
    const { check, plan, seed, schedule, program: source } = run.counterexample;
    const { slug, language } = share;
    const submission = run.submission === undefined
      ? { slug, language, source, verdict: null, publicRun: { check, plan, seed, schedule } }
      : await findSharedSubmission(grading, run.submission, share.learner_id);
    // Visitors without a cookie share one place in the queue, and more links give them no more.
    const crowd = { id: `visitors of ${share.learner_id}`, isCrowd: true };
    const asker = ctx.state.learner ? askerOf(ctx) : crowd;
    const answer = await grading.replay(
      asker,
      { ...submission, isShared: true },
      {
        schedule,
        ...await readJsonBody(ctx.req, REPLAY_REQUEST_BYTES_MAX),
        check: resolveCheckName(submission, check),
        source,
        language,
      },
    );
    const visibleAnswer = run.submission === undefined ? answer : hideOtherChecks(answer, check);
    return ctx.json(visibleAnswer, { headers: { "Cache-Control": "no-store" } });
  },
});
