import { formatCount } from "@/lib/format_count.ts";
import { STUCK_AFTER_SUBMISSIONS } from "@/lib/matrix_view.ts";
import type { StandingTable } from "@/server/db/schema.ts";
import { isLate } from "../due_times/due_time.ts";

const STOPPED_AFTER_DAYS = 7;
const DAY_MS = 24 * 60 * 60_000;

/** The rule, as pages and docs/teaching.md state it. */
export const HELP_RULE_TEXT =
  "Learners need help with an open exercise if they have neither passed nor been graded by hand, " +
  `and their last ${STUCK_AFTER_SUBMISSIONS} attempts brought no better score and no newly passed check or combination of checks. ` +
  `They also need help if they stopped submitting ${STOPPED_AFTER_DAYS} or more days ago (unless their due time ` +
  `is still over ${STOPPED_AFTER_DAYS} days away), or if their due time has passed and they have submitted nothing. ` +
  "Submissions that do not count in the class are ignored.";

export type HelpReason =
  | { readonly kind: "no progress"; readonly attempts: number }
  /** `days` are whole days since the last submission. */
  | { readonly kind: "stopped"; readonly days: number }
  /** `days` are whole days since the learner's due time. */
  | { readonly kind: "not begun"; readonly days: number };

/** A learner's submissions to an exercise that is neither passed nor graded by hand. */
export type UnfinishedWork = Pick<StandingTable, "stalled_attempts" | "last_at" | "counted_at">;

/**
 * Returns why a learner needs help with an open exercise, or undefined if they do not.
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
  if (work === undefined) {
    const isOverdue = dueAt !== null && isLate(nowMs, dueAt);
    return isOverdue ? { kind: "not begun", days: countDaysSince(dueAt) } : undefined;
  }
  // The grader has not judged any of these submissions yet.
  if (work.counted_at === null) return undefined;
  const days = countDaysSince(work.last_at);
  const hasTime = dueAt !== null && Date.parse(dueAt) - nowMs > STOPPED_AFTER_DAYS * DAY_MS;
  if (days >= STOPPED_AFTER_DAYS && !hasTime) return { kind: "stopped", days };
  const attempts = work.stalled_attempts;
  return attempts >= STUCK_AFTER_SUBMISSIONS ? { kind: "no progress", attempts } : undefined;
}

/** Returns a reason in words, such as "stopped 12 days ago". */
export function describeHelpReason(reason: HelpReason): string {
  if (reason.kind === "no progress") {
    return `${formatCount(reason.attempts, "attempt")} without progress`;
  }
  const days = formatCount(reason.days, "day");
  if (reason.kind === "stopped") return `stopped ${days} ago`;
  return `no result, ${reason.days === 0 ? "just" : days} overdue`;
}

const KINDS_BY_URGENCY: readonly HelpReason["kind"][] = ["no progress", "stopped", "not begun"];

/**
 * Sorts the most urgent reason first. Help does the most for learners who are still trying, and
 * then for those who gave up most recently.
 */
export function compareHelpReasons(one: HelpReason, other: HelpReason): number {
  const rank = (reason: HelpReason) => "days" in reason ? reason.days : -reason.attempts;
  return KINDS_BY_URGENCY.indexOf(one.kind) - KINDS_BY_URGENCY.indexOf(other.kind) ||
    rank(one) - rank(other);
}
