import type { GradingStatus } from "./follow_submission.ts";

const SLOW_TEXTS = {
  queued: "Other programs go first, and then your grading will start over.",
  running: "Grading continues, but other programs go first.",
};
const SAME_VERDICT_TEXT = "This won't change your verdict.";

/** Says how far a submission has got. `detail` is empty unless its grading is slow. */
export function describeGradingStatus(
  { progress: { state, place, checks, isSlow } }: GradingStatus,
): { readonly title: string; readonly detail: string } {
  const phase = state === "queued" ? state : "running";
  const detail = isSlow ? `${SLOW_TEXTS[phase]} ${SAME_VERDICT_TEXT}` : "";
  if (phase === "running") {
    const count = checks ? `: ${checks.done} of ${checks.all} checks done` : "";
    return { title: `Grading${count}`, detail };
  }
  if (place === undefined) return { title: "Waiting for the grader", detail };
  const line = isSlow ? "among slow programs" : "for the grader";
  return { title: `${place === 1 ? "Next" : `Number ${place}`} in line ${line}`, detail };
}
