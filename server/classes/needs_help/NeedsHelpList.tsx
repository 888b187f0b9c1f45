import type { JSX } from "preact";
import { matrixUrl } from "@/lib/matrix_view.ts";
import type { LearnersNeedingHelp } from "./list_learners_needing_help.ts";

/** Learners who need help, with links to all of them and to an announcement for them. */
export function NeedsHelpList({ help: { learners, total }, cohortId, slug, section, mayWrite }: {
  help: LearnersNeedingHelp;
  cohortId: string;
  /** The exercise, if the list is about only one. Otherwise each row names its own. */
  slug?: string;
  section?: string;
  mayWrite: boolean;
}): JSX.Element {
  if (total === 0) return <p class="text-muted">Nobody needs help right now.</p>;
  const cohortPath = `/teach/cohorts/${cohortId}`;
  const filter = {
    sort: "name",
    order: "asc",
    q: "",
    section: section ?? "",
    progress: "stuck",
  } as const;
  return (
    <>
      <ol>
        {learners.map((learner) => (
          <li
            key={learner.id}
            class={`border-b border-line py-1.5 ${
              slug === undefined
                ? "grid justify-items-start"
                : "flex flex-wrap items-baseline justify-between gap-x-4"
            }`}
          >
            <span class="min-w-0 break-words">
              <a
                href={`${cohortPath}/learners/${
                  encodeURIComponent(learner.id)
                }?exercise=${learner.slug}`}
                class="font-medium hover:text-accent"
              >
                {learner.name}
              </a>
              {learner.otherExercises > 0 && (
                <span class="text-sm text-muted">
                  {`, in ${learner.otherExercises + 1} exercises`}
                </span>
              )}
            </span>
            <span class="text-sm text-muted">
              {slug === undefined ? `${learner.title} · ${learner.reason}` : learner.reason}
            </span>
          </li>
        ))}
      </ol>
      <p class="mt-3 flex flex-wrap gap-x-6 text-[0.9375rem] font-medium text-accent">
        {total > learners.length && (
          <a
            href={matrixUrl(cohortId, { ...filter, exercise: slug ?? "" })}
            class="touch hover:underline"
          >
            {`Show all ${total.toLocaleString("en")}`}
          </a>
        )}
        {mayWrite && (
          <a
            href={`${cohortPath}/announcements?to=${slug ?? "needs-help"}`}
            class="touch hover:underline"
          >
            Write to them
          </a>
        )}
      </p>
    </>
  );
}
