/** The rules for changing a gradebook. The sender and the page both follow them. */
import type { ChangeReason, CourseHold } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";
import { type Cell, listOpenCells } from "./cells.ts";
import { type Course, findStop, isLongAgo } from "./courses.ts";
import { isUnreadable } from "./line_items.ts";
import { isSameScore } from "./results.ts";

/** The reason why a change waits for approval. */
export type Hold =
  | CourseHold
  | "other class"
  | "earlier class"
  | "old score"
  | "hidden entries"
  | "unread excuse"
  | "ended excuse";

/**
 * The next step for a cell. It "differs" if it holds neither the site's last value nor the score
 * that it should have, and staff have not decided about that. A "new score" is for a kept cell.
 */
export type Plan = "nothing" | "send" | "differs" | "kept" | "new score" | Hold;

export type PlannedCell = Cell & { readonly plan: Plan };

/** Plans the open cells of a course. Also returns the hold that stops all of them, if any. */
export async function planCourse(db: Database, course: Course) {
  const stop = await findStop(db, course);
  const held = { ...course, hold: stop ?? course.hold };
  const cells: readonly PlannedCell[] = (await listOpenCells(db, course))
    .map((cell) => ({ ...cell, plan: planCell(held, cell) }));
  return { stop, cells };
}

/** @param course with the result of `findStop`, if any, as its hold. */
export function planCell(course: Course, cell: Cell): Plan {
  const { score, sent } = cell;
  if (cell.isInterimZero && sent.decision !== "restore") return "nothing";
  if (isApproved(cell)) return "send";
  if (sent.decision === "keep") return hasNewScore(cell) ? "new score" : "kept";
  if (sent.decision === "ask again") return "differs";
  if (sent.finding !== null) {
    if (score === null && sent.score === null) return "nothing";
    const shown = sent.finding === "missing" ? null : sent.found_score;
    return isSameScore(shown, score) ? "nothing" : "differs";
  }
  const hold = findHold(course, cell);
  const isInDoubt = sent.is_in_doubt === 1;
  if (score !== sent.score || (isInDoubt && score !== sent.tried_score)) return hold ?? "send";
  // The number is right. If it stands for other work now, that is not worth a question.
  const isOtherWork = score !== null && (cell.slug !== sent.slug ||
    Number(cell.isAutomatic) !== sent.is_automatic || countsFromEarlier(cell));
  return (isInDoubt || isOtherWork) && hold === undefined ? "send" : "nothing";
}

/** An approval is for the score that staff saw. It also ends when the cell changes. */
export function isApproved({ score, sent }: Cell): boolean {
  return sent.decision === "restore" || (sent.decision === "send" && sent.decided_score === score);
}

/** Returns why the site would write a cell. */
export function findReason(cell: Cell): ChangeReason {
  const { score, sent } = cell;
  if (sent.decision === "restore") return "restored";
  if (cell.isExcused) return "excused";
  if (cell.isAutomatic) return "zero";
  if (sent.score !== null && sent.slug !== cell.slug) return "changed link";
  if (score === null) return sent.is_automatic === 1 ? "zero withdrawn" : "no score";
  if (cell.manualGradeId !== null) return "manual grade";
  if (sent.submitted_at === null) return "submission";
  const isNew = cell.countedAt! > sent.submitted_at && cell.countedAt! > (cell.regradedAt ?? "");
  if (isNew) return "submission";
  if (sent.was_excused === 1 && sent.score === null) return "excuse removed";
  return score === sent.score ? "sent again" : "recalculated";
}

export function countsFromEarlier({ countedAt, sent }: Cell): boolean {
  return countedAt !== null && sent.submitted_at !== null && countedAt < sent.submitted_at;
}

/** Only Moodle is known to report every grade. Canvas, for example, hides "Excused". */
export function mayHideEntries({ product }: Course, { column }: Pick<Cell, "column">): boolean {
  return product !== "moodle" || (column !== undefined && isUnreadable(column));
}

/** Returns whether a kept cell lacks a score that staff have not decided about. */
function hasNewScore({ score, isAutomatic, sent }: Cell): boolean {
  const isShown = sent.finding !== "missing" && isSameScore(sent.found_score, score);
  return score !== null && !isAutomatic && !isShown && score !== sent.decided_score;
}

function findHold(course: Course, cell: Cell): Hold | undefined {
  const { column, sent, joinedOtherAt } = cell;
  if (course.hold === "reset" || course.hold === "quiet") return course.hold;
  // Adding a column changes no grade, so only a stop delays that.
  if (column === undefined) return undefined;
  const reason = findReason(cell);
  if (reason === "excused" && isUnreadable(column)) return "unread excuse";
  if (sent.was_excused === 1 && cell.score !== null) return "ended excuse";
  if (reason === "zero" && mayHideEntries(course, cell)) return "hidden entries";
  if (reason === "zero withdrawn" && isUnreadable(column)) return "hidden entries";
  if (sent.sent_at === null && cell.score !== null) {
    if ((cell.changedAt ?? cell.dueAt!) <= (column.sent_elsewhere_at ?? "")) return "old score";
    const isOtherTerm = isLongAgo(cell.countedAt) && cell.countedAt! < course.linked_at;
    if (reason === "submission" && isOtherTerm) return "old score";
  }
  if (reason === "manual grade") return undefined;
  const closedAt = sent.sent_at ?? cell.dueAt;
  const hasMovedOn = joinedOtherAt !== null && closedAt !== null && joinedOtherAt > closedAt;
  if (hasMovedOn && (reason === "submission" || reason === "zero withdrawn")) return "other class";
  if (reason === "submission") return undefined;
  if (sent.score !== null && sent.cohort_id !== course.cohort_id) return "earlier class";
  return course.hold ?? undefined;
}
