import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button } from "@/components/Button.tsx";
import { isAtLeast, type Role } from "../roles.ts";
import type { StoredCohort } from "./cohorts.ts";
import { ClockTimesQuestion } from "./due_times/ClockTimesQuestion.tsx";
import { SampleNotice } from "./SampleNotice.tsx";
import { type PageTab, PageTabs } from "./StaffNav.tsx";

/** The section that the visitor has picked, and the number of scores that wait for them. */
export const CohortVisit = createContext({ section: "", waitingScoreCount: 0 });

export interface CohortHeaderProps {
  readonly cohort: StoredCohort;
  /** Title of the page, if it is not the cohort's main page. */
  readonly title?: ComponentChildren;
  /** Path of the current tab, below the cohort's URL. */
  readonly currentTab:
    | ""
    | "/exercises"
    | "/announcements"
    | "/people"
    | "/exports"
    | "/settings";
  /** The visitor's role in this cohort. */
  readonly role: Role;
  /** Shown beside the tabs. */
  readonly children?: ComponentChildren;
}

/** Tabs of a cohort's pages. Their paths are relative to the cohort's URL. */
export const COHORT_TABS: readonly PageTab[] = [
  { href: "", label: "Overview", minimumRole: "assistant" },
  { href: "/people", label: "People", minimumRole: "assistant" },
  { href: "/exercises", label: "Exercises", minimumRole: "assistant" },
  { href: "/announcements", label: "Announcements", minimumRole: "assistant" },
  { href: "/exports", label: "Grades", minimumRole: "instructor" },
  { href: "/settings", label: "Settings", minimumRole: "instructor" },
];

/** Header of all pages of a cohort. */
export function CohortHeader(
  { cohort, title, currentTab, role, children }: CohortHeaderProps,
) {
  const cohortUrl = `/teach/cohorts/${cohort.id}`;
  const { section, waitingScoreCount } = useContext(CohortVisit);
  const query = section && `?${new URLSearchParams({ section })}`;
  const tabs = COHORT_TABS.map((tab) => ({
    ...tab,
    href: cohortUrl + tab.href + query,
    waitingCount: tab.href === "/exports" ? waitingScoreCount : 0,
  }));
  const isSample = cohort.is_sample === 1;
  const trail = [{ href: "/teach", label: "Classes" }];
  if (title !== undefined) trail.push({ href: cohortUrl + query, label: cohort.name });
  return (
    <header class="-mt-5 sm:-mt-9 lg:-mt-10">
      <div class="flex-wrap items-baseline gap-x-4 lg:flex">
        <Breadcrumbs trail={trail} />
        <h1 class="min-w-0 break-words text-2xl font-semibold tracking-[-0.03em] max-lg:mt-1 sm:text-3xl">
          {title ?? cohort.name}
        </h1>
      </div>
      {isSample && <SampleNotice cohortId={cohort.id} role={role} />}
      {cohort.archived_at !== null && (
        <p class="mt-2 font-medium text-warn">This class is archived and cannot be joined.</p>
      )}
      <div class="mt-2 flex min-h-[2.5rem] flex-wrap items-center justify-between gap-4">
        <PageTabs
          label={cohort.name}
          currentPath={cohortUrl + currentTab + query}
          tabs={tabs}
          role={role}
        />
        {children}
        {cohort.archived_at === null && !isSample && currentTab !== "/people" && (
          // Next to a name, this would read as "view as this person".
          <form method="post" action="/student-view">
            <Button kind="secondary" name="cohort" value={cohort.id}>View as student</Button>
          </form>
        )}
      </div>
      {isAtLeast(role, "instructor") && <ClockTimesQuestion cohort={cohort} />}
    </header>
  );
}
