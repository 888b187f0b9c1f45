import {
  describeHelpCount,
  LAST_NAME_SORT,
  type MatrixExercise,
  type MatrixFilter,
  type MatrixRow,
  matrixUrl,
  type MatrixView,
  toFilterParams,
  URGENCY_SORT,
} from "@/lib/matrix_view.ts";
import { ExerciseCell } from "./ExerciseCell.tsx";
import { TickBox, type Ticks } from "./Ticks.tsx";

interface TableProps {
  readonly view: MatrixView;
  readonly ticks: Ticks;
  readonly mayEdit: boolean;
}

/** A row for each person, and a column for each exercise or only for the chosen one. */
export function MatrixTable(props: TableProps) {
  const { asked, exercises, rows } = props.view;
  const shown = exercises.filter(({ slug }) => asked.exercise === "" || slug === asked.exercise);
  const view = { ...props.view, exercises: shown };
  return (
    // Wide tables scroll, also by keyboard.
    <div
      class={`sideways relative z-0 mt-2 rounded-xl border border-line bg-panel ${
        props.mayEdit ? SHADE_BEFORE_EDIT_CLASS : ""
      }`}
      tabindex={0}
      role="region"
      aria-label="Learners and exercises"
    >
      <table class="w-full border-collapse text-left text-sm">
        <ColumnHeads {...props} view={view} />
        <tbody>
          {rows.map((row) => <Row key={row.id} {...props} view={view} row={row} />)}
        </tbody>
      </table>
    </div>
  );
}

const HEAD_CELL_CLASS = "whitespace-nowrap px-3 py-1.5 align-bottom font-semibold";
/** Hides a column on phones, so that the exercises come right after the names. */
const WIDE_SCREEN_ONLY_CLASS = "hidden sm:table-cell";
const EDIT_CELL_CLASS =
  "right-0 w-px bg-panel px-3 shadow-[inset_1px_0_rgb(var(--line))] sm:sticky";
/** Moves the shade that hints at more columns out from under the column "Edit". */
const SHADE_BEFORE_EDIT_CLASS = "sm:![background-position:0_0,right_3rem_top_0]";

/** Returns the sort order, title and field of the columns about all exercises, unless one is chosen. */
function listTotals({ exercise }: MatrixFilter) {
  const columns = [
    ["points", "Points", "totalScore"],
    ["attempts", "Attempts", "attempts"],
    ["activity", "Last", "lastText"],
  ] as const;
  return exercise === "" ? columns : [];
}

function showsReasons({ sort, exercise }: MatrixFilter): boolean {
  return sort === URGENCY_SORT && exercise === "";
}

function ColumnHeads({ view, ticks, mayEdit }: TableProps) {
  const { asked: filter, exercises, cohortId } = view;
  const renderSortLink = (column: string, label: string) => (
    <SortLink filter={filter} cohortId={cohortId} column={column} label={label} />
  );
  return (
    <thead class="border-b-2 border-ink">
      <tr>
        <th
          scope="col"
          aria-sort={sortDirection(filter, "name") ?? sortDirection(filter, LAST_NAME_SORT)}
          class={`${HEAD_CELL_CLASS} sticky left-0 z-10 bg-panel sm:w-72`}
        >
          <div class="flex">
            <TickBox ticks={ticks} rows={view.rows} label="Everybody on this page" />
            <div>
              {renderSortLink("name", "Name")}
              <span class="mt-1 block text-xs font-normal text-muted underline decoration-line underline-offset-4">
                {renderSortLink(LAST_NAME_SORT, "Sort by last name")}
              </span>
            </div>
          </div>
        </th>
        {showsReasons(filter) && <th scope="col" class={HEAD_CELL_CLASS}>Most urgent</th>}
        {view.sections.length > 0 && (
          <th scope="col" class={`${HEAD_CELL_CLASS} ${WIDE_SCREEN_ONLY_CLASS}`}>Section</th>
        )}
        {listTotals(filter).map(([name, label]) => (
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
            class="min-w-[7.25rem] px-3 py-1.5 align-bottom font-semibold leading-tight lg:min-w-[9rem]"
          >
            {renderSortLink(exercise.slug, exercise.title)}
            <ExerciseLink exercise={exercise} view={view} />
          </th>
        ))}
        {mayEdit && (
          <th scope="col" class={EDIT_CELL_CLASS}>
            <span class="sr-only">Edit</span>
          </th>
        )}
      </tr>
    </thead>
  );
}

