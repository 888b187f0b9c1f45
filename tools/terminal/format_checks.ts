import type { CheckResult } from "@/engine/types.ts";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { UNPASSED_TEXTS } from "@/explanations/results/describe_results.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import type { ReportPart } from "./fit_report.ts";
import { type FailureFormat, listFailureParts } from "./format_failure.ts";
import { type Color, createPaint } from "./paint.ts";
import {
  breakLine,
  countLines,
  DEFAULT_COLUMNS,
  joinLines,
  type Screen,
  wrapText,
} from "./wrap_text.ts";

const SIGN_BY_VERDICT: Readonly<Record<CheckResult["verdict"], { sign: string; color: Color }>> = {
  passed: { sign: "✓", color: "green" },
  failed: { sign: "✗", color: "red" },
  "ran out": { sign: "!", color: "yellow" },
  "not run": { sign: "·", color: "dim" },
};

/** A list of checks matters less than a run or a task. Beyond this share of its room, only names stay. */
const LIST_SHARE = 1 / 2;

const UNFOLD_ADVICE = "Add --unfold to see every check, every step and all data.";

export interface ChecksFormat extends FailureFormat {
  /** A failure that was printed while grading went on. No other run takes its place. */
  readonly printedFailure?: CheckResult;
}

/** Explains the failure to fix first, and names the others. Lists all checks if none has failed. */
export function listCheckParts(checks: readonly CheckResult[], format: ChecksFormat): ReportPart[] {
  const { isUnfolded, printedFailure } = format;
  const sorted = sortChecks(checks);
  const failures = sorted.filter(({ verdict, counterexample }) =>
    verdict === "failed" || counterexample?.isEndless
  );
  if (isUnfolded || failures.length === 0) {
    const untold = failures.filter(({ name }) => name !== printedFailure?.name);
    return [
      (linesMax) => formatAllChecks(checks, linesMax, format),
      ...untold.flatMap((check) => listFailureParts(check, format)),
    ];
  }
  const [first] = failures;
  const others = sorted.filter(({ name, verdict }) =>
    (verdict === "failed" || verdict === "ran out") &&
    name !== first.name && name !== printedFailure?.name
  );
  return [
    ...listFirstFailureParts(first, format),
    (linesMax) =>
      joinLines([
        formatOtherChecks(others, linesMax, format),
        wrapText(UNFOLD_ADVICE, format, { color: "dim" }),
      ]),
  ];
}

function listFirstFailureParts(first: CheckResult, format: ChecksFormat): ReportPart[] {
  if (format.printedFailure === undefined) return listFailureParts(first, format);
  if (format.printedFailure.name === first.name) return [];
  const text = `${first.name} fails in another run, and may be the better place to start: ` +
    describeFailure(first);
  return [wrapText(text, format, { head: formatSign("failed", format) })];
}

function formatAllChecks(checks: readonly CheckResult[], linesMax: number, screen: Screen): string {
  const width = Math.max(0, ...checks.map(({ name }) => name.length));
  const list = joinLines(checks.map(({ name, verdict, promise }) => {
    const head = `${formatSign(verdict, screen)}${escapeControlCharacters(name).padEnd(width)}  `;
    return wrapText(promise, screen, { head, color: "dim" });
  }));
  return countLines(list, screen) <= linesMax * LIST_SHARE ? list : formatNames(checks, screen);
}

/** Gives each check one line, with the start of its promise. */
function formatOtherChecks(
  checks: readonly CheckResult[],
  linesMax: number,
  screen: Screen,
): string {
  if (checks.length > linesMax * LIST_SHARE) return formatNames(checks, screen);
  const width = (screen.columns ?? DEFAULT_COLUMNS) - "  ✗ …".length;
  return joinLines(checks.map(({ name, verdict, promise }) => {
    const text = `${name}: ${verdict === "ran out" ? UNPASSED_TEXTS[verdict] : promise}`;
    const [start, rest] = breakLine(text, width);
    return wrapText(rest ? `${start}…` : start, screen, { head: formatSign(verdict, screen) });
  }));
}

/** Formats a paragraph of names for each verdict. */
function formatNames(checks: readonly CheckResult[], screen: Screen): string {
  return joinLines([...Map.groupBy(checks, ({ verdict }) => verdict)].map(([verdict, group]) => {
    const title = verdict === "passed" ? verdict : UNPASSED_TEXTS[verdict];
    const names = group.map(({ name }) => name).join(", ");
    return wrapText(`${title}: ${names}`, screen, { head: formatSign(verdict, screen) });
  }));
}

function formatSign(verdict: CheckResult["verdict"], { hasColor }: Screen): string {
  const { sign, color } = SIGN_BY_VERDICT[verdict];
  return `  ${createPaint(hasColor)(sign, color)} `;
}
