import type { GradingStatus } from "./follow_submission.ts";

/** Texts that a page shows until the submission has a verdict. */
export interface GradingStatusTexts {
  readonly title: string;
  readonly detail: string;
  readonly verdict: "queued" | "running";
}

export function describeGradingStatus(
  { progress, isDisconnected, firstFailure }: GradingStatus,
): GradingStatusTexts {
  const { state, place, checks, failed } = progress;
  const disconnectedText = isDisconnected ? CONNECTION_LOST_TEXT : undefined;
  if (firstFailure !== undefined) {
    const rest = state === "queued" ? "wait for the grader" : "are still running";
    const detail = disconnectedText ?? `The other checks ${rest}.`;
    return { title: "A hidden check failed", detail, verdict: "running" };
  }
  if (state === "queued") {
    return {
      title: formatQueueTitle(place),
      detail: disconnectedText ?? "It is stored.",
      verdict: "queued",
    };
  }
  const title = checks === undefined
    ? "Grading"
    : `Grading: ${checks.done} of ${checks.all} checks done`;
  const detail = failed === undefined
    ? "The hidden checks are running."
    : `Failed: ${failed.promise}`;
  return { title, detail: disconnectedText ?? detail, verdict: "running" };
}

function formatQueueTitle(place: number | undefined): string {
  if (place === undefined) return "Waiting for the grader";
  return place === 1 ? "Next in line for the grader" : `Number ${place} in line for the grader`;
}

const CONNECTION_LOST_TEXT =
  "The connection was lost. Your submission is safe, and this page reconnects automatically.";
