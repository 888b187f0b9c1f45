/** How teachers change Canvas's grades, and what its results then say. Source: app/models. */
import type { Cell, Column, ColumnSettings, Grade, PlatformState, Result } from "../state.ts";

/**
 * If a person graded last, Canvas takes the stored score for the assignment's points, even if it is
 * still the tool's number. Source: scaled_result_score in lti/result.rb.
 */
export function readResult(column: Column, { result, isGraderPerson }: Cell): Result | undefined {
  if (!isGraderPerson || !result?.resultScore || !result.resultMaximum) return result;
  if (column.maximum === 0) return result;
  return { ...result, resultScore: result.resultScore * result.resultMaximum / column.maximum };
}

/** Any grade ends an excuse. Source: save_grade_to_submission in abstract_assignment.rb. */
export function gradeByHand(state: PlatformState, column: Column, cell: Cell, grade: Grade): void {
  const points = column.scale && grade.points ? column.maximum : grade.points;
  cell.comment = grade.comment ?? cell.comment;
  cell.isExcused = false;
  // Only changed points create or change a result. Source: update_line_item_result in submission.rb.
  if (points === cell.points) return;
  const resultMaximum = cell.result?.resultMaximum ?? column.maximum;
  cell.result = { resultScore: points, resultMaximum, comment: cell.result?.comment };
  cell.modifiedAt ??= state.now();
  Object.assign(cell, { points, isGraderPerson: true });
}

export function excuse(state: PlatformState, column: Column, cell: Cell): void {
  gradeByHand(state, column, cell, {});
  cell.isExcused = true;
}

/**
 * A new maximum or grading type makes the teacher the grader of every grade. Points stay, except
 * that "complete" follows the maximum. Source: update_student_submissions in abstract_assignment.rb.
 */
export function editColumn(state: PlatformState, column: Column, settings: ColumnSettings): void {
  if ((settings.scale ?? 2) !== 2) throw new Error("Canvas's only scale is complete/incomplete.");
  const { maximum, scale } = column;
  Object.assign(column, settings);
  if (column.maximum === maximum && column.scale === scale) return;
  for (const cell of column.cells.values()) {
    if (cell.points === undefined) continue;
    cell.isGraderPerson = true;
    if (scale && column.scale) gradeByHand(state, column, cell, { points: cell.points });
  }
}
