import type { ProgramWarning } from "@/engine/world/guest.ts";
import { describeWeakenedSearch } from "@/explanations/results/describe_weakened_search.ts";
import { describeLimits } from "@/explanations/results/describe_limits.ts";
import { describeResults } from "@/explanations/results/describe_results.ts";
import { formatCount } from "@/lib/format_count.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { fitReport } from "../terminal/fit_report.ts";
import { type ChecksFormat, listCheckParts } from "../terminal/format_checks.ts";
import { removeBoldMarkup } from "../terminal/format_failure.ts";
import { type Color, createPaint } from "../terminal/paint.ts";
import { joinLines, type Screen, wrapText } from "../terminal/wrap_text.ts";

const VERDICT_COLORS: Partial<Record<SubmissionVerdict["verdict"], Color>> = {
  passed: "green",
  failed: "red",
};

export interface FormatOptions extends ChecksFormat {
  readonly title: string;
  /** The last lines of the report, such as a link to the submission. */
  readonly closing?: string;
}

/** Formats a verdict for a terminal: the points, one failure in full, and the names of the others. */
export function formatVerdict(verdict: SubmissionVerdict, options: FormatOptions): string {
  return fitReport([
    formatOverview(verdict, options),
    ...listCheckParts(verdict.checks, options),
    verdict.verdict === "passed" ? wrapText(removeBoldMarkup(options.knownAs ?? ""), options) : "",
    formatWarnings(verdict.warnings, options),
    formatFooter(verdict, options),
    // A line break would spoil a link or a command.
    wrapText(options.closing ?? "", { hasColor: false }, { head: "" }),
  ], options);
}

/** Formats the outcome and the points of a verdict, with their reasons. */
export function formatOverview(verdict: SubmissionVerdict, options: FormatOptions): string {
  const paint = createPaint(options.hasColor);
  const outcome = paint(verdict.verdict, VERDICT_COLORS[verdict.verdict] ?? "yellow");
  const points = verdict.checks.length === 0 ? "" : `, ${verdict.score} of 100 points`;
  const headline = `${paint(options.title, "bold")}: ${outcome}${points}`;
  return joinLines([headline, wrapText(summarize(verdict), options)]);
}

/** Formats a program's warnings. They belong below the run, where a terminal's reader starts. */
export function formatWarnings(
  warnings: readonly ProgramWarning[] | undefined,
  screen: Screen,
): string {
  const lines = (warnings ?? []).map(({ line, text }) => `Warning, line ${line}: ${text}`);
  return wrapText(joinLines(lines), screen, { color: "yellow" });
}

/** Counts the checks that did not pass, says why some are undecided, and explains the points. */
function summarize({ verdict, reason, checks, scoreReason }: SubmissionVerdict): string {
  if (verdict === "passed") {
    const unjudged = checks.filter(({ isUnreached }) => isUnreached)
      .map(({ name, message }) => `${name}: ${message}`);
    return joinLines([reason, ...unjudged, describeWeakenedSearch(checks)]);
  }
  if (checks.length === 0) return reason;
  return joinLines([
    `${describeResults("checks", checks)}.`,
    // A limit of the whole process, such as its CPU time, belongs to no check.
    joinLines(describeLimits(checks)) || reason,
    checks.find((check) => check.verdict === "not run" && check.message !== "")?.message,
    scoreReason,
  ]);
}

function formatFooter({ hashes, seeds, stats }: SubmissionVerdict, options: FormatOptions): string {
  const work = `${formatCount(stats.schedules, "schedule")}, ${formatCount(stats.events, "event")}`;
  const seconds = (stats.milliseconds / 1000).toFixed(1);
  const totals = `${work} in ${seconds} s, seed ${seeds.join(", ")}`;
  const details = [
    Object.entries(stats.times ?? {}).map(([phase, ms]) => `${phase} ${ms} ms`).join(", "),
    Object.entries(hashes).map(([name, hash]) => `${name} ${hash.slice(0, 16)}`).join(", "),
  ];
  const text = options.isUnfolded ? joinLines([totals, ...details]) : totals;
  return wrapText(text, options, { color: "dim" });
}
