import { formatCount } from "@/lib/format_count.ts";
import { STUCK_AFTER_SUBMISSIONS } from "@/lib/matrix_view.ts";
import type { StandingTable } from "@/server/db/schema.ts";
import { isLate } from "../due_times/due_time.ts";

const STOPPED_AFTER_DAYS = 7;
const DAY_MS = 24 * 60 * 60_000;

/** The rule, as pages state it. */
export const HELP_RULE_TEXT =
  `Learners need help if their last ${STUCK_AFTER_SUBMISSIONS} attempts brought no better score and no newly passed check or combination of checks, ` +
  `or if they stopped ${STOPPED_AFTER_DAYS} or more days ago (unless their due time is still over ${STOPPED_AFTER_DAYS} days away). ` +
  "After their due time they are behind instead, unless they are still submitting. " +
  "Both leave out exercises that are passed, excused or graded by hand, or can no longer earn points.";

/** Pages call these "Needs help" and "Behind". */
export type HelpGroup = "stuck" | "behind";

export type HelpReason =
  | { readonly kind: "no progress"; readonly attempts: number }
  /** `days` are whole days since the last submission. */
  | { readonly kind: "stopped"; readonly days: number }
  /** `days` are whole days since the learner's due time. */
  | { readonly kind: "not passed yet" | "not begun"; readonly days: number };

export function groupOf({ kind }: HelpReason): HelpGroup {
  return kind === "no progress" || kind === "stopped" ? "stuck" : "behind";
}

/** A learner's submissions to an exercise that is neither passed nor graded by hand. */
export type UnfinishedWork = Pick<StandingTable, "stalled_attempts" | "last_at" | "counted_at">;

/**
 * Returns why a learner needs help with an open exercise, or is behind; otherwise undefined.
 *
 * @param work undefined if the learner has submitted nothing.
 * @param dueAt the learner's own due time, with extensions.
 */
export function findHelpReason(
  work: UnfinishedWork | undefined,
  dueAt: string | null,
  nowMs: number,
): HelpReason | undefined {
  const countDaysSince = (time: string) => Math.floor((nowMs - Date.parse(time)) / DAY_MS);
  const isOverdue = dueAt !== null && isLate(nowMs, dueAt);
  if (work === undefined) {
    return isOverdue ? { kind: "not begun", days: countDaysSince(dueAt) } : undefined;
  }
  // The grader has not judged any of these submissions yet.
  if (work.counted_at === null || work.last_at === null) return undefined;
  const days = countDaysSince(work.last_at);
  const hasTime = dueAt !== null && Date.parse(dueAt) - nowMs > STOPPED_AFTER_DAYS * DAY_MS;
  const hasStopped = days >= STOPPED_AFTER_DAYS && !hasTime;
  const attempts = work.stalled_attempts;
  if (!hasStopped && attempts >= STUCK_AFTER_SUBMISSIONS) return { kind: "no progress", attempts };
  if (!isOverdue) return hasStopped ? { kind: "stopped", days } : undefined;
  const isCatchingUp = !hasStopped && isLate(work.last_at, dueAt);
  return isCatchingUp ? undefined : { kind: "not passed yet", days: countDaysSince(dueAt) };
}

/** Returns a reason in words, such as "stopped 12 days ago". */
export function describeHelpReason(reason: HelpReason, hasDraft = false): string {
  if (reason.kind === "no progress") {
    return `${formatCount(reason.attempts, "attempt")} without progress`;
  }
  const days = formatCount(reason.days, "day");
  if (reason.kind === "stopped") return `stopped ${days} ago`;
  const state = reason.kind === "not begun" && hasDraft ? "nothing submitted" : reason.kind;
  return `${state}, ${reason.days === 0 ? "just" : days} overdue`;
}

/**
 * Sorts the most urgent reason of a group first. Help does the most for learners who are still
 * trying, and then for those who gave up or fell behind most recently.
 */
export function compareHelpReasons(one: HelpReason, other: HelpReason): number {
  const rank = (reason: HelpReason) => "days" in reason ? reason.days : -reason.attempts;
  return rank(one) - rank(other);
}
