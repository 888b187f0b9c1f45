import { useEffect, useState } from "preact/hooks";
import { JoinInvitation } from "@/components/JoinInvitation.tsx";
import { VerdictIcon } from "@/components/VerdictLabel.tsx";
import {
  describeHelpCount,
  LAST_NAME_SORT,
  type MatrixCell,
  type MatrixExercise,
  type MatrixFilter,
  type MatrixRow,
  matrixUrl,
  type MatrixView,
} from "@/lib/matrix_view.ts";
import { followCohort } from "./live/follow_cohort.ts";

/** The matrix of learners and exercises, with live updates. */
export default function Matrix(props: { view: MatrixView; joinUrl: string }) {
  const [view, setView] = useState(props.view);
  const [isLive, setLive] = useState(false);
  useEffect(() => {
    const address = matrixUrl(view.cohortId, view.asked, view.page);
    return followCohort(view, address, { onView: setView, onConnection: setLive });
  }, []);
  const { total, asked: filter, page, pages, cohortId } = view;
  if (view.members === 0) return <NoMembers isLive={isLive} joinUrl={props.joinUrl} />;
  const isFiltered = filter.q !== "" || filter.progress !== "";
  return (
    <div class="mt-8">
      <p class="flex flex-wrap items-baseline justify-between gap-x-6 text-[0.9375rem]">
        <span role="status">
          <span class="font-semibold">{total.toLocaleString("en")}</span>
          {isFiltered && ` of ${view.members.toLocaleString("en")}`}
          {(isFiltered ? view.members : total) === 1 ? " learner" : " learners"}
        </span>
        {isLive && <span class="text-sm text-muted">{LIVE_UPDATES_TEXT}</span>}
      </p>
      {/* Wide tables scroll, also by keyboard. */}
      <div
        class="sideways relative mt-3 rounded-xl border border-line bg-panel"
        tabindex={0}
        role="region"
        aria-label="Learners and exercises"
      >
        <table class="w-full border-collapse text-left text-sm">
          <ColumnHeads view={view} />
          <tbody>
            {view.rows.map((row) => <Row key={row.id} row={row} view={view} />)}
          </tbody>
        </table>
        {view.rows.length === 0 && <p class="px-4 py-6 text-muted">No learners match.</p>}
      </div>
      {pages > 1 && (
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
      )}
    </div>
  );
}

const LIVE_UPDATES_TEXT = "Updates automatically";

/** Shown instead of the table while the cohort has no members. Explains how they can join. */
function NoMembers({ isLive, joinUrl }: { isLive: boolean; joinUrl: string }) {
  return (
    <div class="mt-8 max-w-[60ch]">
      <JoinInvitation joinUrl={joinUrl} />
      {isLive && <p class="mt-4 text-sm text-muted">{`${LIVE_UPDATES_TEXT} when somebody does`}</p>}
    </div>
  );
}

const HEAD_CELL_CLASS = "whitespace-nowrap px-3 py-2.5 align-bottom font-semibold";

/** Hides a column on phones, so that the exercises come right after the points. */
const WIDE_SCREEN_ONLY_CLASS = "hidden sm:table-cell";

function ColumnHeads({ view: { asked: filter, exercises, cohortId } }: { view: MatrixView }) {
  const renderSortLink = (column: string, label: string) => (
    <SortLink filter={filter} cohortId={cohortId} column={column} label={label} />
  );
  return (
    <thead class="border-b-2 border-ink">
      <tr>
        <th
          scope="col"
          aria-sort={sortDirection(filter, "name") ?? sortDirection(filter, LAST_NAME_SORT)}
          class={`${HEAD_CELL_CLASS} sticky left-0 z-10 bg-panel`}
        >
          {renderSortLink("name", "Learner")}
          <span class="mt-1 block text-xs font-normal text-muted underline decoration-line underline-offset-4">
            {renderSortLink(LAST_NAME_SORT, "Sort by last name")}
          </span>
        </th>
        {[["points", "Points"], ["attempts", "Attempts"], ["activity", "Last"]].map((
          [name, label],
        ) => (
          <th
            key={name}
            scope="col"
            aria-sort={sortDirection(filter, name)}
            class={`${HEAD_CELL_CLASS} ${name === "points" ? "" : WIDE_SCREEN_ONLY_CLASS}`}
          >
            {renderSortLink(name, label)}
          </th>
        ))}
        {exercises.map((exercise) => (
          <th
            key={exercise.slug}
            scope="col"
            aria-sort={sortDirection(filter, exercise.slug)}
            class="min-w-[5.5rem] px-3 py-2.5 align-bottom font-semibold leading-tight"
          >
            {renderSortLink(exercise.slug, exercise.title)}
            <ExerciseLink exercise={exercise} cohortId={cohortId} />
          </th>
        ))}
      </tr>
    </thead>
  );
}

