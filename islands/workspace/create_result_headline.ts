import { describeSearchLimit } from "@/explanations/results/describe_weakened_search.ts";
import { describeResults, UNPASSED_TEXTS } from "@/explanations/results/describe_results.ts";
import { hasHeld } from "@/engine/scoring/has_held.ts";
import type { CheckResult } from "@/engine/types.ts";
import { createStatusHeadline, type ResultHeadline } from "./create_status_headline.ts";
import { isRecheck, isSavedTest } from "./list_checks.ts";
import type { RunStatus } from "./use_run_result.ts";

/** @param stageHeadline of the latest Run, if the checks ran stage by stage. */
export function createResultHeadline(status: RunStatus, stageHeadline?: string): ResultHeadline {
  if (status.kind === "ran") return createRanHeadline(status, stageHeadline);
  return status.kind === "graded" ? createGradedHeadline(status) : createStatusHeadline(status);
}

function createRanHeadline(
  { outcome, isUntouched }: Extract<RunStatus, { kind: "ran" }>,
  stageHeadline: string | undefined,
): ResultHeadline {
  switch (outcome.kind) {
    case "not gradable":
      // It has passed the earlier part, so it only lacks something that this one asks for.
      if (isUntouched) {
        return { title: "Not yet: this part asks for more", detail: "", verdict: "failed" };
      }
      return { title: "The program cannot run", detail: "", verdict: "not gradable" };
    case "ran out":
      return { title: "The program ran out of time or memory", detail: "", verdict: "ran out" };
    case "our fault":
      if (outcome.isLoadError) return { title: "Not run", detail: "", verdict: "not run" };
      return { title: "Grader error", detail: "", verdict: "our fault" };
    case "done": {
      const { checks, verdict } = outcome;
      const rechecks = checks.filter(isRecheck);
      const openRecheck = rechecks.findLast((each) => each.verdict !== "passed");
      if (openRecheck !== undefined) return createRecheckHeadline(openRecheck);
      const savedTests = checks.filter(isSavedTest);
      const publicChecks = checks.filter((check) => !isSavedTest(check) && !isRecheck(check));
      const resultsText = describeResults("public checks", publicChecks) +
        describeSavedTests(savedTests, publicChecks);
      const summary = `${resultsText[0].toUpperCase()}${resultsText.slice(1)}`;
      if (verdict !== "passed") {
        if (checks.every(hasHeld)) {
          const detail = "Your program does too little so far for these checks to judge it.";
          return { title: stageHeadline ?? summary, detail, verdict: "not run" };
        }
        // If only a saved test fails, the stage has passed, and must not stand beside a red cross.
        return stageHeadline !== undefined && !publicChecks.every(hasHeld)
          ? { title: stageHeadline, detail: summary, verdict }
          : { title: summary, detail: "", verdict };
      }
      if (rechecks.length > 0 && savedTests.every((each) => each.verdict === "passed")) {
        return { title: stageHeadline ?? summary, detail: describeFixed(rechecks.length), verdict };
      }
      const detail = [
        stageHeadline !== undefined && savedTests.length > 0 && `${summary}.`,
        !outcome.stages?.hasMore && "Submit the program to run the hidden checks.",
      ].filter(Boolean).join(" ");
      return { title: stageHeadline ?? summary, detail, verdict };
    }
  }
}

function createRecheckHeadline({ verdict, message }: CheckResult): ResultHeadline {
  if (verdict === "not run") {
    const [reason] = message.split(/(?<=\.) /);
    return { title: "Public checks passed, hidden failure not rechecked", detail: reason, verdict };
  }
  const title = `A hidden check ${
    verdict === "failed" ? "still fails" : UNPASSED_TEXTS["ran out"]
  }`;
  return { title, detail: "This is the run that your submission failed.", verdict };
}

function describeFixed(runCount: number): string {
  const runs = runCount === 1 ? "The failed run passes" : `${runCount} failed runs pass`;
  return `${runs} now. Submit runs the other hidden checks.`;
}

function createGradedHeadline(
  { submission, isEarlier, isSuperseded, showsPoints }: Extract<RunStatus, { kind: "graded" }>,
): ResultHeadline {
  const { verdict, checks = [], score = 0, scoreReason } = submission.verdict ?? {};
  const detail = [
    isEarlier && `This is ${isSuperseded ? "an earlier" : "your last"} submission.`,
    showsPoints && `${score} of 100 points.`,
    showsPoints && verdict !== "passed" && scoreReason,
    submission.scoreNote,
    verdict === "passed" && describeSearchLimit(checks),
  ].filter(Boolean).join(" ");
  const resultsText = describeResults("hidden checks", checks);
  switch (verdict) {
    case "passed":
      return { title: `Passed: ${resultsText.replace(" passed", "")}`, detail, verdict };
    case "not gradable":
      return { title: "The program cannot be graded", detail: "It is stored.", verdict };
    case "failed":
      return { title: `Not yet: ${resultsText}`, detail, verdict };
    case "ran out":
      return {
        title: checks.length === 0 ? "Out of time or memory" : `Not yet: ${resultsText}`,
        detail,
        verdict,
      };
    default:
      return {
        title: "Grader error",
        detail: "This is not your fault. Please submit again.",
        verdict: "our fault",
      };
  }
}

/**
 * Summarizes the results of the learner's saved tests, if there are any. Does not say that they
 * passed if a public check did not, since that would sound as if the program worked.
 */
function describeSavedTests(
  savedTests: readonly CheckResult[],
  publicChecks: readonly CheckResult[],
): string {
  if (savedTests.length === 0) return "";
  if (savedTests.every(hasHeld) && !publicChecks.every(hasHeld)) return "";
  if (savedTests.length > 1) return `, ${describeResults("saved tests", savedTests)}`;
  const [{ verdict }] = savedTests;
  return `, the saved test ${verdict === "passed" ? "passed" : UNPASSED_TEXTS[verdict]}`;
}
