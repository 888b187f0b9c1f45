import process from "node:process";
import { describeResults } from "@/explanations/results/describe_results.ts";
import type { Stats } from "@/engine/types.ts";
import type { RunOutcome } from "@/islands/run/protocol.ts";
import type { CheckHints } from "@/lib/check_hints/check_hints.ts";
import { parseStages } from "@/lib/stages/parse_stages.ts";
import { formatChecks, formatWarnings } from "../grade/format_verdict.ts";
import { readProgram } from "../grade/read_program.ts";
import { escapeControlCharacters } from "../terminal/escape_control_characters.ts";
import { formatOutput } from "../terminal/format_run.ts";
import { createPaint } from "../terminal/paint.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { describeMisnamedCopy } from "./program_file.ts";
import type { RuntimeInput } from "./runtime_input.ts";
import { StageReporter } from "./stage_reporter.ts";
import {
  type CheckCommand,
  type PublicCheckRun,
  startPublicChecks,
} from "./start_public_checks.ts";

/**
 * Time between two reads of the program. Reading a small file costs less than a file watcher, and
 * works with every editor.
 */
const POLL_INTERVAL_MS = 200;
/**
 * The watcher reports an error only after this many failed reads in a row. While an editor saves a
 * file, it may be missing, empty or cut off for a moment.
 */
const FAILED_READS_MIN = 4;

export interface WatchOptions {
  /** Path of the learner's program. */
  readonly path: string;
  /** The task, which may declare stages. */
  readonly readme: string;
  readonly runtime: RuntimeInput;
  readonly command: CheckCommand;
  /** Command to suggest for a program that passes all public checks. */
  readonly nextCommand: string;
  readonly checkHints?: CheckHints;
  /** True: a failing run has a row for every step. */
  readonly isUnfolded?: boolean;
}

/** Runs the public checks now and after each save, forever. A new save stops the current run. */
export async function watchProgram(options: WatchOptions): Promise<never> {
  const format = { paint: createPaint(hasColor()), isUnfolded: options.isUnfolded };
  const reporter = new StageReporter(parseStages(options.readme), format);
  let source: string | undefined;
  let running: PublicCheckRun | undefined;
  let failure = { message: "", count: 0 };
  let warning: string | undefined;
  while (true) {
    const saved = await readProgram(options.path).catch((error: Error) => error);
    const message = typeof saved === "string" ? "" : saved.message;
    failure = { message, count: message === failure.message ? failure.count + 1 : 1 };
    if (typeof saved === "string" && saved !== source) {
      source = saved;
      running?.stop();
      running = startChecks(source, reporter, options);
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
  showProgressLine("");
  const text = escapeControlCharacters(reason).replace(/^(?=.)/gm, "  ");
  console.log(`${formatTime()}  ${kind}\n\n${text}\n`);
}

function startChecks(
  source: string,
  reporter: StageReporter,
  options: WatchOptions,
): PublicCheckRun {
  const startMs = performance.now();
  showProgressLine("Running the public checks ...");
  const input = { ...options.runtime, source, staging: reporter.staging };
  const run = startPublicChecks(options.command, input, (answer) => {
    if (answer.kind === "progress") showProgress(answer.stats);
  });
  run.outcome.then((outcome) => {
    if (outcome.kind !== "stopped") {
      printResults(outcome, { ...options, reporter, tookMs: performance.now() - startMs });
    }
  });
  return run;
}

function showProgress({ schedules, events }: Stats): void {
  showProgressLine(
    `Passed. Trying more random runs: ${formatCount(schedules)} schedules, ${
      formatCount(events)
    } events`,
  );
}

function printResults(
  outcome: RunOutcome,
  { nextCommand, checkHints, isUnfolded, reporter, tookMs }: WatchOptions & {
    readonly reporter: StageReporter;
    readonly tookMs: number;
  },
): void {
  showProgressLine("");
  if (outcome.output !== undefined) console.log(`${formatOutput(outcome.output)}\n`);
  if (outcome.kind !== "done") return printProblem(outcome.kind, outcome.reason);
  const { checks, verdict, stats } = outcome;
  const totals = `${formatCount(stats.schedules)} schedules, ${formatCount(stats.events)} events`;
  const seconds = (tookMs / 1000).toFixed(1);
  const report = outcome.stages && reporter.report(outcome.stages);
  const headline = report?.headline ?? describeResults("public checks", checks);
  console.log(`${formatTime()}  ${headline} (${totals}, ${seconds} s)\n`);
  const unfinishedCheck = checks.find((check) => check.verdict === "ran out");
  if (unfinishedCheck !== undefined) {
    console.log(`  ${escapeControlCharacters(unfinishedCheck.message)}\n`);
  }
  console.log(`${formatChecks(checks, { hasColor: hasColor(), checkHints, isUnfolded })}\n`);
  if (report !== undefined) console.log(`${report.text}\n`);
  const warnings = formatWarnings(outcome.warnings, createPaint(hasColor()));
  if (warnings !== "") console.log(`${warnings}\n`);
  if (verdict === "passed" && !outcome.stages?.hasMore) {
    console.log(`To run the hidden checks: ${nextCommand}\n`);
  }
}

function formatTime(): string {
  return new Date().toTimeString().slice(0, 8);
}

function hasColor(): boolean {
  return process.stdout.isTTY === true;
}

function formatCount(number: number): string {
  return number.toLocaleString("en-US");
}
