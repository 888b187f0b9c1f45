import process from "node:process";
import type { CheckResult } from "@/engine/types.ts";
import { describeGradingStatus } from "@/islands/live/describe_grading_status.ts";
import type { GradingStatus } from "@/islands/live/follow_submission.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { type FormatOptions, formatVerdict } from "../grade/format_verdict.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import { REPORT_LINES_MAX } from "../terminal/fit_report.ts";
import { formatFailure } from "../terminal/format_failure.ts";
import { inspectFailure } from "../terminal/inspect_failure.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { countLines } from "../terminal/wrap_text.ts";
import { awaitVerdict, fetchDebugReply, type SiteLogin } from "./site_client.ts";

/** Room for a failure that arrives before its verdict. The verdict gets the rest. */
const EARLY_FAILURE_LINES_MAX = 37;

/**
 * Waits for a verdict. Prints the first failing run as soon as the site has it, and then the verdict.
 *
 * @param format undefined: shows only the progress.
 */
export async function awaitAndPrintVerdict(
  site: SiteLogin,
  submission: { readonly id: string; readonly url: string },
  format: FormatOptions | undefined,
): Promise<SubmissionVerdict> {
  let printedFailure: CheckResult | undefined;
  let printing: Promise<void> | undefined;
  let linesMax = REPORT_LINES_MAX;
  const inspect = (checks: readonly CheckResult[]) =>
    inspectFailure(checks, (request) => fetchDebugReply(site, submission.id, request));
  const printEarly = async (failure: CheckResult, format: FormatOptions) => {
    const inspection = await inspect([failure]);
    const text = formatFailure(failure, {
      ...format,
      inspection,
      linesMax: EARLY_FAILURE_LINES_MAX,
    });
    showProgressLine("", process.stderr);
    console.log(`${text}\n`);
    linesMax -= countLines(text, format);
  };
  const verdict = await awaitVerdict(site, submission, (status) => {
    if (format !== undefined && status.firstFailure !== undefined && printedFailure === undefined) {
      printedFailure = escapeTexts(status.firstFailure);
      printing = printEarly(printedFailure, format);
    }
    showProgressLine(describeProgress(status), process.stderr);
  }).finally(() => printing);
  showProgressLine("", process.stderr);
  if (format) {
    const inspection = printedFailure ? undefined : await inspect(verdict.checks);
    const options = { ...format, inspection, printedFailure, linesMax };
    console.log(formatVerdict(escapeTexts(verdict), options));
  }
  return verdict;
}

function describeProgress(status: GradingStatus): string {
  if (status.isDisconnected) return "Submitted. Connection lost, trying again";
  return describeGradingStatus({ ...status, firstFailure: undefined }).title;
}

/** The texts come from the site, so their control characters must not move the cursor. */
function escapeTexts<Value>(value: Value): Value {
  return JSON.parse(
    JSON.stringify(value),
    // A program keeps its tabs and line ends, since its lines are trimmed and escaped when quoted.
    (key, part) =>
      typeof part === "string" && key !== "program" ? escapeControlCharacters(part) : part,
  );
}
