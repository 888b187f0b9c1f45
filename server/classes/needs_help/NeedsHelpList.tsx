import type { JSX } from "preact";
import { matrixUrl } from "@/lib/matrix_view.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { learnerUrl, writeToAllUrl } from "../actions/action_url.ts";
import type { LearnersNeedingHelp } from "./list_learners_needing_help.ts";

interface NeedsHelpProps {
  readonly help: LearnersNeedingHelp;
  readonly cohortId: string;
  /** The exercise, if the list is about only one. Otherwise each row names its own. */
  readonly slug?: string;
  readonly section?: string;
}

/** The learners who need help, and the number of those who are behind. */
export function NeedsHelpList(props: NeedsHelpProps): JSX.Element {
  const { help: { total, behind }, cohortId, slug: exercise, section } = props;
  return (
    <>
      {total === 0
        ? <p class="text-muted">Nobody needs help right now.</p>
        : <Learners {...props} />}
      {behind > 0 && (
        <p class="mt-3 text-[0.9375rem] text-muted">
          <a
            href={matrixUrl(cohortId, { progress: "behind", exercise, section })}
            class="font-medium text-accent underline underline-offset-4"
          >
            {`${behind.toLocaleString("en")} behind`}
          </a>: past their due time, and may still submit.
        </p>
      )}
    </>
  );
}

function Learners(
  { help: { learners, total }, cohortId, slug, section }: NeedsHelpProps,
): JSX.Element {
  const filter = { progress: "stuck", exercise: slug, section } as const;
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
                href={createListUrl(learnerUrl(cohortId, learner.id), {
                  exercise: learner.slug,
                  section: section ?? "",
                })}
                class="font-medium hover:text-accent"
              >
                <bdi>{learner.name}</bdi>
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
        <a href={matrixUrl(cohortId, filter)} class="touch hover:underline">
          {total > learners.length ? `Show all ${total.toLocaleString("en")}` : "Show in People"}
        </a>
        <a
          href={writeToAllUrl(cohortId, filter)}
          class="touch hover:underline"
        >
          Write to them
        </a>
      </p>
    </>
  );
}
