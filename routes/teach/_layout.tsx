import { CohortVisit } from "@/server/classes/CohortHeader.tsx";
import { countWaitingScores } from "@/server/lti/gradebook_report.ts";
import { isCohortRoute } from "@/server/site/access.ts";
import { define } from "@/server/site/define.ts";

/** Gives every page of a cohort the data for its tabs. */
export default define.layout(async ({ Component, state, route, params, url }) => {
  const cohortId = isCohortRoute(route ?? "") ? params.id : state.enteredCohortId;
  const waitingScoreCount = cohortId !== undefined && state.isInstructor
    ? await countWaitingScores(state.services.db, cohortId)
    : 0;
  const section = url.searchParams.get("section") ?? "";
  return (
    <CohortVisit.Provider value={{ section, waitingScoreCount }}>
      <Component />
    </CohortVisit.Provider>
  );
});
