import type { ComponentChildren } from "preact";
import { Button } from "@/components/Button.tsx";
import { sortByName } from "@/server/people/compare_names.ts";
import { type CellGroup, formatValue, nameColumn, REASON_TEXTS } from "./cell_groups.ts";
import type { CohortCourse } from "./courses.ts";
import { nameCells } from "./decisions.ts";
import { isUnreadable } from "./line_items.ts";
import { findReason, mayHideEntries, type PlannedCell } from "./plan_cells.ts";

export interface CourseProps {
  readonly course: CohortCourse;
  readonly titleOf: (slug: string) => string;
  readonly nameOf: (learnerId: string) => string;
}

/** Maximum number of cells in one list. The next ones appear as these are decided. */
const CELLS_SHOWN_MAX = 500;

/** A box with one topic of a course's gradebook, and its buttons. */
export function GradebookBox({ course, title, isCalm, children }: {
  course: CohortCourse;
  title: string;
  /** True if it needs no decision. */
  isCalm?: boolean;
  children: ComponentChildren;
}) {
  const border = isCalm ? "border-line" : "border-warn";
  return (
    <form method="post" class={`mt-4 flex flex-col gap-3 rounded-xl border px-5 py-4 ${border}`}>
      <input type="hidden" name="course" value={course.id} />
      <h3 class="text-lg font-semibold">{title}</h3>
      {children}
    </form>
  );
}

/** Buttons with their labels by deed. */
export function Deeds({ labels }: { labels: Partial<Record<string, string>> }) {
  return (
    <div class="flex flex-wrap gap-3">
      {Object.entries(labels).map(([deed, label]) => (
        <Button key={deed} kind="secondary" name="deed" value={deed}>{label}</Button>
      ))}
    </div>
  );
}

/** Explains why some cells wait, and lets staff decide about any of them. */
export function CellGroupForm(
  { group, ...props }: CourseProps & { group: CellGroup },
) {
  const { course, nameOf } = props;
  const { cause, title, explanation, error, cells } = group;
  const shown = sortByName(cells.map((cell) => ({ ...cell, name: nameOf(cell.learnerId) })));
  const hasColumn = cells.some(({ column }) => column !== undefined);
  const send = error ? { compare: "Try again now" } : { replace: "Send Truthlab’s score" };
  const labels = {
    ...(cause === "reset" || cause === "quiet") && { resume: "Same term: resume sending" },
    ...(error || hasColumn) && send,
    ...hasColumn && { keep: "Keep gradebook’s value" },
  };
  return (
    <GradebookBox course={course} title={title} isCalm={cause === "kept"}>
      <input type="hidden" name="hold" value={cause} />
      <p>{explanation} {describeLimit(course, group)}</p>
      {error && <p class="text-sm text-muted">{error}</p>}
      {cells.length > 1 && cause !== "archived" && (
        <label class="flex items-center gap-3 px-1 font-medium">
          <input type="checkbox" name={nameCells(cells)} class="h-4 w-4" />
          All {cells.length.toLocaleString("en")}
          {cells.length > CELLS_SHOWN_MAX && ` (the first ${CELLS_SHOWN_MAX} are listed)`}
        </label>
      )}
      <ul class="max-h-[26rem] divide-y divide-line overflow-y-auto border-y border-line empty:hidden">
        {shown.slice(0, CELLS_SHOWN_MAX).map((cell) => (
          <CellRow key={nameCells([cell])} {...props} cell={cell} isOnly={cells.length === 1} />
        ))}
      </ul>
      {cause !== "archived" && <Deeds labels={labels} />}
    </GradebookBox>
  );
}

/** Returns what staff should know before they send the scores of a group. */
function describeLimit(course: CohortCourse, { cause, cells }: CellGroup): string {
  if (cause === "failed") return "Truthlab tries again by itself, at least once an hour.";
  // The first three explain this risk themselves.
  if (["hidden entries", "unread excuse", "edited", "archived"].includes(cause)) return "";
  if (cells.some((cell) => mayHideEntries(course, cell))) {
    return "A score can overwrite an entry that Truthlab cannot see, such as “Excused”.";
  }
  return cells.some(({ column, sent }) => column?.has_link === 1 && sent.finding === "changed")
    ? "If a grade is overridden in Moodle, a score shows only once you remove the override."
    : "";
}

function CellRow(
  { course, titleOf, nameOf, cell, isOnly }: CourseProps & { cell: PlannedCell; isOnly: boolean },
) {
  const { learnerId, slug, plan, column, sent } = cell;
  const score = sent.decision === "restore" ? formatValue(sent.decided_score) : cell.score;
  const isHeld = plan !== "differs" && sent.decision !== "keep";
  const path = `/teach/cohorts/${course.cohort_id}/learners/${learnerId}`;
  const state = { name: nameCells([cell]), checked: isOnly, disabled: column === undefined };
  return (
    <li>
      <label class="flex gap-3 px-1 py-2">
        {!course.archivedAt && <input type="checkbox" {...state} class="mt-1 h-4 w-4 shrink-0" />}
        <span class="min-w-0">
          <a href={path} class="text-accent underline underline-offset-4">
            <bdi>{nameOf(learnerId)}</bdi>
          </a>, {column ? nameColumn(column, titleOf(slug)) : titleOf(slug)}
          <span class="block tabular-nums text-muted">
            {`Gradebook: ${describeFound(cell)}. Truthlab: ${score ?? "no score"}. `}
            {(isHeld || cell.isAutomatic || cell.isExcused) && `${REASON_TEXTS[findReason(cell)]}.`}
          </span>
        </span>
      </label>
    </li>
  );
}

function describeFound({ plan, column, sent }: PlannedCell): string {
  const value = formatValue(sent.found_score, sent.found_feedback);
  if (column === undefined) return "no column yet";
  if (sent.finding === "missing" && sent.found_score !== null) return `empty (was ${value})`;
  // A score may have failed because its cell could not be read.
  return plan === "send" || isUnreadable(column) ? `${value} (last known)` : value;
}
