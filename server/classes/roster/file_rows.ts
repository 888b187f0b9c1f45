import { normalizeName } from "@/server/learners/learner_name.ts";

/** A row of a roster file, with the number of the line on which it ends. */
export interface RosterFileRow {
  readonly cells: readonly string[];
  readonly line: number;
}

/** A message for the preview about one line of a roster file. */
export interface LineNote {
  readonly line: number;
  readonly message: string;
}

/** The rows of a text file, or of one sheet of a workbook, without the empty ones. */
export interface RosterSheet {
  readonly name?: string;
  readonly rows: readonly RosterFileRow[];
  /** Why the rows end before the sheet does. */
  readonly error?: LineNote;
}

/** An error whose message tells the instructor why a whole file cannot be read. */
export class UnreadableFileError extends Error {}

export const LINES_MAX = 10_000;
export const COLUMNS_MAX = 500;

export const TOO_MANY_LINES: LineNote = {
  line: LINES_MAX + 1,
  message: `A file can have at most ${LINES_MAX.toLocaleString("en")} lines. Split it here.`,
};

/** Cleans the cells of a line. Returns undefined if all are empty. */
export function createRow(texts: readonly string[], line: number): RosterFileRow | undefined {
  const cells = texts.slice(0, COLUMNS_MAX).map(cleanCell);
  return cells.some((cell) => cell !== "") ? { cells, line } : undefined;
}

/** Length at which a cell is cut. It is far above the limit of every field of a roster. */
const CELL_LENGTH_MAX = 500;

/**
 * Returns a cell's text. Spreadsheets write leading zeros as ="0017" or '0017, and an apostrophe
 * before text that looks like a formula, as `writeRoster` does.
 */
function cleanCell(cell: string): string {
  if (/^[\w.]*$/.test(cell)) return cell.slice(0, CELL_LENGTH_MAX);
  return normalizeName(cell.trim().slice(0, CELL_LENGTH_MAX)).replace(/^="(.*)"$/, "$1")
    .replace(/^'(?=[=+\-@\d])/, "");
}
