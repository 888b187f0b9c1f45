import { useEffect, useState } from "preact/hooks";
import { matrixUrl, type MatrixView, toFilterParams, URGENCY_SORT } from "@/lib/matrix_view.ts";
import { followCohort } from "./live/follow_cohort.ts";
import { MatrixTable } from "./matrix/MatrixTable.tsx";
import { ActionBar, useTicks } from "./matrix/Ticks.tsx";

/** Moves a short count into the filter's right margin, so that a laptop shows one more person. */
const BESIDE_FILTER_CLASS =
  "xl:-mt-14 xl:ml-auto xl:h-12 xl:w-56 xl:flex-col xl:items-end xl:justify-end xl:text-right";

/** A cohort's list of people, with their results and live updates. */
export default function Matrix(
  props: { view: MatrixView; isInstructor: boolean },
) {
  const { isInstructor } = props;
  const [view, setView] = useState(props.view);
  const [isLive, setLive] = useState(false);
  const ticks = useTicks(view.rows);
  useEffect(() => followCohort(view, { onView: setView, onConnection: setLive }), []);
  if (view.members + view.notJoined === 0) {
    return (
      <p class="mt-6 text-muted">
        Nobody has joined yet. {isLive && "This page updates automatically when somebody does."}
      </p>
    );
  }
  const isFiltered = toFilterParams(view.asked).size > 0;
  return (
    <form method="post" action={`${matrixUrl(view.cohortId)}/actions`} class="mt-4 xl:mt-2">
      <p
        class={`flex items-baseline justify-between gap-x-6 text-[0.9375rem] ${
          isFiltered ? "" : BESIDE_FILTER_CLASS
        }`}
      >
        <Count {...view} />
        {isLive && <span class="hidden text-sm text-muted sm:inline">Updates automatically</span>}
      </p>
      {view.total === 0
        ? <p class="mt-6 text-muted">Nobody matches.</p>
        : <MatrixTable view={view} ticks={ticks} mayEdit={isInstructor} />}
      {view.pages > 1 && <Pages {...view} />}
      {view.total > 0 && <ActionBar view={view} ticks={ticks} isInstructor={isInstructor} />}
    </form>
  );
}

function Count({ cohortId, total, members, notJoined, asked }: MatrixView) {
  const everybody = members + notJoined;
  return (
    <span role="status">
      <span class="font-semibold">{total.toLocaleString("en")}</span>
      {total < everybody && ` of ${everybody.toLocaleString("en")}`}
      {everybody === 1 ? " person" : " people"}
      {asked.sort === URGENCY_SORT && ", most urgent first"}
      {total < everybody
        ? (
          <a
            href={matrixUrl(cohortId)}
            class="ml-4 whitespace-nowrap font-medium text-accent hover:underline"
          >
            Clear filter
          </a>
        )
        : notJoined > 0 && `, ${notJoined.toLocaleString("en")} not joined`}
    </span>
  );
}

function Pages({ cohortId, asked: filter, page, pages }: MatrixView) {
  return (
    <nav
      aria-label="Pages"
      class="mt-4 flex flex-wrap gap-6 text-[0.9375rem] font-medium text-accent"
    >
      {page > 1 && (
        <a href={matrixUrl(cohortId, filter, page - 1)} class="touch hover:underline">
          Previous page
        </a>
      )}
      <span class="text-muted">{`Page ${page} of ${pages}`}</span>
      {page < pages && (
        <a href={matrixUrl(cohortId, filter, page + 1)} class="touch hover:underline">
          Next page
        </a>
      )}
    </nav>
  );
}
