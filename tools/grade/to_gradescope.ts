/**
 * Converts a verdict to the results.json of a Gradescope autograder:
 * https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
import type { CheckResult } from "@/engine/types.ts";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { UNPASSED_TEXTS } from "@/explanations/results/describe_results.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { formatCount } from "@/lib/format_count.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import { writePart } from "../terminal/fit_report.ts";
import { type FailureFormat, type Guidance, listFailureParts } from "../terminal/format_failure.ts";
import { formatStalledNodes } from "../terminal/format_raw_data.ts";
import { formatRows } from "../terminal/format_rows.ts";
import { type DeepVerdict, describeDeepCheck } from "./check_deeply.ts";
import { formatOverview, formatWarnings } from "./format_verdict.ts";

/** Maximum number of characters that are kept of a summary, an explanation or a run. */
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

interface GradescopeOptions extends Guidance, Pick<FailureFormat, "inspection"> {
  readonly title: string;
  /** True: every failure has its run, with all steps. */
  readonly isUnfolded?: boolean;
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
  const format = { ...options, hasColor: false };
  return {
    score: verdict.score,
    output: joinParts([
      formatOverview(verdict, format),
      verdict.deepCheck && describeDeepCheck(verdict),
      formatWarnings(verdict.warnings, format),
      options.fileName && `Graded file: ${options.fileName}`,
    ]),
    // By default, Gradescope renders this output as HTML. It can quote the learner's program.
    output_format: "text",
    test_output_format: "text",
    test_name_format: "text",
    // The grader's errors go there, and may reveal hidden checks.
    stdout_visibility: "hidden",
    extra_data: { verdict: verdict.verdict, hashes: verdict.hashes, seeds: verdict.seeds },
    tests: sortChecks(verdict.checks).map((check, index) => toTest(check, index === 0, format)),
  };
}

function toTest(check: CheckResult, isFirst: boolean, format: FailureFormat): GradescopeTest {
  const { name, promise, verdict, message } = check;
  if (verdict === "passed") return { name, status: "passed", output: joinParts([promise]) };
  if (verdict !== "failed") {
    return {
      name: `${name} (${UNPASSED_TEXTS[verdict]})`,
      // Gradescope has no third status. A check that ran out costs points; an unjudged one doesn't.
      ...verdict === "ran out" && { status: "failed" },
      output: joinParts([promise, message]),
    };
  }
  const parts = isFirst || format.isUnfolded
    ? explainFailure(check, format)
    : [promise, describeFailure(check)];
  return { name, status: "failed", output: joinParts(parts) };
}

/** A learner cannot add `--unfold` here, so the story is followed by its data. */
function explainFailure(check: CheckResult, format: FailureFormat): string[] {
  const { counterexample: run, message } = check;
  const parts = listFailureParts(check, format).map((part) => writePart(part, Infinity));
  if (run === null || run.trace.events.length === 0 || format.isUnfolded) return parts;
  const steps = tellStory(run, { message }).rows.filter(({ kind }) => kind === "step");
  return [
    ...parts,
    "The same steps with their data:",
    formatRows(steps, { trace: run.trace }, format),
    formatStalledNodes(run, format),
  ];
}

/** Limits each part separately, so that a long one cannot push out the others. */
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