function ExerciseLink({ exercise, view }: { exercise: MatrixExercise; view: MatrixView }) {
  const query = view.asked.section && `?section=${encodeURIComponent(view.asked.section)}`;
  const { slug, title, passed, stuck } = exercise;
  return (
    <a
      href={`/teach/cohorts/${view.cohortId}/exercises/${slug}${query}`}
      class="mt-1 block text-xs font-normal text-muted underline decoration-line underline-offset-4 hover:text-accent lg:whitespace-nowrap"
    >
      <span class="sr-only">{`${title}: `}</span>
      {passed.toLocaleString("en")} passed
      {stuck > 0 && (
        <span class="whitespace-nowrap max-lg:block lg:ml-2">{describeHelpCount(stuck)}</span>
      )}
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

function learnerUrl(
  { cohortId, asked: { section } }: MatrixView,
  id: string,
  exercise = "",
): string {
  const query = toFilterParams({ section, exercise }).toString();
  return `/teach/cohorts/${cohortId}/learners/${encodeURIComponent(id)}${query && `?${query}`}`;
}

const CELL_CLASS = "whitespace-nowrap px-3 py-1.5 tabular-nums";

function Row({ row, view, ticks, mayEdit }: TableProps & { row: MatrixRow }) {
  const { id, name, details, section, hasJoined } = row;
  const key = row.entryId ?? id;
  return (
    <tr id={key} class="border-b border-line last:border-0">
      <th
        scope="row"
        class="sticky left-0 z-10 bg-panel px-3 py-1.5 font-normal lg:py-0.5 lg:leading-4"
      >
        <div class="flex">
          <TickBox ticks={ticks} rows={[row]} label={name} name={`learner-${id}`} />
          <div class="notranslate w-32 break-words sm:w-52 lg:w-64">
            {hasJoined
              ? (
                <a
                  href={learnerUrl(view, id)}
                  class="font-medium hover:text-accent hover:underline"
                >
                  {name}
                </a>
              )
              : name}
            <Details details={details} />
            <span class="block text-xs text-muted sm:hidden">{section}</span>
          </div>
        </div>
      </th>
      {showsReasons(view.asked) && <UrgentCell row={row} view={view} />}
      {view.sections.length > 0 && (
        <td
          title={section ?? ""}
          class={`${CELL_CLASS} ${WIDE_SCREEN_ONLY_CLASS} max-w-[12rem] truncate`}
        >
          {section}
        </td>
      )}
      {listTotals(view.asked).map(([sort, , field]) => (
        <td key={sort} class={`${CELL_CLASS} ${sort === "points" ? "" : WIDE_SCREEN_ONLY_CLASS}`}>
          {(hasJoined || row.cells.length > 0) && row[field]}
        </td>
      ))}
      {view.exercises.map((exercise) => (
        <ExerciseCell
          key={exercise.slug}
          row={row}
          exercise={exercise}
          learnerUrl={hasJoined ? learnerUrl(view, id, exercise.slug) : undefined}
          isAlone={view.asked.exercise !== ""}
        />
      ))}
      {mayEdit && (
        <td class={EDIT_CELL_CLASS}>
          <a
            href={`${matrixUrl(view.cohortId)}/${encodeURIComponent(key)}`}
            aria-label={`Edit ${name}`}
            class="touch font-medium text-accent hover:underline"
          >
            Edit
          </a>
        </td>
      )}
    </tr>
  );
}

/** The address and notes below a name. On wide screens they share a line, and the address gives way. */
function Details({ details }: Pick<MatrixRow, "details">) {
  return (
    <div class="gap-x-3 text-xs text-muted lg:flex">
      {details.map((text, index) => (
        <span
          key={text}
          title={text}
          class={`block truncate ${index > 0 ? "lg:max-w-[60%] lg:shrink-0" : ""}`}
        >
          {text}
        </span>
      ))}
    </div>
  );
}

function UrgentCell({ row, view }: { row: MatrixRow; view: MatrixView }) {
  const { urgentSlug = "", needsHelp, overdue } = row;
  return (
    <td class="min-w-[11rem] px-3 py-1.5 sm:min-w-[13rem] lg:py-0.5">
      {view.exercises.find(({ slug }) => slug === urgentSlug)?.title}
      <span class="block text-xs text-muted">{needsHelp[urgentSlug] ?? overdue[urgentSlug]}</span>
    </td>
  );
}