function ExerciseLink({ exercise, cohortId }: { exercise: MatrixExercise; cohortId: string }) {
  const { slug, title, passed, stuck } = exercise;
  return (
    <a
      href={`/teach/cohorts/${cohortId}/exercises/${slug}`}
      class="mt-1 block text-xs font-normal text-muted underline decoration-line underline-offset-4 hover:text-accent"
    >
      <span class="sr-only">{`${title}: `}</span>
      {passed.toLocaleString("en")} passed
      {stuck > 0 && <span class="block whitespace-nowrap">{describeHelpCount(stuck)}</span>}
    </a>
  );
}

/**
 * Column title that sorts the matrix. Selecting it again reverses the order. Numbers start with the
 * highest.
 */
function SortLink({ filter, cohortId, column, label }: {
  filter: MatrixFilter;
  cohortId: string;
  column: string;
  label: string;
}) {
  const isSorted = filter.sort === column;
  const initialOrder = column === "name" || column === LAST_NAME_SORT ? "asc" : "desc";
  const order = isSorted ? (filter.order === "asc" ? "desc" : "asc") : initialOrder;
  return (
    <a href={matrixUrl(cohortId, { ...filter, sort: column, order })} class="hover:text-accent">
      {label}
      {isSorted && <span aria-hidden="true">{filter.order === "asc" ? " ↑" : " ↓"}</span>}
    </a>
  );
}

function sortDirection(
  filter: MatrixFilter,
  column: string,
): "ascending" | "descending" | undefined {
  if (filter.sort !== column) return undefined;
  return filter.order === "asc" ? "ascending" : "descending";
}

const NUMBER_CELL_CLASS = "whitespace-nowrap px-3 py-1.5 tabular-nums";

function Row({ row, view: { exercises, cohortId } }: { row: MatrixRow; view: MatrixView }) {
  const learnerUrl = `/teach/cohorts/${cohortId}/learners/${encodeURIComponent(row.id)}`;
  return (
    <tr class="border-b border-line last:border-0">
      <th
        scope="row"
        class="sticky left-0 z-10 max-w-[9rem] bg-panel px-3 py-1.5 font-medium sm:max-w-[14rem]"
      >
        <a href={learnerUrl} class="block truncate hover:text-accent">{row.name}</a>
      </th>
      <td class={NUMBER_CELL_CLASS}>{row.totalScore}</td>
      <td class={`${NUMBER_CELL_CLASS} ${WIDE_SCREEN_ONLY_CLASS}`}>{row.attempts}</td>
      <td class={`${NUMBER_CELL_CLASS} ${WIDE_SCREEN_ONLY_CLASS} text-muted`}>{row.lastText}</td>
      {exercises.map(({ slug, title }) => {
        const cell = row.cells.find((each) => each.slug === slug);
        const shared = { title, href: `${learnerUrl}?exercise=${slug}`, help: row.needsHelp[slug] };
        return (
          <td key={slug} class="px-1 py-1">
            {cell ? <Cell cell={cell} {...shared} /> : <EmptyCell {...shared} />}
          </td>
        );
      })}
    </tr>
  );
}

interface CellProps {
  readonly title: string;
  readonly href: string;
  /** Why the learner needs help, if they do. */
  readonly help: string | undefined;
}

/** The cell of an exercise without submissions. It shows something only if that is overdue. */
function EmptyCell({ title, href, help }: CellProps) {
  if (help === undefined) return null;
  return (
    <a
      href={href}
      title={`needs help: ${help}`}
      class="block rounded-md bg-warn/10 px-2 py-1.5 text-xs hover:bg-sunken"
    >
      <span class="sr-only">{`${title}: needs help: ${help}`}</span>
      <span aria-hidden="true">overdue</span>
    </a>
  );
}

/**
 * A cell of the matrix. Its symbols are also described in words, for screen readers and as a
 * tooltip.
 */
function Cell({ cell, title, href, help }: CellProps & { cell: MatrixCell }) {
  const { state, score, attempts, isLate, isByHand, stuckAt } = cell;
  const description = [
    state === "queued" ? "waiting" : state,
    `${score} of 100`,
    `${attempts} ${attempts === 1 ? "attempt" : "attempts"}`,
    ...isLate ? ["late"] : [],
    ...isByHand ? ["set by hand"] : [],
    ...help === undefined ? [] : [`needs help: ${help}`],
    ...stuckAt === undefined ? [] : [`fails first at ${stuckAt}`],
  ].join(", ");
  return (
    <a
      href={href}
      title={description}
      class={`flex items-center gap-1.5 rounded-md px-2 py-1 hover:bg-sunken ${
        help === undefined ? "" : "bg-warn/10"
      }`}
    >
      <span class="sr-only">{`${title}: ${description}`}</span>
      <span aria-hidden="true" class="contents">
        <VerdictIcon verdict={state} class="h-4 w-4" />
        <span class="tabular-nums">{score}</span>
        <span class="text-xs text-muted">{`×${attempts}`}</span>
        {isLate && <span class="text-xs font-medium text-warn">late</span>}
        {isByHand && <span class="text-xs font-medium text-accent">hand</span>}
      </span>
    </a>
  );
}
