import { Readable } from "node:stream";
import { CsvError, type Options, parse as parseStream } from "csv-parse";
import { parse } from "csv-parse/sync";
import { findAddresses, isEmail, isStudentRole, resemblesStudentNumber } from "./cell_kinds.ts";
import { countTitles, isColumnTitle } from "./column_titles.ts";
import {
  COLUMNS_MAX,
  createRow,
  LINES_MAX,
  type RosterFileRow,
  type RosterSheet,
  TOO_MANY_LINES,
} from "./file_rows.ts";
import { parseFreeText } from "./parse_free_text.ts";
import { isMostly } from "./table_sample.ts";
import { giveWay } from "@/server/give_way.ts";

/**
 * Possible separators. Of two that fit equally well, the earlier one wins: commas also occur in
 * names, and colons, which Moodle offers, in times. Two spaces separate aligned columns.
 */
const SEPARATORS = ["\t", ";", "|", ",", ":", "  "];

const SAMPLE_ROWS = 50;
const SAMPLE_LENGTH = 32 * 1024;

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
  ignore_last_delimiters: COLUMNS_MAX + 1,
};

/** Matches the optional first line in which Excel declares the separator, such as `sep=;`. */
const DECLARED_SEPARATOR = /^"?sep=(.)"?(?=[\r\n])/;

interface ParsedRecord {
  readonly record: readonly string[];
  readonly info: { readonly lines: number };
}

/** Parses a text file: a table with any separator, or a list of names and addresses. */
export async function parseRosterText(wholeText: string): Promise<RosterSheet> {
  const allLines = trimEmptyRows(wholeText).split(/\r\n|\n|\r/, LINES_MAX + 1);
  const declaredSeparator = DECLARED_SEPARATOR.exec(wholeText)?.[1];
  const lines = allLines.slice(0, LINES_MAX);
  if (declaredSeparator !== undefined) lines[0] = "";
  const text = lines.join("\n");
  const { separator, rows } = detectSeparator(text.slice(0, SAMPLE_LENGTH), declaredSeparator);
  const sheet = declaredSeparator === undefined && isFreeText(rows, lines.slice(0, SAMPLE_ROWS))
    ? readFreeText(lines)
    : await parseTable(text, separator);
  return allLines.length > LINES_MAX ? { error: TOO_MANY_LINES, ...sheet } : sheet;
}

/** Removes the rows of separators at the end. A spreadsheet can save a million. */
function trimEmptyRows(text: string): string {
  let end = text.length;
  while (end > 0 && ",; \t\r\n\x1a".includes(text[end - 1])) end--;
  return text.slice(0, end);
}

function detectSeparator(sample: string, declaredSeparator: string | undefined) {
  return (declaredSeparator === undefined ? SEPARATORS : [declaredSeparator])
    .map((separator) => {
      const rows = tryParse(sample, separator);
      return { separator, rows, rating: rateSeparator(rows) };
    })
    .reduce((best, each) => each.rating > best.rating ? each : best);
}

/** Returns text and options for the parser. Aligned columns become columns with tabs. */
function prepare(text: string, separator: string): [string, Options] {
  return separator === "  "
    ? [text.replace(/^ +/gm, "").replace(/ {2,}/g, "\t"), { ...PARSER_OPTIONS, delimiter: "\t" }]
    : [text, { ...PARSER_OPTIONS, delimiter: separator }];
}

/** Returns the rows before the first syntax error. */
function tryParse(sample: string, separator: string): RosterFileRow[] {
  const [text, options] = prepare(sample, separator);
  const rows: RosterFileRow[] = [];
  try {
    parse(text, { ...options, to: SAMPLE_ROWS, on_record: addRowsTo(rows) });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
  }
  return rows;
}

/** Returns a callback for the parser that collects the rows, also those just before an error. */
function addRowsTo(rows: RosterFileRow[]): never {
  return (({ record, info }: ParsedRecord) => {
    const row = createRow(record, info.lines);
    if (row !== undefined) rows.push(row);
  }) as never;
}

/**
 * Rates how well a separator fits: by the number of cells that are exactly a column title, an
 * e-mail address or a student number, and for equal numbers by how many rows have the same length.
 */
