/**
 * Converts a verdict to the results.json of a Gradescope autograder:
 * https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
import { UNPASSED_TEXTS } from "@/explanations/results/describe_results.ts";
import type { CheckResult } from "@/engine/types.ts";
import { formatCount } from "@/lib/format_count.ts";
import { escapeControlCharacters } from "../terminal/escape_control_characters.ts";
import { formatDiagram } from "../terminal/format_diagram.ts";
import { createPaint } from "../terminal/paint.ts";
import { type DeepVerdict, describeDeepCheck } from "./check_deeply.ts";
import {
  formatFailure,
  formatHint,
  type FormatOptions,
  formatOverview,
  formatWarnings,
} from "./format_verdict.ts";

/** Maximum number of characters that are kept of a summary, a run or a diagram. */
export const TEXT_LENGTH_MAX = 16_000;

export interface GradescopeResults {
  readonly score: number;
  readonly output: string;
  readonly output_format: "text";
  readonly test_output_format: "text";
  readonly test_name_format: "text";
  readonly stdout_visibility: "hidden";
  readonly extra_data: Pick<DeepVerdict, "verdict" | "hashes" | "seeds">;
  readonly tests: readonly GradescopeTest[];
}

/** A check. It has no score, since an exercise's points are not a sum over its checks. */
interface GradescopeTest {
  readonly name: string;
  readonly status?: "passed" | "failed";
  readonly output: string;
}

export interface GradescopeOptions extends Omit<FormatOptions, "hasColor" | "printedFailure"> {
  /** Name of the graded file, which the summary mentions. */
  readonly fileName?: string;
}

/**
 * Returns the results that a learner sees on Gradescope.
 *
 * @throws Error if the grader failed. Results must have a score, and any score would be wrong.
 */
export function toGradescope(verdict: DeepVerdict, options: GradescopeOptions): GradescopeResults {
  if (verdict.verdict === "our fault") {
    throw new Error("There are no results for Gradescope, because the grader failed.");
  }
  const firstFailure = verdict.checks.find((check) => check.verdict === "failed");
  return {
    score: verdict.score,
    output: joinParts([
      formatOverview(verdict, options.title, createPaint(false)),
      verdict.deepCheck && describeDeepCheck(verdict),
      formatWarnings(verdict.warnings, createPaint(false)),
      options.fileName && `Graded file: ${options.fileName}`,
    ]),
    // By default, Gradescope renders this output as HTML. It can quote the learner's program.
    output_format: "text",
    test_output_format: "text",
    test_name_format: "text",
    // The grader's errors go there, and may reveal hidden checks.
    stdout_visibility: "hidden",
    extra_data: { verdict: verdict.verdict, hashes: verdict.hashes, seeds: verdict.seeds },
    tests: verdict.checks.map((check) => toTest(check, check === firstFailure, options)),
  };
}

function toTest(check: CheckResult, hasHint: boolean, options: GradescopeOptions): GradescopeTest {
  const { name, promise, verdict, message, counterexample } = check;
  if (verdict === "passed") return { name, status: "passed", output: joinParts([promise]) };
  if (verdict !== "failed") {
    return {
      name: `${name} (${UNPASSED_TEXTS[verdict]})`,
      // Gradescope has no third status. A check that ran out costs points; an unjudged one doesn't.
      ...verdict === "ran out" && { status: "failed" },
      output: joinParts([promise, message]),
    };
  }
  const format = { ...options, hasColor: false, canUnfold: false };
  const hasDiagram = counterexample !== null && counterexample.trace.nodes.length > 1 &&
    counterexample.trace.events.length > 0;
  return {
    name,
    status: "failed",
    output: joinParts([
      formatFailure(check, format),
      hasHint && formatHint(check, format),
      hasDiagram &&
      `The same run as a diagram:\n\n${formatDiagram(counterexample, message, format)}`,
    ]),
  };
}

/** Limits each part separately, so that a long run cannot push out the hint after it. */
function joinParts(parts: readonly (string | false | undefined)[]): string {
  const text = parts.flatMap((part) => part ? [shorten(part)] : []).join("\n\n");
  // A program or a cut can leave half of a surrogate pair, which strict JSON parsers reject.
  return escapeControlCharacters(text).toWellFormed();
}

/** Cuts out the middle of a long text. A failure starts with its explanation, and ends with its cause. */
function shorten(text: string): string {
  if (text.length <= TEXT_LENGTH_MAX) return text;
  const half = TEXT_LENGTH_MAX / 2;
  const omitted = formatCount(text.length - TEXT_LENGTH_MAX, "character");
  return `${text.slice(0, half)}\n[${omitted} left out]\n${text.slice(-half)}`;
}
