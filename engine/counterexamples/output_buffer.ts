import type { Output, PrintedLine } from "../types.ts";
import { formatData } from "../world/format_data.ts";
import { toJson } from "../world/to_json.ts";

/** Number of lines that are kept from the beginning of the output, and from its end. */
const LINES_AT_EACH_END = 100;
const LINE_LENGTH_MAX = 300;

/** Keeps the first and the last lines of a program's output. */
export class OutputBuffer {
  readonly #lines: PrintedLine[] = [];
  #isCut = false;

  /** Undefined if nothing was printed. */
  get output(): Output | undefined {
    if (this.#lines.length === 0) return undefined;
    return { lines: [...this.#lines], ...this.#isCut && { gapAt: LINES_AT_EACH_END } };
  }

  /** Reads the program's values, so it must run under the fuel meter unless they are JSON data. */
  add(values: readonly unknown[], place: Omit<PrintedLine, "text"> = {}): void {
    this.#lines.push({ ...place, text: formatPrintedLine(values) });
    if (this.#lines.length <= 2 * LINES_AT_EACH_END) return;
    this.#lines.splice(LINES_AT_EACH_END, 1);
    this.#isCut = true;
  }
}

/** Joins the values of one call, and shortens a long line. See `add` for the fuel meter. */
export function formatPrintedLine(values: readonly unknown[]): string {
  const text = values.map((value) => typeof value === "string" ? value : formatPrinted(value))
    .join(" ");
  const shown = text.length > LINE_LENGTH_MAX ? `${text.slice(0, LINE_LENGTH_MAX)}…` : text;
  return shown.toWellFormed();
}

function formatPrinted(value: unknown): string {
  return formatData(toJson(value)).replace(/"(undefined|NaN|-?Infinity)"/g, "$1");
}
