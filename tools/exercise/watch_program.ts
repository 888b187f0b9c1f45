import { dirname } from "node:path";
import process from "node:process";
import type { CheckHints } from "@/engine/check_hints.ts";
import { describeLimits } from "@/explanations/results/describe_limits.ts";
import { describeResults } from "@/explanations/results/describe_results.ts";
import { FIRST_ANSWERS } from "@/explanations/results/first_answers.ts";
import { parseTaskRules } from "@/explanations/rules/task_rules.ts";
import { FailedRuns } from "@/explanations/stages/failed_runs.ts";
import type { RunOutcome } from "@/islands/run/protocol.ts";
import { findLanguageOfFile } from "@/languages/languages.ts";
import { formatCount } from "@/lib/format_count.ts";
import { parseStages } from "@/server/exercises/parse_stages.ts";
import { formatWarnings } from "../grade/format_verdict.ts";
import { readProgram } from "../grade/read_program.ts";
import { fitReport, type ReportFormat, type ReportPart } from "../terminal/fit_report.ts";
import { listCheckParts } from "../terminal/format_checks.ts";
import { formatOutput } from "../terminal/format_output.ts";
import type { Inspection } from "../terminal/inspect_failure.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { detectScreen, joinLines, type Screen, wrapText } from "../terminal/wrap_text.ts";
import { isUntouchedCopy } from "./exercise_folder.ts";
import { describeOffer } from "./help_files.ts";
import { describeMisnamedCopy } from "./program_file.ts";
import type { RuntimeInput } from "./runtime_input.ts";
import { type ProgramOrigin, StageReporter } from "./stage_reporter.ts";
import {
  type CheckCommand,
  type CheckProcess,
  type PublicCheckRun,
  startCheckProcess,
  startPublicChecks,
} from "./start_public_checks.ts";

/**
 * Time between two reads of the program. Reading a small file costs less than a file watcher, and
 * works with every editor.
 */
const POLL_INTERVAL_MS = 50;
/**
 * The watcher reports an error only after this many failed reads in a row. While an editor saves a
 * file, it may be missing, empty or cut off for a moment.
 */
const FAILED_READS_MIN = 16;

export interface WatchOptions {
  /** Path of the learner's program. */
  readonly path: string;
  readonly starter: string;
  /** The task, which may declare stages. */
  readonly readme: string;
  readonly runtime: RuntimeInput;
  readonly command: CheckCommand;
  /** Command to suggest for a program that passes all public checks. */
  readonly nextCommand: string;
  readonly checkHints?: CheckHints;
  /** True: prints every failure, with all steps and data. */
  readonly isUnfolded?: boolean;
}

/** The options, and what is remembered from one save to the next. */
interface Watch extends WatchOptions {
  readonly reporter: StageReporter;
  readonly failedRuns: FailedRuns;
  /** The process for the next save, which is started in advance. */
  nextProcess?: CheckProcess;
}

