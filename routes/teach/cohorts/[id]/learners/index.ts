import { loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Redirects bookmarks of the list of people. */
  async GET(ctx) {
    const { id } = await loadCohort(ctx);
    return ctx.redirect(`/teach/cohorts/${id}/people${ctx.url.search}`);
  },
});
