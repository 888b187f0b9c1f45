import { CsvError } from "csv-parse";
import type { RosterEntry } from "./roster.ts";
import { columnTitleKey, type RosterField } from "./column_titles.ts";
import { decodeRosterText } from "./decode_text.ts";
import { findRosterColumns, type RosterColumns, type RosterFileRow } from "./find_columns.ts";
import { findEntryError } from "./find_entry_error.ts";
import { parseRosterRows, parseRosterSample } from "./parse_rows.ts";

/** The instructor's corrections of the detected format. */
export interface RosterChoices {
  readonly encoding?: string;
  /** Line number of the title row; 0 for none. */
  readonly titleLine?: number;
  readonly columns?: RosterColumns;
}

/** The people in a roster file, and how the file was interpreted. */
export interface RosterFile {
  readonly entries: readonly RosterEntry[];
  /** Lines that could not be read. */
  readonly errors: readonly LineNote[];
  /** Lines without a person, such as titles, points or test students. */
  readonly skipped: readonly LineNote[];
  /** A key of `ROSTER_ENCODINGS` in `decode_text.ts`, such as `utf-8`. */
  readonly encoding: string;
  readonly isEncodingGuess: boolean;
  readonly titleLine: number;
  readonly columns: RosterColumns;
  /** The first rows, shown so that the instructor can choose titles and columns. */
  readonly sample: readonly RosterFileRow[];
}

interface LineNote {
  readonly line: number;
  readonly message: string;
}

const PEOPLE_MAX = 5_000;

/**
 * Reads a roster exported from a spreadsheet or learning platform. Detects encoding, separator,
 * titles and columns. The instructor can correct each of them. `server/classes/roster/match_people.ts` then
 * matches the people with those on the roster and with members.
 */
export async function readRoster(
  bytes: Uint8Array,
  choices: RosterChoices = {},
): Promise<RosterFile> {
  const { text, encoding, isGuess } = decodeRosterText(bytes, choices.encoding);
  const { rows: sample, separator } = parseRosterSample(text);
  const { titleLine, columns: guessedColumns } = findRosterColumns(sample, choices.titleLine);
  const columns = choices.columns ?? guessedColumns;
  const titles = sample.find(({ line }) => line === titleLine)?.cells ?? [];
  const reader = new PeopleReader(columns, titles);
  let lastLine = 0;
  try {
    for await (const row of parseRosterRows(text, separator)) {
      lastLine = row.line;
      if (row.line < titleLine) reader.skip(row, "It is above the row of titles.");
      else if (row.line > titleLine) reader.read(row);
      if (reader.isFull) break;
    }
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const message = "A quotation mark opens here and is never closed: nothing below could be read.";
    reader.errors.push({ line: lastLine + 1, message });
  }
  const { entries, errors, skipped } = reader;
  const format = { encoding, isEncodingGuess: isGuess, titleLine, columns, sample };
  return { entries, errors, skipped, ...format };
}

/** Converts rows to people, one by one. */
class PeopleReader {
  readonly entries: RosterEntry[] = [];
  readonly errors: LineNote[] = [];
  readonly skipped: LineNote[] = [];
  isFull = false;
  /** Line of each person that has been read, by their student number, e-mail address or name. */
  readonly #lineByPersonKey = new Map<string, number>();
  /**
   * Index of the column with Canvas's own ids; -1 for other files. Rows without an id contain
   * points or settings.
   */
  readonly #canvasIdColumn: number;

  constructor(readonly columns: RosterColumns, titles: readonly string[]) {
    const keys = titles.map(columnTitleKey);
    this.#canvasIdColumn = keys.includes("sisloginid") ? keys.indexOf("id") : -1;
  }

  skip({ line }: RosterFileRow, message: string): void {
    this.skipped.push({ line, message });
  }

  read(row: RosterFileRow): void {
    const { line } = row;
    const entry = this.#entryOf(row);
    if (this.#canvasIdColumn >= 0 && !row.cells[this.#canvasIdColumn]) {
      return this.skip(row, "This is a Canvas row with points or settings, not a student.");
    }
    if (/^(?:student, test|test student)$/i.test(entry.name) && entry.studentNumber === null) {
      return this.skip(row, "It is the learning platform's test student.");
    }
    const keys = identityKeys(entry);
    const earlierLine = keys.map((key) => this.#lineByPersonKey.get(key)).find((each) =>
      each !== undefined
    );
    this.isFull = this.entries.length >= PEOPLE_MAX;
    const message = this.isFull
      ? `A file can have at most ${PEOPLE_MAX.toLocaleString("en")} people. Split it here.`
      : findEntryError(entry)?.message ??
        (earlierLine === undefined ? undefined : `It is the same as line ${earlierLine}.`);
    if (message !== undefined) {
      this.errors.push({ line, message });
      return;
    }
    for (const key of keys) this.#lineByPersonKey.set(key, line);
    this.entries.push(entry);
  }

  #entryOf({ cells }: RosterFileRow): RosterEntry {
    const cell = (field: RosterField) => cells[this.columns[field] ?? -1] ?? "";
    const fullName = [cell("firstName"), cell("lastName")].filter((half) => half !== "").join(" ");
    return {
      name: cell("name") || fullName,
      email: cell("email") || null,
      studentNumber: cell("studentNumber") || null,
    };
  }
}

/**
 * Returns the keys by which a person is recognized in a file: student number and e-mail address, or
 * the name if both are missing.
 */
function identityKeys({ name, email, studentNumber }: RosterEntry): string[] {
  const keys = [
    ...studentNumber ? [`number ${studentNumber.toLowerCase()}`] : [],
    ...email === null ? [] : [`email ${email.toLowerCase()}`],
  ];
  return keys.length > 0 ? keys : [`name ${name.toLowerCase()}`];
}
