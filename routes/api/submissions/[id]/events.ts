import type { Context } from "fresh";
import { HIDDEN_CHECK_PROMISE } from "@/server/submissions/public_submission.ts";
import type { SubmissionProgress } from "@/lib/submission_progress.ts";
import {
  findCheckNamesRule,
  loadFullSubmission,
  loadSubmissionForDisplay,
} from "@/server/submissions/load_submission.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { createEventStream, type EventSender } from "@/server/http/event_stream.ts";

export const handler = define.handlers({
  /**
   * Sends a submission's progress as server-sent events. `standing` comes at once and after every
   * change, with the position in the queue or the number of completed checks. `failure` may come
   * once, with the first check that has failed. `verdict` comes last, with
   * the submission as in `/api/submissions/ID`. Each connection starts with the current state,
   * so clients can simply reconnect.
   */
  async GET(ctx) {
    const rule = await findCheckNamesRule(ctx, await loadFullSubmission(ctx));
    const { grading } = ctx.state.services;
    let hasSentFailure = false;
    return createEventStream(
      ctx.state.learner!.id,
      (sender) =>
        grading.follow(ctx.params.id, (standing) => {
          if (standing.hasFailingRun && !hasSentFailure) sendFirstFailure(ctx, sender);
          hasSentFailure ||= standing.hasFailingRun === true;
          if (standing.state === "done") sendFinalState(ctx, sender);
          else sender.send("standing", rule === "none" ? hideCheckName(standing) : standing);
        }, sender.end),
    );
  },
});

function hideCheckName(progress: SubmissionProgress): SubmissionProgress {
  if (progress.failed === undefined) return progress;
  return { ...progress, failed: { name: "hidden", promise: HIDDEN_CHECK_PROMISE } };
}

async function sendFirstFailure(ctx: Context<State>, { send }: EventSender): Promise<void> {
  try {
    const { firstFailure } = await loadSubmissionForDisplay(ctx);
    if (firstFailure !== undefined) send("failure", firstFailure);
  } catch (error) {
    ctx.state.services.log({ level: "error", event: "events-failed", error: String(error) });
  }
}

async function sendFinalState(ctx: Context<State>, { send, end }: EventSender): Promise<void> {
  try {
    send("verdict", await loadSubmissionForDisplay(ctx));
  } catch (error) {
    ctx.state.services.log({ level: "error", event: "events-failed", error: String(error) });
  }
  end();
}
