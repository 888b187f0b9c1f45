import { loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { readMatrixView } from "@/server/classes/grades/read_matrix_view.ts";

export const handler = define.handlers({
  /**
   * Returns the matrix of learners and exercises as JSON, for live updates of the cohort's page.
   */
  async GET(ctx) {
    const view = await readMatrixView(ctx, await loadCohort(ctx));
    return ctx.json(view, { headers: { "Cache-Control": "no-store" } });
  },
});
