import { type MatrixFilter, toFilterParams } from "@/lib/matrix_view.ts";
import { createListUrl } from "@/server/http/list_url.ts";

/** Actions that staff can apply to the ticked people. */
export const PEOPLE_ACTIONS = ["write", "extend", "excuse", "section"] as const;
export type PeopleAction = (typeof PEOPLE_ACTIONS)[number];

/**
 * Returns the URL of an action's form.
 *
 * @param params ticks (`learner-ID=on`), or `all=on` with the fields of the list's filter.
 */
export function actionUrl(
  cohortId: string,
  action: PeopleAction,
  params: Readonly<Record<string, string>>,
): string {
  return `/teach/cohorts/${cohortId}/people/actions?${new URLSearchParams({ action, ...params })}`;
}

/** Returns the URL of the form for writing to everybody who matches a filter. */
export function writeToAllUrl(cohortId: string, filter: Partial<MatrixFilter>): string {
  return actionUrl(cohortId, "write", { all: "on", ...Object.fromEntries(toFilterParams(filter)) });
}

/** Returns the URL of a member's page. */
export function learnerUrl(cohortId: string, learnerId: string, exercise = ""): string {
  return createListUrl(`/teach/cohorts/${cohortId}/learners/${encodeURIComponent(learnerId)}`, {
    exercise,
  });
}
