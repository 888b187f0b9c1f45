import {
  ADDRESSES_IN_TEXT,
  findAddresses,
  isAlsoName,
  isBlank,
  isEmail,
  isFormulaError,
  isInactiveStatus,
  isPresenterRole,
  isStaffRole,
  isStudentRole,
  isSummaryLabel,
  isTestAccountMark,
  isTestStudentName,
} from "./cell_kinds.ts";
import { isLoginTitle, type RosterColumns, type RosterField } from "./column_titles.ts";
import type { RosterFileRow } from "./file_rows.ts";
import { findCanvasIdColumn } from "./find_columns.ts";
import { stripNumberSign } from "./match_people.ts";
import type { RosterEntry } from "./roster.ts";
import { findSectionNameError, toSectionName } from "../sections/section_name.ts";
import { isMostly, type TableSample } from "./table_sample.ts";

/** The person in one row of a table. */
export interface RowReading {
  readonly line: number;
  readonly entry: RosterEntry;
  /** Why the row is no student. */
  readonly skipReason?: string;
  /** Guesses and unused cells, which the instructor should check. */
  readonly doubts: readonly string[];
}

/** A reading with the cells that tell whether the person is a student. */
interface ParsedRow extends RowReading {
  readonly cells: readonly string[];
  /** True if the name has a first and a last part. */
  readonly hasFullName: boolean;
  readonly role: string;
  readonly status: string;
}

/** Reads the person in each row of a table, and tells students from all other rows. */
export function readPeople(table: TableSample, columns: RosterColumns): RowReading[] {
  const rows = table.allRows.map((row) => parseRow(row, table.titles, columns));
  const canvasIdColumn = findCanvasIdColumn(table);
  const hasStudentRoles = rows.some(({ role }) => isStudentRole(role));
  const [first, last] = [rows.findIndex(isIdentified), rows.findLastIndex(isIdentified)];
  const areOthersIdentified = first >= 0 &&
    (rows.slice(first, last + 1).every(isIdentified) || isMostly(rows, isIdentified));
  const haveOthersFullNames = isMostly(
    first < 0 ? rows : rows.filter(isIdentified),
    (row) => row.hasFullName,
  );
  return rows.map((row, index) => {
    const { line, entry, role } = row;
    const standsOut = areOthersIdentified && !isIdentified(row);
    const isLabel = standsOut && (index < first || index > last) &&
      resemblesLabel(row, haveOthersFullNames);
    const skipReason = canvasIdColumn >= 0 && !row.cells[canvasIdColumn]
      ? "This is a Canvas row with points or settings, not a student."
      : findSkipReason(row, hasStudentRoles) ??
        (isLabel ? `"${entry.name}" looks like a label or a note, not a student.` : undefined);
    const doubts = [...row.doubts];
    if (standsOut && doubts.length === 0) {
      doubts.push(`"${entry.name}" has no address or number. Is this a student?`);
    }
    if (first < 0 && index === rows.length - 1 && haveOthersFullNames && !row.hasFullName) {
      doubts.push(`"${entry.name}" is no full name. Is this a student?`);
    }
    if (role !== "" && !isStudentRole(role)) {
      doubts.push(`${entry.name} has the role "${role}", and is taken for a student.`);
    }
    if (isTestStudentName(entry.name)) doubts.push(`"${entry.name}" may be a test student.`);
    return { line, entry, skipReason, doubts };
  });
}

function isIdentified({ entry }: RowReading): boolean {
  return entry.email !== null || entry.studentNumber !== null;
}

/** Returns true for a note such as "Printed on 2 May", and for one word beside some figures. */
function resemblesLabel(row: ParsedRow, haveOthersFullNames: boolean): boolean {
  const filledCells = row.cells.filter(Boolean);
  if (filledCells.length === 1) return /[\d:]|^#/.test(row.entry.name);
  return haveOthersFullNames && row.entry.name !== "" && !row.hasFullName &&
    filledCells.some((cell) => /\d/.test(cell));
}

function findSkipReason(row: ParsedRow, hasStudentRoles: boolean): string | undefined {
  const { cells, role, status, entry: { name, email, studentNumber } } = row;
  const label = name || cells.find(Boolean)!;
  if (!cells.some((cell) => /[\p{L}\p{N}]/u.test(cell))) return "It has no letters or digits.";
  // A row of totals may add up the student numbers too.
  const isPerson = isEmail(email ?? "") || /\d{4}/.test(studentNumber ?? "") && isAlsoName(label);
  // A count can stand in the column of the names, and its label before it.
  const labels = /\d/.test(name) ? [cells.find(Boolean)!, name] : [label];
  const summaryLabel = isPerson ? undefined : labels.find(isSummaryLabel);
  if (summaryLabel !== undefined) return `"${summaryLabel}" is a row of figures, not a student.`;
  if (
    isTestStudentName(name) && (studentNumber === null || email === null) ||
    cells.some(isTestAccountMark)
  ) {
    return "It is the learning platform's test student.";
  }
  const isOtherRole = hasStudentRoles && role !== "" && !isStudentRole(role) &&
    !isPresenterRole(role);
  if (isStaffRole(role) || isOtherRole) return `${label} has the role "${role}".`;
  if (isInactiveStatus(status)) return `${label} has the status "${status}".`;
}

