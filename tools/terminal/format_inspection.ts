import type { Answer, Note, StepValues } from "@/debugger/protocol.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { formatCount } from "@/lib/format_count.ts";
import type { ReportFormat, ReportPart } from "./fit_report.ts";
import type { Inspection } from "./inspect_failure.ts";
import { countLines, joinLines, wrapText } from "./wrap_text.ts";

/** The values of a step matter less than the story and the chain, so they get less of the room. */
const VALUES_SHARE = 2 / 3;
const VALUES_LINES_MAX = 20;
const NOTE_COLUMN = 46;

interface CodeFormat extends ReportFormat {
  /** The lines of the program. */
  readonly code: readonly string[];
}

/** Returns the parts of a report with the opening step's values, and the first chain. */
export function listInspectionParts(
  { steps, answer, notice = "" }: Inspection,
  program: string,
  reportFormat: ReportFormat,
): ReportPart[] {
  const format = { ...reportFormat, code: program.split("\n") };
  // All nodes start in step 0, and a failure stops the last one.
  const values = steps.findLast(({ notes }) => notes.length > 0);
  return [
    values ? createValuesPart(values, answer?.links[answer.focus]?.note, format) : "",
    answer ? createChainPart(answer, format) : "",
    wrapText(notice, format, { color: "dim" }),
  ];
}

/** Lists notes in the order of execution. Keeps those before `focus`, or else the last ones. */
function createValuesPart(
  { step, node, notes, omittedCount }: StepValues,
  focus: Note | undefined,
  format: CodeFormat,
): ReportPart {
  const title = wrapText(`Values on ${node} at step ${step}:`, format, { color: "bold" });
  const write = (start: number, end: number) =>
    joinLines([
      title,
      formatGap(start, "more value", format),
      ...notes.slice(start, end).map(mergeRemarks).map((note, index, shown) =>
        formatLine(note.line === shown[index - 1]?.line ? undefined : note.line, note, format)
      ),
      formatGap(notes.length - end, "more value", format),
      omittedCount ? "  (without the middle rounds of long loops)" : "",
    ]);
  if (format.isUnfolded) return write(0, notes.length);
  return (linesMax) => {
    const fits = (text: string) =>
      countLines(text, format) <= Math.min(linesMax * VALUES_SHARE, VALUES_LINES_MAX);
    let end = notes.findIndex(({ id }) => id === focus?.id) + 1 || notes.length;
    let start = end - 1;
    while (start > 0 && fits(write(start - 1, end))) start--;
    while (end < notes.length && fits(write(start, end + 1))) end++;
    return write(start, end);
  };
}

/** Says a remark once for consecutive notes that have it. */
function mergeRemarks(note: Note, index: number, notes: readonly Note[]): Note {
  const { remark } = note;
  if (!remark || remark === notes[index - 1]?.remark) return { ...note, remark: undefined };
  let count = 0;
  while (notes[index + count + 1]?.remark === remark) count++;
  return count === 0 ? note : { ...note, remark: `${remark}; also the next ${count}` };
}

/** If the chain does not fit, quotes only the lines with notes, and then leaves out its start. */
function createChainPart({ title, links, focus }: Answer, format: CodeFormat): ReportPart {
  const write = (start: number, quotesAll: boolean) =>
    joinLines([
      wrapText(formatSentence(title), format, { color: "bold" }),
      formatGap(start, "more fact", format),
      ...links.slice(start).flatMap(({ line, sentence, note }, index, shown) => {
        const text = (line === undefined ? "" : `Line ${line} `) + formatSentence(sentence);
        const isQuoted = note !== undefined || (quotesAll && line !== shown[index + 1]?.line);
        return [
          wrapText(text, format, { head: "  - " }),
          isQuoted ? formatLine(line, note, format) : "",
        ];
      }),
    ]);
  const texts = [
    write(0, true),
    ...links.slice(0, focus + 1).map((_, start) => write(start, false)),
  ];
  return (linesMax) => texts.find((text) => countLines(text, format) <= linesMax) ?? texts.at(-1)!;
}

function formatGap(count: number, noun: string, format: CodeFormat): string {
  const text = `(${formatCount(count, noun)} with --unfold)`;
  return count > 0 ? wrapText(text, format, { color: "dim" }) : "";
}

/** Quotes a line of the program, with a note beside it if that fits, and otherwise below it. */
function formatLine(line: number | undefined, note: Note | undefined, format: CodeFormat): string {
  const head = `${String(line ?? "").padStart(7)}  `;
  const code = line === undefined
    ? ""
    : wrapText(format.code[line - 1]?.trim() ?? "", format, { head });
  if (note === undefined) return code;
  const parts = note.parts.map((part) =>
    typeof part === "string" ? part : (format.isUnfolded && part.full) || part.brief
  );
  const text = parts.join("") + (note.remark ? ` (${note.remark})` : "");
  const mark = `${" ".repeat(head.length)}│ `;
  const below = wrapText(text, format, { head: mark, indent: mark, color: "cyan" });
  const beside = `${code.padEnd(NOTE_COLUMN)}  ${below.trimStart()}`;
  return code !== "" && countLines(beside, format) === 1 ? beside : joinLines([code, below]);
}