/** Runs the public checks now and after each save, forever. A new save stops the current run. */
export async function watchProgram(options: WatchOptions): Promise<never> {
  const reporter = new StageReporter(parseStages(options.readme));
  const watch = { ...options, reporter, failedRuns: new FailedRuns() };
  let source: string | undefined;
  let running: PublicCheckRun | undefined;
  let failure = { message: "", count: 0 };
  let warning: string | undefined;
  console.log("The checks run whenever you save. Press Ctrl-C to stop.\n");
  while (true) {
    const saved = await readProgram(options.path).catch((error: Error) => error);
    const message = typeof saved === "string" ? "" : saved.message;
    failure = { message, count: message === failure.message ? failure.count + 1 : 1 };
    if (typeof saved === "string" && saved !== source) {
      source = saved;
      running?.stop();
      running = startChecks(source, watch);
    } else if (message !== "" && failure.count === FAILED_READS_MIN) {
      source = undefined;
      running?.stop();
      printProblem("not gradable", message);
    }
    const lastWarning = warning;
    warning = describeMisnamedCopy(options.path);
    if (warning !== undefined && warning !== lastWarning) printProblem("warning", warning);
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}

function printProblem(kind: string, reason: string): void {
  const screen = detectScreen();
  printReport([formatHeadline(kind, reason, screen)], screen);
}

function startChecks(source: string, options: Watch): PublicCheckRun {
  const startMs = performance.now();
  showProgressLine("Running the public checks ...");
  const input = { ...options.runtime, source, staging: options.reporter.staging };
  let inspection: Inspection | undefined;
  let hasAnswered = false;
  const run = startPublicChecks(takeProcess(options), input, (answer) => {
    if (answer.kind === "progress" && answer.isPassing && !hasAnswered) {
      hasAnswered = true;
      options.nextProcess ??= startCheckProcess(options.command);
      showFirstAnswer();
    }
    if (answer.kind === "inspected") inspection = answer.inspection;
  });
  Promise.all([run.outcome, findOrigin(source, options)]).then(
    ([outcome, origin]) => {
      if (outcome.kind !== "stopped") {
        const tookMs = performance.now() - startMs;
        printResults(outcome, options, { inspection, source, origin, tookMs });
        options.nextProcess ??= startCheckProcess(options.command);
      }
    },
  );
  return run;
}

function takeProcess(watch: Watch): CheckProcess {
  const { nextProcess, command } = watch;
  watch.nextProcess = undefined;
  const isWaiting = nextProcess?.exitCode === null && nextProcess.signalCode === null;
  return isWaiting ? nextProcess : startCheckProcess(command);
}

async function findOrigin(source: string, { path, starter }: Watch): Promise<ProgramOrigin> {
  if (await isUntouchedCopy(path, source)) return "earlier part";
  return source === starter ? "starter" : "edited";
}

/** In a terminal, the report replaces this line. In a pipe, the report follows it. */
function showFirstAnswer(): void {
  const text = `${FIRST_ANSWERS["no failures"]} ...`;
  if (process.stdout.isTTY) showProgressLine(text);
  else console.log(formatHeadline(text, "", detectScreen()));
}

function printResults(
  outcome: RunOutcome,
  { path, nextCommand, readme, checkHints, isUnfolded, reporter, failedRuns }: Watch,
  { inspection, source, origin, tookMs }: {
    readonly inspection?: Inspection;
    readonly source: string;
    readonly origin: ProgramOrigin;
    readonly tookMs: number;
  },
): void {
  const language = findLanguageOfFile(path).name;
  const format = {
    ...detectScreen(),
    language,
    checkHints,
    taskRules: parseTaskRules(readme),
    isUnfolded,
  };
  const output = outcome.output ? formatOutput(outcome.output, format) : "";
  if (outcome.kind !== "done") {
    const title = origin === "earlier part" && outcome.kind === "not gradable"
      ? "not yet"
      : outcome.kind;
    return printReport([output, formatHeadline(title, outcome.reason, format)], format);
  }
  const { checks, verdict, stats } = outcome;
  const totals = `${formatCount(stats.schedules)} schedules, ${formatCount(stats.events)} events`;
  const seconds = (tookMs / 1000).toFixed(1);
  const report = outcome.stages && reporter.report(outcome.stages, format, origin);
  const headline = report?.headline ?? describeResults("public checks", checks);
  const limits = joinLines(describeLimits(checks));
  const isFinished = verdict === "passed" && !outcome.stages?.hasMore;
  // A check that has passed so far may be the very one that the new stage fails.
  const listsChecks = !report?.isChallenge || isUnfolded;
  const failedTries = failedRuns.add(outcome, { source, isGiven: origin !== "edited" });
  const offer = describeOffer(dirname(path), (outcome.stages?.passedCount ?? 0) + 1, failedTries);
  printReport([
    output,
    formatHeadline(`${headline} (${totals}, ${seconds} s)`, limits, format),
    ...listsChecks ? listCheckParts(checks, { ...format, inspection }) : [],
    ...report?.parts ?? [],
    formatWarnings(outcome.warnings, format),
    wrapText(offer, format),
    isFinished ? `To run the hidden checks: ${nextCommand}` : "",
  ], format);
}

function printReport(parts: readonly ReportPart[], format: ReportFormat): void {
  showProgressLine("");
  console.log(`${fitReport(parts, format)}\n`);
}

function formatHeadline(title: string, reason: string, screen: Screen): string {
  const time = new Date().toTimeString().slice(0, 8);
  return joinLines([wrapText(title, screen, { head: `${time}  ` }), wrapText(reason, screen)]);
}
