import type { JSX } from "preact";
import { formatCount } from "@/lib/format_count.ts";
import { matrixUrl } from "@/lib/matrix_view.ts";
import type { LearnerNeedingHelp, LearnersNeedingHelp } from "./list_learners_needing_help.ts";

/** Learners who need help, with links to all of them and to an announcement for them. */
export function NeedsHelpList({ help: { learners, total }, cohortId, slug, mayWrite }: {
  help: LearnersNeedingHelp;
  cohortId: string;
  /** The exercise, if the list is about only one. Otherwise each row names its own. */
  slug?: string;
  mayWrite: boolean;
}): JSX.Element {
  if (total === 0) return <p class="text-muted">Nobody needs help right now.</p>;
  const cohortPath = `/teach/cohorts/${cohortId}`;
  const filter = { sort: "name", order: "asc", q: "", progress: "stuck" } as const;
  return (
    <>
      <ol>
        {learners.map((learner) => (
          <li
            key={learner.id}
            class="flex flex-wrap items-baseline justify-between gap-x-4 border-b border-line py-2"
          >
            <a
              href={`${cohortPath}/learners/${
                encodeURIComponent(learner.id)
              }?exercise=${learner.slug}`}
              class="min-w-0 break-words font-medium hover:text-accent"
            >
              {learner.name}
            </a>
            <span class="text-sm text-muted">
              {slug === undefined ? describeWithExercise(learner) : learner.reason}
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

function describeWithExercise({ title, reason, otherExercises }: LearnerNeedingHelp): string {
  const others = otherExercises === 0
    ? ""
    : ` (and ${formatCount(otherExercises, "more exercise")})`;
  return `${title}: ${reason}${others}`;
}
