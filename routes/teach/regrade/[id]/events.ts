import { findVisibleRegrade } from "@/server/submissions/regrades/find_visible_regrade.ts";
import { define } from "@/server/site/define.ts";
import { createEventStream } from "@/server/http/event_stream.ts";

export const handler = define.handlers({
  /** Sends the regrade's `progress` as a server-sent event, at once and after every change. */
  async GET(ctx) {
    const { grading } = ctx.state.services;
    const regrade = await findVisibleRegrade(ctx);
    return createEventStream(
      ctx.state.learner!.id,
      ({ send, end }) =>
        grading.followRegrade(regrade.id, (progress) => send("progress", progress), end),
    );
  },
});
