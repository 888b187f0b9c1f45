import type { Cell, Column, CourseState, Grade, LatePolicy } from "../state.ts";

const INTERVAL_SECONDS = { hour: 3600, day: 86_400 };

/** Returns a grade with its lateness. Source: submission.rb and late_policy.rb in app/models. */
export function readGrade({ latePolicy }: CourseState, column: Column, cell: Cell): Grade {
  const { points, comment = cell.result?.comment, attempts, submittedAt } = cell;
  const secondsLate = submittedAt === undefined || column.dueAt === undefined
    ? 0
    : Math.max(Math.floor((submittedAt - column.dueAt) / 1000), 0);
  // The tool's own columns are assignments that expect no submission, so they have no penalty.
  const pointsDeducted = latePolicy && points !== undefined && column.owner === "link"
    ? calculatePenalty(latePolicy, points, column.maximum, secondsLate)
    : 0;
  return {
    points: points === undefined ? undefined : round(points - pointsDeducted),
    comment,
    attempts,
    submittedAt,
    secondsLate,
    pointsDeducted,
  };
}

function calculatePenalty(
  { percent, interval, minimumPercent = 0 }: LatePolicy,
  points: number,
  maximum: number,
  secondsLate: number,
): number {
  const penalty = Math.ceil(secondsLate / INTERVAL_SECONDS[interval]) * percent * maximum / 100;
  const aboveMinimum = Math.max(points - minimumPercent * maximum / 100, 0);
  return round(Math.min(penalty, aboveMinimum));
}

/** The gradebook shows two decimals. */
function round(points: number): number {
  return Number(points.toFixed(2));
}
