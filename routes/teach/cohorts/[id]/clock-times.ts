import { HttpError } from "fresh";
import { settleClockTimes } from "@/server/classes/due_times/follow_time_zone_rules.ts";
import { actorIdOf, createFieldReader, loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Takes the answer to `ClockTimesQuestion`, and shows the times. */
  async POST(ctx) {
    const { id } = await loadCohort(ctx);
    const typed = (await createFieldReader(ctx.req))("typed");
    if (typed !== "former" && typed !== "current") {
      throw new HttpError(400, "The form is incomplete: reload the page and try again.");
    }
    await settleClockTimes(ctx.state.services.db, id, { typed, actorId: actorIdOf(ctx) });
    return ctx.redirect(`/teach/cohorts/${id}/exercises?saved`, 303);
  },
});
