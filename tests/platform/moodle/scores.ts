/**
 * Moodle's scores and results. Source: scores.php and gradebookservices.php in
 * mod/lti/service/gradebookservices, and lib/grade/grade_item.php.
 */
import {
  type Call,
  readContentType,
  readJson,
  Refusal,
  sendJson,
  type Unchecked,
} from "../http.ts";
import { MEDIA_TYPES, SCOPES } from "../lti_names.ts";
import { type Cell, type Column, type Grade, openCell, type PlatformState } from "../state.ts";
import {
  findColumn,
  formatGradeLink,
  isNumeric,
  openCourse,
  readAccept,
  requireType,
  takePage,
} from "./services.ts";
import { formatColumnUrl } from "./urls.ts";

export function acceptScore(state: PlatformState, call: Call): Response {
  const course = openCourse(state, call, [SCOPES.scores]);
  requireType(call, readContentType(call), MEDIA_TYPES.score);
  const column = findColumn(course, call);
  const score = readJson(call);
  const personId = String(score.userId);
  if (!isWellFormed(score)) throw refuseScore(400, "the score is malformed");
  // Any enrollment as a student counts, even a suspended one.
  if (course.enrollments.get(personId)?.role !== "student") throw refuseScore(400);
  const time = dropMilliseconds(Date.parse(score.timestamp));
  const { modifiedAt = -Infinity, isLocked } = column.cells.get(personId) ?? {};
  if (modifiedAt >= time) throw refuseScore(409);
  if (column.isLocked || isLocked) throw refuseScore(500);

  const isGraded = score.gradingProgress === "FullyGraded" && isNumeric(score.scoreGiven);
  const scale = column.maximum / (Number(score.scoreMaximum) || column.maximum);
  const grade = {
    points: isGraded ? boundPoints(column, score.scoreGiven * scale) : undefined,
    comment: score.comment || undefined,
  };
  // A score without points loses its timestamp, and gets the time of its arrival.
  const gradedAt = isGraded ? time : dropMilliseconds(state.now());
  const store = column.owner === "tool" ? storeFinalGrade : storeRawGrade;
  store(openCell(column, personId), grade, gradedAt);
  return new Response(null, { headers: { "content-type": `${MEDIA_TYPES.score}; charset=utf-8` } });
}

/** Only a link's column knows overrides. In the tool's own, the next score replaces the grade. */
export function gradeByHand(state: PlatformState, column: Column, cell: Cell, grade: Grade): void {
  const points = grade.points === undefined ? undefined : boundPoints(column, grade.points);
  const comment = grade.comment ?? cell.comment;
  storeFinalGrade(cell, { points, comment }, dropMilliseconds(state.now()));
  cell.isOverridden = column.owner === "link";
}

/**
 * Lists the final grade of each cell that was written, also an overridden or locked one. A cell
 * without a grade shows no feedback. Source: results.php and
 * gradebookservices.php. No recording has this service.
 */
export function listResults(state: PlatformState, call: Call): Response {
  const course = openCourse(state, call, [SCOPES.results]);
  requireType(call, readAccept(call), MEDIA_TYPES.results);
  const column = findColumn(course, call);
  const scoreOf = formatColumnUrl(state, course, column);
  const wanted = call.url.searchParams.get("user_id");
  const cells = [...column.cells].filter(([id, { modifiedAt }]) =>
    modifiedAt !== undefined && (wanted ?? id) === id
  );
  const { page, next } = takePage(cells, call);
  const results = page.map(([userId, { points, comment, modifiedAt }]) => ({
    id: `${scoreOf.replace("?", "/results?")}&user_id=${userId}`,
    userId,
    ...points !== undefined && {
      resultScore: points,
      resultMaximum: column.maximum,
      comment,
      scoreOf,
      timestamp: new Date(modifiedAt!).toISOString().replace(".000Z", "+00:00"),
    },
  }));
  return sendJson(results, MEDIA_TYPES.results, { link: formatGradeLink(next) });
}

/** Moodle writes the reason only to the status line, which `fetch()` does not pass on. */
function refuseScore(status: number, mistake?: string): Refusal {
  return new Refusal(new Response("[]", { status }), mistake);
}

function isWellFormed(score: Unchecked): boolean {
  const has = (name: string) => (score[name] ?? undefined) !== undefined;
  return ["userId", "gradingProgress", "activityProgress"].every(has) &&
    /^\d{4}-/.test(score.timestamp) && !isNaN(Date.parse(score.timestamp)) &&
    (!has("scoreGiven") || (isNumeric(score.scoreGiven) && has("scoreMaximum"))) &&
    (!has("scoreMaximum") || isNumeric(score.scoreMaximum));
}

/** Follows update_final_grade, which leaves an unchanged grade's time alone. */
function storeFinalGrade(cell: Cell, { points, comment }: Grade, time: number): void {
  const isUnchanged = cell.points === points && cell.comment === comment;
  if (isUnchanged && cell.modifiedAt !== undefined) return;
  Object.assign(cell, { points, comment, modifiedAt: time });
}

/** Follows update_raw_grade, which keeps an override, and forgets the time of an empty grade. */
function storeRawGrade(cell: Cell, { points, comment }: Grade, time: number): void {
  if (cell.isOverridden) return;
  const isEmpty = points === undefined && comment === undefined;
  Object.assign(cell, { points, comment, modifiedAt: isEmpty ? undefined : time });
}

/** Grades have five decimals, and stay within the column's range. */
function boundPoints({ maximum }: Column, points: number): number {
  return Number(Math.min(Math.max(points, 0), maximum).toFixed(5));
}

function dropMilliseconds(time: number): number {
  return Math.floor(time / 1000) * 1000;
}
