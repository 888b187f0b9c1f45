import type { Trace } from "@/engine/types.ts";
import type { OutputRow } from "@/explanations/results/list_output_rows.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import type { StoryRow } from "@/explanations/story/story.ts";
import { formatPrinted } from "./format_output.ts";
import { listRawLines } from "./format_raw_data.ts";
import { joinLines, type Screen, wrapText } from "./wrap_text.ts";

/** The lines below the rows. */
interface RowDetails {
  readonly printed?: readonly OutputRow[];
  /** If set, each step is followed by its raw data. */
  readonly trace?: Trace;
}

/**
 * Formats the rows of a story as a table.
 *
 *         1   0 ms  n2 asks n1 for a vote in term 5
 *       2-5  12 ms  n1 sends 2 more heartbeats, both accepted
 *     ▸   6  14 ms  n1 says yes to n3  <- second yes in term 5
 */
export function formatRows(
  rows: readonly StoryRow[],
  { printed = [], trace }: RowDetails,
  screen: Screen,
): string {
  const stepWidth = Math.max(0, ...rows.map((row) => formatSteps(row).length));
  const timeWidth = Math.max(0, ...rows.map((row) => formatTime(row).length));
  const before = printed.filter(({ step }) => !step).map((line) =>
    formatPrinted(line, "  ", screen)
  );
  const lines = rows.flatMap((row) => {
    const head = `${row.failureLabel ? "▸" : " "} ${formatSteps(row).padStart(stepWidth)}  ` +
      `${formatTime(row).padStart(timeWidth)}  `;
    const indent = " ".repeat(head.length + 2);
    const rawLines = trace && row.kind === "step" ? listRawLines(trace, row.step) : [];
    return [
      formatRow(row, head, screen),
      ...rawLines.map((line) => wrapText(line, screen, { head: indent, color: "dim" })),
      ...selectPrinted(printed, row).map((line) => formatPrinted(line, indent, screen)),
    ];
  });
  return joinLines([...before, ...lines]);
}

function formatRow(
  { kind, sentence, failureLabel }: StoryRow,
  head: string,
  screen: Screen,
): string {
  const text = formatSentence(sentence);
  if (!failureLabel) {
    return wrapText(text, screen, { head, color: kind === "fold" ? "dim" : undefined });
  }
  const label = `<- ${failureLabel}`;
  const style = { head, color: "red" } as const;
  const inline = wrapText(`${text}  ${label}`, screen, style);
  const isLabelWhole = inline.includes(label);
  return isLabelWhole ? inline : wrapText(`${text}\n${label}`, screen, style);
}

function formatSteps(row: StoryRow): string {
  if (row.kind === "end") return "end";
  if (row.kind === "step") return String(row.step);
  return row.firstStep === row.lastStep ? String(row.lastStep) : `${row.firstStep}-${row.lastStep}`;
}

function formatTime({ timeMs }: StoryRow): string {
  return `${Math.round(timeMs)} ms`;
}

/** Returns the output of a row's steps. Only below a fold does a line have to name its step. */
function selectPrinted(printed: readonly OutputRow[], row: StoryRow): OutputRow[] {
  if (row.kind === "end") return [];
  if (row.kind === "fold") {
    return printed.filter(({ step = 0 }) => step >= row.firstStep && step <= row.lastStep);
  }
  return printed.filter(({ step }) => step === row.step).map((line) => ({ ...line, place: "" }));
}
