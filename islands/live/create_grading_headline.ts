import type { GradingStatus } from "./follow_submission.ts";

const CONNECTION_LOST_TEXT =
  "The connection was lost. Your submission is safe, and this page reconnects automatically.";

/** Sums up a submission without a verdict. Screen readers announce it, so it has no counts. */
export function createGradingHeadline(
  status: GradingStatus,
): { readonly title: string; readonly detail: string; readonly verdict: "queued" | "running" } {
  return {
    title: status.firstFailure ? "A hidden check failed" : "Submitted",
    detail: describeNews(status),
    verdict: status.progress.state === "queued" ? "queued" : "running",
  };
}

function describeNews({ progress, isDisconnected, firstFailure }: GradingStatus): string {
  if (isDisconnected) return CONNECTION_LOST_TEXT;
  if (firstFailure) return "The other checks aren't done yet.";
  if (progress.failed) return `Failed: ${progress.failed.promise}`;
  return progress.isSlow ? "Grading is taking a while." : "";
}
