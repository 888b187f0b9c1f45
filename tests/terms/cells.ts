/** The cells of the gradebooks: what each holds, what it should hold, and what people did to it. */
import { listCourses } from "@/server/lti/courses.ts";
import { readGradebook } from "@/server/lti/Gradebook.tsx";
import type { Grade, GradebookColumn } from "@/tests/platform/create_platform.ts";
import { findPerson, type Slug, standingOf } from "./model.ts";
import type { LinkedCourse, Student, Term } from "./term.ts";

export interface CellHistory {
  /** The platform's id of the student, and the exercise. */
  work?: string;
  /** True once the cell or its column was changed on the platform. */
  isTouched?: boolean;
  wasCompared?: boolean;
  /** True if the site cannot know of any score in it: the answer was lost, or its record deleted. */
  isUnknown?: boolean;
  isKept?: boolean;
  /** True from an excuse on the site until the next score. */
  wasExcused?: boolean;
  /** True if staff have seen it on the page, and it has been there since. */
  isSeen?: boolean;
  /** The grade that staff have agreed to replace. The next accepted score uses that up. */
  approved?: Grade;
  /** True if an approved score left a person's entry in place. It now looks like the site's own. */
  hasOutlastedApproval?: boolean;
  /** The value that staff have asked to put back, until it has arrived. */
  restored?: { readonly score?: number; readonly comment?: string };
  /** The last score that the platform accepted. */
  sent?: { readonly score?: number; readonly slug?: string; readonly isAutomatic?: boolean };
  /** The site's record of the last entry that it replaced. */
  changeId?: string;
}

export type Cell = ReturnType<typeof viewCell>;
export type Page = Awaited<ReturnType<typeof readGradebook>>;

function viewCell(linked: LinkedCourse, column: GradebookColumn, student: Student) {
  const key = `column ${column.id} of course ${linked.course.title} for ${student.nickname}`;
  if (!linked.histories.has(key)) linked.histories.set(key, {});
  const grade: Grade = column.grades[student.platformUser!.id] ?? {};
  const [slug, history] = [column.resourceId as Slug, linked.histories.get(key)!];
  history.work = `${student.platformUser!.id} ${slug}`;
  const wanted = findWanted(linked, student, slug);
  history.wasExcused ||= wanted?.isExcused;
  return { key, linked, column, student, slug, grade, wanted, history };
}

export function listCells(linked: LinkedCourse, students = listStudents(linked)): Cell[] {
  return linked.course.readGradebook()
    .flatMap((column) => students.map((student) => viewCell(linked, column, student)));
}

export function listStudents({ roles }: LinkedCourse): readonly Student[] {
  return [...roles.keys()].filter((student) => roles.get(student) === "student");
}

/** Returns undefined if the person or the exercise is not in the class. */
export function findWanted(linked: LinkedCourse, student: Student, slug: Slug) {
  const { cohort, sendsZeros, droppedSlug } = linked;
  const account = student.platformAccount!;
  if (!cohort.members.has(account) || slug === droppedSlug) return undefined;
  const standing = standingOf(cohort, findPerson(cohort, account), slug);
  const isAutomatic = sendsZeros && standing.isMissing;
  return { ...standing, score: isAutomatic ? 0 : standing.score, isAutomatic };
}

/** Lists the histories of a student's cells for one exercise, including those of deleted columns. */
export function listHistories({ histories }: LinkedCourse, work?: string): CellHistory[] {
  return [...histories.values()].filter((each) => each.work === work);
}

export function touch(cells: readonly Cell[]): void {
  for (const { history } of cells) {
    Object.assign(history, { isTouched: true, restored: undefined, hasOutlastedApproval: false });
  }
}

/** A student's data includes the site's records of their cells, and the decisions to keep them. */
export function forgetCells(term: Term, student: Student): void {
  for (
    const { key, linked, history } of term.courses.flatMap((each) => listCells(each, [student]))
  ) {
    if (history.isKept) term.count("limit: deleted data ends a decision to keep");
    const { work, sent } = history;
    linked.histories.set(key, { work, sent, isTouched: true, isUnknown: true });
  }
}

/** Canvas shows two decimals. */
export function isScore({ maximum }: GradebookColumn, points?: number, score?: number): boolean {
  if (points === undefined || score === undefined) return points === score;
  return Math.abs(points - score * maximum / 100) < 0.00501;
}

/** Returns what the Grades page shows about a course. */
export async function readPage({ site: { services: { db } } }: Term, linked: LinkedCourse) {
  const courses = await listCourses(db, linked.cohort.siteId);
  return await readGradebook(db, courses.find(({ id }) => id === linked.siteId)!);
}

export function isAmong({ column, student }: Cell, listed: Page["report"]["cells"]): boolean {
  return listed.some((each) =>
    each.column?.url === column.url && each.subject === student.platformUser!.id
  );
}
