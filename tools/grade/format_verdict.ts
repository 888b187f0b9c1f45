import { describeFirstNaN } from "@/explanations/results/describe_first_nan.ts";
import { describeResults } from "@/explanations/results/describe_results.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import type { CheckResult } from "@/engine/types.ts";
import type { ProgramWarning } from "@/engine/world/guest.ts";
import type { CheckHints } from "@/lib/check_hints/check_hints.ts";
import { chooseHint } from "@/explanations/hints/choose_hint.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { escapeControlCharacters } from "../terminal/escape_control_characters.ts";
import { formatOperations } from "../terminal/format_operations.ts";
import { formatRun, type RunFormat } from "../terminal/format_run.ts";
import { formatStall } from "../terminal/format_stall.ts";
import { type Color, createPaint, type Paint } from "../terminal/paint.ts";

const SIGN_BY_VERDICT: Readonly<Record<CheckResult["verdict"], { sign: string; color: Color }>> = {
  passed: { sign: "✓", color: "green" },
  failed: { sign: "✗", color: "red" },
  "ran out": { sign: "!", color: "yellow" },
  "not run": { sign: "·", color: "dim" },
};

export interface ChecksFormat extends Omit<RunFormat, "paint"> {
  readonly hasColor: boolean;
  readonly checkHints?: CheckHints;
  /** A failure that was printed before the verdict. */
  readonly printedFailure?: CheckResult;
}

export interface FormatOptions extends ChecksFormat {
  readonly title: string;
}

/**
 * Formats a verdict for a terminal: a list of all checks, then the counterexample of each failed
 * one.
 */
export function formatVerdict(verdict: SubmissionVerdict, options: FormatOptions): string {
  const paint = createPaint(options.hasColor);
  const parts = [
    formatOverview(verdict, options.title, paint),
    formatChecks(verdict.checks, options),
    formatWarnings(verdict.warnings, paint),
    paint(formatFooter(verdict), "dim"),
  ];
  return parts.filter((part) => part !== "").join("\n\n");
}

/** Formats the outcome and the points of a verdict, with their reasons. */
export function formatOverview(verdict: SubmissionVerdict, title: string, paint: Paint): string {
  const parts = [
    formatHeadline(verdict, title, paint),
    formatSummary(verdict),
    verdict.reason === "" ? "" : indentText(escapeControlCharacters(verdict.reason), "  "),
  ];
  return parts.filter((part) => part !== "").join("\n\n");
}

/** Formats checks for a terminal: a list of all, then the counterexample of each failed one. */
export function formatChecks(checks: readonly CheckResult[], format: ChecksFormat): string {
  const { printedFailure } = format;
  const failures = checks.filter(({ verdict, message }) =>
    verdict === "failed" && message !== printedFailure?.message
  );
  const parts = [
    formatCheckList(checks, createPaint(format.hasColor)),
    // Later failures often follow from the first, so their hints would point away from the cause.
    ...failures.map((check, index) =>
      index === 0 && printedFailure === undefined
        ? formatFirstFailure(check, format)
        : formatFailure(check, format)
    ),
  ];
  return parts.filter((part) => part !== "").join("\n\n");
}

/** Formats a failed check with its run and its hint. */
export function formatFirstFailure(check: CheckResult, format: ChecksFormat): string {
  return [formatFailure(check, format), formatHint(check, format)].filter(Boolean).join("\n\n");
}

/** Formats the hint for a failed check. Empty if none fits. */
export function formatHint(check: CheckResult, format: ChecksFormat): string {
  const hint = chooseHint(format.checkHints, check);
  const label = createPaint(format.hasColor)("Hint:", "bold");
  return hint === undefined ? "" : `  ${label} ${escapeControlCharacters(hint)}`;
}

