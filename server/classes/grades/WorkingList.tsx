import type { JSX } from "preact";
import { formatCount } from "@/lib/format_count.ts";
import { matrixUrl } from "@/lib/matrix_view.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { learnerUrl, writeToAllUrl } from "../actions/action_url.ts";
import type { StoredCohort } from "../cohorts.ts";
import { formatLocalTime } from "../due_times/zoned_time.ts";
import type { UnsubmittedDraft } from "./unsubmitted_drafts.ts";

export const WORKING_TITLE = "Working, nothing submitted";

interface WorkingListProps {
  readonly cohort: StoredCohort;
  readonly section?: string;
  readonly exercise: { readonly slug: string; readonly title: string };
  readonly drafts: readonly UnsubmittedDraft[];
  readonly namesMax: number;
}

const LINK_CLASS = "font-medium text-accent hover:underline";

/** The members who have only a draft for an exercise, each with the time of its last change. */
export function WorkingList(props: WorkingListProps): JSX.Element {
  const { cohort, section = "", exercise: { slug, title }, drafts, namesMax } = props;
  const filter = { section, exercise: slug, progress: "only draft" } as const;
  return (
    <div class="border-b border-line py-1.5">
      <p class="flex items-baseline justify-between gap-x-4">
        <a href={matrixUrl(cohort.id, filter)} class={`min-w-0 break-words ${LINK_CLASS}`}>
          {`${formatCount(drafts.length, "learner")} in “${title}”`}
        </a>
        <a href={writeToAllUrl(cohort.id, filter)} class={`touch shrink-0 ${LINK_CLASS}`}>
          Write to them
        </a>
      </p>
      <ul class="text-sm text-muted">
        {drafts.slice(0, namesMax).map(({ learnerId, name, changedAt }) => (
          <li key={learnerId} class="flex flex-wrap justify-between gap-x-4">
            <a
              href={createListUrl(learnerUrl(cohort.id, learnerId), { exercise: slug, section })}
              class="min-w-0 break-words text-ink hover:text-accent"
            >
              <bdi>{name}</bdi>
            </a>{" "}
            {`draft changed ${formatLocalTime(changedAt, cohort.time_zone)}`}
          </li>
        ))}
      </ul>
    </div>
  );
}
