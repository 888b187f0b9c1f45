/** Compares the platform's gradebooks with the model. */
import assert from "node:assert/strict";
import { listCourses } from "@/server/lti/courses.ts";
import { listDifferences, listDoubledColumns } from "@/server/lti/differences.ts";
import { listLineItems } from "@/server/lti/line_items.ts";
import type { Grade, GradebookColumn } from "@/tests/platform/create_platform.ts";
import { findPerson, type Slug, SLUGS, standingOf } from "./model.ts";
import {
  findCell,
  forgetDeletedLearners,
  holdsNoGrade,
  isNews,
  type ModelCell,
  type WantedScore,
} from "./model_cells.ts";
import type { LinkedCourse, Student, Term } from "./term.ts";

/** A cell after a step, with everything that decides what it must hold. */
interface CellView {
  readonly key: string;
  readonly cell: ModelCell;
  readonly column: GradebookColumn;
  readonly grade: Grade;
  /** Undefined if the person or the exercise is not in the class. */
  readonly wanted: (WantedScore & { readonly countedAtMs: number | undefined }) | undefined;
  /** True if a score of the site would arrive now. */
  readonly isWritable: boolean;
}

export async function compareGradebooks(term: Term): Promise<void> {
  assert.deepEqual(term.platform?.mistakes ?? [], []);
  for (const linked of term.courses) {
    const columns = linked.course.readGradebook();
    for (const { columnId, foreign, hasNews } of linked.cells) {
      const isKept = columns.some(({ id }) => id === columnId);
      assert(isKept || !foreign || hasNews, `Column ${columnId} is gone, with a person's grade`);
    }
    linked.cells = linked.cells.filter(({ columnId }) => columns.some(({ id }) => id === columnId));
    forgetDeletedLearners(linked);
    const isSending = !term.isPlatformDown && !linked.cohort.isArchived;
    const views = columns.flatMap((column) => viewCells(term, linked, column, isSending));
    for (const view of views) {
      compareCell(view);
      const isEmptied = view.cell.student.platformUser!.id in view.column.grades &&
        view.grade.points === undefined;
      if (view.cell.foreign || isEmptied) linked.touchedColumnIds.add(view.column.id);
    }
    if (isSending) await compareReport(term, linked, views);
  }
}

function viewCells(term: Term, linked: LinkedCourse, column: GradebookColumn, isSending: boolean) {
  const isBlocked = column.isLocked ||
    (term.platform!.kind === "canvas" && column.link?.isPublished === false);
  return [...linked.roles].filter(([, role]) => role === "student").map(([student]): CellView => ({
    key: `column ${column.id} of course ${linked.course.title} for ${student.nickname}`,
    cell: findCell(linked, column, student),
    column,
    grade: column.grades[student.platformUser!.id] ?? {},
    wanted: findWanted(linked, student, column.resourceId as Slug),
    isWritable: isSending && !isBlocked,
  }));
}

function findWanted(linked: LinkedCourse, student: Student, slug: Slug): CellView["wanted"] {
  const { cohort, roles, sendsZeros, droppedSlug } = linked;
  const account = student.platformAccount!;
  const isInClass = cohort.members.has(account) && slug !== droppedSlug;
  if (roles.get(student) !== "student" || !isInClass) return undefined;
  const { score, isMissing, countedAtMs } = standingOf(cohort, findPerson(cohort, account), slug);
  const isAutomatic = sendsZeros && isMissing;
  return { slug, score: isAutomatic ? 0 : score, isAutomatic, countedAtMs };
}

function compareCell(view: CellView): void {
  const { key, cell, column, grade: { points, isOverridden }, wanted, isWritable } = view;
  const hasNews = isNews(cell, wanted);
  cell.hasNews ||= hasNews;
  if (cell.foreign !== undefined && !isOverridden) {
    const isReplaced = points !== cell.foreign.points;
    assert(!isReplaced || cell.hasNews, `The site has overwritten a person's grade in ${key}`);
    if (isReplaced || (hasNews && isWritable)) cell.foreign = undefined;
  }
  if (cell.foreign !== undefined) {
    if (isWritable && hasNews) cell.sent = wanted;
  } else if (wanted !== undefined) {
    if (isWritable) compareScore(view, cell.sent = wanted);
  } else if (holdsNoGrade(cell, column)) {
    if (isWritable) {
      assert.equal(
        points,
        undefined,
        `The site has left ${points} in ${key}, which should have no grade`,
      );
      cell.sent = undefined;
    }
  } else if (cell.seen !== undefined) {
    assert.equal(points, cell.seen.points, `The grade in ${key} has changed`);
  }
  if (isWritable && wanted !== undefined) cell.hasNews = false;
  cell.seen = { points };
}

function compareScore(
  { key, column, grade: { points, submittedAt } }: CellView,
  { score, countedAtMs }: NonNullable<CellView["wanted"]>,
): void {
  assert(
    isScore(column, points, score),
    `The gradebook has ${points} in ${key}, the model ${score}%`,
  );
  assert(
    submittedAt === undefined || score === undefined || submittedAt <= (countedAtMs ?? Infinity),
    `In ${key}, Canvas takes the work for later than the submission that counts`,
  );
}

/** Canvas shows two decimals. */
function isScore({ maximum }: GradebookColumn, points?: number, score?: number): boolean {
  if (points === undefined || score === undefined) return points === score;
  return Math.abs(points - score * maximum / 100) < 0.00501;
}

/** Checks the columns, and that staff hear of every difference and of nothing else. */
async function compareReport(term: Term, linked: LinkedCourse, views: readonly CellView[]) {
  const { db } = term.site.services;
  const course = (await listCourses(db, linked.cohort.siteId))
    .find(({ id }) => id === linked.siteId)!;
  const urls = new Map((await listLineItems(db, course.id)).map(({ id, url }) => [id, url]));
  const differences = await listDifferences(db, course);
  for (const { key, cell: { student, foreign }, column, wanted, isWritable } of views) {
    if (!isWritable) continue;
    const isListed = differences.some(({ lineItemId, learnerId }) =>
      urls.get(lineItemId) === column.url && learnerId === student.platformAccount?.siteId
    );
    const differs = foreign !== undefined && wanted !== undefined &&
      !isScore(column, foreign.points, wanted.score);
    if (isListed) assert(differs, `The site lists a difference in ${key}, and the model has none`);
    else assert(!differs || !foreign.mustBeListed, `The site lists no difference in ${key}`);
  }
  const doubledUrls = (await listDoubledColumns(db, course)).map(({ url }) => url);
  for (const slug of SLUGS) {
    const columns = linked.course.readGradebook().filter(({ resourceId }) => resourceId === slug);
    const what = `Course ${linked.course.title} has ${columns.length} columns for ${slug}`;
    for (const { id, url } of columns.filter(({ owner }) => owner === "tool")) {
      assert.equal(doubledUrls.includes(url), columns.length > 1, `${what}; staff hear otherwise`);
      const mayStay = term.platform!.kind === "canvas" || linked.touchedColumnIds.has(id);
      assert(columns.length === 1 || mayStay, `${what}, and the site's own could have gone`);
    }
    const hasScore = [...linked.roles.keys()]
      .some((student) => findWanted(linked, student, slug)?.score !== undefined);
    assert(columns.length > 0 || !hasScore || !linked.makesColumns, what);
  }
}
