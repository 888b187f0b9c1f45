import type { RefusalCause } from "@/server/db/platform_tables.ts";
import type { PlatformError } from "./platform_client.ts";

/** Canvas gives its reasons in words, and most of them with the same status. */
const CAUSES_BY_ANSWER: readonly (readonly [RegExp, RefusalCause])[] = [
  [/unpublished/i, "unpublished"],
  [/allowed attempts/i, "no attempts"],
  [/not a student/i, "not a student"],
  [/concluded/i, "closed"],
  [/before last updated/i, "newer grade"],
];

/** Moodle gives only a status. */
const CAUSES_BY_STATUS: Readonly<Record<number, RefusalCause>> = {
  400: "not a student",
  401: "not allowed",
  403: "not allowed",
  404: "closed",
  409: "newer grade",
};

/** Returns whether the platform has declined a request. After other errors, anything may be true. */
export function isRefusal({ isOutage, status = 500 }: PlatformError): boolean {
  return !isOutage && (status < 500 || status === 501);
}

/** Returns the most likely reason why a gradebook did not show a cell, or did not change it. */
export function findRefusalCause(
  error: PlatformError,
  step: "read" | "write" = "read",
): RefusalCause {
  const { isOutage, message, status = 0 } = error;
  if (isOutage) return "outage";
  // For a lock, Moodle's answer is empty. Its other errors come with a page.
  if (!isRefusal(error)) return step === "write" && message.endsWith(" 500") ? "locked" : "error";
  if (step === "read" && status === 400) return "unknown";
  return CAUSES_BY_ANSWER.find(([pattern]) => pattern.test(message))?.[1] ??
    CAUSES_BY_STATUS[status] ?? "unknown";
}

/** Returns, for example, "2 scores have not reached the gradebook". */
export function describeFailedScores(count: number): string {
  return `${count === 1 ? "1 score has" : `${count} scores have`} not reached the gradebook`;
}

/** Explanation of each problem, with advice for the instructor. */
export const PROBLEM_TEXTS: Readonly<
  Record<RefusalCause, { readonly what: string; readonly advice: string }>
> = {
  "outage": {
    what: "The platform is down, or does not let Truthlab sign in",
    advice: "The scores follow when it is back. If this lasts, show its administrator the answer " +
      "below.",
  },
  "error": {
    what: "The platform had an error",
    advice: "This usually ends by itself. If it lasts, show its administrator the answer below.",
  },
  "not a student": {
    what: "The platform does not know these people as students of the course",
    advice: "If they have left, update the roster from the course. If they still take part, " +
      "enroll them again.",
  },
  "locked": {
    what: "The grade or its column is probably locked",
    advice: "Unlock it in the gradebook, or keep that grade. " +
      "If nothing is locked, the platform has an error: tell its administrator.",
  },
  "unpublished": {
    what: "The assignment is not published",
    advice: "Publish it in the course.",
  },
  "no attempts": {
    what: "The assignment allows no more attempts",
    advice: "Each better submission uses one. Allow unlimited attempts in its settings.",
  },
  "closed": {
    what: "The course or the column is closed or deleted",
    advice: "If the course has ended, archive this class. Otherwise, open the course again.",
  },
  "not allowed": {
    what: "Truthlab is not allowed to use this gradebook",
    advice: "Ask the platform's administrator to turn on Truthlab and its grade service for the " +
      "course.",
  },
  "newer grade": {
    what: "The gradebook has a grade with a later time",
    advice:
      "This usually ends by itself. If it lasts, ask the administrators to check the clocks " +
      "of both servers.",
  },
  "unknown": {
    what: "The platform refuses for another reason",
    advice: "Show its administrator the answer below.",
  },
};
