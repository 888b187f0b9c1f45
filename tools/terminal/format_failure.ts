import type { CheckHints } from "@/engine/check_hints.ts";
import type { CheckResult } from "@/engine/types.ts";
import { chooseHint } from "@/explanations/hints/choose_hint.ts";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { describeFirstNaN } from "@/explanations/results/describe_first_nan.ts";
import { chooseTaskRule, type TaskRule } from "@/explanations/rules/task_rules.ts";
import { formatSentence, listMentionedSteps } from "@/explanations/sentence.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { fitReport, type ReportFormat, type ReportPart } from "./fit_report.ts";
import { listInspectionParts, listShownLinks } from "./format_inspection.ts";
import { formatOperations } from "./format_operations.ts";
import { formatStalledNodes } from "./format_raw_data.ts";
import { createStoryPart } from "./format_story.ts";
import type { Inspection } from "./inspect_failure.ts";
import { createPaint } from "./paint.ts";
import { joinLines, wrapText } from "./wrap_text.ts";

/** An exercise's help with a result. */
export interface Guidance {
  readonly checkHints?: CheckHints;
  readonly language?: LanguageName;
  readonly taskRules?: readonly TaskRule[];
  /** What the field calls the exercise's problem and its usual answer, to print after a pass. */
  readonly knownAs?: string;
}

export interface FailureFormat extends ReportFormat, Guidance {
  readonly inspection?: Inspection;
}

/** Formats a failed check as a report of its own. */
export function formatFailure(check: CheckResult, format: FailureFormat): string {
  return fitReport(listFailureParts(check, format), format);
}

/** Explains a failed check: its promise, what happened instead, the rule, the hint, and the run. */
export function listFailureParts(check: CheckResult, format: FailureFormat): ReportPart[] {
  const { counterexample: run, message } = check;
  const explanation = [formatHeadline(check, format), formatGuidance(check, format)];
  if (run === null) return explanation;
  const inspection = format.inspection?.check === run.check ? format.inspection : undefined;
  const answerSteps = listShownLinks(inspection?.answer, format).flatMap(({ sentence }) =>
    listMentionedSteps(sentence)
  );
  return [
    ...explanation,
    run.operations ? formatOperations(run.operations, format) : "",
    createStoryPart(run, { message, answerSteps }, format),
    ...inspection ? listInspectionParts(inspection, run.program, format) : [],
    format.isUnfolded ? formatStalledNodes(run, format) : "",
  ];
}

function formatHeadline(check: CheckResult, format: FailureFormat): string {
  const { name, promise, counterexample } = check;
  const paint = createPaint(format.hasColor);
  const [sign, title] = counterexample?.isEndless
    ? [paint("!", "yellow"), promise]
    : [paint("✗", "red"), `${name}: ${promise}`];
  return joinLines([
    wrapText(title, format, { head: `${sign} `, color: "bold" }),
    wrapText(describeFailure(check), format),
    counterexample ? wrapText(formatSentence(describeFirstNaN(counterexample)), format) : "",
  ]);
}

function formatGuidance(check: CheckResult, format: FailureFormat): string {
  const rule = chooseTaskRule(format.taskRules ?? [], check);
  const hint = chooseHint(format.checkHints, check, format.language);
  const label = (text: string) => ({ head: `  ${createPaint(format.hasColor)(text, "bold")} ` });
  return joinLines([
    rule && wrapText(removeBoldMarkup(rule), format, label("Task:")),
    hint && wrapText(hint, format, label("Hint:")),
  ]);
}

/** Keeps asterisks inside code, where they are an operator. */
export function removeBoldMarkup(markdown: string): string {
  return markdown.replace(/(`.*?`)|\*\*/g, "$1");
}
