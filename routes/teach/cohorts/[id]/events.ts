import { loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { createEventStream } from "@/server/http/event_stream.ts";

export const handler = define.handlers({
  /**
   * Sends the cohort's `revision` as a server-sent event, at once and whenever results have
   * changed.
   */
  async GET(ctx) {
    const { id } = await loadCohort(ctx);
    const { grading } = ctx.state.services;
    return createEventStream(
      ctx.state.learner!.id,
      ({ send, end }) =>
        grading.followCohort(id, (revision) => send("revision", { revision }), end),
    );
  },
});
