import { countTitles, type RosterColumns } from "./column_titles.ts";
import type { LineNote, RosterFileRow, RosterSheet } from "./file_rows.ts";
import { findRosterColumns, listColumnDoubts } from "./find_columns.ts";
import { findEntryError } from "./find_entry_error.ts";
import { countRowTitles, findTitleRow, TITLE_SEARCH_ROWS_MAX } from "./find_title_row.ts";
import { haveOnlyNumberInCommon, nameKey, studentNumberKey } from "./match_people.ts";
import { readPeople, type RowReading } from "./read_people.ts";
import type { RosterEntry } from "./roster.ts";
import { listCombinedSections, unifySectionSpellings } from "./section_column.ts";
import { TableSample } from "./table_sample.ts";

/** Title row and columns of a sheet. */
export interface SheetLayout {
  /** Line number of the title row; 0 for none. */
  readonly titleLine: number;
  readonly columns: RosterColumns;
}

/** The students in a sheet, and what became of its other lines. */
export interface SheetReading extends SheetLayout {
  readonly entries: readonly RosterEntry[];
  /** The line of each entry. */
  readonly entryLines: readonly number[];
  /** Lines that could not be read. */
  readonly errors: readonly LineNote[];
  /** Lines without a student, such as totals, instructors or test students. */
  readonly skipped: readonly LineNote[];
  /** Guesses and unused parts of lines, which the instructor should check. */
  readonly doubts: readonly LineNote[];
  /** The first rows, shown so that the instructor can choose titles and columns. */
  readonly sample: readonly RosterFileRow[];
}

const PEOPLE_MAX = 5_000;

/** Reads the students in a sheet. Detects the parts of the layout that are not given. */
export function readSheet(
  { rows, error }: RosterSheet,
  chosen: Partial<SheetLayout>,
): SheetReading {
  const titleRow = chosen.titleLine === undefined
    ? findTitleRow(rows)
    : rows.find(({ line }) => line === chosen.titleLine);
  const titleLine = titleRow?.line ?? 0;
  const list = new StudentList();
  for (const { line } of rows.filter(({ line }) => line < titleLine)) {
    list.skipped.push({ line, message: "It is above the row of titles." });
  }
  if (titleRow !== undefined && countTitles(titleRow.cells) === 0) {
    const text = titleRow.cells.filter(Boolean).slice(0, 3).join(", ");
    list.doubts.push({ line: titleLine, message: `"${text}" was taken for the row of titles.` });
  }
  const tables = splitTables(titleRow, rows.filter(({ line }) => line > titleLine), list.skipped);
  const [columns] = tables.map(({ titles, rows }, index) => {
    const table = new TableSample(titles?.cells ?? [], rows);
    const columns = (index === 0 ? chosen.columns : undefined) ?? findRosterColumns(table);
    const line = (titles ?? rows[0])?.line;
    list.doubts.push(...listColumnDoubts(table, columns).map((message) => ({ line, message })));
    for (const reading of readPeople(table, columns)) list.add(reading, index > 0);
    return columns;
  });
  const { entryLines, errors, skipped, doubts, isFull } = list;
  const { entries, notes } = unifySectionSpellings(list.entries, entryLines);
  if (error !== undefined && !isFull) errors.push(error);
  doubts.push(...notes, ...listCombinedSections(entries, entryLines));
  skipped.sort((one, other) => one.line - other.line);
  const sample = rows.slice(0, 2 * TITLE_SEARCH_ROWS_MAX);
  return { entries, entryLines, errors, skipped, doubts, titleLine, columns, sample };
}

const TABLES_MAX = 20;

/**
 * Splits rows where other titles begin, as in an attendance report of Microsoft Teams. Adds the
 * lines with titles to `skipped`.
 */
