import { formatCount } from "@/lib/format_count.ts";
import { breakLine, countLines, DEFAULT_COLUMNS, type Screen } from "./wrap_text.ts";

/** A command prints at most 60 lines. Five are left for its greeting, and for Deno's. */
export const REPORT_LINES_MAX = 55;

export interface ReportFormat extends Screen {
  /** True: the report has every failure, every step and all data, however long it gets. */
  readonly isUnfolded?: boolean;
  /** Default: `REPORT_LINES_MAX`. */
  readonly linesMax?: number;
}

/** A paragraph of a report, or a function that writes one for the room that it gets. */
export type ReportPart = string | ((linesMax: number) => string);

/** Joins the parts that are not empty, and shortens the longest ones until the report fits. */
export function fitReport(parts: readonly ReportPart[], format: ReportFormat): string {
  const { isUnfolded, linesMax = REPORT_LINES_MAX } = format;
  const join = (partLinesMax: number) =>
    parts.map((part) => writePart(part, partLinesMax))
      .filter((text) => text !== "")
      .map((text) => cutText(text, partLinesMax, format))
      .join("\n\n");
  if (isUnfolded) return join(Infinity);
  // A binary search that starts at the top, since most reports fit, and folding a run takes time.
  let [fitting, tooMany] = [1, linesMax + 1];
  let best: string | undefined;
  for (let tried = linesMax; tried > fitting; tried = (fitting + tooMany) >> 1) {
    const report = join(tried);
    if (countLines(report, format) <= linesMax) [fitting, best] = [tried, report];
    else tooMany = tried;
  }
  return best ?? join(1);
}

export function writePart(part: ReportPart, linesMax: number): string {
  return typeof part === "string" ? part : part(linesMax);
}

/** The last resort: keeps the start of a text, and says how much is missing. */
function cutText(text: string, linesMax: number, screen: Screen): string {
  if (countLines(text, screen) <= linesMax) return text;
  const { columns = DEFAULT_COLUMNS } = screen;
  const lines = text.split("\n").flatMap((line) => breakLine(line, columns));
  const kept = lines.slice(0, linesMax - 1);
  const missing = formatCount(lines.length - kept.length, "more line");
  return [...kept, `  (${missing} with --unfold)`].join("\n");
}