function rateSeparator(rows: readonly RosterFileRow[]): number {
  const recognizedCells = rows.flatMap(({ cells }) => cells).filter((cell) =>
    isEmail(cell) || resemblesStudentNumber(cell) || /\p{L}/u.test(cell) && isColumnTitle(cell)
  );
  const widths = rows.map(({ cells }) => cells.length).filter((width) => width > 1);
  const rowsOfUsualWidth = Math.max(
    0,
    ...widths.map((width) => widths.filter((each) => each === width).length),
  );
  return recognizedCells.length + rowsOfUsualWidth / (SAMPLE_ROWS + 1);
}

/** Returns true if lines are no table, judging by the rows that the best separator makes of them. */
function isFreeText(rows: readonly RosterFileRow[], lines: readonly string[]): boolean {
  if (rows.some(({ cells }) => countTitles(cells) >= 2)) return false;
  const filledLines = lines.filter((line) => line.trim() !== "")
    .map((line) => line.slice(0, SAMPLE_LENGTH));
  const cells = rows.flatMap((row) => row.cells);
  const addresses = filledLines.flatMap(findAddresses);
  if (addresses.length > 0) {
    if (isMostly(filledLines, (line) => new Set(findAddresses(line)).size > 2)) return true;
    if (cells.length > 0 && cells.filter(Boolean).every(isEmail)) return true;
    const hasMoreColumns = isMostly(
      filledLines,
      (line) => findAddresses(line).length === 1 && />\s*[,;\t]\s*\w/.test(line),
    );
    return !hasMoreColumns && (cells.filter(isEmail).length * 2 <= addresses.length ||
      filledLines.some((line) => /@[^\s>]*>\s*[,;].*@/.test(line)));
  }
  if (filledLines.some((line) => /^\s*"|\t|\||,\S/.test(line))) return false;
  if (filledLines.length === 1) return true;
  if (!isMostly(rows, (row) => row.cells.length > 1)) return true;
  const isLastCommaFirst = filledLines.every((line) => !/;|,.*,|,.*\d/.test(line));
  return isLastCommaFirst && filledLines.some((line) => line.includes(",")) &&
    !isMostly(rows, (row) => isStudentRole(row.cells[1] ?? ""));
}

/** Maximum length of a list that is no table: 200 characters for each of 5,000 people. */
const FREE_TEXT_LENGTH_MAX = 1_000_000;

function readFreeText(lines: readonly string[]): RosterSheet {
  let length = 0;
  const end = lines.findIndex((line) => (length += line.length) > FREE_TEXT_LENGTH_MAX);
  const rows = [...parseFreeText(end < 0 ? lines : lines.slice(0, end))].slice(0, LINES_MAX);
  const message = "A list without columns can have at most a million characters. Split it here.";
  return end < 0 ? { rows } : { rows, error: { line: end + 1, message } };
}

/** Parses a table with pauses for other requests: a gradebook of 16 MB takes seconds. */
async function parseTable(wholeText: string, separator: string): Promise<RosterSheet> {
  const [text, options] = prepare(wholeText, separator);
  const rows: RosterFileRow[] = [];
  try {
    await Readable.from(splitChunks(text))
      .pipe(parseStream({ ...options, on_record: addRowsTo(rows) })).toArray();
    return { rows };
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const message = error.code === "CSV_QUOTE_NOT_CLOSED"
      ? "A quotation mark opens here and is never closed: nothing below could be read."
      : "Text follows a closing quotation mark here: nothing below could be read.";
    return { rows, error: { line: (rows.at(-1)?.line ?? 0) + 1, message } };
  }
}

const CHUNK_LENGTH = 64 * 1024;

/** Splits the encoded text, since splitting a string could cut a character in two. */
async function* splitChunks(text: string): AsyncGenerator<Uint8Array> {
  const bytes = new TextEncoder().encode(text);
  for (let start = 0; start < bytes.length; start += CHUNK_LENGTH) {
    yield bytes.subarray(start, start + CHUNK_LENGTH);
    await giveWay();
  }
}
