/**
 * Moodle's scores and results. Source: scores.php and gradebookservices.php in
 * mod/lti/service/gradebookservices.
 */
import { changeByTool } from "../entries.ts";
import {
  type Call,
  readContentType,
  readJson,
  Refusal,
  sendJson,
  type Unchecked,
} from "../http.ts";
import { MEDIA_TYPES, SCOPES } from "../lti_names.ts";
import { findResults } from "../results.ts";
import type { PlatformState } from "../state.ts";
import { dropMilliseconds, storeGrade } from "./cells.ts";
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
    points: isGraded ? score.scoreGiven * scale : undefined,
    comment: score.comment || undefined,
  };
  // A score without points loses its timestamp, and gets the time of its arrival.
  const gradedAt = isGraded ? time : state.now();
  const place = { course, column, personId };
  changeByTool(state, place, (cell) => storeGrade(column, cell, grade, gradedAt));
  return new Response(null, { headers: { "content-type": `${MEDIA_TYPES.score}; charset=utf-8` } });
}

/** Source: results.php. */
export function listResults(state: PlatformState, call: Call): Response {
  const course = openCourse(state, call, [SCOPES.results]);
  requireType(call, readAccept(call), MEDIA_TYPES.results);
  const column = findColumn(course, call);
  const scoreOf = formatColumnUrl(state, course, column);
  const { page, next } = takePage(findResults(state, column, call), call);
  const results = page.map(({ userId, modifiedAt, ...result }) => ({
    id: `${scoreOf.replace("?", "/results?")}&user_id=${userId}`,
    userId,
    ...result.resultScore !== undefined && {
      ...result,
      scoreOf,
      timestamp: new Date(modifiedAt).toISOString().replace(".000Z", "+00:00"),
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