/** Formats a program's warnings. They belong below the runs, where a terminal's reader starts. */
export function formatWarnings(
  warnings: readonly ProgramWarning[] | undefined,
  paint: Paint,
): string {
  return (warnings ?? []).map(({ line, text }) =>
    `  ${paint(`Warning, line ${line}:`, "yellow")} ${escapeControlCharacters(text)}`
  ).join("\n");
}

function formatHeadline(verdict: SubmissionVerdict, title: string, paint: Paint): string {
  const color = verdict.verdict === "passed"
    ? "green"
    : verdict.verdict === "failed"
    ? "red"
    : "yellow";
  const points = verdict.checks.length === 0 ? "" : `, ${verdict.score} of 100 points`;
  return `${paint(title, "bold")}: ${paint(verdict.verdict, color)}${points}`;
}

/** Counts the checks that did not pass, and says why some are undecided and how the points came about. */
function formatSummary({ verdict, reason, checks, scoreReason }: SubmissionVerdict): string {
  if (verdict === "passed" || checks.length === 0) return "";
  const causes = ["ran out", "not run"].map((undecided) =>
    checks.find((check) => check.verdict === undecided && check.message !== "")?.message
  );
  const lines = [`${describeResults("checks", checks)}.`, ...causes, scoreReason];
  const text = lines.filter((line) => line !== undefined && line !== reason).join("\n");
  return indentText(escapeControlCharacters(text), "  ");
}

function formatCheckList(checks: readonly CheckResult[], paint: Paint): string {
  const width = Math.max(0, ...checks.map((check) => check.name.length));
  return checks.map((check) => {
    const { sign, color } = SIGN_BY_VERDICT[check.verdict];
    return `  ${paint(sign, color)} ${check.name.padEnd(width)}  ${paint(check.promise, "dim")}`;
  }).join("\n");
}

/** Formats a failed check with its run. */
export function formatFailure(check: CheckResult, format: ChecksFormat): string {
  const paint = createPaint(format.hasColor);
  const name = escapeControlCharacters(check.name);
  const head = `${paint(SIGN_BY_VERDICT.failed.sign, "red")} ${paint(name, "bold")}`;
  const { counterexample } = check;
  const firstNaN = counterexample && formatSentence(describeFirstNaN(counterexample));
  const text = [firstNaN, check.message].filter(Boolean).join("\n");
  const message = indentText(escapeControlCharacters(text), "  ");
  if (counterexample === null) return `${head}\n${message}`;
  const events = formatRun(counterexample, check.message, { ...format, paint });
  const { operations } = counterexample;
  const bars = operations && indentText(formatOperations(operations), "    ");
  const stall = counterexample.stall && indentText(formatStall(counterexample), "  ").trimEnd();
  return [`${head}\n${message}`, stall, bars, events].filter(Boolean).join("\n\n");
}

function formatFooter(verdict: SubmissionVerdict): string {
  const { hashes, seeds, stats } = verdict;
  const formatCount = (number: number, noun: string) =>
    `${number.toLocaleString("en")} ${noun}${number === 1 ? "" : "s"}`;
  const seconds = (stats.milliseconds / 1000).toFixed(1);
  return [
    `  ${formatCount(stats.schedules, "schedule")}, ${
      formatCount(stats.events, "event")
    } in ${seconds} s, ` +
    `seed ${seeds.join(", ")}`,
    ...formatTimes(stats.times),
    `  submission ${hashes.submission.slice(0, 16)}, grader ${hashes.grader.slice(0, 16)}, ` +
    `engine ${hashes.engine.slice(0, 16)}`,
  ].join("\n");
}

/** Formats the duration of each phase: "start 20 ms, prepare 15 ms". */
function formatTimes(times: SubmissionVerdict["stats"]["times"]): string[] {
  if (times === undefined) return [];
  return ["  " + Object.entries(times).map(([name, ms]) => `${name} ${ms} ms`).join(", ")];
}

function indentText(text: string, indent: string): string {
  return text.split("\n").map((line) => indent + line).join("\n");
}
