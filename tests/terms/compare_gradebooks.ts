/** Checks that every score has arrived in the gradebooks, or that staff know why it has not. */
import assert from "node:assert/strict";
import { MINUTE_MS } from "./calendar.ts";
import {
  type Cell,
  findWanted,
  isAmong,
  isScore,
  listCells,
  listHistories,
  listStudents,
  type Page,
  readPage,
} from "./cells.ts";
import { SLUGS } from "./model.ts";
import { isSending, type LinkedCourse, pathOf, type Term } from "./term.ts";
import { isVoid } from "./watch_writes.ts";

/** @param elapsedMs time since the last step. A notification may take a minute. */
export async function compareGradebooks(term: Term, elapsedMs: number): Promise<void> {
  for (const linked of term.courses.filter((each) => isSending(term, each))) {
    const page = await readPage(term, linked);
    const notification = await term.site.services.db.selectFrom("notifications").select("id")
      .where("path", "=", `${pathOf(linked.cohort)}/exports`).where("read_at", "is", null)
      .executeTakeFirst();
    for (const cell of listWritableCells(term, linked)) {
      const isUnseen = elapsedMs > MINUTE_MS && isAmong(cell, page.report.waiting) &&
        !listHistories(linked, cell.history.work).some(({ isSeen }) => isSeen);
      assert(!isUnseen || notification, `Nobody is notified that ${cell.key} waits`);
      if (cell.history.restored) compareRestored(term, cell);
      compareCell(term, page, cell);
      cell.history.wasCompared = true;
    }
    compareColumns(term, linked, page);
    linked.comparedAtMs = Date.now();
  }
}

export function listWritableCells({ platform }: Term, linked: LinkedCourse): Cell[] {
  return listCells(linked).filter(({ column: { isLocked, link } }) =>
    !isLocked && (platform!.kind === "moodle" || link?.isPublished !== false)
  );
}

/** A column with a scale or a multiplicator shows other numbers, so there the request counts. */
function holds({ column, grade, history }: Cell, score: number | undefined): boolean {
  const isConverted = (column.scale ?? column.multiplicator) && grade.points !== undefined;
  return isScore(column, grade.points, score) || !!isConverted && history.sent?.score === score;
}

/** Returns whether the site has nothing to send to a cell, and nothing to take back. */
export function isRight(cell: Cell): boolean {
  const { wanted, grade, history } = cell;
  if (wanted === undefined) return !isVoid(cell) || history.isTouched || grade.points === undefined;
  const hasOwnScore = history.sent?.score !== undefined &&
    !(history.isUnknown && history.isTouched);
  if (wanted.score === undefined && !hasOwnScore) return true;
  // The site neither sends nor proposes a 0 that the grader may still raise.
  if (wanted.isPending && (wanted.score ?? history.sent?.score) === 0) return true;
  // A zero may stay until the first submission has its verdict.
  return holds(cell, wanted.score) || (wanted.isQueued && !wanted.score && holds(cell, 0));
}

export function describeDifference({ key, grade, wanted }: Cell): string {
  return `The gradebook has ${grade.points} in ${key}, the model ${wanted?.score}%`;
}

function compareCell(term: Term, page: Page, cell: Cell): void {
  const { key, linked, column, grade, wanted, history } = cell;
  const { groups, report: { columns, converted, rescaled } } = page;
  const isListed = isAmong(cell, [...groups.flatMap(({ cells }) => cells), ...converted]);
  history.isSeen &&= isListed;
  const known = columns.find(({ url, slug }) => url === column.url && slug === column.resourceId);
  const isReported = isAmong(cell, page.report.excused);
  assert(
    !known || isReported === !!wanted?.isExcused,
    `Staff hear otherwise of an excuse in ${key}`,
  );
  const awaitsStaff = wanted?.isExcused ? !term.mayRead : history.wasExcused;
  if (isUntouched(cell) && !awaitsStaff && !hasSurprise(term, page, cell)) {
    const isInTime = (grade.submittedAt ?? 0) <= (wanted?.countedAtMs ?? Infinity);
    assert(isInTime || isListed, `In ${key}, Canvas takes the work for later than it was`);
    if ((wanted?.scoredAtMs ?? 0) >= linked.comparedAtMs) {
      assert(isRight(cell), `${describeDifference(cell)}, which should arrive by itself`);
      term.count("check: a new score has arrived");
    }
  }
  if (isRight(cell)) return;
  const hasNote = rescaled.includes(known!) || (!term.mayRead && known?.results_refusal);
  assert(isListed || (history.isTouched && hasNote), `${describeDifference(cell)}, unlisted`);
  term.count(`check: a score ${history.isKept ? "stays out of a kept cell" : "is listed"}`);
}

/** A new column may take the place of another, so what people did there counts too. */
export function isUntouched({ linked, history }: Cell): boolean {
  const related = listHistories(linked, history.work);
  if (!history.wasCompared && related.length > 1) return false;
  return (history.sent ? [history] : related).every((each) => !each.isTouched && !each.isKept);
}

/** The site may suspect a new term after a long time, several lost grades, or a second class. */
function hasSurprise({ cohorts }: Term, { report }: Page, { linked, student, wanted }: Cell) {
  const touchedCount = [...linked.histories.values()].filter((each) => each.isTouched).length;
  const classCount = cohorts.filter(({ members }) => members.has(student.platformAccount!)).length;
  return linked.wasQuiet || (report.stop === "reset" && touchedCount > 1) ||
    (classCount > 1 && !wanted?.isByHand);
}

function compareRestored(term: Term, cell: Cell): void {
  const { key, grade, history } = cell;
  const { score, comment = grade.comment } = history.restored!;
  const isBack = holds(cell, score) && grade.comment === comment;
  assert(isBack || grade.isOverridden, `${JSON.stringify(history.restored)} is not back in ${key}`);
  Object.assign(history, { restored: undefined, isKept: true });
  term.count("check: a value is back");
}

function compareColumns(
  term: Term,
  linked: LinkedCourse,
  { report: { doubled, waiting, unlinked } }: Page,
): void {
  const mayAdd = linked.makesColumns && !term.isSyncOnly;
  for (const slug of SLUGS) {
    const { length } = linked.course.readGradebook().filter((each) => each.resourceId === slug);
    const what = `Course ${linked.course.title} has ${length} columns for ${slug}`;
    const isReported = doubled.some(([column]) => column.slug === slug);
    assert.equal(isReported, length > 1, `${what}; staff hear otherwise`);
    const hasScore = listStudents(linked).map((each) => findWanted(linked, each, slug))
      .some((wanted) => wanted?.score !== undefined && (mayAdd || !wanted.isAutomatic));
    const isListed = (mayAdd ? waiting : [...waiting, ...unlinked]).some((each) =>
      each.slug === slug
    );
    assert(length > 0 || !hasScore || isListed, what);
  }
}
