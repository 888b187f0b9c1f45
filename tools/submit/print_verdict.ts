import process from "node:process";
import type { CheckResult } from "@/engine/types.ts";
import { describeGradingStatus } from "@/islands/live/describe_grading_status.ts";
import type { GradingStatus } from "@/islands/live/follow_submission.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { type FormatOptions, formatVerdict } from "../grade/format_verdict.ts";
import { escapeControlCharacters } from "../terminal/escape_control_characters.ts";
import { REPORT_LINES_MAX } from "../terminal/fit_report.ts";
import { formatFailure } from "../terminal/format_failure.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { countLines } from "../terminal/wrap_text.ts";
import { awaitVerdict, type SiteLogin } from "./site_client.ts";

/** Room for a failure that arrives before its verdict. The verdict gets the rest. */
const EARLY_FAILURE_LINES_MAX = 34;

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
  let linesMax = REPORT_LINES_MAX;
  const verdict = await awaitVerdict(site, submission, (status) => {
    if (format !== undefined && status.firstFailure !== undefined && printedFailure === undefined) {
      printedFailure = escapeTexts(status.firstFailure);
      showProgressLine("", process.stderr);
      const text = formatFailure(printedFailure, { ...format, linesMax: EARLY_FAILURE_LINES_MAX });
      console.log(`${text}\n`);
      linesMax -= countLines(text, format);
    }
    showProgressLine(describeProgress(status), process.stderr);
  });
  showProgressLine("", process.stderr);
  if (format) {
    console.log(formatVerdict(escapeTexts(verdict), { ...format, printedFailure, linesMax }));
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
    (_, part) => typeof part === "string" ? escapeControlCharacters(part) : part,
  );
}
