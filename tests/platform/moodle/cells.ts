/** How Moodle stores grades. Source: grade_item.php and grade_grade.php in lib/grade. */
import type { Cell, Column, ColumnSettings, Grade, PlatformState, Result } from "../state.ts";

/**
 * Returns the final grade, also an overridden, locked or excluded one, with the cell's own maximum.
 * A cell without a grade shows no feedback. Source: result_for_json in gradebookservices.php.
 */
export function readResult(_column: Column, cell: Cell): Result | undefined {
  if (cell.modifiedAt === undefined) return undefined;
  if (cell.points === undefined) return {};
  return { resultScore: cell.points, resultMaximum: cell.maximum, comment: cell.comment };
}

/** Only a link's column knows overrides. In the tool's own, the next score replaces the grade. */
export function gradeByHand(state: PlatformState, column: Column, cell: Cell, grade: Grade): void {
  const comment = grade.comment ?? cell.comment;
  storeFinalGrade(column, cell, { points: grade.points, comment }, state.now());
  cell.isOverridden = column.owner === "link";
}

/** Follows set_excluded, which changes neither the grade nor its time. */
export function excuse(_state: PlatformState, _column: Column, cell: Cell): void {
  cell.isExcused = true;
}

/** Follows regrade_final_grades, which skips the tool's own columns, and keeps cells' maximums. */
export function editColumn(_state: PlatformState, column: Column, settings: ColumnSettings): void {
  Object.assign(column, settings);
  column.maximum = column.scale ?? column.maximum;
  if (column.owner === "tool" || column.isLocked) return;
  for (const cell of column.cells.values()) {
    if (!cell.isLocked && !cell.isOverridden) cell.points = adjustRawPoints(column, cell);
  }
}

/** Follows rescale_grades_keep_percentage, which takes an empty grade for a zero. */
export function rescale(column: Column, cell: Cell, factor: number, time: number): void {
  if (column.isLocked || cell.isLocked) return;
  const points = (column.owner === "tool" ? cell.points : cell.rawPoints) ?? 0;
  storeGrade(column, cell, { points: points * factor, comment: cell.comment }, time);
}

export function storeGrade(column: Column, cell: Cell, grade: Grade, time: number): void {
  const store = column.owner === "tool" ? storeFinalGrade : storeRawGrade;
  store(column, cell, grade, time);
}

export function dropMilliseconds(time: number): number {
  return Math.floor(time / 1000) * 1000;
}

/** Follows update_final_grade, which leaves an unchanged grade's time alone. */
function storeFinalGrade(column: Column, cell: Cell, grade: Grade, time: number): void {
  const [{ maximum }, { comment }] = [column, grade];
  const points = grade.points === undefined ? undefined : boundPoints(column, grade.points);
  const isSame = cell.points === points && cell.comment === comment && cell.maximum === maximum;
  if (isSame && cell.modifiedAt !== undefined) return;
  Object.assign(cell, { points, comment, maximum, modifiedAt: dropMilliseconds(time) });
}

/** Follows update_raw_grade, which keeps an override, and forgets the time of an empty grade. */
function storeRawGrade(column: Column, cell: Cell, { points, comment }: Grade, time: number): void {
  Object.assign(cell, { rawPoints: points, maximum: column.maximum });
  if (cell.isOverridden) return;
  const isEmpty = points === undefined && comment === undefined;
  const modifiedAt = isEmpty ? undefined : dropMilliseconds(time);
  Object.assign(cell, { points: adjustRawPoints(column, cell), comment, modifiedAt });
}

/** Follows adjust_raw_grade, which does not multiply the items of a scale. */
function adjustRawPoints(column: Column, { rawPoints, maximum }: Cell): number | undefined {
  if (rawPoints === undefined) return undefined;
  const factor = column.scale ? 1 : column.multiplicator ?? 1;
  return boundPoints(column, rawPoints * factor * (column.maximum / maximum! || 1));
}

/** Grades have five decimals, and stay within the column's range. A scale's items count from 1. */
function boundPoints({ maximum, scale }: Column, points: number): number {
  if (scale) return Math.min(Math.max(Math.round(points), 1), scale);
  return Number(Math.min(Math.max(points, 0), maximum).toFixed(5));
}
