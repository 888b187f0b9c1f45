/** Tracks what people enter in the gradebook, and records each time the tool destroys any of it. */
import { omitIfEmpty } from "./results.ts";
import {
  type Cell,
  type Column,
  type CourseState,
  type Entry,
  type Grade,
  openCell,
  type PlatformState,
} from "./state.ts";

interface Place {
  readonly course: CourseState;
  readonly column: Column;
  readonly personId: string;
}

type Change = (cell: Cell) => void;

export function changeByHand({ rules }: PlatformState, place: Place, change: Change): void {
  const cell = openCell(place.column, place.personId);
  const old = { ...cell };
  change(cell);
  const changed = findChangedParts(old, cell);
  if (changed.size === 0) return;
  const [before, after] = [old, cell].map((each) => rules.readResult(place.column, each));
  const parts = changed.union(old.entry?.parts ?? changed);
  if (!cell.isExcused) parts.delete("excuse");
  const earlier = old.entry?.results;
  const results = isSame(before, after) ? earlier : { before, ...earlier, after };
  cell.entry = parts.size > 0 ? { parts, results } : undefined;
}

export function changeByTool(state: PlatformState, place: Place, change: Change): void {
  const cell = openCell(place.column, place.personId);
  const old = { ...cell };
  change(cell);
  const changed = findChangedParts(old, cell);
  // In Canvas, any score above 0 leaves "complete" as it is, but replaces the result that showed it.
  const hasNewResult = !isSame(old.result?.resultScore, cell.result?.resultScore);
  if (place.column.scale && hasNewResult) changed.add("grade");
  if (!old.entry || old.entry.parts.isDisjointFrom(changed)) return;
  // The grade is now the tool's. Only Moodle's exclusion and Canvas's comments can remain.
  const parts = old.entry.parts.difference(changed.add("grade"));
  cell.entry = parts.size > 0 ? { parts } : undefined;
  recordOverwrite(state, place, old, describeCell(state, place, cell));
}

export function deleteByTool(state: PlatformState, course: CourseState, column: Column): void {
  for (const [personId, cell] of column.cells) {
    if (cell.entry) recordOverwrite(state, { course, column, personId }, cell, {});
  }
  course.columns.delete(column.id);
}

export function describeCell(state: PlatformState, { course, column }: Place, cell: Cell): Grade {
  return {
    ...state.rules.readGrade(course, column, cell),
    ...cell.isExcused && { isExcused: true },
    ...cell.entry && { isByHand: true },
  };
}

function recordOverwrite(state: PlatformState, place: Place, old: Cell, after: Grade): void {
  const results = old.entry?.results;
  state.overwrites.push({
    courseId: place.course.id,
    columnId: place.column.id,
    personId: place.personId,
    before: describeCell(state, place, old),
    after,
    wasVisible: !isSame(omitIfEmpty(state, results?.before), omitIfEmpty(state, results?.after)),
  });
}

function findChangedParts(old: Cell, cell: Cell): Entry["parts"] {
  const parts: Entry["parts"] = new Set();
  if (!isSame(old.points, cell.points)) parts.add("grade");
  if (cell.isOverridden && !old.isOverridden) parts.add("grade");
  if (old.comment !== cell.comment) parts.add("feedback");
  if (Boolean(old.isExcused) !== Boolean(cell.isExcused)) parts.add("excuse");
  return parts;
}

/** Compares numbers to five decimals, because scaling leaves rounding errors. */
function isSame<T>(one: T, other: T): boolean {
  const round = (_: string, value: unknown) => typeof value === "number" ? value.toFixed(5) : value;
  return JSON.stringify(one, round) === JSON.stringify(other, round);
}
