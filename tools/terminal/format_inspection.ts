import type { Answer, Link, Note, StepValues } from "@/debugger/protocol.ts";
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
    values ? createValuesPart(values, format) : "",
    answer ? createChainPart(answer, format) : "",
    wrapText(notice, format, { color: "dim" }),
  ];
}

/** Lists notes in the order of execution. Keeps as many as fit of those that led to the decisive one. */
function createValuesPart(
  { step, node, notes, omittedCount }: StepValues,
  format: CodeFormat,
): ReportPart {
  const title = wrapText(`Values on ${node} at step ${step}:`, format, { color: "bold" });
  const write = (kept: readonly Note[]) =>
    joinLines([
      title,
      ...notes.filter((note) => kept.includes(note)).map(mergeRemarks).map((note, index, shown) =>
        formatLine(note.line === shown[index - 1]?.line ? undefined : note.line, note, format)
      ),
      formatGap(notes.length - kept.length, "more value", format),
      omittedCount ? "  (without the middle rounds of long loops)" : "",
    ]);
  if (format.isUnfolded) return write(notes);
  const ranked = rankNotes(notes);
  return (linesMax) => {
    const fits = (text: string) =>
      countLines(text, format) <= Math.min(linesMax * VALUES_SHARE, VALUES_LINES_MAX);
    let count = 1;
    while (count < ranked.length && fits(write(ranked.slice(0, count + 1)))) count++;
    return write(ranked.slice(0, count));
  };
}

/**
 * Returns the notes that are worth their room, the best first: the one that stores the message, the
 * nearest causes, and then the other notes of their calls and rounds.
 */
function rankNotes(notes: readonly Note[]): Note[] {
  const end = notes.findLastIndex(({ distance }) => distance !== undefined) + 1 || notes.length;
  const causes = notes.filter(({ distance }) => distance !== undefined);
  const rounds = new Set(causes.flatMap(({ within }) => [...within, undefined]));
  const isTelling = ({ kind, within, remark }: Note) =>
    remark !== undefined ||
    ((kind !== "parameters" || within.length === 1) &&
      (causes.length === 0 || rounds.has(within.at(-1))));
  const sorted = notes.slice(0, end).filter(isTelling).reverse()
    .sort((one, other) => (one.distance ?? notes.length) - (other.distance ?? notes.length));
  // One round of each line comes before a second one of any.
  const firsts = [...Map.groupBy(sorted, ({ site }) => site).values()].map(([first]) => first);
  const stores = notes.filter(({ storesMessage }) => storesMessage);
  return [...new Set([...stores, ...firsts, ...sorted.length > 0 ? sorted : notes.slice(-1)])];
}

/** Says a remark once for consecutive notes that have it. */
function mergeRemarks(note: Note, index: number, notes: readonly Note[]): Note {
  const { remark } = note;
  if (!remark || remark === notes[index - 1]?.remark) return { ...note, remark: undefined };
  let count = 0;
  while (notes[index + count + 1]?.remark === remark) count++;
  return count === 0 ? note : { ...note, remark: `${remark}; also the next ${count}` };
}

/** Returns the facts of an answer that a report shows. */
export function listShownLinks(answer: Answer | undefined, { isUnfolded }: ReportFormat): Link[] {
  return answer?.links.filter(({ isDetail }) => isUnfolded || !isDetail) ?? [];
}

/** If the chain does not fit, quotes only the lines with notes, or else only that of its focus. */
function createChainPart(answer: Answer, format: CodeFormat): ReportPart {
  const links = listShownLinks(answer, format);
  const write = (isQuoted: (link: Link, index: number) => boolean) =>
    joinLines([
      wrapText(formatSentence(answer.title), format, { color: "bold" }),
      ...links.flatMap((link, index) => {
        const { line, sentence, note } = link;
        const text = (line === undefined ? "" : `Line ${line} `) + formatSentence(sentence);

        return [
          wrapText(text, format, { head: "  - " }),
          isQuoted(link, index) ? formatLine(line, note, format) : "",
        ];
      }),
      formatGap(answer.links.length - links.length, "more fact", format),
    ]);
  const texts = [
    write(({ note, line }, index) => note !== undefined || line !== links[index + 1]?.line),
    write(({ note }) => note !== undefined),
    write((link) => link === answer.links[answer.focus]),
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
