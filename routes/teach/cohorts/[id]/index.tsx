import { page } from "fresh";
import { ButtonLink } from "@/components/Button.tsx";
import { JoinInvitation } from "@/components/JoinInvitation.tsx";
import { Page } from "@/components/Page.tsx";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { MatrixPage, readMatrixPage } from "@/server/classes/grades/MatrixPage.tsx";
import { loadCohort } from "@/server/classes/load_cohort.ts";
import { createJoinUrl } from "@/server/classes/roster/join_code.ts";
import { define } from "@/server/site/define.ts";
import { Overview } from "@/server/site/overview/Overview.tsx";
import { readOverview } from "@/server/site/overview/read_overview.ts";

/** @deprecated With one of these parameters, this address shows the matrix. Use `/people`. */
const MATRIX_PARAMETERS = ["q", "exercise", "progress", "sort", "order", "page"];

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    const joinUrl = createJoinUrl(relyingPartyOf(ctx).origin, cohort.join_code);
    const content = MATRIX_PARAMETERS.some((name) => ctx.url.searchParams.has(name))
      ? { list: await readMatrixPage(ctx, cohort) }
      : { overview: await readOverview(ctx, cohort) };
    return page({ cohort, joinUrl, ...content });
  },
});

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, joinUrl } = data;
  const viewer = { role: state.learner!.role, otherInstructorNames: state.otherInstructorNames };
  if (data.list !== undefined) return <MatrixPage data={data.list} state={state} />;
  const path = `/teach/cohorts/${cohort.id}`;
  return (
    <Page title={cohort.name}>
      <CohortHeader cohort={cohort} currentTab="" {...viewer} />
      {Number(cohort.members) > 0
        ? (
          <Overview
            cohort={cohort}
            overview={data.overview}
            isInstructor={state.isInstructor}
            mayWrite={state.mayAssist}
          />
        )
        : (
          <div class="mt-8 max-w-[60ch]">
            <JoinInvitation joinUrl={joinUrl} />
            {state.isInstructor && (
              <p class="mt-6 flex flex-wrap gap-3">
                <ButtonLink href={`${path}/people/import`}>Import a roster</ButtonLink>
                <ButtonLink href={`${path}/exercises`} kind="secondary">Set due times</ButtonLink>
              </p>
            )}
          </div>
        )}
    </Page>
  );
});
