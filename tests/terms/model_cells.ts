/** The model of a gradebook's cells: who wrote each one, and who may write it next. */
import type { GradebookColumn } from "@/tests/platform/create_platform.ts";
import type { LinkedCourse, Student } from "./term.ts";

/** The score that a member should have in an exercise. */
export interface WantedScore {
  readonly slug: string;
  /** Undefined for an empty cell. */
  readonly score: number | undefined;
  /** True for the zero of missing work. */
  readonly isAutomatic: boolean;
}

export interface ModelCell {
  readonly columnId: string;
  readonly student: Student;
  /** The site's id of the student's account after the last step. */
  accountId?: string;
  /** The last score that the site could send. */
  sent?: WantedScore;
  /** A value that the site did not send, or no longer knows as its own. */
  foreign?: { readonly points: number | undefined; readonly mustBeListed: boolean };
  /** True if there has been a new grade since `sent`, which may replace a foreign value. */
  hasNews: boolean;
  /** The points after the last step. Undefined from their deletion until they are next read. */
  seen?: { readonly points: number | undefined };
}

export function findCell(
  { cells }: LinkedCourse,
  { id: columnId }: Pick<GradebookColumn, "id">,
  student: Student,
): ModelCell {
  const accountId = student.platformAccount?.siteId;
  const known = cells.find((each) => each.columnId === columnId && each.student === student);
  if (known === undefined) cells.push({ columnId, student, accountId, hasNews: false });
  return known ?? cells.at(-1)!;
}

/** Notes that the platform has deleted the grades of a student, or of everybody. */
export function deleteGrades({ cells }: LinkedCourse, student?: Student): void {
  for (const cell of cells.filter((each) => each.student === (student ?? each.student))) {
    cell.foreign = cell.seen = undefined;
  }
}

/** A learner who deletes their data also deletes the site's record of what it has sent. */
export function forgetDeletedLearners({ cells }: LinkedCourse): void {
  for (const cell of cells) {
    const accountId = cell.student.platformAccount?.siteId;
    if (accountId === cell.accountId) continue;
    cell.accountId = accountId;
    const points = cell.seen?.points;
    if (points !== undefined || cell.foreign) cell.foreign = { points, mustBeListed: false };
    cell.sent = undefined;
  }
}

export function isNews({ sent }: ModelCell, wanted: WantedScore | undefined): boolean {
  if (wanted?.score === undefined || wanted.isAutomatic) return false;
  return wanted.score !== sent?.score || wanted.slug !== sent.slug || sent.isAutomatic;
}

/** Returns whether the site must empty a cell even if its person or exercise has left the class. */
export function holdsNoGrade({ sent }: ModelCell, { resourceId }: GradebookColumn): boolean {
  return sent?.score !== undefined && (sent.isAutomatic || sent.slug !== resourceId);
}