/** Roles by the letters that Blackboard's enrollment files have for them. */
const BLACKBOARD_ROLES = new Map([
  ["S", "Student"],
  ["P", "Instructor"],
  ["T", "Teaching assistant"],
  ["B", "Course builder"],
  ["G", "Grader"],
  ["U", "Guest"],
]);

function parseRow(
  row: RosterFileRow,
  titles: readonly string[],
  columns: RosterColumns,
): ParsedRow {
  const cells = rejoinName(row.cells, titles, columns);
  const cell = (field: RosterField) => {
    const text = cells[columns[field] ?? -1] ?? "";
    // "None" and "Null" are also names.
    return isBlank(text) && !(/name/i.test(field) && /^N[a-z]+$/.test(text)) ? "" : text;
  };
  const doubts = Object.values(columns).map((column) => cells[column] ?? "").filter(isFormulaError)
    .map((text) => `"${text}" is a spreadsheet error, so the cell is taken as empty.`);
  const email = readEmail(cell("email"), titles[columns.email ?? -1] ?? "", columns, doubts);
  const nameParts = (["firstName", "middleName", "lastName", "secondLastName"] as const).map(cell);
  let name = cell("name") || nameParts.filter(Boolean).join(" ");
  if (columns.name === columns.email) name = name.replace(ADDRESSES_IN_TEXT, "").trim() || name;
  if ((columns.name ?? columns.firstName ?? columns.lastName) === undefined) name = email ?? "";
  if (name === email) doubts.push(`${email} has no name, so the address stands in for it.`);
  const extraCells = titles.length === 0
    ? []
    : cells.slice(titles.length).filter((text, index) =>
      text !== "" && !Object.values(columns).includes(titles.length + index)
    );
  if (extraCells.length > 0) doubts.push(`"${extraCells[0]}" has no title, and is not used.`);
  const otherAddress = titles.length > 0
    ? undefined
    : cells.find((text) => isEmail(text) && text !== email);
  if (otherAddress !== undefined) doubts.push(`The address ${otherAddress} is not used.`);
  // Programs that take a student number for a quantity add a fraction.
  const studentNumber = stripNumberSign(cell("studentNumber")).replace(/^(\d{4,})[.,]0+$/, "$1");
  // They may also add thousands separators, but some countries write their numbers that way.
  if (/^\d{1,3}(?:[ .,'’]\d{3})+$/.test(studentNumber)) {
    doubts.push(
      `The student number "${studentNumber}" is stored with its separators. If a spreadsheet ` +
        "added them, format that column as text, and save the file again.",
    );
  }
  const section = readSection(cell("section"), doubts);
  const entry = { name, email, studentNumber: studentNumber || null, ...section && { section } };
  const hasFullName = cell("name").includes(" ") ||
    cell("firstName") !== "" && cell("lastName") !== "";
  return {
    line: row.line,
    cells,
    entry,
    doubts,
    hasFullName,
    role: BLACKBOARD_ROLES.get(cell("role")) ?? cell("role"),
    status: cell("status"),
  };
}

/** An unusable section is no reason to leave a student out, so it only adds to `doubts`. */
function readSection(text: string, doubts: string[]): string | null {
  const section = toSectionName(text);
  const error = findSectionNameError(section);
  if (error === undefined) return section;
  doubts.push(`${error} The person is imported without it.`);
  return null;
}

/** Joins "Byron" and "Ada" again, if a comma without quotation marks has shifted the other cells. */
function rejoinName(
  cells: readonly string[],
  titles: readonly string[],
  { name, email }: RosterColumns,
): readonly string[] {
  if (name === undefined || titles.length === 0 || cells.length !== titles.length + 1) return cells;
  const isShifted = /^\p{L}[^\d@]*$/u.test(cells[name + 1]) &&
    (email === undefined || email < name || isEmail(cells[email + 1]));
  return isShifted ? cells.toSpliced(name, 2, `${cells[name]}, ${cells[name + 1]}`) : cells;
}

/** Returns the address in a cell, or the cell's text if it is a mistake. Adds to `doubts`. */
function readEmail(
  text: string,
  title: string,
  columns: RosterColumns,
  doubts: string[],
): string | null {
  if (text === "" || isEmail(text)) return text || null;
  const [address, other] = new Set(findAddresses(text));
  if (other !== undefined) {
    doubts.push(`Only the first address is used, not ${other}.`);
    return address;
  }
  if (address !== undefined && /^mailto:|[>)\]]$|^\S+[;,]$/i.test(text)) return address;
  if (columns.name === columns.email) return null;
  if (!isLoginTitle(title)) return text;
  doubts.push(`The login "${text}" is no e-mail address, and is not used.`);
  return null;
}