function splitTables(
  firstTitles: RosterFileRow | undefined,
  rows: readonly RosterFileRow[],
  skipped: LineNote[],
) {
  const tables = [{ titles: firstTitles, rows: [] as RosterFileRow[] }];
  const joinCells = (row?: RosterFileRow) => row?.cells.filter(Boolean).join("\n");
  for (const row of rows) {
    const table = tables.at(-1)!;
    const startsAlike = row.cells[0] !== "" && row.cells[0] === table.titles?.cells[0];
    const isRepeat = joinCells(row) === joinCells(table.titles);
    const mayBeTitles = !row.cells.some((cell) => /@|^#?[\d.,]+$/.test(cell));
    // A row such as "Student, Test" can have two known words, but never only known words.
    const titleCount = mayBeTitles ? countRowTitles(row) : 0;
    const isTitles = titleCount >= (startsAlike ? 1 : 3) ||
      titleCount === 2 && row.cells.filter(Boolean).length === 2;
    if (!isRepeat && (!isTitles || tables.length === TABLES_MAX)) {
      table.rows.push(row);
      continue;
    }
    const isHeading = (above?: RosterFileRow) =>
      above?.cells.filter(Boolean).length === 1 && row.cells.filter(Boolean).length > 1 &&
      table.rows.slice(0, -1).some(({ cells }) => cells.filter(Boolean).length > 1);
    if (isHeading(table.rows.at(-1))) {
      const { line, cells } = table.rows.pop()!;
      skipped.push({ line, message: `"${cells.join("")}" is the heading of the next table.` });
    }
    skipped.push({ line: row.line, message: "It is another row of titles." });
    if (!isRepeat) tables.push({ titles: row, rows: [] });
  }
  return tables;
}

/** Collects students, each of them once, and notes on all other rows. */
class StudentList {
  readonly entries: RosterEntry[] = [];
  readonly entryLines: number[] = [];
  readonly errors: LineNote[] = [];
  readonly skipped: LineNote[] = [];
  readonly doubts: LineNote[] = [];
  isFull = false;
  /** The first row with each student number, e-mail address and name. */
  readonly #rowByKey = new Map<string, RowReading>();
  readonly #skippedNames = new Set<string>();

  /** @param isLaterTable true if the row may well repeat a person from an earlier table. */
  add(row: RowReading, isLaterTable: boolean): void {
    const { line, entry, skipReason } = row;
    if (this.isFull) return;
    const name = nameKey(entry.name);
    if (skipReason !== undefined) {
      this.#skippedNames.add(name);
      return void this.skipped.push({ line, message: skipReason });
    }
    const error = findEntryError(entry);
    if (error !== undefined) return void this.errors.push({ line, message: error.message });
    const number = studentNumberKey(entry.studentNumber);
    const keys = [
      number && `number ${number}`,
      entry.email && `email ${entry.email.toLowerCase()}`,
      `name ${name}`,
    ];
    const [sameNumber, sameEmail, sameName] = keys.map((key) => this.#rowByKey.get(key ?? ""));
    const hasOnlyName = !number && !entry.email;
    const earlier = sameEmail ??
      (sameNumber && !haveOnlyNumberInCommon(entry, sameNumber.entry) ? sameNumber : undefined) ??
      (hasOnlyName ? sameName : undefined);
    if (earlier !== undefined) {
      const message = nameKey(earlier.entry.name) === name
        ? `It is the same as line ${earlier.line}.`
        : `${entry.name} has the same ${
          sameEmail ? "e-mail address" : "student number"
        } as ${earlier.entry.name} on line ${earlier.line}.`;
      return void (isLaterTable ? this.skipped : this.errors).push({ line, message });
    }
    if (isLaterTable && hasOnlyName && this.#skippedNames.has(name)) {
      return void this.skipped.push({ line, message: `${entry.name} was left out above.` });
    }
    if (this.entries.length === PEOPLE_MAX) {
      this.isFull = true;
      const limit = PEOPLE_MAX.toLocaleString("en");
      const message = `A file can have at most ${limit} people. Split it here.`;
      return void this.errors.push({ line, message });
    }
    if (sameNumber !== undefined) {
      const message = `${entry.name} has the same student number as ${sameNumber.entry.name} on ` +
        `line ${sameNumber.line}. They are taken for two people.`;
      this.doubts.push({ line, message });
    }
    for (const key of keys) if (key && !this.#rowByKey.has(key)) this.#rowByKey.set(key, row);
    this.doubts.push(...row.doubts.map((message) => ({ line, message })));
    this.entries.push(entry);
    this.entryLines.push(line);
  }
}
