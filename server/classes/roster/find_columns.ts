import { findColumnsByTitle, isColumnTitle, type RosterField } from "./column_titles.ts";

/** Column index of each field, from 0. Leaves out fields that the file does not have. */
export type RosterColumns = Partial<Readonly<Record<RosterField, number>>>;

/** A row of a roster file, with the number of the line on which it ends. */
export interface RosterFileRow {
  readonly cells: readonly string[];
  readonly line: number;
}

/** Detected title row and columns of a roster file. */
export interface RosterFileLayout {
  /** Line number of the title row; 0 if there is none. */
  readonly titleLine: number;
  readonly columns: RosterColumns;
}

/** Number of rows in which to look for the title row. */
const TITLE_SEARCH_ROWS_MAX = 20;

/**
 * Finds the title row of a roster and the column of each field. Fields without a known title are
 * found by the column's content.
 *
 * @param rows the beginning of the file, without empty rows.
 * @param chosenLine line number of the title row, if the instructor selected one; 0 for none.
 */
export function findRosterColumns(
  rows: readonly RosterFileRow[],
  chosenLine?: number,
): RosterFileLayout {
  const titleRow = chosenLine === undefined
    ? findKnownTitleRow(rows) ?? findUnknownTitleRow(rows)
    : rows.find(({ line }) => line === chosenLine);
  const people = titleRow === undefined ? rows : rows.slice(rows.indexOf(titleRow) + 1);
  const titledColumns = findColumnsByTitle(titleRow?.cells ?? []);
  const columns = {
    ...titledColumns,
    ...findNameColumns(people, titledColumns),
    ...findEmailColumn(people, titledColumns),
  };
  return {
    titleLine: titleRow?.line ?? 0,
    columns: { ...findStudentNumberColumn(people, columns), ...columns },
  };
}

/** Returns true if the text is nothing but an e-mail address. */
export function isEmail(text: string): boolean {
  return /^[^\s@,;:<>"\p{C}]+@[^\s@,;:<>"\p{C}]+$/u.test(text);
}

/**
 * Returns the row with the most known titles. Ignores texts that are repeated below it, such as
 * "Student" as a role.
 */
function findKnownTitleRow(rows: readonly RosterFileRow[]): RosterFileRow | undefined {
  let best: { row: RosterFileRow; titleCount: number } | undefined;
  rows.slice(0, TITLE_SEARCH_ROWS_MAX).forEach((row, index) => {
    if (row.cells.some(isEmail)) return;
    const rowsBelow = rows.slice(index + 1);
    const titles = row.cells.filter((cell, column) =>
      isColumnTitle(cell) && !rowsBelow.some(({ cells }) => cells[column] === cell)
    );
    if (titles.length > (best?.titleCount ?? 0)) best = { row, titleCount: titles.length };
  });
  return best?.row;
}

/**
 * Finds a title row in an unknown language: one without an e-mail address above rows that have one.
 */
function findUnknownTitleRow(rows: readonly RosterFileRow[]): RosterFileRow | undefined {
  const firstPersonIndex = rows.findIndex(({ cells }) => cells.some(isEmail));
  if (firstPersonIndex < 1) return undefined;
  const emailColumn = rows[firstPersonIndex].cells.findIndex(isEmail);
  return rows.slice(0, firstPersonIndex).findLast(({ cells }) => (cells[emailColumn] ?? "") !== "");
}

/**
 * Finds the column with e-mail addresses. If no title says so, this is the column that has most of
 * them: in Canvas files, the one with the logins.
 */
function findEmailColumn(
  people: readonly RosterFileRow[],
  { email }: RosterColumns,
): RosterColumns {
  const countEmails = (column: number) =>
    people.filter(({ cells }) => isEmail(cells[column])).length;
  if (email !== undefined && (countEmails(email) > 0 || people.length === 0)) return { email };
  const best = findFullestColumn(countColumns(people), countEmails);
  return best === undefined ? { email } : { email: best };
}

function findNameColumns(
  people: readonly RosterFileRow[],
  titledColumns: RosterColumns,
): RosterColumns {
  if (
    titledColumns.name !== undefined || titledColumns.firstName !== undefined ||
    titledColumns.lastName !== undefined
  ) {
    return {};
  }
  const findRowsWithWords = (column: number) =>
    people.filter(({ cells }) => /^\p{L}[^\d@]*$/u.test(cells[column] ?? ""));
  const wordColumns = Array.from({ length: countColumns(people) }, (_, column) => column)
    .filter((column) => findRowsWithWords(column).length * 2 > people.length);
  const [first, second] = wordColumns;
  if (first === undefined) return {};
  const isOneWord = findRowsWithWords(first).every(({ cells }) => !/[\s,]/.test(cells[first]));
  const hasLastNames = second === first + 1 &&
    new Set(findRowsWithWords(second).map(({ cells }) => cells[second])).size * 2 > people.length;
  return isOneWord && hasLastNames ? { firstName: first, lastName: second } : { name: first };
}

/**
 * Finds a column of student numbers without a title: values with at least four digits, all
 * different.
 */
function findStudentNumberColumn(
  people: readonly RosterFileRow[],
  { studentNumber }: RosterColumns,
): RosterColumns {
  if (studentNumber !== undefined) return {};
  const best = findFullestColumn(countColumns(people), (column) => {
    const numbers = people.map(({ cells }) => cells[column] ?? "")
      .filter((cell) => /^\p{L}{0,3}\d{4,12}$/u.test(cell));
    return numbers.length * 2 > people.length && new Set(numbers).size === numbers.length
      ? numbers.length
      : 0;
  });
  return best === undefined ? {} : { studentNumber: best };
}

/** Returns the first column with the highest count; undefined if all counts are 0. */
function findFullestColumn(width: number, count: (column: number) => number): number | undefined {
  let [bestColumn, highestCount]: [number | undefined, number] = [undefined, 0];
  for (let column = 0; column < width; column++) {
    const valueCount = count(column);
    if (valueCount > highestCount) [bestColumn, highestCount] = [column, valueCount];
  }
  return bestColumn;
}

function countColumns(rows: readonly RosterFileRow[]): number {
  return Math.max(0, ...rows.map(({ cells }) => cells.length));
}
