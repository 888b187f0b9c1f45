/** Canvas's scores and results. Source: scores_controller.rb, results_controller.rb, result.rb. */
import { changeByTool } from "../entries.ts";
import { type Call, readJson, sendJson, type Unchecked } from "../http.ts";
import { MEDIA_TYPES, SCOPES } from "../lti_names.ts";
import { findResults } from "../results.ts";
import { type Cell, type Column, findActiveRole, type PlatformState } from "../state.ts";
import { findColumn, openGradebook, refuse, refuseMistake, takePage } from "./services.ts";
import { formatColumnUrl } from "./urls.ts";

export const SUBMISSION_EXTENSION = "https://canvas.instructure.com/lti/submission";

const ACTIVITY_STATES = ["Initialized", "Started", "InProgress", "Submitted", "Completed"];
const GRADED_STATES = ["FullyGraded", "PendingManual"];
const GRADING_STATES = [...GRADED_STATES, "Pending", "Failed", "NotReady"];

/** Checks a score in the order of the controller's filters, and stores it. */
export function acceptScore(state: PlatformState, call: Call): Response {
  const course = openGradebook(state, call, [SCOPES.scores]);
  const column = findColumn(course, call);
  const score = readJson(call);
  if (!findActiveRole(course, score.userId)?.endsWith("student")) {
    throw refuse(422, "User not found in course or is not a student");
  }
  for (const name of ["activityProgress", "gradingProgress", "timestamp"]) {
    if (!score[name]) throw refuseMistake(400, `${name} is missing`);
  }
  if (column.link?.isPublished === false) throw refuse(422, "This assignment is still unpublished");
  const { modifiedAt, attempts = 0 } = column.cells.get(score.userId) ?? {};
  checkTimestamp(score, modifiedAt);
  if (hasPoints(score)) checkPoints(score, column);
  const submittedAt = readSubmittedAt(score, state.now());
  if (isNewSubmission(score) && attempts >= (column.allowedAttempts ?? Infinity)) {
    throw refuse(
      422,
      "The maximum number of allowed attempts has been reached for this submission",
    );
  }
  if (!ACTIVITY_STATES.includes(score.activityProgress)) {
    throw refuseMistake(422, "activityProgress is unknown");
  }
  if (!GRADING_STATES.includes(score.gradingProgress)) {
    throw refuseMistake(422, "gradingProgress is unknown");
  }

  const isSubmitted = isNewSubmission(score) && score.activityProgress !== "Initialized";
  changeByTool(state, { course, column, personId: score.userId }, (cell) => {
    if (isSubmitted) submit(cell, submittedAt);
    grade(column, cell, score);
  });
  const resultUrl = `${formatColumnUrl(state, course, column)}/results/${score.userId}`;
  return sendJson({ [SUBMISSION_EXTENSION]: { content_items: [] }, resultUrl }, MEDIA_TYPES.score);
}

/** Results have no time, and never show teachers' comments. Source: results_serializer.rb. */
export function listResults(state: PlatformState, call: Call): Response {
  const course = openGradebook(state, call, [SCOPES.results]);
  const column = findColumn(course, call);
  const scoreOf = formatColumnUrl(state, course, column);
  const { page, link } = takePage(findResults(state, column, call), call);
  const results = page.map(({ userId, resultScore, resultMaximum, comment }) => ({
    id: `${scoreOf}/results/${userId}`,
    scoreOf,
    userId,
    resultScore,
    resultMaximum,
    comment,
  }));
  return sendJson(results, MEDIA_TYPES.results, { link });
}

function checkTimestamp({ timestamp }: Unchecked, modifiedAt = -Infinity): void {
  const provided = `Provided timestamp of ${timestamp}`;
  const time = Date.parse(timestamp);
  if (isNaN(time)) throw refuseMistake(400, `${provided} not a valid timestamp`);
  if (modifiedAt <= time) return;
  const last = new Date(modifiedAt).toISOString();
  throw refuse(400, `${provided} before last updated timestamp of ${last}`);
}

function checkPoints({ scoreGiven, scoreMaximum }: Unchecked, column: Column): void {
  const checks = {
    "ScoreMaximum not supplied when ScoreGiven present.": scoreMaximum === undefined,
    "ScoreMaximum must be greater than or equal to 0": scoreMaximum < 0,
    "cannot be zero if line item's maximum is not zero": !Number(scoreMaximum) && column.maximum,
    "ScoreGiven must be greater than or equal to 0": scoreGiven < 0,
  };
  for (const [message, isWrong] of Object.entries(checks)) {
    if (isWrong) throw refuseMistake(422, message);
  }
}

/** Returns the time of the submission. Without one, it is the time at which the score arrives. */
function readSubmittedAt(score: Unchecked, now: number): number {
  const text = score.submission?.submittedAt ?? score[SUBMISSION_EXTENSION]?.submitted_at;
  if (!text) return now;
  const provided = `Provided submitted_at timestamp of ${text}`;
  const time = Date.parse(text);
  if (isNaN(time)) throw refuseMistake(400, `${provided} not a valid timestamp`);
  if (time > now + 60_000) throw refuseMistake(400, `${provided} in the future`);
  return time;
}

function hasPoints({ gradingProgress, scoreGiven }: Unchecked): boolean {
  return GRADED_STATES.includes(gradingProgress) && (scoreGiven ?? undefined) !== undefined;
}

function isNewSubmission(score: Unchecked): boolean {
  const { new_submission, submission_type } = score[SUBMISSION_EXTENSION] ?? {};
  return new_submission !== false && submission_type !== "none";
}

/** Counts an attempt only if the time changes. Source: app/models/submission.rb. */
function submit(cell: Cell, submittedAt: number): void {
  if (cell.submittedAt !== submittedAt) cell.attempts++;
  cell.submittedAt = submittedAt;
}

/** Despite its name, prioritize_non_tool_grade keeps any grade, also one from the tool. */
function grade(column: Column, cell: Cell, score: Unchecked): void {
  const { preserve_score, prioritize_non_tool_grade } = score[SUBMISSION_EXTENSION] ?? {};
  cell.modifiedAt = Date.parse(score.timestamp);
  // The result takes the tool's numbers, whatever happens to the grade.
  cell.result = {
    resultScore: score.scoreGiven ?? undefined,
    resultMaximum: score.scoreMaximum,
    comment: score.comment ?? cell.result?.comment,
  };
  if (preserve_score) return;
  if (!hasPoints(score)) cell.points = undefined;
  else if (!prioritize_non_tool_grade || cell.points === undefined) {
    const scaled = score.scoreGiven * (column.maximum / score.scoreMaximum || 1);
    const points = column.scale && scaled > 0 ? column.maximum : scaled;
    Object.assign(cell, { points, isExcused: false, isGraderPerson: false });
  }
}
