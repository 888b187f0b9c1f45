import { page } from "fresh";
import { MatrixPage, readMatrixPage } from "@/server/classes/grades/MatrixPage.tsx";
import { loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";

/** @deprecated The list of people is at `/people`. */
export const handler = define.handlers({
  async GET(ctx) {
    return page(await readMatrixPage(ctx, await loadCohort(ctx)));
  },
});

export default define.page<typeof handler>(({ data, state }) => (
  <MatrixPage data={data} state={state} />
));
