import { listCohortExerciseEntries, loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { readMatrixView } from "@/server/classes/grades/read_matrix_view.ts";

export const handler = define.handlers({
  /** Returns the matrix as JSON, for live updates of the list of people. */
  async GET(ctx) {
    const { id } = await loadCohort(ctx);
    const view = await readMatrixView(ctx.state.services.db, id, {
      exercises: await listCohortExerciseEntries(ctx, id),
      params: ctx.url.searchParams,
    });
    return ctx.json(view, { headers: { "Cache-Control": "no-store" } });
  },
});
