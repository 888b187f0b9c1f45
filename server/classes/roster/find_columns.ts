import { findAddresses, isStaffRole, isStudentRole, resemblesStudentNumber } from "./cell_kinds.ts";
import {
  columnTitleKey,
  findColumnsByTitle,
  isLoginTitle,
  isNameTitle,
  isVagueNumberTitle,
  type RosterColumns,
  type RosterField,
} from "./column_titles.ts";
import { findNameColumns, findNameDoubt, findUnusedNameColumns } from "./find_name_columns.ts";
import { SECTIONS_MAX } from "../sections/section_name.ts";
import { findOverfullColumn, findSectionColumn } from "./section_column.ts";
import { isMostly, type TableSample } from "./table_sample.ts";

/** Finds the column of each field: by its title, or else by its content. */
export function findRosterColumns(table: TableSample): RosterColumns {
  let columns = findTitledColumns(table);
  for (const find of [findEmailColumn, findRoleColumn, findNameColumns, findNumberColumn]) {
    columns = { ...columns, ...find(table, columns) };
  }
  return { ...columns, ...findSectionColumn(table, columns) };
}

function findTitledColumns(table: TableSample): RosterColumns {
  const canvasIdColumn = findCanvasIdColumn(table);
  return findColumnsByTitle(table.titles, (field: RosterField, column) => {
    const values = table.values(column);
    if (values.length === 0) return table.rows.length === 0;
    if (field === "name") return !isMostly(values, resemblesStudentNumber);
    return field !== "studentNumber" || column !== canvasIdColumn && !countsRows(table, column);
  });
}

/** Matches the titles of Canvas's columns with data from the student information system. */
const SIS_TITLE = /\bSIS\b/;

/** Returns the column in which a Canvas gradebook has Canvas's own ids; -1 for other files. */
export function findCanvasIdColumn({ titles, rows }: TableSample): number {
  const keys = titles.map(columnTitleKey);
  const isCanvas = titles.some((title) => SIS_TITLE.test(title)) ||
    rows.slice(0, 3).some(({ cells }) => cells[0] === "Points Possible");
  return isCanvas ? keys.indexOf("id") : -1;
}

/** Returns true for a column that numbers the rows of this list, and so identifies nobody. */
function countsRows(table: TableSample, column: number): boolean {
  const values = table.values(column).filter((cell) => /\d/.test(cell));
  if (values.length === 0 || !values.every((cell) => /^#?\d+\.?$/.test(cell))) return false;
  const numbers = values.map((cell) => Number(cell.replace("#", "")));
  if (numbers.length > 1 && numbers.every((number, index) => number === index + 1)) return true;
  // Deleted and sorted rows leave gaps.
  return isVagueNumberTitle(table.titles[column] ?? "") &&
    values.some((cell) => cell.replace(/\D/g, "").length < 4);
}

/**
 * Finds the column with e-mail addresses. If no title says so, this is the column that has most of
 * them: in Canvas files, the one with the logins.
 */
function findEmailColumn(table: TableSample, { email }: RosterColumns): RosterColumns {
  const countEmails = (column: number) =>
    new Set(table.values(column).flatMap((cell) => findAddresses(cell).slice(0, 1))).size;
  if (email !== undefined && countEmails(email) > 0) return {};
  const counts = table.columns.map((column) =>
    OTHER_PEOPLE.test(table.titles[column] ?? "") ? 0 : countEmails(column)
  );
  const highestCount = Math.max(0, ...counts);
  return highestCount === 0 ? {} : { email: counts.indexOf(highestCount) };
}

/** Matches the titles of columns about somebody other than the student. */
const OTHER_PEOPLE = /parent|guardian|advis[eo]r|tutor|teacher|instructor|supervisor/i;

function findRoleColumn(table: TableSample, known: RosterColumns): RosterColumns {
  if (known.role !== undefined) return {};
  const isRole = (cell: string) =>
    !/[\d@]/.test(cell) && (isStudentRole(cell) || isStaffRole(cell));
  const role = table.columns.find((column) => {
    if (column !== known.status && Object.values(known).includes(column)) return false;
    const values = table.values(column);
    const isOneWordRole = (cell: string) => /^\S+$/.test(cell) && isStudentRole(cell);
    return values.filter(isRole).length * 4 >= values.length * 3 && values.some(isOneWordRole);
  });
  return role === undefined ? {} : { role };
}

/** Matches the titles of columns with other long numbers than student numbers. */
const OTHER_NUMBERS =
  /phone|mobil|handy|\bt[eé]l|fax|zip|post|plz|birth|geb|date|datum|time|year|jahr|download|point|score|grade|total|course|section|group|room|\bterm/i;

/** Finds a column of student numbers without a known title: long numbers, all different. */
function findNumberColumn(table: TableSample, known: RosterColumns): RosterColumns {
  if (known.studentNumber !== undefined) return {};
  const canvasIdColumn = findCanvasIdColumn(table);
  const studentNumber = table.columns.find((column) => {
    const title = table.titles[column] ?? "";
    if (Object.values(known).includes(column) || OTHER_NUMBERS.test(title)) return false;
    if (canvasIdColumn >= 0 && (!SIS_TITLE.test(title) || isLoginTitle(title))) return false;
    const values = table.values(column);
    return values.length * 4 >= table.rows.length && isMostly(values, resemblesStudentNumber) &&
      new Set(values).size * 4 >= values.length * 3 && !countsRows(table, column);
  });
  return studentNumber === undefined ? {} : { studentNumber };
}

/** Lists what the instructor should check about the columns that are used, and those that are not. */
export function listColumnDoubts(table: TableSample, columns: RosterColumns): string[] {
  const describe = (column: number) => {
    const [title, example] = [table.titles[column], table.values(column)[0]];
    return `Column ${title ? `"${title}"` : column + 1} (such as "${example ?? ""}")`;
  };
  const { name, firstName, lastName, email, studentNumber } = columns;
  const doubts = findUnusedNameColumns(table, columns).map((column) =>
    `${describe(column)} is not used, but may be a part of the names.`
  );
  const nameDoubt = name === undefined || name === email ? undefined : findNameDoubt(table, name);
  if (nameDoubt !== undefined) {
    doubts.push(
      `${describe(name!)} was taken for the names, but ${nameDoubt}. Check that it has names.`,
    );
  }
  if (
    firstName !== undefined && lastName !== undefined &&
    ![firstName, lastName].every((column) => isNameTitle(table.titles[column] ?? ""))
  ) {
    doubts.push(`${describe(firstName)} was taken for the first names. Check their order.`);
  }
  if (name === undefined && (firstName === undefined) !== (lastName === undefined)) {
    doubts.push(`${describe((firstName ?? lastName)!)} seems to have only one half of each name.`);
  }
  if (studentNumber === undefined) {
    const ignored = findColumnsByTitle(table.titles, () => true).studentNumber;
    if (ignored !== undefined && countsRows(table, ignored)) {
      doubts.push(`${describe(ignored)} seems to count the rows, so it is no student number.`);
    }
  } else if (findTitledColumns(table).studentNumber !== studentNumber) {
    doubts.push(`${describe(studentNumber)} was taken for the student numbers.`);
  }
  const overfull = findOverfullColumn(table, columns);
  if (overfull !== undefined) {
    doubts.push(
      `${
        describe(overfull)
      } cannot be used for sections: a class can have at most ${SECTIONS_MAX}.`,
    );
  }
  return doubts;
}
