/** The pages about submissions, similar programs and regrades serve one cohort, or everybody. */
import { type Context, HttpError } from "fresh";
import type { ComponentChildren } from "preact";
import { listVisibleCohorts } from "@/server/classes/cohort_staff.ts";
import { findCohort, type StoredCohort } from "@/server/classes/cohorts.ts";
import { CohortHeader } from "../classes/CohortHeader.tsx";
import { type PageTab, PageTabs, StaffNav } from "../classes/StaffNav.tsx";
import { applyCohortRole } from "./access.ts";
import type { State } from "./state.ts";

const WORK_TABS: readonly PageTab[] = [
  { href: "/teach/submissions", label: "Newest", minimumRole: "assistant" },
  { href: "/teach/similar", label: "Similar programs", minimumRole: "instructor" },
  { href: "/teach/regrade", label: "Regrade", minimumRole: "instructor" },
];

/**
 * Loads a page's cohort, if it has one, and gives the user the role that they have there.
 *
 * @throws HttpError 404 if they may not see it.
 */
export async function enterCohort(
  ctx: Context<State>,
  id: string | null = ctx.url.searchParams.get("cohort"),
): Promise<StoredCohort | undefined> {
  if (!id) return undefined;
  await applyCohortRole(ctx, id);
  const cohort = await findCohort(ctx.state.services.db, id);
  if (cohort === undefined) throw new HttpError(404, "There is no such class.");
  ctx.state.enteredCohortId = id;
  return cohort;
}

/** Enters a cohort that has this learner and exercise: that of the URL, or otherwise the newest. */
export async function enterCohortOfSubmission(
  ctx: Context<State>,
  { learnerId, slug }: { readonly learnerId: string; readonly slug: string },
): Promise<StoredCohort | undefined> {
  const rows = await ctx.state.services.db.selectFrom("memberships")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "memberships.cohort_id")
    .where("learner_id", "=", learnerId).where("slug", "=", slug)
    .select("memberships.cohort_id").execute();
  const ids = (await listVisibleCohorts(ctx)).map(({ id }) => id)
    .filter((id) => rows.some(({ cohort_id }) => cohort_id === id));
  const requestedId = ids.find((id) => id === ctx.url.searchParams.get("cohort"));
  return await enterCohort(ctx, requestedId ?? ids.at(0) ?? null);
}

/** The cohort's header, or the site's tabs on a page about everybody. */
export function WorkHeader({ cohort, title, path, state }: {
  cohort: StoredCohort | undefined;
  title: ComponentChildren;
  /** Path of the list that the page belongs to. */
  path: string;
  state: State;
}) {
  const { role } = state.learner!;
  if (cohort !== undefined) {
    return <CohortHeader cohort={cohort} title={title} currentTab="/exercises" role={role} />;
  }
  return (
    <>
      <StaffNav currentPath="/teach/submissions" user={state.learner!} />
      <h1 class="mb-3 mt-8 break-words text-4xl font-semibold tracking-[-0.03em]">{title}</h1>
      {state.isInstructor && (
        <PageTabs label="Work" tabs={WORK_TABS} currentPath={path} role={role} />
      )}
    </>
  );
}
