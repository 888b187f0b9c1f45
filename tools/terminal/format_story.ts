/** Tells a run in the room that a report has for it. A row is either complete or left out. */
import type { Counterexample } from "@/engine/types.ts";
import { listOutputRows, type OutputRow } from "@/explanations/results/list_output_rows.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import type { Story, StoryOptions, StoryRow } from "@/explanations/story/story.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { formatCount } from "@/lib/format_count.ts";
import { REPORT_LINES_MAX, type ReportFormat, type ReportPart } from "./fit_report.ts";
import { formatRows } from "./format_rows.ts";
import { countLines, joinLines, wrapText } from "./wrap_text.ts";

/** Share of the room that a program's output keeps, even if more steps must fold for it. */
const OUTPUT_SHARE = 1 / 4;

/** Returns the part of a report that tells a run, with the program's output below each row. */
export function createStoryPart(
  run: Counterexample,
  options: StoryOptions,
  format: ReportFormat,
): ReportPart {
  const printer = new StoryPrinter(run, options, format);
  return format.isUnfolded ? printer.unfold() : (linesMax) => printer.fit(linesMax);
}

class StoryPrinter {
  readonly #story: Story;
  readonly #printed: readonly OutputRow[];
  /** By maximum number of rows. A report tries many sizes, and a run can have thousands of steps. */
  readonly #foldedRows: (readonly StoryRow[])[] = [];

  constructor(
    readonly run: Counterexample,
    readonly options: StoryOptions,
    readonly format: ReportFormat,
  ) {
    this.#story = tellStory(run, options);
    this.#printed = run.output ? listOutputRows(run.output) : [];
  }

  unfold(): string {
    const { trace } = this.run;
    const rows = [
      ...trace.events.map((_, index) => this.#story.tellStep(index + 1)),
      ...this.#story.rows.filter(({ kind }) => kind === "end"),
    ];
    const table = formatRows(rows, { printed: this.#printed, trace }, this.format);
    return joinLines([this.#formatCast(), table]);
  }

  /** Shortens the program's output first, then folds more steps, and only then leaves out rows. */
  fit(linesMax: number): string {
    let { rows } = this.#story;
    const spareLines = linesMax - this.#countLines(rows, []);
    const printed = this.#choosePrinted(Math.max(spareLines, linesMax * OUTPUT_SHARE));
    for (let rowsMax = Math.min(rows.length, linesMax); rowsMax > 0; rowsMax--) {
      if (this.#countLines(rows, printed) <= linesMax) return this.#print(rows, printed);
      rows = this.#foldedRows[rowsMax] ??= tellStory(this.run, { ...this.options, rowsMax }).rows;
      // The steps that the failure names never fold.
      if (rows.length > rowsMax) break;
    }
    return this.#printMainRows(rows, printed, linesMax);
  }

  /** Returns as much output as fits, from the steps nearest to the one to look at first. */
  #choosePrinted(linesMax: number): readonly OutputRow[] {
    const { rows, startStep } = this.#story;
    const totalMax = this.#countLines(rows, []) + linesMax;
    return chooseFitting(
      this.#printed,
      ({ step = 0 }) => Math.abs(step - startStep),
      (printed) => this.#countLines(rows, printed) <= totalMax,
    );
  }

  /** The steps' numbers show the gaps. A line for each would take the room of the causes. */
  #printMainRows(
    rows: readonly StoryRow[],
    printed: readonly OutputRow[],
    linesMax: number,
  ): string {
    const { keySteps, namedSteps } = this.#story;
    const rank = (row: StoryRow) => {
      if (row.failureLabel) return -3;
      if (row.kind === "step" && namedSteps.has(row.step)) return keySteps.has(row.step) ? -2 : -1;
      return ["end", "step", "fold"].indexOf(row.kind);
    };
    const format = (kept: readonly StoryRow[]) =>
      this.#print(kept, printed.filter((line) => isBelow(line, kept)), rows.length - kept.length);
    return format(
      chooseFitting(rows, rank, (kept) => countLines(format(kept), this.format) <= linesMax),
    );
  }

  #countLines(rows: readonly StoryRow[], printed: readonly OutputRow[]): number {
    return countLines(this.#print(rows, printed), this.format);
  }

  #print(rows: readonly StoryRow[], printed: readonly OutputRow[], missingRowCount = 0): string {
    const missing = Object.entries({
      "more row": missingRowCount,
      "more printed line": this.#printed.length - printed.length,
    }).filter(([, count]) => count > 0).map(([noun, count]) => formatCount(count, noun));
    return joinLines([
      this.#formatCast(),
      formatRows(rows, { printed }, this.format),
      missing.length > 0 ? `  (${missing.join(" and ")} with --unfold)` : "",
    ]);
  }

  #formatCast(): string {
    return wrapText(formatSentence(this.#story.cast), this.format, { color: "dim" });
  }
}

/** Takes each item that still fits: low ranks first, and among equals the last. Keeps their order. */
function chooseFitting<Item>(
  items: readonly Item[],
  rank: (item: Item) => number,
  fits: (chosen: readonly Item[]) => boolean,
): readonly Item[] {
  if (fits(items)) return items;
  let chosen: readonly Item[] = [];
  const ranked = items.toReversed().sort((one, other) => rank(one) - rank(other));
  for (const next of ranked.slice(0, REPORT_LINES_MAX)) {
    const more = items.filter((item) => item === next || chosen.includes(item));
    if (fits(more)) chosen = more;
  }
  return chosen;
}

/** Returns whether a printed line has a place among some rows. */
function isBelow({ step }: OutputRow, rows: readonly StoryRow[]): boolean {
  return !step ||
    rows.some((row) =>
      row.kind === "fold"
        ? row.firstStep <= step && step <= row.lastStep
        : "step" in row && row.step === step
    );
}
