import { page } from "fresh";
import { ButtonLink } from "@/components/Button.tsx";
import { JoinInvitation } from "@/components/JoinInvitation.tsx";
import { Page } from "@/components/Page.tsx";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { loadCohort } from "@/server/classes/load_cohort.ts";
import { createJoinUrl } from "@/server/learners/join_url.ts";
import { define } from "@/server/site/define.ts";
import { Overview } from "@/server/site/overview/Overview.tsx";
import { readOverview } from "@/server/site/overview/read_overview.ts";

/** Bookmarks of the list of people may have this address, with one of these parameters. */
const MATRIX_PARAMETERS = ["q", "exercise", "progress", "sort", "order", "page"];

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    if (MATRIX_PARAMETERS.some((name) => ctx.url.searchParams.has(name))) {
      return ctx.redirect(`/teach/cohorts/${cohort.id}/people${ctx.url.search}`);
    }
    const joinUrl = createJoinUrl(relyingPartyOf(ctx).origin, cohort.join_code);
    return page({ cohort, joinUrl, overview: await readOverview(ctx, cohort) });
  },
});

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, joinUrl } = data;
  const path = `/teach/cohorts/${cohort.id}`;
  return (
    <Page title={cohort.name}>
      <CohortHeader cohort={cohort} currentTab="" role={state.learner!.role} />
      {Number(cohort.members) > 0
        ? (
          <Overview
            cohort={cohort}
            overview={data.overview}
            isInstructor={state.isInstructor}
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
