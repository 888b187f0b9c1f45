import { Readable } from "node:stream";
import { CsvError, type Options, parse as parseStream } from "csv-parse";
import { parse } from "csv-parse/sync";
import { isColumnTitle } from "./column_titles.ts";
import { isEmail, type RosterFileRow } from "./find_columns.ts";

/** Possible separators. Excel uses "," or ";" depending on the region. */
const SEPARATORS = [",", ";", "\t", "|"];

const SAMPLE_ROWS = 50;
const SAMPLE_LENGTH = 256 * 1024;

const PARSER_OPTIONS: Options = {
  bom: true,
  info: true,
  // Files that were edited on several systems can have mixed line ends.
  record_delimiter: ["\r\n", "\n", "\r"],
  relax_column_count: true,
  // Allow quotation marks inside unquoted cells, such as O"Neill.
  relax_quotes: true,
  skip_empty_lines: true,
  trim: true,
};

/** Matches the optional first line in which Excel declares the separator, such as `sep=;`. */
const DECLARED_SEPARATOR = /^sep=(.)(?=[\r\n])/;

interface ParsedRecord {
  readonly record: readonly string[];
  readonly info: { readonly lines: number };
}

/** Parses the first rows of a file, and detects the separator. */
export function parseRosterSample(text: string): { rows: RosterFileRow[]; separator: string } {
  const sample = text.slice(0, SAMPLE_LENGTH);
  const declaredSeparator = DECLARED_SEPARATOR.exec(sample)?.[1];
  const separators = declaredSeparator === undefined ? SEPARATORS : [declaredSeparator];
  const samples = separators.map((separator) => ({ separator, rows: tryParse(sample, separator) }));
  return samples.reduce((best, each) =>
    rateSeparator(each.rows) > rateSeparator(best.rows) ? each : best
  );
}

/** Returns the rows before the first syntax error. */
function tryParse(sample: string, delimiter: string): RosterFileRow[] {
  const rows: RosterFileRow[] = [];
  const addRow = (parsedRecord: ParsedRecord) => void rows.push(toRow(parsedRecord));
  try {
    parse(sample, { ...PARSER_OPTIONS, delimiter, to: SAMPLE_ROWS, on_record: addRow as never });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
  }
  return rows.filter(isDataRow);
}

/**
 * Rates how well a separator fits: by the number of cells that are exactly a column title or an
 * e-mail address, and for equal numbers by how many rows have the same length.
 */
function rateSeparator(rows: readonly RosterFileRow[]): number {
  const recognizedCells = rows.flatMap(({ cells }) => cells).filter((cell) =>
    isEmail(cell) || isColumnTitle(cell)
  );
  const widths = rows.map(({ cells }) => cells.length).filter((width) => width > 1);
  const rowsOfUsualWidth = Math.max(
    0,
    ...widths.map((width) => widths.filter((each) => each === width).length),
  );
  return recognizedCells.length + rowsOfUsualWidth / (SAMPLE_ROWS + 1);
}

const CHUNK_LENGTH = 64 * 1024;

/**
 * Parses all rows of a file, with pauses for other requests: a gradebook of 16 MB takes seconds.
 *
 * @throws CsvError if a quotation mark is not closed.
 */
export async function* parseRosterRows(
  text: string,
  separator: string,
): AsyncGenerator<RosterFileRow> {
  const parser = Readable.from(splitChunks(text)).pipe(
    parseStream({ ...PARSER_OPTIONS, delimiter: separator }),
  );
  for await (const parsedRecord of parser) {
    const row = toRow(parsedRecord);
    if (isDataRow(row)) yield row;
  }
}

async function* splitChunks(text: string): AsyncGenerator<string> {
  for (let start = 0; start < text.length; start += CHUNK_LENGTH) {
    yield text.slice(start, start + CHUNK_LENGTH);
    await new Promise((resolve) => setTimeout(resolve, 0));
  }
}

function toRow({ record, info }: ParsedRecord): RosterFileRow {
  return { cells: record.map(cleanCell), line: info.lines };
}

function isDataRow({ cells }: RosterFileRow): boolean {
  return cells.some((cell) => cell !== "") && !DECLARED_SEPARATOR.test(`${cells.join("")}\n`);
}

/**
 * Returns a cell's text. Spreadsheets write leading zeros as ="0017", and an apostrophe before text
 * that looks like a formula, as `writeRoster` does.
 */
function cleanCell(cell: string): string {
  return cell.replace(/^="(.*)"$/, "$1").replace(/^'(?=[=+\-@])/, "").replace(/\s+/g, " ").trim();
}
