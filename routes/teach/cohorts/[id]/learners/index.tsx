import { page } from "fresh";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { MatrixPage } from "@/server/classes/grades/MatrixPage.tsx";
import { readMatrixView } from "@/server/classes/grades/read_matrix_view.ts";
import { loadCohort } from "@/server/classes/load_cohort.ts";
import { createJoinUrl } from "@/server/classes/roster/join_code.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    const joinUrl = createJoinUrl(relyingPartyOf(ctx).origin, cohort.join_code);
    return page({ cohort, joinUrl, view: await readMatrixView(ctx, cohort) });
  },
});

export default define.page<typeof handler>(({ data, state }) => (
  <MatrixPage
    {...data}
    role={state.learner!.role}
    otherInstructorNames={state.otherInstructorNames}
  />
));
